//! Shorthands for the protocols' pictures.

use quorum_kernel::{
    NodeId,
    inspect::{Item, ItemState, Picture, SHELF_MAX, Shelf},
    text,
};

use crate::log::Index;

/// The ends of these logs, side by side. Each node comes with its last position, and `entry` returns the item at one.
/// Final entries that differ at the same position are marked as wrong.
pub fn logs(ends: &[(NodeId, Index)], entry: &dyn Fn(NodeId, Index) -> Item) -> Picture {
    let first = ends.iter().map(|(_, last)| last.saturating_sub(SHELF_MAX as Index)).max().unwrap_or(0) + 1;
    let shelf = |&(node, last): &(NodeId, Index)| Shelf::new(node, (first..=last).map(|index| entry(node, index)));
    let mut logs: Vec<Shelf> = ends.iter().map(shelf).collect();
    for column in 0..SHELF_MAX {
        let items = logs.iter_mut().filter_map(|log| log.items.get_mut(column));
        let mut finals: Vec<_> =
            items.filter(|it| it.state == ItemState::Final && it.value != Item::SNAPSHOT).collect();
        if finals.windows(2).any(|pair| pair[0].value != pair[1].value) {
            finals.iter_mut().for_each(|item| item.state = ItemState::Wrong);
        }
    }
    Picture::Logs { first, logs }
}

/// A color that only depends on a value's text, so that it's the same on every node.
pub fn color_of(value: &str) -> u32 {
    value.bytes().map(u32::from).sum::<u32>() % 5 + 1
}

/// A key with its value. To a lesson, it's `key price`, whatever the value is.
pub fn stored(key: &str, value: &str) -> Item {
    let words = text!("picture-stored", key, value).shortened();
    Item { words, color: color_of(value), ..Item::new(format!("key {key}")) }
}

/// The same on a replica, which turns gray if another one has a newer value.
pub fn copy(key: &str, value: &str, is_outdated: bool) -> Item {
    let item = stored(key, value);
    if is_outdated { Item { detail: Some(text!("picture-outdated")), color: 0, ..item } } else { item }
}
