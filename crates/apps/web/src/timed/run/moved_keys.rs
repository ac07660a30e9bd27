//! Remembers which keys have moved to another server.

use litemap::LiteMap;
use quorum_kernel::{NodeId, inspect::Arrangement};
use quorum_scene::Scene;
use yew::{hook, use_mut_ref};

/// The keys whose owner has changed since the run or the lesson's step was opened.
#[hook]
pub fn use_moved_keys(scene: &Scene) -> Vec<String> {
    let state = use_mut_ref(|| (None, LiteMap::<String, NodeId>::new_vec()));
    let (since, first_owners) = &mut *state.borrow_mut();
    let (Arrangement::Ring(owners) | Arrangement::Buckets(owners)) = &scene.arrangement else { return Vec::new() };
    let run = Some((scene.scenario.clone(), scene.lesson.as_ref().map(|lesson| lesson.step)));
    if *since != run {
        *since = run;
        first_owners.clear();
    }
    let keys = owners.iter().flat_map(|owner| owner.keys.iter().map(|key| (key, owner.node)));
    keys.filter(|(key, node)| first_owners.entry((*key).clone()).or_insert(*node) != node)
        .map(|(key, _)| key.clone())
        .collect()
}
