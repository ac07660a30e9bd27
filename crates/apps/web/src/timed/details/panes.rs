//! The drawer's panes with the rules, the state and the events.

use std::rc::Rc;

use quorum_scene::{Command, Scene};
use yew::{Callback, Html, html};

use super::{
    events::Events, explanations::Explanations, faults::fault_list, inspector::inspector, meters::meter_row,
    properties::property_list, rules::Rules,
};
use crate::timed::{
    run::{AppAction, Deferred, Dialog, Session},
    search::search_status,
    widgets::action_button,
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
                <section>{ action_button("btn small", "search", Some("search"), t!("search-open"), search) }</section>
            }
        </div>
    }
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
