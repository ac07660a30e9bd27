//! Manual actions: what a person did in a run, or a lesson did for them.

use quorum_lesson::Comparison;
use quorum_sim::{Event, History, Origin};

use crate::ManualAction;

pub(crate) fn is_manual(event: &Event) -> bool {
    event.origin == Origin::Manual
}

/// The manual actions before the cursor.
pub(crate) fn manual_actions(history: &History) -> Vec<ManualAction> {
    let events = history.events_of(history.branch()).take(history.index() as usize);
    events
        .filter(|event| event.origin == Origin::Manual)
        .map(|event| ManualAction { at_us: event.at, label: history.label(event).to_string() })
        .collect()
}

/// The same actions for a compared run.
pub(crate) fn translated(actions: &[ManualAction], other: &Comparison) -> Vec<ManualAction> {
    actions.iter().map(|action| ManualAction { at_us: action.at_us, label: other.translate(&action.label) }).collect()
}
