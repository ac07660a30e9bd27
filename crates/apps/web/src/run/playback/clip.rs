//! The part of a run that's worth showing to somebody else.

use quorum_scene_core::Recording;

/// The numbers of the events before its start and at its end.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Clip {
    pub from: u32,
    pub to: u32,
}

impl Clip {
    /// From the start of the lesson's step, or else from the first manual action, up to the cursor.
    pub fn of(recording: &Recording) -> Self {
        let to = recording.cursor.unwrap_or(recording.events);
        let first_action = recording.actions.first().map(|action| action.event.saturating_sub(1));
        Self { from: recording.step_from.or(first_action).filter(|from| *from < to).unwrap_or(0), to }
    }
}
