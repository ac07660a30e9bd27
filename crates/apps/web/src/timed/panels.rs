//! What the lessons and the sandbox both show around a run: its dialogs, and the bar of a narrow screen.

use std::sync::Arc;

use quorum_scene::Scenario;
use yew::{Callback, Html, html};

use super::details::Detail;
use crate::{
    files::LessonFiles,
    platform::Task,
    teach::{Tool, check_dialog, editor::CaptureDialog, teach_dialog},
    timed::run::{AppAction, Dialog, Pane, Session, Variant},
    widgets::{RunsDialog, Styled, draw_icon},
};

/// The open dialog.
pub fn dialog(
    session: &Session,
    lesson: Option<LessonFiles>,
    variant: Option<Variant>,
    is_lecture: bool,
) -> Option<Html> {
    let open = session.state.dialog?;
    let on_close = session.dispatching(AppAction::Open(None));
    Some(match open {
        Dialog::Keys => Detail::Keys { is_lecture }.draw(session),
        Dialog::Help => Detail::Help.draw(session),
        Dialog::Search | Dialog::Ask if session.state.scene.is_none() => return None,
        Dialog::Search | Dialog::Ask => Detail::Search { variant, has_goal: open == Dialog::Ask }.draw(session),
        Dialog::Share => Detail::Sharing(lesson).draw(session),
        Dialog::Teach => {
            let on_tool = session.callback(|session, tool| {
                session.opening(Some(if tool == Tool::Check { Dialog::Check } else { Dialog::Capture })).emit(());
            });
            teach_dialog(lesson, session.step_id(), on_tool, on_close)
        }
        Dialog::Check => check_dialog(lesson?.bundle, on_close),
        Dialog::Capture => capture_dialog(session.scene()?.scenario.clone(), session.clone(), on_close),
        Dialog::Runs => html! { <Styled key="runs" file="details.css"><RunsDialog {on_close} /></Styled> },
        // The lesson's page draws these.
        Dialog::HandIn | Dialog::Challenge => return None,
    })
}

fn capture_dialog(scenario: Arc<Scenario>, session: Session, on_close: Callback<()>) -> Html {
    let save = Callback::from(move |()| {
        let session = session.clone();
        Box::pin(async move { session.save().await }) as Task<_>
    });
    html! { <Styled key="capture" file="details.css"><CaptureDialog {scenario} {save} {on_close} /></Styled> }
}

/// The bar at the bottom of a narrow screen, which switches between a lab's panes.
pub fn tab_bar(session: &Session, panes: &[(Pane, &'static str, String)]) -> Html {
    let tab = |(pane, icon, words): &(Pane, &'static str, String)| {
        let (state, pane) = (session.state.clone(), *pane);
        let current = (state.pane == pane).then_some("page");
        html! { <button aria-current={current} onclick={move |_| state.dispatch(AppAction::Show(pane))}>{ draw_icon(icon) }{ words }</button> }
    };
    html! { <nav class="tab-bar narrow-only" aria-label={t!("panes")}>{ for panes.iter().map(tab) }</nav> }
}
