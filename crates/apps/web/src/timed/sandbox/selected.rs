//! Everything that the reader can do to the selected card or letter. It takes the narrator's place.

use quorum_kernel::NodeId;
use quorum_scene::{Fate, FlightView, NodeStatus, NodeView, Scene};
use quorum_text::name;
use yew::{Callback, Event, Html, html};

use super::{
    super::screen::{Way, draw_way, on_message, on_node},
    moves::handovers,
    view::{Sandbox, SandboxFrameProps},
};
use crate::{
    platform::{chosen_index, field_value, focus},
    timed::{
        run::{Selection, StageAction, field_list, in_hand, node_of, of_link, verb_label},
        widgets::action_button,
    },
};

const NODE_VERBS: [&str; 11] =
    ["invoke", "crash", "restart", "isolate", "rejoin", "cross", "pause", "resume", "wipe", "fire", "clock"];
const MESSAGE_VERBS: [&str; 3] = ["deliver", "duplicate", "delay"];

/// A heading, and the moves below it.
pub fn draw(sandbox: &Sandbox<'_>) -> Option<(String, Html)> {
    let SandboxFrameProps { session, scene, .. } = sandbox.props;
    Some(match session.state.selected.as_ref()? {
        Selection::Node(id) => {
            let node = node_of(scene, *id)?;
            let heading = match node.status {
                NodeStatus::Down => t!("ballot-down", node = node.id),
                _ => t!("node-summary", node = node.id, caption = node.caption.clone()),
            };
            (heading, of_card(sandbox, node))
        }
        Selection::Message(id) => {
            let flight = scene.flights.iter().find(|flight| flight.id == *id)?;
            let heading = t!("card-message", name = name(&flight.kind), from = flight.from, to = flight.to);
            (heading, of_letter(scene, flight, &act(sandbox, false)))
        }
    })
}

/// Performs the actions of one move. These buttons disappear when they're pressed, so the focus moves on.
fn act(sandbox: &Sandbox<'_>, sends_request: bool) -> Callback<Vec<String>> {
    sandbox.act(sends_request).reform(|labels| {
        focus("[data-main]");
        labels
    })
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

fn of_card(sandbox: &Sandbox<'_>, node: &NodeView) -> Html {
    let (id, session, scene) = (node.id, sandbox.props.session.clone(), &sandbox.props.scene);
    let act = &act(sandbox, false);
    let links = scene.links.iter().filter(|link| link.a == id || link.b == id);
    let option = |peer, action: StageAction| {
        html! { <option value={action.label}>{ t!("sandbox-link-to", node = peer, action = action.words) }</option> }
    };
    let options = links.flat_map(|link| {
        of_link(link).into_iter().map(|action| option(if link.a == id { link.b } else { link.a }, action))
    });
    let onchange = act.reform(|event: Event| vec![field_value(event)]);
    html! {
        <div class="way-list" role="group" aria-label={t!("acts-on", node = id)}>
            <>{ hand_over(sandbox, id) }</>
            <>{ buttons(&NODE_VERBS, &|verb| on_node(scene, verb, node), act) }</>
            <select key={id.to_string()} name="link" aria-label={t!("sandbox-links")} {onchange}>
                <option selected=true disabled=true>{ t!("sandbox-links") }</option>
                <>{ for options }</>
            </select>
            { action_button("", "show-state", None, t!("sandbox-show-state"), Callback::from(move |()| session.show_node(id))) }
        </div>
    }
}

/// The list of requests that a client can take straight to this server.
fn hand_over(sandbox: &Sandbox<'_>, server: NodeId) -> Option<Html> {
    let (words, actions): (Vec<_>, Vec<_>) =
        handovers(&sandbox.props.scene, server, sandbox.writes()).into_iter().unzip();
    let onchange = act(sandbox, true).reform(move |event| {
        chosen_index(event).checked_sub(1).and_then(|index| actions.get(index)).cloned().unwrap_or_default()
    });
    (!words.is_empty()).then(|| {
        html! {
            <select name="hand-over" aria-label={t!("sandbox-hand-over")} {onchange}>
                <option selected=true disabled=true>{ t!("sandbox-hand-over") }</option>
                <>{ for words.into_iter().map(|words| html! { <option>{ words }</option> }) }</>
            </select>
        }
    })
}

fn of_letter(scene: &Scene, flight: &FlightView, act: &Callback<Vec<String>>) -> Html {
    let can_move = in_hand(scene, Some(&Selection::Message(flight.id.clone()))).is_some();
    html! {
        <>
            if !flight.fields.is_empty() { <p class="fields"><code>{ field_list(&flight.fields, ": ", ", ") }</code></p> }
            if let Fate::Lost { why, .. } = &flight.fate { <p>{ t!("stage-lost-why", why = why.clone()) }</p> }
            if can_move {
                <div class="way-list" role="group" aria-label={t!("moves")}>{ buttons(&MESSAGE_VERBS, &|verb| on_message(scene, verb, flight), act) }</div>
            }
        </>
    }
}
