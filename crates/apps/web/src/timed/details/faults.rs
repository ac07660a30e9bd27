//! The current faults, and how to fix them.

use quorum_scene::{LinkView, NodeStatus, NodeView, Scene};
use yew::{Callback, Html, html};

use crate::{
    timed::run::{allows, is_isolated},
    widgets::draw_icon,
};

struct Fault {
    icon: &'static str,
    words: String,
    fix: String,
    label: String,
}

/// Draws the current faults, each with a button that fixes it. Draws nothing if there are none.
pub fn fault_list(scene: &Scene, on_action: &Callback<String>) -> Html {
    let clock_faults = scene.clock.clock_faults;
    let allowed = scene.allowed_verbs();
    // An isolated node counts as one fault, not as one per link.
    let links = scene.links.iter().filter(|link| !is_isolated(scene, link.a) && !is_isolated(scene, link.b));
    let links = links.filter_map(link_fault);
    let isolated = scene.nodes.iter().filter(|node| node.isolated).map(isolation);
    let faults: Vec<Fault> = scene.nodes.iter().filter_map(node_fault).chain(isolated).chain(links).collect();
    if faults.is_empty() && clock_faults == 0 {
        return Html::default();
    }
    let (labels, fixing) = (Vec::from_iter(faults.iter().map(|fault| fault.label.clone())), on_action.clone());
    let all = move |_| labels.iter().for_each(|label| fixing.emit(label.clone()));
    html! {
        <section aria-labelledby="faults-title">
            <h2>
                <span id="faults-title">{ t!("faults-title") }</span>
                if faults.len() > 1 && faults.iter().all(|fault| allows(allowed, &fault.label)) { <button class="btn quiet small push" onclick={all}>{ t!("fix-all") }</button> }
            </h2>
            <ul class="faults">
                { for faults.iter().map(|fault| {
                    let label = fault.label.clone();
                    html! {
                        <li key={label.clone()}>
                            <span class="lost-ink">{ draw_icon(fault.icon) }</span>
                            <span>{ &fault.words }</span>
                            if allows(allowed, &label) {
                                <button class="btn small" data-act={label.clone()} onclick={on_action.reform(move |_| label.clone())}>
                                    { &fault.fix }
                                </button>
                            } else {
                                <span class="cap">{ t!("not-in-this-step") }</span>
                            }
                        </li>
                    }
                }) }
                if clock_faults > 0 {
                    <li><span class="lost-ink">{ draw_icon("clock") }</span><span>{ t!("clock-faults", n = clock_faults) }</span></li>
                }
            </ul>
        </section>
    }
}

fn node_fault(node: &NodeView) -> Option<Fault> {
    let id = node.id;
    let (icon, words, fix, verb) = match node.status {
        NodeStatus::Up => return None,
        NodeStatus::Paused => ("pause", t!("fault-paused", node = id), t!("act-resume"), "resume"),
        NodeStatus::Down => ("power", t!("fault-down", node = id), t!("act-restart"), "restart"),
    };
    Some(Fault { icon, words, fix, label: format!("{verb} {id}") })
}

fn isolation(node: &NodeView) -> Fault {
    let id = node.id;
    Fault { icon: "cut", words: t!("fault-isolated", node = id), fix: t!("act-rejoin"), label: format!("rejoin {id}") }
}

fn link_fault(link: &LinkView) -> Option<Fault> {
    let (a, b) = (link.a, link.b);
    let words = match (link.cut_ab, link.cut_ba) {
        (false, false) => return None,
        (true, true) => t!("fault-cut", a = a, b = b),
        (true, false) => t!("fault-cut-one", from = a, to = b),
        (false, true) => t!("fault-cut-one", from = b, to = a),
    };
    Some(Fault { icon: "cut", words, fix: t!("act-heal"), label: format!("heal {a}|{b}") })
}
