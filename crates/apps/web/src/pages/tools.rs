//! The instructors' pages.

use yew::{Callback, Html, html};

use super::editor::EditorPage;
use crate::{
    files::OpenedFiles,
    game::Watch,
    platform::browser::GivenFile,
    teach::{grades::GradesPage, history::HistoryPage},
    widgets::Styled,
};

/// `id` is a draft's, or that of a lesson to copy.
pub fn editor_page(key: &str, id: Option<String>) -> Html {
    html! { <EditorPage {key} {id} /> }
}

pub fn grades_page(opened: OpenedFiles, on_clear: Callback<()>) -> Html {
    let watch = Callback::from(|level| html! { <Watch {level} /> });
    html! { <Styled key="grades" file="tools.css"><GradesPage {opened} {on_clear} {watch} /></Styled> }
}

pub fn history_page(key: &str, file: Option<GivenFile>) -> Html {
    html! { <Styled {key} file="tools.css"><HistoryPage {file} /></Styled> }
}
