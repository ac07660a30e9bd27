//! Variations of a step. Each student gets one, which turns a lesson into a problem set.

use quorum_game::format::{BoardStep, Level};
use quorum_kernel::{Text, digest};

use super::{Lesson, LessonFault, PlantedBug, Repair, Step, StepTask, Variation};
use crate::prose::Prose;

pub(super) const VARIATIONS_MAX: usize = 100;
/// No run lasts this long.
const NEVER_US: u64 = 1 << 40;

fn replace<T>(field: &mut T, with: &mut Option<T>) {
    if let Some(value) = with.take() {
        *field = value;
    }
}

impl Step {
    /// The step's repair task, if it is one.
    pub fn repair(&self) -> Option<&Repair> {
        if let StepTask::Write { repair, .. } = &self.ask { repair.as_ref() } else { None }
    }

    /// The bug that the student with this seed has to fix. Without a seed, it's the first one.
    pub fn planted_bug(&self, seed: Option<u64>) -> Option<&PlantedBug> {
        let choices = self.repair()?.choices();
        let draw = seed.map_or(0, |seed| digest(&(seed, self.id())) >> 32) as usize;
        Some(choices[draw.checked_rem(choices.len())?])
    }

    pub(super) fn planted_bugs(&self) -> &[PlantedBug] {
        self.repair().map_or(&[], |repair| &repair.bugs)
    }

    /// Whether two students can get different tasks in this step.
    pub fn is_personal(&self) -> bool {
        self.has_variations() || self.frame.any_seed || self.repair().is_some()
    }

    /// Whether students get different variations of this step.
    pub fn has_variations(&self) -> bool {
        !self.frame.variations.is_empty() || self.level().is_some_and(|level| !level.variations.is_empty())
    }

    /// The index of the variation that a seed picks. One past the last is the step itself.
    fn pick(&self, seed: u64, variations: usize) -> usize {
        ((digest(&(seed, self.id())) >> 32) % (variations as u64 + 1)) as usize
    }

    /// Applies the variation with this index, if there is one. Returns the fields that this step doesn't have.
    fn vary(&mut self, index: usize) -> Variation {
        let mut rest = std::mem::take(&mut self.frame.variations).into_iter().nth(index).unwrap_or_default();
        let frame = &mut self.frame;
        frame.cluster = rest.cluster.take().or(frame.cluster.take());
        frame.start = rest.start.take().or(frame.start.take());
        frame.controls = rest.controls.take().or(frame.controls.take());
        if let Some(puzzle) = &mut frame.puzzle {
            puzzle.patience_ms = rest.patience_ms.take().or(puzzle.patience_ms);
        }
        match &mut self.ask {
            StepTask::Predict { moves, .. } => replace(moves, &mut rest.moves),
            StepTask::Break { property, budget, solution, .. } => {
                replace(property, &mut rest.property);
                replace(budget, &mut rest.budget);
                replace(solution, &mut rest.solution);
            }
            StepTask::Quiz { right, .. } => replace(right, &mut rest.right),
            StepTask::Turn { on, moves, .. } => {
                replace(on, &mut rest.on);
                *moves = rest.moves.take().or(moves.take());
            }
            _ => {}
        }
        rest
    }

    /// The buggy variants that the step and its variations name. None if it has no variations.
    pub(super) fn bugs(&self) -> impl Iterator<Item = &str> {
        let clusters = self.frame.variations.iter().flat_map(|variation| [&self.frame.cluster, &variation.cluster]);
        clusters.filter_map(|cluster| cluster.as_ref()?.mutant.as_ref()?.as_deref())
    }

    pub(super) fn check_variations(&self, place: &str) -> Result<(), LessonFault> {
        let count = self.frame.variations.len();
        if count > VARIATIONS_MAX || count > 0 && self.frame.start.is_none() {
            let problem = Text::new("json-variations").with("max", VARIATIONS_MAX);
            return Err(LessonFault::new(format!("{place}.variations"), problem));
        }
        (0..count).try_for_each(|index| {
            let (mut step, place) = (self.clone(), format!("{place}.variations[{index}]"));
            if step.vary(index) != Variation::default() {
                return Err(LessonFault::new(place, Text::new("json-variation-field")));
            }
            step.check_shape(&place).and_then(|()| step.check_game_shape(&place))
        })
    }
}

impl Lesson {
    /// Whether it's a problem set.
    pub fn has_variations(&self) -> bool {
        self.steps.iter().any(Step::has_variations)
    }

    /// The text that the student with this seed reads: a step with variations or a repair task also gets the `Hint` and
    /// the `Then` from the section of the student's bug. A quiz gets no such hint, because that would give the bug away.
    pub fn prose_for(&self, prose: &Prose, seed: Option<u64>) -> Prose {
        let (own, mut text) = (seed.into_iter().fold(self.clone(), Self::with_seed), prose.clone());
        let is_step = |id: &str| self.steps.iter().any(|step| step.id() == id);
        let is_needed = |id: &str| is_step(id) || self.sheet_id() == Some(id) || id == crate::prose::REVISION_SECTION;
        text.sections.retain(|section| is_needed(&section.id));
        for (index, step) in self.steps.iter().enumerate() {
            let variant = || own.scenario_of(index).mutant.filter(|_| !step.frame.variations.is_empty());
            let bug = step.planted_bug(seed).map(|bug| bug.id.clone()).or_else(variant);
            let bug = bug.filter(|bug| !is_step(bug)).and_then(|bug| prose.section(&bug));
            if let Some((bug, section)) = bug.zip(text.sections.iter_mut().find(|section| section.id == step.id())) {
                if !matches!(step.ask, StepTask::Quiz { .. }) {
                    section.hint.extend_from_slice(&bug.hint);
                }
                section.then = [&bug.then[..], &section.then].concat();
            }
        }
        text
    }

    /// The lesson with one variation of one step.
    pub fn with_variation(&self, step: usize, index: usize) -> Self {
        let mut lesson = self.clone();
        lesson.steps[step].vary(index);
        lesson
    }

    /// Lets a seed choose between each step and its variations.
    pub(super) fn choose_variations(&mut self, seed: u64) {
        for step in self.steps.iter_mut().filter(|step| step.has_variations()) {
            if let Some(level) = step.level() {
                let own = match level.variations.get(step.pick(seed, level.variations.len())) {
                    Some(variation) => level.with(variation.clone()),
                    None => Level { variations: Vec::new(), ..level.clone() },
                };
                *step = BoardStep::Level(Box::new(own)).into();
                continue;
            }
            step.vary(step.pick(seed, step.frame.variations.len()));
            // Two students can get the same variation. This changes no run, but ties each recording to its student.
            let cluster = step.frame.cluster.get_or_insert_default();
            let network = cluster.network.get_or_insert_with(|| self.scenario.network.clone());
            network.settles_at_us.get_or_insert(NEVER_US + seed % NEVER_US);
        }
    }
}
