//! The drawer's panes: the rules, the state, the events, and the engine's open view, alone or above the timeline.

use std::rc::Rc;

use quorum_lesson::views::PICTURE;
use quorum_scene::{Command, OpenView, Scene, ViewBody};
use yew::{Callback, Html, Properties, component, html};

use super::{
    events::Events,
    explanations::Explanations,
    faults::fault_list,
    inspector::inspector,
    meters::meter_row,
    properties::property_list,
    rules::Rules,
    timeline::TimelineView,
    transport::Transport,
    views::{Axis, Lanes, SpaceTimeView, board, chart, ring_with_tables, view_panel, view_tabs},
};
use crate::{
    timed::{
        board::{FloorProps, picture_stage},
        run::{AppAction, Deferred, Dialog, Session, picture_of},
        search::search_status,
        widgets::action_button,
    },
    widgets::Styled,
};

pub fn deferred(session: &Session, scene: &Rc<Scene>, draw: fn(&Session, &Rc<Scene>) -> Html) -> Html {
    let (session, scene) = (session.clone(), scene.clone());
    html! { <Deferred draw={Callback::from(move |()| draw(&session, &scene))} /> }
}

pub fn rules_pane(session: &Session, scene: &Rc<Scene>) -> Html {
    let state = session.state.clone();
    html! {
        if scene.rules.is_some() {
            <>if scene.lesson.is_none() {
                <label class="switch">
                    <input type="checkbox" name="details" checked={state.is_formal} onchange={move |_| state.dispatch(AppAction::Formal(!state.is_formal))} />{ t!("runs-details") }
                </label>
            }</>
            <Rules session={session.clone()} scene={scene.clone()} />
        }
    }
}

/// The inspector's upper half: a node's state, the faults and the properties.
pub fn state_pane(session: &Session, scene: &Rc<Scene>) -> Html {
    let on_inspect = session.callback(|session, node| session.ask_here(Command::Inspect { node: Some(node) }));
    let on_action = session.callback(Session::act);
    let search = session.dispatching(AppAction::Open(Some(Dialog::Search)));
    html! {
        <div class="inspector-state" data-explaining={scene.why.is_some().to_string()}>
            if scene.lesson.is_some() && session.search.step().is_none() { { search_status(session, scene) } }
            { inspector(scene, &on_inspect, &on_action) }
            { fault_list(scene, &on_action) }
            { deferred(session, scene, properties) }
            if scene.scenario.program.is_none() {
                <SearchButton {search} />
            }
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct SearchButtonProps {
    search: Callback<()>,
}

/// In assigned work, the search would solve the student's puzzle.
#[component]
fn SearchButton(SearchButtonProps { search }: &SearchButtonProps) -> Html {
    crate::platform::use_translation();
    let is_assigned = crate::platform::use_query().assigned;
    html! { if !is_assigned { <section>{ action_button("btn small", "search", Some("search"), t!("search-open"), search.clone()) }</section> } }
}

fn properties(session: &Session, scene: &Rc<Scene>) -> Html {
    property_list(&scene.properties, &session.callback(|it, property| it.ask_about(Command::WhyFalse { property })))
}

/// The inspector's lower half: answers to questions, the events and their cost.
pub fn events_pane(session: &Session, scene: &Rc<Scene>) -> Html {
    html! {
        <>
            <Explanations session={session.clone()} scene={scene.clone()} />
            // A learner who only asked why doesn't need the labels of all events.
            if session.state.wants_details() {
                <Events session={session.clone()} scene={scene.clone()} />
                { deferred(session, scene, |_, scene| meter_row(&scene.meters)) }
            }
        </>
    }
}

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
