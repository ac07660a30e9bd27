//! The pages that a learner doesn't download. Only the program `quorum-tools` has their code, so the player hands the
//! page over to that one.

use std::cell::Cell;

use quorum_kernel::Text;
use wasm_bindgen_futures::JsFuture;
use yew::{Callback, Html, component, html};

use crate::{
    browser::GivenFile,
    components::{Crumb, Header, when_loaded},
    engine::stop_idle_worker,
    hooks::{LessonFiles, OpenedFiles, hand_over_files, use_task, use_translation},
    program, site, t,
};

/// `www/built/start.js` knows their addresses, and starts with the right program.
pub enum Tool {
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

type Draw = fn(Tool, &str) -> Html;

thread_local! {
    /// The player never sets this, so the linker leaves the tools out of it.
    pub(super) static DRAW: Cell<Option<Draw>> = const { Cell::new(None) };
}

impl Tool {
    /// Draws the page. A new `key` starts it again.
    pub fn draw(self, key: &str) -> Html {
        match DRAW.get() {
            Some(draw) => draw(self, key),
            None => html! { <ToolsLoader /> },
        }
    }
}

#[component]
fn ToolsLoader() -> Html {
    use_translation();
    let loaded = use_task((), async {
        JsFuture::from(site::download_tools()).await.map_err(|_| Text::new("boot-failed"))?;
        hand_over_files();
        stop_idle_worker();
        program::end();
        site::start_tools();
        Ok(())
    });
    html! {
        <div class="notice">
            <Header crumb={None::<Crumb>} />
            <main>{ when_loaded(&loaded, t!("boot-loading"), |()| Html::default()) }</main>
        </div>
    }
}
