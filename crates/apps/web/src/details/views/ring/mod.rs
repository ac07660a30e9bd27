//! The ring of keys: which node owns which range, where nodes and keys are, and what's being handed over.

mod buckets;
mod picture;
mod places;
mod playground;
mod tables;

use quorum_kernel::{NodeId, inspect::Ring};
use quorum_scene_core::Scene;
use yew::{Callback, Html, html};

pub use self::{picture::has_names, playground::draw as ring_playground};
use crate::t;

/// The ring, and a short table with the same information. The keys in `moved` are highlighted. `on_answer` gets the
/// server that the learner chooses as an answer.
pub fn simple_ring(scene: &Scene, ring: &Ring, moved: &[String], on_answer: &Callback<NodeId>) -> Html {
    buckets::draw(scene, ring, moved, on_answer).unwrap_or_else(|| {
        html! { <div class="simple-ring">{ picture::draw(scene, ring, moved, on_answer) }{ picture::legend(scene, ring) }</div> }
    })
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
