//! The keys of the assignments that were made or graded in this browser.

use std::rc::Rc;

use quorum_kernel::Text;
use quorum_lesson::{Bundle, assignment::check_key};

use super::{LessonFiles, LessonOrigin};
use crate::platform::browser::{keep_storage, keys_in, storage, store, stored, unstore};

const PREFIX: &str = "quorum.key.";

/// Reads a key's file.
///
/// # Errors
/// If it's damaged, or was edited.
pub fn read_key(json: String) -> Result<LessonFiles, Text> {
    let key = LessonFiles::unhosted(Rc::new(Bundle::new(json)), LessonOrigin::File)?;
    check_key(&key.lesson, &key.bundle.json).map(|()| key)
}

pub fn load_key(id: &str) -> Option<LessonFiles> {
    read_key(stored(&format!("{PREFIX}{id}"))?).ok()
}

/// Stores a key if there's room. Its instructor has it as a file too.
pub fn save_key(key: &LessonFiles) {
    keep_storage();
    if load_key(&key.id).is_none() {
        let _is_stored = store(&format!("{PREFIX}{}", key.id), &key.bundle.json);
    }
}

pub fn delete_key(id: &str) {
    unstore(&format!("{PREFIX}{id}"));
}

pub fn has_keys() -> bool {
    !keys_in(storage(), PREFIX).is_empty()
}

pub fn stored_keys() -> Vec<LessonFiles> {
    keys_in(storage(), PREFIX).iter().filter_map(|name| load_key(&name[PREFIX.len()..])).collect()
}
