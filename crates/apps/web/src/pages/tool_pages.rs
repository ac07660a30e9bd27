//! The only code that refers to the pages of the instructors' tools.

use yew::{Html, html};

use super::{
    by_hand::ByHandPage,
    editor::EditorPage,
    grades::GradesPage,
    history::HistoryPage,
    print::PrintPage,
    tool::{DOWNLOAD, Tool},
};
use crate::{platform::on_demand::download, widgets::Styled};

/// Tells the page where to get these pages' code.
pub fn include_tools() {
    let _is_included = DOWNLOAD.with(|cell| cell.set(|| download!(tools, draw, Tool)));
}

fn draw(tool: Tool) -> Html {
    let page = match tool {
        // These have style sheets of their own.
        Tool::ByHand(source) => return html! { <ByHandPage {source} /> },
        Tool::Editor(id) => return html! { <EditorPage {id} /> },
        Tool::Grades { opened, on_clear } => html! { <GradesPage {opened} {on_clear} /> },
        Tool::History(file) => html! { <HistoryPage {file} /> },
        Tool::Print { files, with_answers } => html! { <PrintPage {files} {with_answers} /> },
    };
    html! { <Styled file="tools.css">{ page }</Styled> }
}
