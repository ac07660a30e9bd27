//! The view of the ring: the nodes' points, the ranges with their owners, and the keys.

use std::{cmp::Reverse, collections::BTreeSet, sync::Arc};

use quorum_kernel::{
    CompactSort, NodeId, World,
    inspect::{self, Arrangement, KeyOwner, RingArc, RingKey, RingPoint, Tone},
    text,
};

use crate::hash_ring::{Config, HashRing, Item, Nodes, Placement, View, places, spec::explain};

/// The storage nodes in the order of their first points, each with the keys that it owns. During a membership change, a
/// key is with its new owner as soon as it has arrived there.
pub fn arrangement(world: &World<HashRing>) -> Arrangement {
    let (config, view) = (world.config(), explain::newest(world));
    let all = config.storage();
    let order = distinct(config.places.points(all).iter().map(|point| places::node(point.member)).chain(all.iter()));
    let names = explain::keys(world);
    let owner = |key: &str| {
        let among = |members| config.places.owners(members, key).first().copied();
        let new = view.next.and_then(among).filter(|new| world.node(*new).disk.items.contains_key(key));
        new.or_else(|| among(view.members))
    };
    let keys_of = |node: NodeId| {
        let owns = |key: &&Arc<str>| owner(key) == Some(node);
        let end = config.places.points(all).iter().find(|point| places::node(point.member) == node);
        let mut keys: Vec<&Arc<str>> = names.iter().filter(owns).collect();
        keys.compact_sort_by_key(|key| Reverse(end.map_or(0, |end| end.at).wrapping_sub(places::place(key))));
        keys.into_iter().map(ToString::to_string).collect()
    };
    let owners = order.into_iter().map(|node| KeyOwner { node, keys: keys_of(node) }).collect();
    // The stage draws each server once. With virtual nodes, a ring would show the wrong neighbors.
    let is_ring = config.places.points(all).len() == all.iter().count();
    if is_ring { Arrangement::Ring(owners) } else { Arrangement::Buckets(owners) }
}

/// These nodes, each only where it first appears.
fn distinct(nodes: impl Iterator<Item = NodeId>) -> Vec<NodeId> {
    let mut seen = BTreeSet::new();
    nodes.filter(|node| seen.insert(*node)).collect()
}

/// The ring, according to the newest view.
pub fn ring(world: &World<HashRing>) -> inspect::Ring {
    let (config, view) = (world.config(), explain::newest(world));
    let (title, about) = match config.places.placement() {
        Placement::Ring => (text!("hash-ring-circle"), text!("hash-ring-circle-about")),
        _ => (text!("hash-ring-buckets"), text!("hash-ring-buckets-about")),
    };
    inspect::Ring { title, about, points: points(config, view), arcs: arcs(config, view), keys: keys(world, view) }
}

/// The points of all members, including those that are joining.
fn points(config: &Config, view: View) -> Vec<RingPoint> {
    let all = view.member_sets().fold(Nodes::NONE, Nodes::or);
    let point = |point: &quorum_hashing::Point| {
        let node = places::node(point.member);
        RingPoint { at: point.at, node, tag: format!("{node}#{}", point.token) }
    };
    config.places.points(all).iter().map(point).collect()
}

/// The ranges between these points, each with its owner, and with its next owner if that changes.
fn arcs(config: &Config, view: View) -> Vec<RingArc> {
    let points = points(config, view);
    // Several points can have the same position.
    let ends: Vec<u32> = points.iter().map(|point| point.at).collect::<BTreeSet<_>>().into_iter().collect();
    let before = ends.iter().cycle().skip(ends.len().saturating_sub(1));
    let owner = |members: Nodes, at: u32| config.places.owners_at(members, at).first().copied();
    ends.iter()
        .zip(before)
        .filter_map(|(to, from)| {
            let now = owner(view.members, *to)?;
            let moving_to = view.next.and_then(|next| owner(next, *to)).filter(|then| *then != now);
            Some(RingArc { from: *from, to: *to, owner: now, moving_to })
        })
        .collect()
}

/// All keys that a node stores, or that a client is looking for.
fn keys(world: &World<HashRing>, view: View) -> Vec<RingKey> {
    let mut names = explain::keys(world);
    names.extend(explain::calls(world).filter_map(|call| call.request.key().cloned()));
    let mut keys: Vec<RingKey> = names.iter().map(|key| ring_key(world, view, key)).collect();
    keys.compact_sort_by_key(|key| key.at);
    keys
}

fn ring_key(world: &World<HashRing>, view: View, key: &str) -> RingKey {
    let config = world.config();
    let held = |node: NodeId| world.node(node).disk.items.get(key);
    let holding: Nodes = config.storage().iter().filter(|node| held(*node).is_some()).collect();
    let owners = config.places.owners(view.members, key);
    let next = view.next.map(|next| config.places.owners(next, key)).unwrap_or_default();
    let holders = distinct(owners.iter().chain(&next).copied().chain(holding.iter()).filter(|node| holding.has(*node)));
    let newest: Option<&Item> = holders.iter().filter_map(|node| held(*node)).max_by_key(|item| item.version);
    let gains: Nodes = next.iter().copied().filter(|node| !owners.contains(node)).collect();
    let note = newest.map(|Item { value, version }| {
        let holders = explain::list(explain::holders(world, key, *version));
        text!("hash-ring-key-held", value, version, holders)
    });
    let tone = (!gains.is_empty()).then_some(Tone::Ask);
    RingKey { at: places::place(key), key: key.to_owned(), holders, tone, note }
}
