//! The instructors' pages. Their code is downloaded when one of them is opened.

use yew::{Callback, Html, html};

use super::editor::EditorPage;
use crate::{
    files::OpenedFiles,
    game::Watch,
    platform::{browser::GivenFile, on_demand::on_demand},
    teach::{grades::GradesPage, history::HistoryPage},
    widgets::{Styled, waiting::page},
};

/// `id` is a draft's, or that of a lesson to copy.
pub fn editor_page(key: &str, id: Option<String>) -> Html {
    page(key, on_demand!(tools, id: Option<String> => html! { <EditorPage {id} /> }))
}

pub fn grades_page(opened: OpenedFiles, on_clear: Callback<()>) -> Html {
    let code = on_demand!(tools, opened: OpenedFiles, on_clear: Callback<()> => {
        let watch = Callback::from(|level| html! { <Watch {level} /> });
        html! { <Styled file="tools.css"><GradesPage {opened} {on_clear} {watch} /></Styled> }
    });
    page("grades", code)
}

pub fn history_page(key: &str, file: Option<GivenFile>) -> Html {
    let code = on_demand!(tools, file: Option<GivenFile> => html! { <Styled file="tools.css"><HistoryPage {file} /></Styled> });
    page(key, code)
}
