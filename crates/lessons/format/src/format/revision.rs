//! What learners take with them from a game: why it's safe, what its rules cost, and which attack belongs to each rule.

use std::collections::BTreeMap;

use quorum_game::{
    Game,
    format::{BoardStep, Level, LevelCluster, Milestone},
};
use serde::{Deserialize, Serialize};

use super::{
    Lesson, LessonFault,
    board::check_goal,
    shape::{ANSWERS_MAX, ASIDES_MAX, CheckResult, MOVES_MAX, check_count, check_ids},
};
use crate::prose::{ExpectedSection, REVISION_SECTION};

/// The most servers in a group that fit on a phone.
const GROUP_MAX: usize = 5;

/// A game's sheet to revise from. Its text is in the section `revision`.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Revision {
    /// The steps of the safety argument, in order.
    pub argument: Vec<ArgumentStep>,
    /// The levels that can't be won because two groups of servers overlap.
    #[serde(default)]
    pub overlaps: Vec<Overlap>,
    /// The operations whose costs are counted.
    #[serde(default)]
    pub costs: Vec<Operation>,
    /// The ID of the level whose win belongs to a rule, by the rule's ID. If left out, it's the rule's last repair.
    #[serde(default)]
    pub attacks: BTreeMap<String, String>,
}

/// One step of a safety argument.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct ArgumentStep {
    /// The ID of its `#### Note`.
    pub id: String,
    /// The ID of the level in which learners see it.
    pub level: String,
}

/// Two groups of servers that are too large to miss each other.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Overlap {
    /// The level's ID. The `#### Note` with that ID has a paragraph for each group, and one for the server that's in both.
    pub level: String,
    /// The smallest groups that would do: `[["n1", "n3"], ["n2", "n3"]]`. Together, they have every server that could be in one.
    pub groups: [Vec<String>; 2],
}

/// Something that people ask for, under the learner's rules and under their alternatives.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Operation {
    /// The ID of the `#### Note` with its name.
    pub id: String,
    /// The ID of the level after which it's shown. The runs have the rules that the learner has earned by then.
    pub level: String,
    /// What each run has to achieve.
    pub goal: Vec<Milestone>,
    /// The run under the learner's rules, and then those under the alternatives.
    pub runs: Vec<CostedRun>,
}

/// A run whose moves are counted.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct CostedRun {
    /// The ID of its `#### Note`, with a paragraph for its name, and one for its catch if it has one.
    pub id: String,
    /// How the cluster differs from the lesson's.
    #[serde(default)]
    pub cluster: LevelCluster,
    /// The IDs of the sheet's options that it uses instead of the learner's.
    #[serde(default)]
    pub rules: Vec<String>,
    /// The moves before the operation, which aren't counted.
    #[serde(default)]
    pub start: Vec<String>,
    /// The moves of the operation.
    pub moves: Vec<String>,
}

impl Revision {
    /// The runs of all operations, in order.
    pub fn runs(&self) -> impl Iterator<Item = (&Operation, &CostedRun)> {
        self.costs.iter().flat_map(|operation| operation.runs.iter().map(move |run| (operation, run)))
    }

    /// A game with one level for each of those runs.
    pub fn costed_game(&self, game: &Game) -> Game {
        let level = |(operation, run): (&Operation, &CostedRun)| {
            let end = game.steps.iter().position(|step| step.id() == operation.level).map_or(0, |index| index + 1);
            let CostedRun { id, cluster, rules, start, .. } = run.clone();
            let (rules, goal) = ([game.earned_options(end), rules].concat(), operation.goal.clone());
            BoardStep::Level(Box::new(Level { id, cluster, rules, start, goal, ..Level::default() }))
        };
        Game {
            cluster: game.cluster.clone(),
            steps: self.runs().map(level).collect(),
            sheet: game.whole_sheet().cloned(),
        }
    }

    /// The indexes of the levels whose wins belong to a rule, the most telling one last.
    pub fn attacks_on(&self, game: &Game, rule: &str) -> Vec<usize> {
        let named = game.steps.iter().position(|step| self.attacks.get(rule).is_some_and(|id| id == step.id()));
        Self::repairs_of(game, rule).into_iter().chain(named).collect()
    }

    /// The indexes of the levels that repair a rule.
    pub fn repairs_of(game: &Game, rule: &str) -> Vec<usize> {
        let repairs_it = |index: &usize| {
            let repair = game.steps[*index].level().and_then(|level| level.repair.as_ref());
            repair.and_then(|repair| game.option(&repair.right)).is_some_and(|(own, _)| own.id == rule)
        };
        (0..game.steps.len()).filter(repairs_it).collect()
    }

    /// Each level that it names, with the place of that name.
    pub fn levels(&self) -> Vec<(String, &String)> {
        let place = |list: &str, index: usize| format!("revision.{list}[{index}].level");
        let mut all = Vec::from_iter(self.attacks.iter().map(|(rule, id)| (format!("revision.attacks.{rule}"), id)));
        all.extend(self.argument.iter().enumerate().map(|(index, it)| (place("argument", index), &it.level)));
        all.extend(self.overlaps.iter().enumerate().map(|(index, it)| (place("overlaps", index), &it.level)));
        all.extend(self.costs.iter().enumerate().map(|(index, it)| (place("costs", index), &it.level)));
        all
    }

    pub(super) fn words(&self) -> ExpectedSection {
        let steps = self.argument.iter().map(|step| &step.id).chain(self.overlaps.iter().map(|it| &it.level));
        let costs = self.costs.iter().map(|it| &it.id).chain(self.runs().map(|(_, run)| &run.id));
        let notes = steps.chain(costs).cloned().collect();
        ExpectedSection { step: REVISION_SECTION.to_owned(), notes, ..ExpectedSection::default() }
    }

    pub(super) fn check_shape(&self) -> CheckResult {
        check_count("revision.argument", 2, ANSWERS_MAX, self.argument.len())?;
        check_ids("revision", "", 1..=2 * ASIDES_MAX, self.words().notes.iter().map(String::as_str))
            .map_err(|fault| LessonFault { place: "revision".to_owned(), ..fault })?;
        for (index, overlap) in self.overlaps.iter().enumerate() {
            let place = format!("revision.overlaps[{index}].groups");
            check_count(&place, 1, GROUP_MAX, overlap.servers().len())?;
            overlap
                .groups
                .iter()
                .try_for_each(|group| check_ids(&place, "", 1..=GROUP_MAX, group.iter().map(String::as_str)))?;
        }
        for (index, operation) in self.costs.iter().enumerate() {
            let place = format!("revision.costs[{index}]");
            check_goal(&format!("{place}.goal"), &operation.goal)?;
            check_count(&format!("{place}.runs"), 1, ANSWERS_MAX, operation.runs.len())?;
            for (at, run) in operation.runs.iter().enumerate() {
                check_count(&format!("{place}.runs[{at}].start"), 0, MOVES_MAX, run.start.len())?;
                check_count(&format!("{place}.runs[{at}].moves"), 1, MOVES_MAX, run.moves.len())?;
            }
        }
        Ok(())
    }
}

impl Lesson {
    /// Whether learners put the safety argument in order after the step with this index. That's the first level that
    /// can't be won once they have seen every step of the argument, or else the level in which they see the last one.
    pub fn argues_at(&self, index: usize) -> bool {
        let argument = self.revision.iter().flat_map(|revision| &revision.argument);
        let Some(seen) = argument.filter_map(|it| self.steps.iter().position(|step| step.id() == it.level)).max()
        else {
            return false;
        };
        let is_impossible = |index: &usize| self.steps[*index].level().is_some_and(|level| level.par.is_none());
        index == (seen..self.steps.len()).find(is_impossible).unwrap_or(seen)
    }
}

impl Overlap {
    /// The servers of both groups, each once.
    pub fn servers(&self) -> Vec<&String> {
        let [first, second] = &self.groups;
        first.iter().chain(second.iter().filter(|id| !first.contains(id))).collect()
    }
}
