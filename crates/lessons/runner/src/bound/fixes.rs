//! Parses the fixes of a `fix` step for their protocol.

use quorum_kernel::Text;
use quorum_lesson::{FixChoice, Lesson, LessonFault, Move, StepSearch, StepTask};
use quorum_sim::{Micros, Scenario};

use super::{BoundCluster, BoundMove, Task};
use crate::any_protocol::AnyCondition;

/// A parsed [`FixChoice`].
#[derive(Clone, Debug)]
pub struct BoundFix {
    /// The ID of its answer. If the learner takes the protocol apart, those of the rules that are off, joined with `+`.
    pub id: String,
    /// The cluster with this fix.
    pub scenario: Scenario,
    /// The moves that lead to where the attack starts.
    pub start: Vec<BoundMove>,
    /// The moves that lead from there to where the search starts.
    pub search_from: Vec<BoundMove>,
    /// Whether the lesson says that it holds.
    pub holds: bool,
    /// The IDs of the safety properties that it has to keep.
    pub keeps: Vec<&'static str>,
    /// The runs in which it has to get something done.
    pub progress: Vec<BoundProgressCheck>,
}

/// A parsed [`ProgressCheck`](quorum_lesson::ProgressCheck).
#[derive(Clone, Debug)]
pub struct BoundProgressCheck {
    /// The ID of its text.
    pub id: String,
    /// The requests and faults.
    pub moves: Vec<BoundMove>,
    /// How long the run continues after them.
    pub within: Micros,
    /// What has to be true then.
    pub until: AnyCondition,
}

impl BoundCluster<'_> {
    pub(super) fn bind_fixes(
        &self,
        (lesson, step): (&Lesson, usize),
        fixes: &[FixChoice],
        search: &StepSearch,
        search_from: &[Move],
    ) -> Result<Task, LessonFault> {
        let (place, takes_apart) = (lesson.place_of(step), lesson.steps[step].takes_apart());
        let incomplete =
            || LessonFault::new(&place, Text::new(if takes_apart { "json-take-apart" } else { "json-fix-attack" }));
        let attack = if takes_apart { step } else { lesson.attack_of(step).ok_or_else(incomplete)? };
        let keeps = self.bind_kept_properties(lesson, attack, step)?;
        let (property, progress) = (*keeps.first().ok_or_else(incomplete)?, self.bind_progress(lesson, step)?);
        let mut bound = Vec::new();
        for (index, fix) in fixes.iter().enumerate() {
            let at = |name: &str| format!("{place}.fixes[{index}].{name}");
            let cluster = Self::new(self.protocol, &at("cluster"), &fix.cluster.of(self.history.run().scenario()))?;
            let start = fix.start.as_deref().or(lesson.steps[attack].frame.start.as_deref()).unwrap_or_default();
            bound.push(BoundFix {
                id: fix.id.clone(),
                scenario: Scenario::clone(cluster.history.run().scenario()),
                start: cluster.bind_moves(&at("start"), start)?,
                search_from: cluster.bind_moves(&format!("{place}.search-from"), search_from)?,
                holds: fix.holds,
                keeps: keeps.clone(),
                progress: progress.clone(),
            });
        }
        let fixes = if takes_apart { self.combinations(&place, fixes, &bound[0])? } else { bound };
        Ok(Task::Fix { attack, property, fixes, search: search.clone() })
    }

    /// The property that the learner has broken, and then those in `keeps`.
    fn bind_kept_properties(
        &self,
        lesson: &Lesson,
        attack: usize,
        step: usize,
    ) -> Result<Vec<&'static str>, LessonFault> {
        let mut properties = Vec::new();
        if let StepTask::Break { property, .. } = &lesson.steps[attack].ask {
            properties.push(self.bind_property(&format!("{}.property", lesson.place_of(attack)), property)?);
        }
        if let StepTask::Fix { keeps: Some(keeps), .. } = &lesson.steps[step].ask {
            for id in keeps {
                let property = self.bind_property(&format!("{}.keeps", lesson.place_of(step)), id)?;
                properties.extend((!properties.contains(&property)).then_some(property));
            }
        }
        Ok(properties)
    }

    /// The checks of this step and of all earlier ones.
    fn bind_progress(&self, lesson: &Lesson, step: usize) -> Result<Vec<BoundProgressCheck>, LessonFault> {
        let mut checks = Vec::new();
        for earlier in 0..=step {
            for (index, check) in lesson.steps[earlier].progress().iter().enumerate() {
                let at = |name: &str| format!("{}.progress[{index}].{name}", lesson.place_of(earlier));
                checks.push(BoundProgressCheck {
                    id: check.id.clone(),
                    moves: self.bind_moves(&at("moves"), &check.moves)?,
                    within: 1_000 * Micros::from(check.within_ms),
                    until: self.parse_condition(&at("until"), &check.until)?,
                });
            }
        }
        Ok(checks)
    }

    /// A copy of `like` for each set of switches, from none to all.
    fn combinations(&self, place: &str, switches: &[FixChoice], like: &BoundFix) -> Result<Vec<BoundFix>, LessonFault> {
        let combine = |bits: usize| {
            let mut fix =
                BoundFix { scenario: Scenario::clone(self.history.run().scenario()), holds: true, ..like.clone() };
            let mut ids = Vec::new();
            for (_, switch) in switches.iter().enumerate().filter(|(index, _)| bits >> index & 1 == 1) {
                let earlier = fix.scenario.mutant.take();
                fix.scenario = switch.cluster.of(&fix.scenario);
                fix.scenario.mutant = earlier.into_iter().chain(fix.scenario.mutant).reduce(|all, id| all + "+" + &id);
                fix.holds &= switch.holds;
                ids.push(switch.id.as_str());
            }
            Self::new(self.protocol, &format!("{place}.fixes"), &fix.scenario)?;
            Ok(BoundFix { id: ids.join("+"), ..fix })
        };
        (0..1 << switches.len()).map(combine).collect()
    }
}
