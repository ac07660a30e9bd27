//! The experts' panes, views and dialogs.

use quorum_scene::Scenario;
use yew::{Callback, Html, html};

use super::{
    actions::Actions,
    panes::{deferred, events_pane, open_view, rules_pane, state_pane, timeline_pane},
    share::Share,
};
use crate::{
    files::LessonFiles,
    timed::{
        details::views::Axis,
        run::{AppAction, Session, Variant, picture_of},
        search::SearchDialog,
        setup::SetupPanel,
        widgets::{help_dialog, keys_dialog},
    },
    widgets::Styled,
};

/// A pane of the drawer, a view on the stage, or a dialog.
#[derive(Clone)]
pub enum Detail {
    Rules,
    State,
    Moves,
    Timeline { axis: Axis, lists_picture: bool, has_transport: bool },
    Setup { on_open: Callback<Scenario>, on_variant: Callback<Variant> },
    View(Axis),
    Search { variant: Option<Variant>, has_goal: bool },
    Sharing(Option<LessonFiles>),
    Keys { is_lecture: bool },
    Help,
}

impl Detail {
    pub fn draw(self, session: &Session) -> Html {
        html! { <Styled key="details" file="details.css">{ self.content(session.clone()) }</Styled> }
    }

    fn content(self, session: Session) -> Html {
        let on_close = session.dispatching(AppAction::Open(None));
        match (self, session.scene()) {
            (Detail::Sharing(lesson), _) => html! { <Share {session} {lesson} {on_close} /> },
            (Detail::Keys { is_lecture }, _) => keys_dialog(is_lecture, &on_close),
            (Detail::Help, _) => help_dialog(&on_close),
            (_, None) => Html::default(),
            (Detail::Rules, Some(scene)) => deferred(&session, &scene, rules_pane),
            (Detail::State, Some(scene)) => {
                html! { <>{ deferred(&session, &scene, state_pane) }{ deferred(&session, &scene, events_pane) }</> }
            }
            (Detail::Moves, Some(scene)) => html! { if scene.actions.is_some() { <Actions {session} {scene} /> } },
            (Detail::Timeline { axis, lists_picture, has_transport }, Some(scene)) => {
                timeline_pane(&session, &scene, &axis, lists_picture, has_transport)
            }
            (Detail::Setup { on_open, on_variant }, Some(scene)) => {
                html! { <SetupPanel scenario={(*scene.scenario).clone()} {on_open} {on_variant} /> }
            }
            (Detail::View(axis), Some(scene)) => {
                // The stage draws a picture itself.
                let view = scene.view.as_ref().filter(|_| picture_of(&scene).is_none());
                view.map(|view| open_view(&session, &scene, view, &axis)).unwrap_or_default()
            }
            (Detail::Search { variant, has_goal }, Some(scene)) => {
                html! { <SearchDialog {session} {scene} {variant} {has_goal} {on_close} /> }
            }
        }
    }
}
