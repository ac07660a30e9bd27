//! Chooses the sandbox for an address or a run.

use std::rc::Rc;

use quorum_kernel::Text;
use quorum_lesson::BoardRun;
use yew::{Html, Properties, component, html, use_memo};

use crate::{
    files::KeptRun,
    game::{ByHandPage, RunSource},
    lesson::run_failed,
    timed::TimedPage,
};

/// The sandbox on a game's board, with a run that the site offers.
pub fn board_page(key: &str, id: String) -> Html {
    html! { <ByHandPage {key} source={RunSource::Site(id)} /> }
}

/// The sandbox with a run from a link or a file, or else with a new run of a protocol.
pub fn sandbox_page(key: &str, protocol: Option<String>, run: Option<Rc<str>>) -> Html {
    open(key, protocol, run, None)
}

/// `kept` is the ID under which the browser keeps the run.
fn open(key: &str, protocol: Option<String>, run: Option<Rc<str>>, kept: Option<String>) -> Html {
    match run {
        Some(json) if BoardRun::is_in(&json) => html! { <ByHandPage {key} source={RunSource::Json { json, kept }} /> },
        run => html! { <TimedPage {key} {protocol} {run} {kept} /> },
    }
}

#[derive(Properties, PartialEq)]
pub struct KeptPageProps {
    pub id: String,
}

/// The sandbox with a run from the browser's list.
#[component]
pub fn KeptPage(KeptPageProps { id }: &KeptPageProps) -> Html {
    crate::platform::use_translation();
    match &*use_memo(id.clone(), |id| KeptRun::load(id).map(|run| Rc::<str>::from(run.json))) {
        Some(run) => open(id, None, Some(run.clone()), Some(id.clone())),
        None => run_failed(&Text::new("runs-missing"), None),
    }
}
