//! Computes a key's owners from the key and the members, so that every node with the same view gets the same answer.

use std::{
    fmt,
    sync::{Arc, OnceLock},
};

use quorum_common::SmallMap;
use quorum_hashing::{Maglev, Member, Members, Modulo, Placement as Owners, Point, Ranked, Rendezvous, Ring};
use quorum_kernel::NodeId;

use super::Nodes;

/// A function that chooses a key's owners.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Placement {
    /// Consistent hashing on a ring (Karger et al. 1997).
    Ring,
    /// The key's hash modulo the number of members.
    Modulo,
    /// Rendezvous hashing: the member with the highest weight for the key (Thaler and Ravishankar 1998).
    Rendezvous,
    /// Jump hashing, applied to the members' ranks (Lamping and Veach 2014).
    Jump,
    /// Maglev hashing: a lookup table (Eisenbud et al. 2016).
    Maglev,
}

impl Placement {
    /// All placements. The setting `placement` is an index into this list.
    pub const ALL: [Self; 5] = [Self::Ring, Self::Modulo, Self::Rendezvous, Self::Jump, Self::Maglev];

    /// Whether keys only move to a node that joins or away from one that leaves, and never between two nodes that stay.
    pub fn is_monotone(self) -> bool {
        matches!(self, Self::Ring | Self::Rendezvous)
    }

    /// Places keys on these members.
    pub fn on(self, members: &Members, virtual_nodes: u16) -> Box<dyn Owners + Send + Sync> {
        match self {
            Self::Ring => Box::new(Ring::new(members, virtual_nodes)),
            Self::Modulo => Box::new(Modulo::new(members)),
            Self::Rendezvous => Box::new(Rendezvous::new(members)),
            Self::Jump => Box::new(Ranked::new(members)),
            Self::Maglev => Box::new(Maglev::new(members, TABLE).expect("a prime, above the members")),
        }
    }
}

/// The size of a Maglev table. It has to be a prime, and this one has about 30 entries for each of eight nodes.
const TABLE: u32 = 251;
/// How many sample keys are used to measure each member's share.
const PROBES: u32 = 2_048;
/// How many of those are drawn on the board, and counted in charts.
pub const DRAWN_KEYS: u32 = 1_000;

/// Computes the owners of keys in one cluster. The placement for each set of members is computed once and cached. It
/// only depends on the configuration, so it isn't part of any state.
#[derive(Clone)]
pub struct Places {
    placement: Placement,
    virtual_nodes: u16,
    replicas: u32,
    /// What's wrong with a buggy variant: the next points on the ring choose the owners, even if several of them belong
    /// to the same node.
    pub same_node: bool,
    /// How many different points each node has. That's its number of virtual nodes, except in a buggy variant.
    points: u16,
    /// What's wrong with a buggy variant: each member has one point, and the points move to stay evenly spaced.
    spaces_evenly: bool,
    cache: Arc<Vec<OnceLock<MemberPlacement>>>,
}

/// The placement of keys on one set of members.
struct MemberPlacement {
    /// `None` if there are no members.
    owners: Option<Box<dyn Owners + Send + Sync>>,
    /// Empty for placements without a ring.
    points: Vec<Point>,
    /// How many of the sample keys each member owns. The index is the member's number.
    share: Vec<u32>,
    /// The first owner of each sample key that's drawn.
    drawn: Vec<NodeId>,
    /// What moves on the ring if one node joins or leaves. The index is that node's number.
    moves: Vec<OnceLock<Vec<(NodeId, Nodes)>>>,
}

/// A buggy ring, on which every member has one range of the same length.
struct EvenRing(Vec<Point>);

impl EvenRing {
    fn new(members: &Members) -> Self {
        let end = |rank: u64| u32::try_from((rank << 32) / members.len() as u64 - 1).expect("a place on the ring");
        Self((1..).zip(members.iter()).map(|(rank, member)| Point { at: end(rank), member, token: 0 }).collect())
    }
}

impl Owners for EvenRing {
    fn owner(&self, key: u64) -> Member {
        self.owners(key, 1)[0]
    }

    fn owners(&self, key: u64, count: usize) -> Vec<Member> {
        next_points(&self.0, key, count.min(self.0.len()))
    }
}

/// The members of the first `count` points at or after a key's place.
fn next_points(points: &[Point], key: u64, count: usize) -> Vec<Member> {
    let first = points.partition_point(|point| point.at < Ring::place(key));
    points.iter().cycle().skip(first).take(count).map(|point| point.member).collect()
}

impl fmt::Debug for Places {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Places").field(&self.placement).field(&self.virtual_nodes).field(&self.replicas).finish()
    }
}

/// The hash of a key.
pub fn hash(key: &str) -> u64 {
    quorum_hashing::key(key.as_bytes())
}

/// The hash of the sample key with this number. The sample keys are the same in every run.
pub fn sample_hash(number: u32) -> u64 {
    quorum_hashing::key(&number.to_le_bytes())
}

/// A key's position on the ring, which has 2^32 positions.
pub fn place(key: &str) -> u32 {
    Ring::place(hash(key))
}

impl Places {
    /// The placements for a cluster whose highest server number is `servers`.
    pub fn new(placement: Placement, virtual_nodes: u16, replicas: u32, servers: u8) -> Self {
        let cache = Arc::new((0..1_usize << servers).map(|_| OnceLock::new()).collect());
        Self {
            placement,
            virtual_nodes,
            replicas,
            same_node: false,
            points: virtual_nodes,
            spaces_evenly: false,
            cache,
        }
    }

    /// A buggy ring whose members all have one range of the same length.
    pub(super) fn space_evenly(&mut self) {
        (self.placement, self.spaces_evenly) = (Placement::Ring, true);
    }

    /// A buggy ring that hashes a virtual node without its number. It has at least 64 of them, to no effect.
    pub(super) fn collapse_virtual_nodes(&mut self) {
        (self.placement, self.virtual_nodes, self.points) = (Placement::Ring, self.virtual_nodes.max(64), 1);
    }

    /// The function that chooses a key's owners.
    pub fn placement(&self) -> Placement {
        self.placement
    }

    /// How many nodes store each key.
    pub fn replicas(&self) -> u32 {
        self.replicas
    }

    /// Whether membership changes only move keys that have to move. See [`Placement::is_monotone`].
    pub fn is_monotone(&self) -> bool {
        self.placement.is_monotone()
    }

    fn placement_on(&self, nodes: Nodes) -> &MemberPlacement {
        self.cache[nodes.bits()].get_or_init(|| {
            let (owners, points) = members(nodes).map(|members| self.place_on(&members)).unzip();
            let mut share = vec![0; 17];
            let mut drawn = Vec::new();
            if let Some(owners) = &owners {
                for probe in 0..PROBES {
                    let owner = owners.owner(sample_hash(probe));
                    share[usize::from(owner)] += 1;
                    if probe < DRAWN_KEYS {
                        drawn.push(node(owner));
                    }
                }
            }
            let points = points.unwrap_or_default();
            MemberPlacement { owners, points, share, drawn, moves: vec![OnceLock::new(); 17] }
        })
    }

    /// Places keys on these members, and returns their points on the ring too.
    fn place_on(&self, members: &Members) -> (Box<dyn Owners + Send + Sync>, Vec<Point>) {
        if self.spaces_evenly {
            let ring = EvenRing::new(members);
            let points = ring.0.clone();
            return (Box::new(ring), points);
        }
        let is_ring = self.placement == Placement::Ring;
        let points = if is_ring { Ring::new(members, self.points).points().to_vec() } else { Vec::new() };
        (self.placement.on(members, self.points), points)
    }

    /// The owners of a key, as distinct nodes (Dynamo §4.3), because two copies on one node would be lost together. The
    /// first one is the primary owner. There are as many as there should be replicas, or all members if there are
    /// fewer. (In one buggy variant, a node can appear several times.)
    pub fn owners(&self, members: Nodes, key: &str) -> Vec<NodeId> {
        self.owners_of(members, hash(key))
    }

    /// All members, in the order in which a key prefers them (Dynamo §4.3). The list begins with its owners.
    pub fn preference_list(&self, members: Nodes, key: &str) -> Vec<NodeId> {
        let placement = self.placement_on(members).owners.iter();
        placement.flat_map(|it| it.owners(hash(key), members.len() as usize)).map(node).collect()
    }

    fn owners_of(&self, members: Nodes, hash: u64) -> Vec<NodeId> {
        let (placed, count) = (self.placement_on(members), self.replicas as usize);
        let owners = match &placed.owners {
            None => Vec::new(),
            Some(_) if self.same_node && !placed.points.is_empty() => {
                next_points(&placed.points, hash, count.min(members.len() as usize))
            }
            Some(owners) => owners.owners(hash, count),
        };
        owners.into_iter().map(node).collect()
    }

    /// The owners of a position on the ring. Only meaningful for [`Placement::Ring`].
    pub fn owners_at(&self, members: Nodes, place: u32) -> Vec<NodeId> {
        self.owners_of(members, u64::from(place) << 32)
    }

    /// The nodes that take over keys when the members change, each with the previous owners of those keys.
    ///
    /// On a ring, this follows from the ranges. With rendezvous hashing, nodes that join take over keys from all
    /// members. If none joins, and with all other placements, every member may take over keys from every other one.
    pub fn moves(&self, before: Nodes, after: Nodes) -> Vec<(NodeId, Nodes)> {
        let joining = after.minus(before);
        if self.placement == Placement::Ring {
            // Nearly every step of a change needs these, and there can be thousands of ranges.
            let changed = joining.or(before.minus(after));
            let Some(node) = changed.iter().next().filter(|_| changed.len() == 1) else {
                return self.moves_on_ring(before, after);
            };
            let cached = &self.placement_on(before).moves[usize::from(node.number())];
            return cached.get_or_init(|| self.moves_on_ring(before, after)).clone();
        }
        let gainers = if self.is_monotone() && !joining.is_empty() { joining } else { after };
        gainers.iter().map(|gainer| (gainer, before.without(gainer))).collect()
    }

    fn moves_on_ring(&self, before: Nodes, after: Nodes) -> Vec<(NodeId, Nodes)> {
        let mut moves: SmallMap<NodeId, Nodes> = SmallMap::new();
        // Between two neighboring points of all members, before and after, every position has the same owners.
        for point in self.points(before).iter().chain(self.points(after)) {
            let had: Nodes = self.owners_at(before, point.at).into_iter().collect();
            let gets: Nodes = self.owners_at(after, point.at).into_iter().collect();
            for gainer in gets.minus(had).iter() {
                let sources = moves.entry(gainer).or_insert(Nodes::NONE);
                *sources = sources.or(had);
            }
        }
        moves.into_iter().collect()
    }

    /// The members' points on the ring, in order. Empty for other placements.
    pub fn points(&self, members: Nodes) -> &[Point] {
        &self.placement_on(members).points
    }

    /// How many of the sample keys a member owns, and how many sample keys there are. This doesn't depend on the keys
    /// that clients store.
    pub fn share(&self, members: Nodes, node: NodeId) -> (u32, u32) {
        let share = self.placement_on(members).share.get(usize::from(node.number())).copied();
        (share.unwrap_or(0), PROBES)
    }

    /// The first owner of each sample key that's drawn, in the order of the keys' numbers.
    pub(super) fn drawn_owners(&self, members: Nodes) -> &[NodeId] {
        &self.placement_on(members).drawn
    }

    /// How many points each node has on the ring.
    pub fn virtual_nodes(&self) -> u16 {
        self.virtual_nodes
    }
}

/// Converts a set of nodes into the numbers that placements use, or `None` if it's empty.
pub fn members(nodes: Nodes) -> Option<Members> {
    Members::new(nodes.iter().map(|node| Member::from(node.number())))
}

/// Converts a member's number into its node ID.
pub fn node(member: Member) -> NodeId {
    NodeId::server(u8::try_from(member).expect("members are numbered by servers"))
}
