//! The mistakes that come back on a later day. Each game has one entry in the browser's storage.

use quorum_game::{Difficulty, Order};
use quorum_lesson::{Mistakes, is_id};

use super::progress::NotSaved;
use crate::platform::{
    Query, Route,
    browser::{keys_in, storage, store, stored, today, unstore},
};

fn load(key: &str) -> Mistakes {
    stored(key).and_then(|text| Mistakes::parse(&text)).unwrap_or_default()
}

/// Lets a step come back tomorrow or later, or else never again.
///
/// # Errors
/// If the entry can't be written.
pub fn set_mistake(lesson: &str, step: &str, comes_back: bool) -> Result<(), NotSaved> {
    let key = format!("{}{lesson}", Mistakes::KEY);
    let mut all = load(&key);
    all.0.remove(step);
    all.0.extend(comes_back.then(|| (step.to_owned(), today())));
    if all.0.is_empty() {
        unstore(&key);
        return Ok(());
    }
    store(&key, &all.write()).then_some(()).ok_or(NotSaved)
}

/// The IDs of the lesson and the step of each mistake that's due.
pub fn due_mistakes() -> Vec<(String, String)> {
    let mut due = Vec::new();
    for key in keys_in(storage(), Mistakes::KEY) {
        let lesson = Some(&key[Mistakes::KEY.len()..]).filter(|id| is_id(id));
        due.extend(load(&key).due(today()).filter_map(|step| Some((lesson?.to_owned(), step.clone()))));
    }
    due
}

/// The address of a mistake's new position, which is another one each day.
pub fn review_href((lesson, step): &(String, String)) -> String {
    let position = Some(Order { seed: today(), difficulty: Difficulty::Review });
    let query = Query { step: Some(step.clone()), practice: true, position, ..Query::default() };
    Route::Lesson(lesson.clone()).href() + &query.suffix()
}
