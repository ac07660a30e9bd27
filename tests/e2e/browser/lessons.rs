//! Finishes the lessons of the site. To walk through some of them, put their IDs in `QUORUM_LESSON`.

mod selection;

use std::panic;

use quorum_e2e::{LAPTOP, PHONE, Screen, keep_browsers};

use crate::walk::{curriculum, is_wanted, named_lessons, walk};

/// How many tests share the selected lessons, so that they can run in parallel.
const SHARES: usize = 4;

#[test]
fn the_first_share_of_the_selected_lessons_can_be_finished() {
    walk_share(0);
}

#[test]
fn the_second_share_of_the_selected_lessons_can_be_finished() {
    walk_share(1);
}

#[test]
fn the_third_share_of_the_selected_lessons_can_be_finished() {
    walk_share(2);
}

#[test]
fn the_fourth_share_of_the_selected_lessons_can_be_finished() {
    walk_share(3);
}

#[test]
#[ignore = "takes minutes"]
fn the_other_lessons_can_be_finished() {
    let selected = selected();
    walk_lessons(|index, id| (!selected.iter().any(|other| other == id)).then(|| screen(index)));
}

#[test]
#[ignore = "takes minutes"]
fn every_lesson_can_be_finished_at_the_other_width() {
    walk_lessons(|index, _| Some(screen(index + 1)));
}

#[test]
#[ignore = "takes minutes"]
fn every_lesson_can_be_finished_in_chinese() {
    walk_lessons(|index, _| Some(screen(index).chinese()));
}

/// Lessons take turns between a laptop and a phone.
fn screen(index: usize) -> Screen {
    [LAPTOP, PHONE][index % 2].still()
}

fn selected() -> Vec<String> {
    named_lessons().unwrap_or_else(selection::selected)
}

fn walk_share(share: usize) {
    let own: Vec<String> = selected().into_iter().skip(share).step_by(SHARES).collect();
    walk_lessons(|index, id| own.iter().any(|other| other == id).then(|| screen(index)));
}

/// Walks through each lesson for whose position and ID `screen_of` returns a screen. One failure doesn't hide the others.
fn walk_lessons(screen_of: impl Fn(usize, &str) -> Option<Screen>) {
    let _browsers = keep_browsers();
    let curriculum = curriculum();
    assert!(curriculum.lessons().any(is_wanted), "the site has no lesson that QUORUM_LESSON names");
    let mut failures = Vec::new();
    for (index, id) in curriculum.lessons().enumerate().filter(|(_, id)| is_wanted(id)) {
        let Some(screen) = screen_of(index, id) else { continue };
        if let Err(failure) = panic::catch_unwind(|| walk(screen, id)) {
            let why = failure.downcast_ref::<String>().and_then(|why| why.lines().next());
            failures.push(format!("{id}: {}", why.unwrap_or("see above")));
        }
    }
    assert!(failures.is_empty(), "these lessons can't be finished:\n{}", failures.join("\n"));
}
