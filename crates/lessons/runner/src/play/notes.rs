//! The hints and notes that the open step shows at the cursor.

use quorum_sim::{History, Origin};

use super::Player;
use crate::bound::Task;

/// How long a note stays on the stage, in microseconds of virtual time.
const NOTE_SHOWN_US: u64 = 100_000;

/// A note that's visible on the stage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ShownNote<'a> {
    /// The note's ID.
    pub id: &'a str,
    /// Whether the run has moved on, so that the stage no longer shows what the note describes.
    pub is_old: bool,
}

impl Player {
    /// The IDs of the hints whose condition has been true since the step was opened, or whose test has just failed.
    pub fn hints(&self) -> impl Iterator<Item = &str> {
        let hints = self.lesson.steps[self.step].hints.iter().enumerate();
        let has_hint = |id: &&String| matches!(self.task(), Task::Write { test_hints } if test_hints.contains(id));
        let failed = self.marks[self.step].failed_test.iter().filter(has_hint);
        hints.filter(|(place, _)| self.trail.has_met(*place)).map(|(_, (id, _))| id).chain(failed).map(String::as_str)
    }

    /// The notes to show at the cursor: those of the latest event, up to the cursor, that triggered any.
    pub fn notes(&self, history: &History) -> impl Iterator<Item = ShownNote<'_>> {
        let notes = &self.lesson.steps[self.step].notes;
        let fired = self.trail.notes(history);
        let is_old = fired.first().is_some_and(|fired| self.has_moved_on(history, fired.index));
        fired.iter().map(move |fired| ShownNote { id: &notes[fired.note].id, is_old })
    }

    /// Whether much time has passed since this event, or the learner has made their next move.
    fn has_moved_on(&self, history: &History, index: u32) -> bool {
        let event = |index| history.event(history.branch(), index);
        let since = event(index).map_or(0, |event| event.at);
        let is_learners_turn = matches!(self.task(), Task::Reach { .. } | Task::Break { .. });
        let mut later = (index + 1..=history.index()).rev().filter_map(event);
        later.any(|event| event.at - since > NOTE_SHOWN_US || is_learners_turn && event.origin == Origin::Manual)
    }
}
