//! The ring of keys: which node owns which range, where nodes and keys are, and what's being handed over.

mod buckets;
mod picture;
mod places;
mod playground;
mod tables;

use quorum_kernel::{NodeId, inspect::Ring};
use quorum_scene::Scene;
use yew::{Callback, Html, html};

pub use self::{picture::has_names, playground::draw as ring_playground};
use crate::timed::{
    board::{FloorProps, lineup},
    run::Selection,
};

/// The ring, and a seat for each of its servers and for each node `with_moves`. The keys in `moved` are highlighted.
pub fn simple_ring(floor: &FloorProps, ring: &Ring, moved: &[String], with_moves: &[NodeId]) -> Html {
    let (scene, on_answer) = (&floor.scene, floor.on_select.reform(Selection::Node));
    let others = |servers: &[NodeId]| Vec::from_iter(with_moves.iter().copied().filter(|node| !servers.contains(node)));
    if let Some(owners) = buckets::owners(scene, ring) {
        let servers = Vec::from_iter(owners.iter().map(|owner| owner.node));
        let seats = |nodes: &[NodeId]| lineup(floor, nodes, &|node| (places::color(node).into(), String::new()));
        let below = html! { <>{ seats(&servers) }{ seats(&others(&servers)) }</> };
        return buckets::draw(scene, ring, owners, moved, &on_answer, below);
    }
    let servers = places::nodes(ring);
    let nodes = [others(&servers), servers].concat();
    let seats = lineup(floor, &nodes, &|node| (places::color(node).into(), picture::summary(scene, ring, node)));
    html! { <div class="simple-ring">{ picture::draw(scene, ring, moved, &on_answer) }{ seats }</div> }
}

/// The ring, with tables of all of its nodes, keys and ranges.
pub fn ring_with_tables(scene: &Scene, ring: &Ring) -> Html {
    html! {
        <div class="ring-view">
            <div class="simple-ring">{ picture::draw(scene, ring, &[], &Callback::noop()) }</div>
            <div class="ring-words">
                if ring.arcs.is_empty() { <p>{ t!("ring-no-places") }</p> }
                { tables::owners(ring, &places::nodes(ring)) }
                { tables::keys(ring) }
                { tables::arcs(ring) }
            </div>
        </div>
    }
}
