//! The inspector shows one node: the actions on it, and its state with the latest changes.

use quorum_kernel::NodeId;
use quorum_scene::{NodeStatus, NodeView, Scene};
use yew::{Callback, Html, html};

use super::tree::state_tree;
use crate::{
    platform::submitted_text,
    timed::run::{allowed_actions_text, allows, node_of},
    widgets::{draw_icon, role_icon, tone_class},
};

/// Draws the inspector, with a button for each node.
pub fn inspector(scene: &Scene, on_inspect: &Callback<NodeId>, on_action: &Callback<String>) -> Html {
    let chosen = scene.inspector.as_ref().map(|inspector| inspector.node);
    let node = chosen.and_then(|id| node_of(scene, id));
    html! {
        <>
            <section class="who-acts">
                <div class="who" role="group" aria-label={t!("node-to-inspect")}>
                    { for scene.nodes.iter().map(|node| node_button(node, chosen, on_inspect)) }
                </div>
                if let Some(node) = node { { action_buttons(scene, node, on_action) } }
            </section>
            if let Some(inspector) = &scene.inspector {
                <section aria-labelledby="state-title">
                    <h2>
                        <span id="state-title">{ t!("state-title", node = inspector.node) }</span>
                        <span class="note key"><i />{ t!("this-step") }</span>
                        <span class="note key"><i class="thin" />{ since(inspector.since_event) }</span>
                    </h2>
                    if node.is_some_and(|node| node.status == NodeStatus::Down) { <p class="cap">{ t!("no-memory") }</p> }
                    { state_tree(&t!("in-memory"), &inspector.memory) }
                    { state_tree(&t!("on-disk"), &inspector.durable) }
                </section>
            }
        </>
    }
}

fn since(event: u32) -> String {
    if event == 0 { t!("since-start") } else { t!("since-event", event = event) }
}

fn node_button(node: &NodeView, chosen: Option<NodeId>, on_inspect: &Callback<NodeId>) -> Html {
    let id = node.id;
    let description = t!("node-summary", node = id, caption = node.caption.clone());
    let tone = if node.status == NodeStatus::Down { "tone-down" } else { tone_class(node.tone) };
    html! {
        <button key={id.to_string()} data-inspect={id.to_string()} aria-pressed={(chosen == Some(id)).to_string()}
            aria-label={description.clone()} title={description} onclick={on_inspect.reform(move |_| id)}>
            <span class={tone}>{ draw_icon(role_icon(node)) }</span>{ quorum_text::name(&id) }
        </button>
    }
}

fn action_buttons(scene: &Scene, node: &NodeView, on_action: &Callback<String>) -> Html {
    let (id, allowed) = (node.id, scene.allowed_verbs());
    // The key is the button's place, not its action. That way, the focus stays on the button when Crash becomes
    // Restart.
    let act = |place: &str, icon: &'static str, words: String, label: String| {
        if !allows(allowed, &label) {
            return Html::default();
        }
        html! {
            <button key={place.to_owned()} class="btn quiet" data-act={label.clone()} title={label.clone()}
                onclick={on_action.reform(move |_| label.clone())}>
                { draw_icon(icon) }{ words }
            </button>
        }
    };
    let on_node = |place, icon, words, verb: &str| act(place, icon, words, format!("{verb} {id}"));
    html! {
        <>
            <div class="acts" role="group" aria-label={t!("acts-on", node = id)}>
                if node.status == NodeStatus::Down {
                    { on_node("power", "power", t!("act-restart"), "restart") }
                } else {
                    { on_node("power", "power", t!("act-crash"), "crash") }
                }
                { on_node("wipe", "wipe", t!("act-wipe"), "wipe") }
                if node.status == NodeStatus::Paused {
                    { on_node("pause", "play", t!("act-resume"), "resume") }
                } else if node.status == NodeStatus::Up {
                    { on_node("pause", "pause", t!("act-pause"), "pause") }
                }
                if node.isolated {
                    { on_node("cut", "heal", t!("act-rejoin"), "rejoin") }
                } else {
                    { on_node("cut", "cut", t!("act-isolate"), "isolate") }
                }
                { for node.timers.iter().map(|timer| {
                    let words = if node.timers.len() == 1 { t!("act-fire") } else { t!("act-fire-one", timer = timer.name.as_str()) };
                    act(&timer.fire, "timer", words, timer.fire.clone())
                }) }
            </div>
            if let Some(allowed) = allowed { <p class="cap">{ allowed_actions_text(allowed) }</p> }
            if id.is_client() && node.status == NodeStatus::Up && allows(allowed, "invoke") {
                { request_form(id, &scene.sample_requests, on_action) }
            }
        </>
    }
}

/// The form for a client's request, which can be typed or chosen from samples.
fn request_form(id: NodeId, samples: &[String], on_action: &Callback<String>) -> Html {
    let (on_action, sample) = (on_action.clone(), samples.first().cloned());
    let send = move |event| {
        let typed = submitted_text(event);
        // An empty field shows the first sample.
        if let Some(request) = Some(typed.trim()).filter(|typed| !typed.is_empty()).or(sample.as_deref()) {
            on_action.emit(format!("invoke {id} {request}"));
        }
    };
    let list = format!("samples-{id}");
    html! {
        <form key={id.to_string()} class="request" onsubmit={send}>
            <label><span class="sr">{ t!("request-of", node = id) }</span>
                <input class="mono" list={list.clone()} autocomplete="off"
                    placeholder={samples.first().cloned()} />
            </label>
            <datalist id={list}>{ for samples.iter().map(|sample| html! { <option value={sample.clone()} /> }) }</datalist>
            <button class="btn small">{ draw_icon("send") }{ t!("act-request") }</button>
        </form>
    }
}
