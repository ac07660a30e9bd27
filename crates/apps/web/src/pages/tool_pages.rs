//! The only code that refers to the pages of the instructors' tools.

use yew::{Html, html};

use super::{
    editor::EditorPage,
    grades::GradesPage,
    history::HistoryPage,
    print::PrintPage,
    tool::{DRAW, Tool},
};
use crate::primitives::Styled;

/// Makes these pages a part of the calling program.
pub fn include_tools() {
    DRAW.set(Some(draw));
}

fn draw(tool: Tool, key: &str) -> Html {
    let page = match tool {
        // It has a style sheet of its own.
        Tool::Editor(id) => return html! { <EditorPage {key} {id} /> },
        Tool::Grades { opened, on_clear } => html! { <GradesPage {key} {opened} {on_clear} /> },
        Tool::History(file) => html! { <HistoryPage {key} {file} /> },
        Tool::Print { files, with_answers } => html! { <PrintPage {key} {files} {with_answers} /> },
    };
    html! { <Styled file="tools.css">{ page }</Styled> }
}
