//! Shorthands for the protocols' pictures.

use quorum_kernel::{
    NodeId,
    inspect::{Item, ItemState, Picture, Shelf},
};

use crate::log::Index;

/// How many positions of the logs a picture shows.
const POSITIONS: Index = 5;

/// The ends of these logs, side by side. Each node comes with its last position, and `entry` returns the item at one.
/// Final entries that differ at the same position are marked as wrong.
pub fn logs(ends: &[(NodeId, Index)], entry: &dyn Fn(NodeId, Index) -> Item) -> Picture {
    let first = ends.iter().map(|(_, last)| last.saturating_sub(POSITIONS)).max().unwrap_or(0) + 1;
    let shelf = |&(node, last): &(NodeId, Index)| Shelf::new(node, (first..=last).map(|index| entry(node, index)));
    let mut logs: Vec<Shelf> = ends.iter().map(shelf).collect();
    for column in 0..POSITIONS as usize {
        let items = logs.iter_mut().filter_map(|log| log.items.get_mut(column));
        let mut finals: Vec<_> =
            items.filter(|it| it.state == ItemState::Final && it.value != Item::SNAPSHOT).collect();
        if finals.windows(2).any(|pair| pair[0].value != pair[1].value) {
            finals.iter_mut().for_each(|item| item.state = ItemState::Wrong);
        }
    }
    Picture::Logs { first, logs }
}
