//! What one tab remembers about a game, so that a reload loses nothing. It's never the record of any progress.

use crate::platform::browser::{keys_in, tab_storage};

/// One thing that the tab remembers. Without storage, it remembers nothing, and the game can still be played.
pub struct TabEntry(String);

impl TabEntry {
    /// `lesson` is the lesson's [`stored_name`](super::stored_name).
    pub fn new(lesson: &str, name: &str) -> Self {
        Self(prefix(lesson) + name)
    }

    pub fn get(&self) -> Option<String> {
        tab_storage()?.get_item(&self.0).ok()?
    }

    pub fn set(&self, text: &str) {
        let _unsaved = tab_storage().map(|storage| storage.set_item(&self.0, text));
    }

    pub fn remove(&self) {
        let _missing = tab_storage().map(|storage| storage.remove_item(&self.0));
    }
}

/// Removes all of a lesson's entries.
pub fn forget_in_tab(lesson: &str) {
    keys_in(tab_storage(), &prefix(lesson)).into_iter().for_each(|key| TabEntry(key).remove());
}

fn prefix(lesson: &str) -> String {
    format!("quorum.board.{lesson} ")
}
