//! Opens the instructors' dialogs. The program for games doesn't have them, so there the full one takes over.

use std::{rc::Rc, sync::OnceLock};

use quorum_lesson::Bundle;
use yew::{Callback, Html, html};

use super::Tool;
use crate::{
    files::LessonFiles,
    platform::switching::take_unfinished,
    widgets::{Styled, SwitchingDialog},
};

const TEACH: &str = "teach";

pub(super) static DIALOGS: OnceLock<Dialogs> = OnceLock::new();

pub(super) struct Dialogs {
    pub teach: fn(Teaching) -> Html,
    pub check: fn(Rc<Bundle>, Callback<()>) -> Html,
}

/// The arguments of [`teach_dialog`].
pub(super) struct Teaching {
    pub lesson: Option<LessonFiles>,
    pub step: Option<String>,
    pub on_tool: Callback<Tool>,
    pub on_close: Callback<()>,
}

/// `lesson` is `None` in the sandbox, and `step` is the ID of its open step.
pub fn teach_dialog(
    lesson: Option<LessonFiles>,
    step: Option<String>,
    on_tool: Callback<Tool>,
    on_close: Callback<()>,
) -> Html {
    let Some(dialogs) = DIALOGS.get() else { return html! { <SwitchingDialog name={TEACH} {on_close} /> } };
    html! { <Styled key="teach" file="details.css">{ (dialogs.teach)(Teaching { lesson, step, on_tool, on_close }) }</Styled> }
}

/// Whether the reader has opened *Teach* in the program before this one.
pub fn was_teach_asked_for() -> bool {
    take_unfinished(TEACH).is_some()
}

/// Only *Teach*, a draft and an opened file lead here, and none of them is in the program for games.
pub fn check_dialog(bundle: Rc<Bundle>, on_close: Callback<()>) -> Html {
    let dialog = DIALOGS.get().map(|dialogs| (dialogs.check)(bundle, on_close));
    html! { <Styled key="check" file="details.css">{ dialog.unwrap_or_default() }</Styled> }
}
