//! The thousand sample keys on the board: where they are, and how many have moved. No server stores them, but their owners
//! come from the same placement as those of real keys.

use quorum_game::table::{Ring, RingServer};
use quorum_kernel::{NodeId, World};

use crate::hash_ring::{
    HashRing, Nodes, Places, VIEW_COORDINATOR,
    places::{self, DRAWN_KEYS},
    spec::explain,
};

/// How many sample keys all finished changes have moved.
#[derive(Default)]
pub struct Traffic {
    pub moved: u32,
    /// Those that have moved between two servers that stayed.
    pub needless: u32,
}

/// The members of each settled view so far, oldest first.
pub fn members_by_view(world: &World<HashRing>) -> Vec<Nodes> {
    let first = world.config().first_view().members;
    let further = world.node(VIEW_COORDINATOR).disk.settled.iter().copied();
    core::iter::once(first).chain(further).collect()
}

/// The old and the new owner of each sample key that a change moves.
pub fn moves(places: &Places, before: Nodes, after: Nodes) -> impl Iterator<Item = (NodeId, NodeId)> {
    let owners = places.drawn_owners(before).iter().zip(places.drawn_owners(after));
    owners.filter(|(old, new)| old != new).map(|(old, new)| (*old, *new))
}

pub fn traffic(world: &World<HashRing>) -> Traffic {
    let mut traffic = Traffic::default();
    for pair in members_by_view(world).windows(2) {
        let staying = pair[0].and(pair[1]);
        for (old, new) in moves(&world.config().places, pair[0], pair[1]) {
            traffic.moved += 1;
            traffic.needless += u32::from(staying.has(old) && staying.has(new));
        }
    }
    traffic
}

/// The largest number of sample keys that one member owns.
pub fn fullest(world: &World<HashRing>) -> u32 {
    let members = explain::newest(world).members;
    let owners = world.config().places.drawn_owners(members);
    let load = |member: NodeId| owners.iter().map(|owner| u32::from(*owner == member)).sum();
    members.iter().map(load).max().unwrap_or(0)
}

/// The ring after the last finished change, with marks for these keys.
pub fn ring(world: &World<HashRing>, keys: &[&str]) -> Ring {
    let places = &world.config().places;
    let views = members_by_view(world);
    let members = views[views.len() - 1];
    let owners = places.drawn_owners(members);
    let earlier_owners = places.drawn_owners(views[views.len().saturating_sub(2)]);
    let spots: Vec<u16> =
        (0..DRAWN_KEYS).map(|key| coarse(quorum_hashing::Ring::place(places::sample_hash(key)))).collect();
    let server = |node: NodeId| {
        let points = places.points(members.with(node)).iter().filter(|point| places::node(point.member) == node);
        let mut server = RingServer {
            node,
            is_member: members.has(node),
            points: points.map(|point| coarse(point.at)).collect(),
            kept: Vec::new(),
            gained: Vec::new(),
        };
        for ((spot, owner), earlier_owner) in spots.iter().zip(owners).zip(earlier_owners) {
            if *owner == node && *earlier_owner == node {
                server.kept.push(*spot);
            } else if *owner == node {
                server.gained.push(*spot);
            }
        }
        server
    };
    let Traffic { moved, needless } = traffic(world);
    Ring {
        servers: world.config().storage().iter().map(server).collect(),
        moved,
        needless,
        marks: keys.iter().map(|key| (coarse(places::place(key)), (*key).to_owned())).collect(),
    }
}

/// A position on the ring, as precisely as the board draws it.
fn coarse(place: u32) -> u16 {
    u16::try_from(place >> 16).expect("the upper half of 32 bits")
}
