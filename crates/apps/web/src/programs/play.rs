//! The start page, the routes, the glossary and the site's games. It has no parser for lessons, and nothing with a clock.

use yew::{Html, html};

use crate::{
    game::{GamePage, RevisionSheet},
    pages::{Address, GlossaryPage, HomePage, LessonView, Program, RoutePage},
    platform::Route,
    widgets::Styled,
};

/// Starts the program.
pub fn start() {
    super::start::start(Program { page, lesson, open_files: None });
}

pub(super) fn page(Address { route, key, files }: &Address) -> Option<Html> {
    Some(match (*route).clone() {
        Route::Home => html! { <HomePage key={files.opened.count} /> },
        Route::Track(id) => html! { <Styled key={*key} file="revision.css"><RoutePage {id} /></Styled> },
        Route::Glossary(term) => html! { <GlossaryPage {term} /> },
        _ => return None,
    })
}

pub(super) fn lesson(view: LessonView) -> Option<Html> {
    Some(match view {
        LessonView::Game { files, work, banner, seed, is_practice } => {
            html! { <GamePage key={seed.unwrap_or(0)} {files} {work} {banner} {seed} {is_practice} /> }
        }
        LessonView::Sheet { files, work } => {
            html! { <Styled file="revision.css"><RevisionSheet {files} {work} /></Styled> }
        }
        LessonView::Timed { .. } | LessonView::Print { .. } => return None,
    })
}
