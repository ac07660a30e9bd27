//! Moves a node to the other side of a partition. The reader drags it across the wall, or uses its card.

use quorum_kernel::{NodeId, inspect::Arrangement};
use quorum_scene_core::Scene;

use super::{layout::Wall, partition::Partition, picture::Picture};

/// The labels of the actions that move a node to the other side. `None` if there is none.
pub fn crossing(scene: &Scene, id: NodeId) -> Option<Vec<String>> {
    let ids: Vec<NodeId> = scene.nodes.iter().map(|node| node.id).collect();
    let labels = Partition::of(&ids, &scene.links).crossing(id, &scene.links)?;
    let has_walls = !matches!(scene.arrangement, Arrangement::Ring(_) | Arrangement::Buckets(_));
    has_walls.then_some(labels)
}

/// The wall that this node can be dragged across.
pub fn wall_to_cross<'a>(scene: &Scene, picture: &'a Picture, id: NodeId) -> Option<&'a Wall> {
    picture.layout.walls.first().filter(|_| crossing(scene, id).is_some())
}
