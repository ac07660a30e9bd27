//! The experts' panes, views and dialogs. Their code is downloaded when one of them is opened.

mod panes;
mod views;

use std::{rc::Rc, sync::Arc};

use quorum_lesson_core::Bundle;
use quorum_scene_core::{Problem, Scenario, Scene, Text, i18n::say};
use wasm_bindgen_futures::JsFuture;
use yew::{Callback, Html, Properties, component, html};

use self::{
    panes::{deferred, events_pane, rules_pane, state_pane},
    views::{open_view, timeline_pane},
};
use crate::{
    details::views::Axis,
    files::LessonFiles,
    platform::{
        Loaded,
        on_demand::{Download, download, use_download},
        site, use_task, use_translation,
    },
    run::{Session, state::Dialog},
    t,
    tools::{
        editor::CaptureDialog,
        runs::RunsDialog,
        search::SearchDialog,
        setup::{SetupPanel, Variant},
        teach::{CheckDialog, TeachDialog},
    },
    widgets::{Styled, success_toast, toast_with},
};

/// A pane of the drawer, a view on the stage, or a dialog.
#[derive(Clone, PartialEq)]
pub enum Detail {
    Rules { session: Session, scene: Rc<Scene> },
    State { session: Session, scene: Rc<Scene> },
    Timeline { session: Session, scene: Rc<Scene>, axis: Axis, lists_picture: bool, has_transport: bool },
    View { session: Session, scene: Rc<Scene>, axis: Axis },
    Search { session: Session, scene: Rc<Scene>, variant: Option<Variant>, has_goal: bool, on_close: Callback<()> },
    Teach { step: Option<String>, lesson: Option<LessonFiles>, on_dialog: Callback<Dialog>, on_close: Callback<()> },
    Check { bundle: Rc<Bundle>, on_close: Callback<()> },
    Capture { session: Session, on_close: Callback<()> },
    Runs { on_close: Callback<()> },
    Setup { scenario: Arc<Scenario>, on_open: Callback<Scenario>, on_variant: Callback<Variant> },
}

impl Detail {
    pub fn draw(self) -> Html {
        let key = if self.is_for_sandbox() { "sandbox" } else { "details" };
        html! { <DetailOnDemand {key} detail={self} /> }
    }

    /// Lessons don't have these, so they come with the sandbox's download.
    fn is_for_sandbox(&self) -> bool {
        matches!(self, Self::Runs { .. } | Self::Setup { .. })
    }

    /// The callback that closes it, if it's a dialog.
    fn on_close(&self) -> Option<&Callback<()>> {
        match self {
            Self::Rules { .. }
            | Self::State { .. }
            | Self::Timeline { .. }
            | Self::View { .. }
            | Self::Setup { .. } => None,
            Self::Search { on_close, .. }
            | Self::Teach { on_close, .. }
            | Self::Check { on_close, .. }
            | Self::Runs { on_close }
            | Self::Capture { on_close, .. } => Some(on_close),
        }
    }
}

#[derive(Properties, PartialEq)]
struct DetailProps {
    detail: Detail,
}

#[component]
fn DetailOnDemand(DetailProps { detail }: &DetailProps) -> Html {
    use_translation();
    let (loaded, try_again) = use_download(if detail.is_for_sandbox() { download_for_sandbox() } else { download() });
    let content = match (loaded, detail.on_close()) {
        (Loaded::Ready(draw), _) => draw(detail.clone()),
        (Loaded::Loading, None) => {
            html! { <div class="canvas waiting delayed" role="status" data-loading="">{ t!("part-loading") }</div> }
        }
        (Loaded::Loading, Some(on_close)) => {
            html! { <div class="page-toast delayed" data-loading="">{ success_toast(&Text::new("part-loading"), on_close) }</div> }
        }
        (Loaded::Failed(text), None) => {
            html! { <div class="canvas waiting" role="alert"><div><p>{ say(&text) }</p>{ try_again }</div></div> }
        }
        (Loaded::Failed(text), Some(on_close)) => {
            html! { <div class="page-toast">{ toast_with(Some(&Problem { text }), try_again, on_close) }</div> }
        }
    };
    html! { <Styled file="details.css">{ content }</Styled> }
}

/// Downloads the code ahead of time, after the player's own. If that fails, opening a detail tries again.
#[component]
pub fn DownloadAhead() -> Html {
    use_translation();
    use_task((), async {
        let _is_loaded = JsFuture::from(site::whole_program_is_loaded()).await;
        download().await
    });
    Html::default()
}

fn download() -> Download<Detail> {
    download!(details, draw, Detail)
}

fn download_for_sandbox() -> Download<Detail> {
    download!(sandbox, draw_for_sandbox, Detail)
}

fn draw_for_sandbox(detail: Detail) -> Html {
    match detail {
        Detail::Runs { on_close } => html! { <RunsDialog {on_close} /> },
        Detail::Setup { scenario, on_open, on_variant } => {
            html! { <SetupPanel scenario={(*scenario).clone()} {on_open} {on_variant} /> }
        }
        _ => Html::default(),
    }
}

fn draw(detail: Detail) -> Html {
    match detail {
        Detail::Rules { session, scene } => deferred(&session, &scene, rules_pane),
        Detail::State { session, scene } => {
            html! { <>{ deferred(&session, &scene, state_pane) }{ deferred(&session, &scene, events_pane) }</> }
        }
        Detail::Timeline { session, scene, axis, lists_picture, has_transport } => {
            timeline_pane(&session, &scene, &axis, lists_picture, has_transport)
        }
        Detail::View { session, scene, axis } => {
            scene.view.as_ref().map(|view| open_view(&session, &scene, view, &axis)).unwrap_or_default()
        }
        Detail::Search { session, scene, variant, has_goal, on_close } => {
            html! { <SearchDialog {session} {scene} {variant} {has_goal} {on_close} /> }
        }
        Detail::Teach { step, lesson, on_dialog, on_close } => {
            html! { <TeachDialog {lesson} {step} {on_dialog} {on_close} /> }
        }
        Detail::Check { bundle, on_close } => html! { <CheckDialog {bundle} {on_close} /> },
        Detail::Capture { session, on_close } => html! { <CaptureDialog {session} {on_close} /> },
        Detail::Runs { .. } | Detail::Setup { .. } => Html::default(),
    }
}
