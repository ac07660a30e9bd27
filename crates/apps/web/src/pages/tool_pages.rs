//! The only code that refers to the sandbox by hand, and to the pages of the instructors' tools.

use yew::{Html, html};

use super::{
    by_hand::ByHandPage,
    editor::EditorPage,
    grades::GradesPage,
    history::HistoryPage,
    print::PrintPage,
    tool::{DOWNLOAD, Tool},
};
use crate::{
    platform::on_demand::{Download, download},
    widgets::Styled,
};

/// Tells the page where to get these pages' code.
pub fn include_tools() {
    let _is_included = DOWNLOAD.with(|cell| cell.set(download_of));
}

fn download_of(tool: &Tool) -> Download<Tool> {
    match tool {
        Tool::ByHand(_) => download!(sandbox, draw_sandbox, Tool),
        _ => download!(tools, draw_tool, Tool),
    }
}

fn draw_sandbox(tool: Tool) -> Html {
    let Tool::ByHand(source) = tool else { return Html::default() };
    html! { <ByHandPage {source} /> }
}

fn draw_tool(tool: Tool) -> Html {
    let page = match tool {
        // Naming its page here would add its code to this download.
        Tool::ByHand(_) => return Html::default(),
        // It has a style sheet of its own.
        Tool::Editor(id) => return html! { <EditorPage {id} /> },
        Tool::Grades { opened, on_clear } => html! { <GradesPage {opened} {on_clear} /> },
        Tool::History(file) => html! { <HistoryPage {file} /> },
        Tool::Print { files, with_answers } => html! { <PrintPage {files} {with_answers} /> },
    };
    html! { <Styled file="tools.css">{ page }</Styled> }
}
