//! The instructors' pages, and the sandbox by hand. Their code is downloaded when one of them is opened.

use std::{cell::OnceCell, rc::Rc};

use yew::{Callback, Html, Properties, component, html};

use crate::{
    files::{LessonFiles, OpenedFiles},
    platform::{
        Loaded,
        browser::GivenFile,
        on_demand::{Download, use_download},
        use_translation,
    },
    t,
    widgets::{Crumb, Header, when_loaded},
};

/// Where a run on the board comes from.
#[derive(Clone, PartialEq)]
pub enum RunSource {
    /// See [`Route::Board`](crate::platform::route::Route::Board).
    Site(String),
    /// A file, a link or the browser's storage. In the last case, the run has an ID.
    Json { json: Rc<str>, kept: Option<String> },
}

#[derive(Clone, PartialEq)]
pub enum Tool {
    ByHand(RunSource),
    /// The editor, with the ID of a draft or of a lesson to copy.
    Editor(Option<String>),
    Grades {
        opened: OpenedFiles,
        on_clear: Callback<()>,
    },
    History(Option<GivenFile>),
    Print {
        files: LessonFiles,
        with_answers: bool,
    },
}

type FindDownload = fn(&Tool) -> Download<Tool>;

thread_local! {
    /// The editor shows a lesson's page, and that page can be a tool. Naming the tools' code here would be an import cycle.
    pub(super) static DOWNLOAD: OnceCell<FindDownload> = const { OnceCell::new() };
}

impl Tool {
    /// Draws the page. A new `key` starts it again.
    pub fn draw(self, key: &str) -> Html {
        html! { <ToolPage {key} tool={self} /> }
    }
}

#[derive(Properties, PartialEq)]
struct ToolPageProps {
    tool: Tool,
}

#[component]
fn ToolPage(ToolPageProps { tool }: &ToolPageProps) -> Html {
    use_translation();
    let download = DOWNLOAD.with(|download| download.get().expect("the page has included its tools")(tool));
    let (loaded, try_again) = use_download(download);
    match loaded {
        Loaded::Ready(draw) => draw(tool.clone()),
        missing => html! {
            <div class="notice">
                <Header crumb={None::<Crumb>} />
                <main data-loading={matches!(missing, Loaded::Loading).then_some("")}>
                    { when_loaded(&missing, t!("part-loading"), |_| Html::default()) }
                    if matches!(missing, Loaded::Failed(_)) { <p>{ try_again }</p> }
                </main>
            </div>
        },
    }
}
