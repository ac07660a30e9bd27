//! Shared queries about the state of a world, and the texts that explain why a property is true or false.

use std::{collections::BTreeSet, sync::Arc};

use quorum_common::SmallMap;
use quorum_kernel::{Arg, NodeId, Status, Text, World, text};

use crate::hash_ring::{
    Call, Config, Disk, Epoch, Ghost, HashRing, Nodes, State, VIEW_COORDINATOR, Version, View, membership::majority,
};

/// The newest view that the coordinator has decided on.
pub fn newest(world: &World<HashRing>) -> View {
    world.node(VIEW_COORDINATOR).disk.view(world.config())
}

/// All storage nodes with their disks.
pub fn stores(world: &World<HashRing>) -> impl Iterator<Item = (NodeId, &Disk)> {
    world.servers().filter(|node| node.id != VIEW_COORDINATOR).map(|node| (node.id, node.disk))
}

/// The requests that running clients are working on.
pub fn calls(world: &World<HashRing>) -> impl Iterator<Item = &Call> {
    world.nodes().filter_map(|node| match node.state {
        Some(State::Client(client)) => client.call.as_ref(),
        _ => None,
    })
}

/// The nodes that store this version of a key, or a newer one. Those that were forced to leave don't count.
pub fn holders(world: &World<HashRing>, key: &str, version: Version) -> Nodes {
    let holds = |disk: &Disk| disk.copies(key).any(|item| item.version >= version);
    let holders: Nodes = stores(world).filter(|(_, disk)| holds(disk)).map(|(node, _)| node).collect();
    holders.minus(newest(world).dead)
}

/// How many different nodes have to store each acknowledged value.
fn holders_needed(world: &World<HashRing>) -> usize {
    let View { epoch, members, dead, .. } = newest(world);
    if world.config().sloppy && epoch > 1 {
        // A handover can miss a value that only a minority of the owners has, and leave nothing but its hint.
        return 1;
    }
    // Until a dead member's keys are copied, each of them can be one copy short.
    let missing = members.and(dead).len() as usize;
    majority(world.config().replicas.min(members.len()) as usize).saturating_sub(missing).max(1)
}

/// An acknowledged version that's on too few disks, with its key and the nodes that have it.
pub fn under_replicated<'a>(ghost: &'a Ghost, world: &World<HashRing>) -> Option<(&'a Arc<str>, Version, Nodes)> {
    let needed = holders_needed(world);
    let held = ghost.acknowledged.iter().map(|(key, version)| (key, *version, holders(world, key, *version)));
    held.into_iter().find(|(_, _, holders)| (holders.len() as usize) < needed)
}

/// A key for which two views would accept a write at this moment, each with a quorum of its own.
pub fn accepted_twice(world: &World<HashRing>) -> Option<(Arc<str>, View, View)> {
    let config = world.config();
    let mut views: SmallMap<Epoch, (View, Nodes)> = SmallMap::new();
    // A node that was forced to leave only does harm if it wasn't dead after all.
    let is_gone = |node: NodeId| newest(world).dead.has(node) && world.node(node).status == Status::Down;
    for (node, disk) in stores(world).filter(|(node, _)| !is_gone(*node)) {
        let view = disk.view(config);
        let (_, nodes) = views.entry(view.epoch).or_insert((view, Nodes::NONE));
        *nodes = nodes.with(node);
    }
    if views.len() < 2 {
        return None;
    }
    // The nodes that serve a view: those that use it, and those that use a newer one but still serve it.
    let serving = |epoch: Epoch| {
        let serves = |ours: &Epoch| *ours >= epoch && config.serves(epoch, *ours);
        views.iter().filter(|(ours, _)| serves(ours)).fold(Nodes::NONE, |all, (_, (_, nodes))| all.or(*nodes))
    };
    let serving: Vec<(View, Nodes)> = views.values().map(|(view, _)| (*view, serving(view.epoch))).collect();
    let keys = stores(world).flat_map(|(_, disk)| disk.items.keys());
    keys.into_iter().find_map(|key| {
        let mut accepted = serving.iter().filter(|(view, nodes)| view.is_quorum(&config.places, key, *nodes));
        let (older, newer) = (accepted.next()?, accepted.next()?);
        Some((key.clone(), older.0, newer.0))
    })
}

/// What a membership change does with a key whose owners it changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Move {
    /// The key goes to a server that joins, or had an owner that leaves.
    Needed,
    /// The key goes to a server that was there before, although no owner leaves.
    Unnecessary,
}

/// Whether a view's membership change copies a key to new owners, and whether it has to.
pub fn move_of(config: &Config, view: View, key: &str) -> Option<Move> {
    let next = view.next?;
    let owners = |members: Nodes| config.places.owners(members, key).into_iter().collect::<Nodes>();
    let had = owners(view.members);
    let gains = owners(next).minus(had);
    let (joining, leaving) = (next.minus(view.members), view.members.minus(next));
    let needed = gains.minus(joining).is_empty() || !had.and(leaving).is_empty();
    (!gains.is_empty()).then_some(if needed { Move::Needed } else { Move::Unnecessary })
}

/// The change for which a node gets copies in this view. In some buggy variants, they only arrive after its end.
pub fn change_behind(world: &World<HashRing>, view: View) -> View {
    if view.is_changing() {
        return view;
    }
    let settled = &world.node(VIEW_COORDINATOR).disk.settled;
    let earlier = &settled[..settled.iter().rposition(|members| *members == view.members).unwrap_or(0)];
    let members = earlier.last().copied().unwrap_or(world.config().first_view().members);
    View { members, next: Some(view.members), ..view }
}

/// Every key that some server stores.
pub fn keys(world: &World<HashRing>) -> BTreeSet<Arc<str>> {
    stores(world).flat_map(|(_, disk)| disk.items.keys().cloned()).collect()
}

/// A member that owns too much of the key space, with the number of sample keys it owns and the number of all sample
/// keys.
///
/// Its share is the sum of one random range per virtual node, so the standard deviation is about the mean divided by
/// the square root of the number of virtual nodes. More than four standard deviations are very unlikely. The other
/// placements are more even than that.
pub fn overloaded(world: &World<HashRing>) -> Option<(NodeId, u32, u32)> {
    let (config, members) = (world.config(), newest(world).members);
    let virtual_nodes = u64::from(config.places.virtual_nodes());
    members.iter().find_map(|member| {
        let (share, of) = config.places.share(members, member);
        // The share divided by the mean is share · n / of. Its excess over 1, squared and multiplied by the number of
        // virtual nodes, must be at most 16.
        let (scaled, of_all) = (u64::from(share) * u64::from(members.len()), u64::from(of));
        let excess = scaled.saturating_sub(of_all);
        (excess * excess * virtual_nodes > 16 * of_all * of_all).then_some((member, share, of))
    })
}

/// Whether every member owns at most twice its fair share of the key space, however many points it has.
pub fn has_fair_shares(world: &World<HashRing>) -> bool {
    let members = newest(world).members;
    let mut shares = members.iter().map(|member| world.config().places.share(members, member));
    shares.all(|(share, of)| share * members.len() <= 2 * of)
}

/// The running storage nodes that still use an older view than the newest one.
pub fn behind(world: &World<HashRing>) -> impl Iterator<Item = NodeId> {
    let epoch = newest(world).epoch;
    let config = world.config();
    let running = world.servers().filter(|node| node.id != VIEW_COORDINATOR && node.status == Status::Up);
    running.filter(move |node| node.disk.view(config).epoch < epoch).map(|node| node.id)
}

/// A list of nodes, for use in a text.
pub fn list(nodes: Nodes) -> Arg {
    nodes.iter().collect()
}

/// A view's number and members, as text.
pub fn view(view: View) -> Text {
    match view.next {
        None => text!("hash-ring-view-settled", epoch = view.epoch, members = list(view.members)),
        Some(next) if !view.dead.and(view.members).is_empty() => {
            text!(
                "hash-ring-view-forced",
                epoch = view.epoch,
                members = list(next),
                nodes = list(view.dead.and(view.members))
            )
        }
        Some(next) => {
            let (joining, leaving) = (next.minus(view.members), view.members.minus(next));
            let id = if joining.is_empty() { "hash-ring-view-leaving" } else { "hash-ring-view-joining" };
            text!(id, epoch = view.epoch, members = list(view.members), nodes = list(joining.or(leaving)))
        }
    }
}

pub fn linearizable(ghost: &Ghost, _: &World<HashRing>) -> Text {
    match ghost.acknowledged.len() {
        0 => text!("hash-ring-nothing-acknowledged"),
        keys => text!("hash-ring-none-too-old", keys),
    }
}

/// The text for a client that read or wrote an older version than it should have.
pub fn too_old(client: NodeId, key: &str, version: Option<Version>, floor: Version) -> Text {
    match version {
        None => text!("hash-ring-found-nothing", client, key, floor),
        Some(version) => text!("hash-ring-found-too-old", version, client, key, floor),
    }
}

pub fn acknowledged_kept(ghost: &Ghost, world: &World<HashRing>) -> Text {
    let needed = holders_needed(world);
    let (dead, is_lost) =
        (newest(world).dead, |(key, version): &(&Arc<str>, &Version)| holders(world, key, **version).is_empty());
    match under_replicated(ghost, world) {
        Some((.., Nodes::NONE)) if !dead.is_empty() => {
            let keys: Arg = ghost.acknowledged.iter().filter(is_lost).map(|(key, _)| &**key).collect();
            text!("hash-ring-lost-with-dead", nodes = list(dead), keys)
        }
        Some((key, version, Nodes::NONE)) => text!("hash-ring-held-by-none", key, version, needed),
        Some((key, version, holders)) => text!("hash-ring-held-by-few", key, version, needed, nodes = list(holders)),
        None if ghost.acknowledged.is_empty() => text!("hash-ring-nothing-acknowledged"),
        None => text!("hash-ring-all-held", keys = ghost.acknowledged.len(), needed),
    }
}

pub fn one_owner(_: &Ghost, world: &World<HashRing>) -> Text {
    match accepted_twice(world) {
        None => text!("hash-ring-accepted-once"),
        Some((key, older, newer)) => text!("hash-ring-accepted-twice", key, older = older.epoch, newer = newer.epoch),
    }
}

/// The text for a membership change that moves more keys than it has to.
pub fn moved_too_many(world: &World<HashRing>, view: View) -> Text {
    let keys = keys(world);
    let moves: Vec<Move> = keys.iter().filter_map(|key| move_of(world.config(), view, key)).collect();
    let needed = moves.iter().filter(|is| **is == Move::Needed).count();
    text!("hash-ring-moved-too-many", moved = moves.len(), keys = keys.len(), needed)
}

pub fn even_load(_: &Ghost, world: &World<HashRing>) -> Text {
    largest_share(world, overloaded(world).is_some())
}

pub fn fair_shares(_: &Ghost, world: &World<HashRing>) -> Text {
    largest_share(world, !has_fair_shares(world))
}

fn largest_share(world: &World<HashRing>, is_too_large: bool) -> Text {
    let members = newest(world).members;
    let places = &world.config().places;
    let percent = |share: u32, of: u32| (share * 100 + of / 2) / of.max(1);
    let most = members.iter().map(|member| (places.share(members, member), member)).max();
    let Some(((share, of), node)) = most else { return text!("hash-ring-nobody-owns") };
    let id = if is_too_large { "hash-ring-owns-too-much" } else { "hash-ring-owns-most" };
    text!(id, node, percent = percent(share, of), fair = percent(1, members.len()))
}

pub fn changes_end(_: &Ghost, world: &World<HashRing>) -> Text {
    let newest = newest(world);
    let is_down = |node: &NodeId| world.node(*node).status == Status::Down;
    if let Some(next) = newest.next
        && let Some(server) = newest.members.or(next).minus(newest.dead).iter().find(is_down)
    {
        return text!("hash-ring-change-with-node-down", epoch = newest.epoch, server);
    }
    if newest.is_changing() {
        return text!("hash-ring-change-under-way", epoch = newest.epoch);
    }
    let behind: Nodes = behind(world).collect();
    if behind.is_empty() {
        return text!("hash-ring-all-in-view", epoch = newest.epoch);
    }
    text!("hash-ring-some-behind", epoch = newest.epoch, nodes = list(behind))
}

pub fn keys_move(ghost: &Ghost, _: &World<HashRing>) -> Text {
    match ghost.moved {
        0 => text!("hash-ring-none-moved"),
        moved => text!("hash-ring-some-moved", moved),
    }
}
