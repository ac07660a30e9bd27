//! Manual actions: what a person did in a run, or a lesson did for them.

use quorum_kernel::LabProtocol;
use quorum_sim::{Event, History, Origin};
use serde::{Deserialize, Serialize};

/// A manual action and its time, so that it can be repeated in another run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ManualAction {
    /// When it happened, in microseconds since the start.
    pub at_us: u64,
    /// The action's label: `crash n3`.
    pub label: String,
}

pub(crate) fn by_hand<P: LabProtocol>(event: &Event<P>) -> bool {
    event.origin == Origin::Hand
}

/// The manual actions before the cursor.
pub(crate) fn manual_actions<P: LabProtocol>(history: &History<P>) -> Vec<ManualAction> {
    let events = history.way(history.branch()).take(history.index() as usize);
    events
        .filter(|event| by_hand(event))
        .map(|event| ManualAction { at_us: event.at, label: event.action.to_string() })
        .collect()
}
