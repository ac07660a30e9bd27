//! Writes the moves that lead from one moment of a run to a later one.

use quorum_sim::{History, Micros, Origin};
use serde_json::{Value, json};

/// The number of events that have happened, and the time.
pub(crate) type Moment = (u32, Micros);

pub(crate) struct MoveWriter<'a> {
    history: &'a History,
    /// The event and the time that the moves have reached.
    index: u32,
    at: Micros,
}

impl<'a> MoveWriter<'a> {
    pub fn new(history: &'a History, (index, at): Moment) -> Self {
        Self { history, index, at }
    }

    /// All moves from here to a later moment.
    pub fn up_to(mut self, (end, at): Moment) -> Vec<Value> {
        let (history, mut moves) = (self.history, Vec::new());
        for (index, event) in (1..=end).zip(history.events_of(history.branch())).skip(self.index as usize) {
            if event.origin == Origin::Manual {
                self.act(index, &mut moves);
            }
        }
        self.wait(end, at, &mut moves);
        moves
    }

    pub fn act(&mut self, index: u32, moves: &mut Vec<Value>) {
        let event = self.history.event(self.history.branch(), index).expect("it's before the cursor");
        self.wait(index - 1, event.at, moves);
        moves.push(json!({ "act": self.history.label(event).as_str() }));
        self.index = index;
    }

    pub fn wait(&mut self, index: u32, mut at: Micros, moves: &mut Vec<Value>) {
        let run = self.history.run_at(index);
        if run.due_at().is_some_and(|due| due <= at) {
            // Another event is due at that very moment, so waiting until then would go too far.
            if index > self.index {
                moves.push(json!({ "run-events": index - self.index }));
                (self.index, self.at) = (index, run.now());
            }
            at = at.saturating_sub(1).max(self.at);
        }
        match at.saturating_sub(self.at) {
            0 if index == self.index => {}
            us if us.is_multiple_of(1_000) => moves.push(json!({ "run-for-ms": us / 1_000 })),
            us => moves.push(json!({ "run-for-us": us })),
        }
        (self.index, self.at) = (index, at);
    }
}
