//! Everything that the reader can do to the selected card or letter. It takes the narrator's place.

use quorum_scene_core::{Fate, FlightView, NodeStatus, NodeView, Scene, i18n::name};
use web_sys::HtmlSelectElement;
use yew::{Callback, Event, Html, TargetCast, html};

use super::super::screen::{Way, draw_way, on_message, on_node};
use crate::{
    run::{
        Session, StageAction,
        controls::{in_hand, verb_label},
        field_text, of_link,
        selection::Selection,
    },
    t,
};

const NODE_VERBS: [&str; 11] =
    ["invoke", "crash", "restart", "isolate", "rejoin", "cross", "pause", "resume", "wipe", "fire", "clock"];
const MESSAGE_VERBS: [&str; 3] = ["deliver", "duplicate", "delay"];

/// A heading and what goes below it. `act` performs the actions of one move.
pub fn draw(session: &Session, scene: &Scene, act: &Callback<Vec<String>>) -> Option<(String, Html)> {
    match session.state.selected.as_ref()? {
        Selection::Node(id) => Some(of_card(session, scene, scene.nodes.iter().find(|node| node.id == *id)?, act)),
        Selection::Message(id) => Some(of_letter(scene, scene.flights.iter().find(|flight| flight.id == *id)?, act)),
    }
}

/// A button for each way. One without words of its own is called by its verb.
fn buttons(verbs: &[&str], ways: &dyn Fn(&str) -> Vec<Way>, act: &Callback<Vec<String>>) -> Html {
    let button = |verb: &str, mut way: Way| {
        if way.words.is_empty() {
            way.words = verb_label(verb);
        }
        draw_way(&way, act)
    };
    verbs.iter().flat_map(|verb| ways(verb).into_iter().map(|way| button(verb, way))).collect()
}

fn of_card(session: &Session, scene: &Scene, node: &NodeView, act: &Callback<Vec<String>>) -> (String, Html) {
    let (id, session) = (node.id, session.clone());
    let links = scene.links.iter().filter(|link| link.a == id || link.b == id);
    let option = |peer, action: StageAction| {
        html! { <option value={action.label}>{ t!("sandbox-link-to", node = peer, action = action.words) }</option> }
    };
    let options = links.flat_map(|link| {
        of_link(link).into_iter().map(|action| option(if link.a == id { link.b } else { link.a }, action))
    });
    let onchange = act.reform(|event: Event| vec![event.target_unchecked_into::<HtmlSelectElement>().value()]);
    let content = html! {
        <div class="way-list" role="group" aria-label={t!("acts-on", node = id)}>
            <>{ buttons(&NODE_VERBS, &|verb| on_node(scene, verb, node), act) }</>
            <select key={id.to_string()} name="link" aria-label={t!("sandbox-links")} {onchange}>
                <option selected=true disabled=true>{ t!("sandbox-links") }</option>
                <>{ for options }</>
            </select>
            <button data-action="show-state" onclick={move |_| session.show_node(id)}>{ t!("sandbox-show-state") }</button>
        </div>
    };
    match node.status {
        NodeStatus::Down => (t!("ballot-down", node = id), content),
        _ => (t!("node-summary", node = id, caption = node.caption.clone()), content),
    }
}

fn of_letter(scene: &Scene, flight: &FlightView, act: &Callback<Vec<String>>) -> (String, Html) {
    let fields: Vec<String> = flight.fields.iter().map(|it| format!("{}: {}", it.name, field_text(it))).collect();
    let can_move = in_hand(scene, Some(&Selection::Message(flight.id.clone()))).is_some();
    let content = html! {
        <>
            if !fields.is_empty() { <p class="fields"><code>{ fields.join(", ") }</code></p> }
            if let Fate::Lost { why, .. } = &flight.fate { <p>{ t!("stage-lost-why", why = why.clone()) }</p> }
            if can_move {
                <div class="way-list" role="group" aria-label={t!("moves")}>{ buttons(&MESSAGE_VERBS, &|verb| on_message(scene, verb, flight), act) }</div>
            }
        </>
    };
    (t!("card-message", name = name(&flight.kind), from = flight.from, to = flight.to), content)
}
