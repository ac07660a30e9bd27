//! What the running program can show. `crate::programs` has the three that there are.

use std::{rc::Rc, sync::OnceLock};

use yew::{Html, html};

use super::opening::{FileOpener, Files};
use crate::{
    files::{LessonFiles, Work},
    platform::Route,
    widgets::SwitchingPage,
};

static RUNNING: OnceLock<Program> = OnceLock::new();

/// Each function returns `None` for something that only the full program has.
pub struct Program {
    /// Draws any page but a lesson's.
    pub page: fn(&Address) -> Option<Html>,
    pub lesson: fn(LessonView) -> Option<Html>,
    pub open_files: Option<FileOpener>,
}

impl Program {
    pub fn install(self) {
        RUNNING.get_or_init(|| self);
    }

    pub fn running() -> &'static Self {
        RUNNING.get().expect("it's installed before anything is drawn")
    }
}

/// A page that the reader wants to see.
pub struct Address<'a> {
    pub route: &'a Route,
    /// It changes whenever the page has to start again.
    pub key: &'a str,
    pub files: &'a Files,
}

impl Address<'_> {
    pub fn draw(&self) -> Html {
        (Program::running().page)(self).unwrap_or_else(|| html! { <SwitchingPage /> })
    }
}

/// A way to show a lesson that has loaded.
pub enum LessonView {
    Game { files: LessonFiles, work: Work, banner: Html, seed: Option<u64>, is_practice: bool },
    Sheet { files: LessonFiles, work: Work },
    Timed { files: LessonFiles, run: Option<Rc<str>>, work: Work, seed: Option<u64> },
    Print { files: LessonFiles, with_answers: bool },
}

impl LessonView {
    pub fn draw(self) -> Html {
        (Program::running().lesson)(self).unwrap_or_else(|| html! { <SwitchingPage /> })
    }
}
