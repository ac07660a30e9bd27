//! The safety properties that a new run has broken. Its last state isn't enough, because two holders of a lock can leave again.

use quorum_sim::{History, Run};
use quorum_text::say;
use serde::Serialize;

use crate::progress::during;

/// The first time that a safety property was false.
#[derive(Serialize)]
pub struct Violation {
    property: &'static str,
    /// The event after which it was false, or 0 for the start.
    event: u32,
    detail: String,
}

impl Violation {
    /// All of a run's violations, in their order.
    pub fn all(history: &History) -> Vec<Self> {
        let mut all = Vec::<Self>::new();
        let mut visit = |event, run: &Run| {
            for property in run.false_safety_properties() {
                if all.iter().all(|earlier| earlier.property != property) {
                    let detail = run.verdict(property).map(|verdict| say(&verdict.detail)).unwrap_or_default();
                    all.push(Self { property, event, detail });
                }
            }
            true
        };
        visit(0, &history.run_at(0));
        during("Checking the properties", || history.replay(0, history.index(), &mut visit));
        all
    }

    pub fn print(&self) {
        println!("{} became false at event {}: {}", self.property, self.event, self.detail);
    }
}
