//! The track that the learner has chosen on the map, which the browser remembers.

use quorum_lesson::TRACK_KEY;

use crate::platform::browser::{store, stored, unstore};

/// The ID of the chosen track. The site may no longer have it.
pub fn chosen_track() -> Option<String> {
    stored(TRACK_KEY)
}

/// Remembers a track, or that the learner wants all lessons.
pub fn choose_track(id: Option<&str>) {
    // Without storage, the choice only lasts as long as the map is open.
    id.map_or_else(|| unstore(TRACK_KEY), |id| _ = store(TRACK_KEY, id));
}
