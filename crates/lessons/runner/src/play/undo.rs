//! Takes back the learner's last decision in a puzzle: a move, or letting time continue.

use quorum_sim::{History, Micros};

use super::Player;

impl Player {
    /// The number of events and the time at the last decision before the cursor. `None` if there was none.
    pub fn last_decision(&self, history: &History) -> Option<(u32, Micros)> {
        let before_move = self.puzzle(history)?.before_last_move();
        let is_later =
            |(index, at): &(u32, Micros)| *at < history.at() && before_move.is_none_or(|(last, _)| *index > last);
        self.stops.iter().copied().rfind(is_later).or(before_move)
    }

    /// Call this after going back to a decision, so that the step can be won again.
    pub fn unsettle(&mut self) {
        self.pending.clear();
        self.marks[self.step].settled = false;
    }

    pub(super) fn note_stop(&mut self, history: &History) {
        self.stops.retain(|(_, at)| *at < history.at());
        if self.is_learners_turn() && self.puzzle(history).is_some_and(|puzzle| puzzle.is_waiting()) {
            self.stops.push((history.index(), history.at()));
        }
    }
}
