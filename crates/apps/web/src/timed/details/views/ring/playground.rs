//! The place for a ring that the learner rearranges. `www/playground` draws it, and only loads for this.

use quorum_kernel::{
    CompactSort, NodeId,
    inspect::{Arrangement, Ring},
};
use quorum_scene::Scene;
use quorum_text::name;
use serde_json::json;
use yew::{Html, html};

use super::places::color;
use crate::{platform::site, widgets::Styled};

/// It starts with the run's servers, each at its first point. Nothing that the learner does there changes the run.
pub fn draw(scene: &Scene, ring: &Ring, view: &str) -> Html {
    let (Arrangement::Ring(owners) | Arrangement::Buckets(owners)) = &scene.arrangement else { return Html::default() };
    let mut nodes: Vec<NodeId> = owners.iter().map(|owner| owner.node).collect();
    nodes.compact_sort();
    let server = |node: NodeId| {
        // By name, because the first places of servers with many points would all be next to each other.
        let first = ring.points.iter().filter(|point| point.node == node).min_by_key(|point| &point.tag);
        let at = first.map(|point| point.at);
        json!({ "number": node.number(), "name": name(&node), "color": color(node), "at": at })
    };
    let setup = json!({
        "servers": Vec::from_iter(nodes.into_iter().map(server)),
        "add": t!("playground-add"),
        "remove": t!("playground-remove"),
        "keys": t!("playground-keys"),
        "moved": t!("playground-moved"),
        "points": t!("playground-points"),
    });
    html! {
        <Styled file="ring.css">
            <ring-playground data-view-id={view.to_owned()} data-setup={setup.to_string()} />
            <p class="playground-missing">{ t!("playground-loading") }</p>
            <script type="module" src={site::program_file("playground.js")} />
        </Styled>
    }
}
