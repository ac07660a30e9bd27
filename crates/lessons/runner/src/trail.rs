//! Follows a run from the start of a step to the cursor, and remembers which notes and hints have appeared and which
//! manual actions were used.
//!
//! The results are kept, so moving the cursor back and forth on one branch costs nothing. Events are only replayed if
//! the cursor jumps to a part that hasn't been seen.

use quorum_lesson::BudgetItem;
use quorum_sim::{Event, History, Origin, Run};

use crate::bound::{BoundStep, NoteTrigger};

/// What happened on one branch, from the start of a step to the latest event that was seen.
#[derive(Clone, Debug, Default)]
pub(crate) struct Trail {
    branch: usize,
    /// The number of events on the branch up to the latest one that was seen.
    upto: u32,
    /// Whether each note's condition was true after the latest event. Always false for notes that wait for an event.
    was_true: Vec<bool>,
    fired: Vec<FiredNote>,
    /// Whether each of a puzzle's `waits` was true after the latest event, and the events that made one true.
    waits: (Vec<bool>, Vec<u32>),
    /// The manual actions: the number of each event, and what it counts as.
    manual_actions: Vec<(u32, Option<BudgetItem>)>,
    /// The event that first reached the goal, in a puzzle that plays on after that.
    solved: Option<u32>,
    /// Whether the condition of each hint has ever been true. Doesn't change if the cursor goes back.
    met: Vec<bool>,
}

/// A note that has appeared.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct FiredNote {
    /// The number of the event that triggered it.
    pub index: u32,
    /// The note's index in the step.
    pub note: usize,
}

impl Trail {
    /// Starts at the cursor.
    pub fn begin(step: &BoundStep, history: &History) -> Self {
        Self::of(step, history.branch(), history.index(), history.run())
    }

    /// Starts after the first `index` events of `branch`. The current branch has to begin with the same events.
    pub fn begin_at(step: &BoundStep, history: &History, branch: usize, index: u32) -> Self {
        let index = index.min(history.len());
        Self::of(step, branch, index, &history.run_at(index))
    }

    fn of(step: &BoundStep, branch: usize, upto: u32, run: &Run) -> Self {
        let met = step.hints.iter().map(|(_, when)| when.holds(run)).collect();
        Self {
            branch,
            upto,
            was_true: note_conditions(step, run),
            waits: (wait_conditions(step, run), Vec::new()),
            met,
            ..Self::default()
        }
    }

    /// Catches up with the cursor.
    pub fn follow(&mut self, step: &BoundStep, history: &History) {
        if !step.needs_events() {
            return;
        }
        if history.branch() != self.branch {
            self.switch_branch(step, history);
        }
        let (branch, index) = (history.branch(), history.index());
        let event = |index| history.event(branch, index).expect("it lies before the cursor");
        if index == self.upto + 1 {
            return self.add_event(step, history, event(index), history.run());
        }
        if index > self.upto {
            history.replay(self.upto, index, &mut |index, run| {
                self.add_event(step, history, event(index), run);
                true
            });
        }
    }

    /// Switches to the current branch, and forgets what happened after the two branches split.
    fn switch_branch(&mut self, step: &BoundStep, history: &History) {
        let shared = history.shared(self.branch, history.branch());
        self.branch = history.branch();
        if shared < self.upto {
            self.upto = shared;
            self.fired.retain(|fired| fired.index <= shared);
            self.manual_actions.retain(|(index, _)| *index <= shared);
            self.waits.1.retain(|index| *index <= shared);
            self.solved = self.solved.filter(|index| *index <= shared);
            let run = history.run_at(shared);
            (self.was_true, self.waits.0) = (note_conditions(step, &run), wait_conditions(step, &run));
        }
    }

    /// Adds one event. `run` is the run after it.
    fn add_event(&mut self, step: &BoundStep, history: &History, event: &Event, run: &Run) {
        self.upto += 1;
        let action = history.label(event);
        if event.origin == Origin::Manual {
            self.manual_actions.push((self.upto, BudgetItem::of(&action)));
        }
        let now = note_conditions(step, run);
        for (place, note) in step.notes.iter().enumerate() {
            let fires = match &note.cue {
                NoteTrigger::On(pattern) => pattern.matches(&action),
                NoteTrigger::When(_) => now[place] && !self.was_true[place],
            };
            if fires {
                self.fired.push(FiredNote { index: self.upto, note: place });
            }
        }
        self.was_true = now;
        let before = core::mem::replace(&mut self.waits.0, wait_conditions(step, run));
        if self.waits.0.iter().zip(before).any(|(now, before)| *now && !before) {
            self.waits.1.push(self.upto);
        }
        let plays_on = step.puzzle.as_ref().is_some_and(|puzzle| puzzle.aftermath > 0);
        if plays_on && self.solved.is_none() && step.task.is_solved_in(run) {
            self.solved = Some(self.upto);
        }
        for (met, (_, when)) in self.met.iter_mut().zip(&step.hints) {
            *met = *met || when.holds(run);
        }
    }

    /// The notes to show at the cursor: those of the latest event, up to the cursor, that triggered any.
    pub fn notes(&self, history: &History) -> &[FiredNote] {
        let upto = &self.fired[..self.fired.partition_point(|fired| fired.index <= history.index())];
        let last = upto.last().map_or(0, |fired| fired.index);
        &upto[upto.partition_point(|fired| fired.index < last)..]
    }

    /// Whether the event at the cursor made one of a puzzle's `waits` true, or triggered a note that pauses the run.
    pub fn pauses(&self, step: &BoundStep, history: &History) -> bool {
        let pauses = |fired: &FiredNote| fired.index == history.index() && step.notes[fired.note].pause;
        self.notes(history).iter().any(pauses) || self.waits.1.contains(&history.index())
    }

    /// The event up to the cursor that first reached the goal, in a puzzle that plays on after that.
    pub fn solved_at(&self, history: &History) -> Option<u32> {
        self.solved.filter(|index| *index <= history.index())
    }

    /// The number of the last manual action before the cursor.
    pub fn last_move(&self, history: &History) -> Option<u32> {
        self.moves(history).next_back()
    }

    /// The numbers of the events before the cursor that are manual actions.
    pub fn moves(&self, history: &History) -> impl DoubleEndedIterator<Item = u32> {
        let cursor = history.index();
        self.manual_actions.iter().map(|(index, _)| *index).filter(move |index| *index <= cursor)
    }

    /// Whether a note has ever appeared.
    pub fn has_fired(&self, note: usize) -> bool {
        self.fired.iter().any(|fired| fired.note == note)
    }

    /// Whether a hint's condition has ever been true.
    pub fn has_met(&self, hint: usize) -> bool {
        self.met.get(hint).is_some_and(|met| *met)
    }

    /// What each manual action before the cursor counts as.
    pub fn manual_actions(&self, history: &History) -> impl ExactSizeIterator<Item = Option<BudgetItem>> + '_ {
        let upto = self.manual_actions.partition_point(|(index, _)| *index <= history.index());
        self.manual_actions[..upto].iter().map(|(_, item)| *item)
    }
}

fn note_conditions(step: &BoundStep, run: &Run) -> Vec<bool> {
    let so = |cue: &NoteTrigger| matches!(cue, NoteTrigger::When(when) if when.holds(run));
    step.notes.iter().map(|note| so(&note.cue)).collect()
}

fn wait_conditions(step: &BoundStep, run: &Run) -> Vec<bool> {
    step.puzzle.iter().flat_map(|puzzle| &puzzle.waits).map(|when| when.holds(run)).collect()
}
