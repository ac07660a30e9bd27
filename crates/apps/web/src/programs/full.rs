//! Every page: those of the other programs, the sandboxes, files and links, print, and the instructors' tools.

use yew::{Html, html};

use super::{guided, play};
use crate::{
    pages::{
        Address, KeptPage, LessonView, PackedPage, PrintPage, Program, board_page, editor_page, grades_page,
        history_page, open_files, sandbox_page, shared_page,
    },
    platform::Route,
    widgets::Styled,
};

/// Starts the program.
pub fn start() {
    guided::install_shared_parts();
    super::start::start(Program {
        page,
        lesson,
        open_files: Some(|opening, files| Box::pin(open_files(opening, files))),
    });
}

fn page(address @ Address { route, key, files }: &Address) -> Option<Html> {
    let opened = &files.opened;
    Some(match (*route).clone() {
        Route::Sandbox(protocol) => sandbox_page(key, protocol, opened.run_at(route)),
        Route::Board(id) => board_page(key, id),
        Route::Kept(id) => html! { <KeptPage key={*key} {id} /> },
        Route::Shared { lesson, run } => {
            let files = lesson.as_ref().and_then(|id| opened.lesson(id)).cloned();
            shared_page(key, lesson, files, run)
        }
        Route::Packed { lesson, run } => html! { <PackedPage key={*key} {lesson} {run} /> },
        Route::Grades(_) => grades_page((**opened).clone(), files.clear_hand_ins.clone()),
        Route::Editor(id) => editor_page(key, id),
        Route::History => history_page(key, opened.history.clone()),
        Route::Home | Route::Track(_) | Route::Glossary(_) | Route::Lesson(_) | Route::Missing => {
            return play::page(address);
        }
    })
}

fn lesson(view: LessonView) -> Option<Html> {
    match view {
        LessonView::Game { .. } | LessonView::Sheet { .. } => play::lesson(view),
        LessonView::Timed { .. } => guided::lesson(view),
        LessonView::Print { files, with_answers } => {
            Some(html! { <Styled file="tools.css"><PrintPage {files} {with_answers} /></Styled> })
        }
    }
}
