//! The engine's open view, alone or above the timeline.

use std::rc::Rc;

use quorum_lesson::views::PICTURE;
use quorum_scene::{Command, OpenView, Scene, ViewBody};
use yew::{Html, html};

use crate::{
    timed::{
        board::{FloorProps, picture_stage},
        details::{
            timeline::TimelineView,
            transport::Transport,
            views::{Axis, Lanes, SpaceTimeView, board, chart, ring_with_tables, view_panel, view_tabs},
        },
        run::{Session, picture_of},
    },
    widgets::Styled,
};

pub fn open_view(session: &Session, scene: &Rc<Scene>, view: &OpenView, axis: &Axis) -> Html {
    let drawing = match &view.body {
        ViewBody::SpaceTime(diagram) => html! {
            <Styled file="diagram.css"><SpaceTimeView session={session.clone()} scene={scene.clone()} diagram={diagram.clone()} /></Styled>
        },
        ViewBody::Lanes(lanes) => {
            html! { <Lanes scene={scene.clone()} lanes={lanes.clone()} axis={axis.clone()} motion={session.state.motion()} /> }
        }
        ViewBody::Board(table) => board(scene, table),
        ViewBody::Ring(ring) => html! { <Styled file="ring.css">{ ring_with_tables(scene, ring) }</Styled> },
        ViewBody::Chart(bars) => chart(bars),
        ViewBody::Picture(_) => unreachable!("a picture takes the place of the cluster"),
    };
    view_panel(view, drawing)
}

/// The views to choose from, the chosen one, and the timeline.
pub fn timeline_pane(
    session: &Session,
    scene: &Rc<Scene>,
    axis: &Axis,
    lists_picture: bool,
    has_transport: bool,
) -> Html {
    let is_listed = |id: &str| id != PICTURE || lists_picture;
    let views: Vec<_> = scene.views.iter().filter(|view| is_listed(&view.id)).collect();
    let view = scene.view.as_ref().filter(|view| is_listed(&view.id));
    html! {
        <>
            { view_tabs(scene, &views, &session.callback(|session, id| session.ask_here(Command::View { id }))) }
            <div class="canvas" id="view">
                if picture_of(scene).is_some() && view.is_some() {
                    { picture_stage(FloorProps::still(scene.clone())) }
                } else {
                    { view.map(|view| open_view(session, scene, view, axis)) }
                }
            </div>
            if has_transport { <Transport session={session.clone()} scene={scene.clone()} /> }
            <TimelineView scene={scene.clone()} axis={axis.clone()} on_jump={session.callback(Session::jump)} />
        </>
    }
}
