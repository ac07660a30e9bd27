//! Keys in one box per server, for schemes without a ring. A key slides to its new server when its copy arrives.

use quorum_kernel::{
    NodeId,
    inspect::{Arrangement, KeyOwner, Ring, RingKey, Tone},
};
use quorum_scene::Scene;
use yew::{Callback, Html, classes, html};

use super::places::color;
use crate::timed::run::answer_nodes;

/// The distance between the centers of two boxes.
const WIDTH: usize = 64;
/// The distance between the centers of two keys.
const PITCH: usize = 24;
const KEYS_PER_ROW: usize = 2;
const ROWS_MIN: usize = 4;
/// The room above the boxes, for the count of moved keys and for keys that aren't stored yet.
const TOP: usize = 36;

/// Each box's server and keys. `None` if the scheme has a ring.
pub fn owners<'a>(scene: &'a Scene, ring: &Ring) -> Option<&'a [KeyOwner]> {
    let (Arrangement::Buckets(owners), []) = (&scene.arrangement, &ring.points[..]) else { return None };
    Some(owners)
}

/// Draws the boxes above their servers' `seats`. The keys in `moved` are highlighted, and `on_answer` gets the server that
/// the learner chooses.
pub fn draw(
    scene: &Scene,
    ring: &Ring,
    owners: &[KeyOwner],
    moved: &[String],
    on_answer: &Callback<NodeId>,
    seats: Html,
) -> Html {
    let rows = owners.iter().map(|owner| owner.keys.len().div_ceil(KEYS_PER_ROW)).fold(ROWS_MIN, usize::max);
    let (width, floor) = (owners.len() * WIDTH, TOP + rows * PITCH + 8);
    let answers = answer_nodes(scene);
    let bucket = |(index, KeyOwner { node, .. }): (usize, &KeyOwner)| {
        let (node, answer) = (*node, answers.contains(node).then_some("answer"));
        let is_idle = scene.nodes.iter().any(|view| view.id == node && view.tone == Tone::Calm);
        html! {
            <g class={classes!("bucket", color(node), answer, is_idle.then_some("idle"))} data-point={node.to_string()}
                transform={format!("translate({} 0)", index * WIDTH)} onclick={answer.map(|_| on_answer.reform(move |_| node))}>
                <rect x="4" y={TOP.to_string()} width={(WIDTH - 8).to_string()} height={(floor - TOP).to_string()} rx="8" />
            </g>
        }
    };
    let key = |RingKey { key, .. }: &RingKey| {
        let place = |(index, owner): (usize, &KeyOwner)| {
            let nth = owner.keys.iter().position(|other| other == key)?;
            let x = index * WIDTH + (WIDTH - PITCH) / 2 + nth % KEYS_PER_ROW * PITCH;
            Some((x, floor - 16 - nth / KEYS_PER_ROW * PITCH))
        };
        let (x, y) = owners.iter().enumerate().find_map(place).unwrap_or((width / 2, TOP / 2));
        html! {
            <g key={key.clone()} class={classes!("key", (key.chars().count() > 2).then_some("long"), moved.contains(key).then_some("moved"))} data-key={key.clone()}
                style={format!("transform:translate({x}px,{y}px)")}>
                <circle r="10.5" /><text y="4">{ key }</text>
            </g>
        }
    };
    let summary: Vec<String> = owners.iter().map(|owner| format!("{}: {}", owner.node, owner.keys.join(" "))).collect();
    html! {
        <div class="simple-ring buckets" style={format!("--width:{width};--height:{floor}")}>
            <svg viewBox={format!("0 0 {width} {}", floor + 1)} role="img" aria-label={summary.join("; ")}>
                <g>{ for owners.iter().enumerate().map(bucket) }</g>
                <g>{ for ring.keys.iter().map(key) }</g>
                if !moved.is_empty() { <text x={(width / 2).to_string()} y="20">{ t!("ring-moved", n = moved.len()) }</text> }
            </svg>
            { seats }
        </div>
    }
}
