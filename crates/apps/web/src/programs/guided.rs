//! Lessons with a clock: guided lessons, problem sets and labs.

use quorum_text::{LATER_ENGLISH, TIMED_ENGLISH, extend};
use yew::{Html, html};

use crate::{
    files::parsers,
    pages::{LessonView, Program},
    teach,
    timed::TimedLesson,
};

/// Starts the program.
pub fn start() {
    install_shared_parts();
    super::start::start(Program { page: |_| None, lesson, open_files: None });
}

/// Adds what this program and the full one both have.
pub(super) fn install_shared_parts() {
    TIMED_ENGLISH.into_iter().chain(LATER_ENGLISH).for_each(extend);
    parsers::install();
    teach::menu::install();
}

pub(super) fn lesson(view: LessonView) -> Option<Html> {
    let LessonView::Timed { files, run, work, seed } = view else { return None };
    Some(html! { <TimedLesson {files} {run} {work} {seed} /> })
}
