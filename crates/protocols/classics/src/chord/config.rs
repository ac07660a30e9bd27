//! The cluster's settings, and its servers' places on the ring.

use quorum_kernel::{BadChoice, Choice, Members, NodeId, Setting};

use super::{
    BITS, Disk, SUCCESSORS,
    routing::{Id, finger_start, owner},
};

const FINGERS: Setting = Setting { id: "fingers", default: 1, min: 0, max: 1 };
const NEWCOMERS: Setting = Setting { id: "newcomers", default: 1, min: 0, max: 3 };
/// The shortest period is longer than a round trip on the lab's default network.
const PERIOD: Setting = Setting { id: "period", default: 200, min: 50, max: 1_000 };
pub const SETTINGS: &[Setting] = &[FINGERS, NEWCOMERS, PERIOD];

/// The identifiers in ascending order, each with the smallest cluster that has it.
const IDS: [(Id, u8); 9] = [(1, 9), (8, 1), (14, 6), (21, 2), (32, 5), (38, 8), (42, 3), (48, 7), (56, 4)];
/// The newcomers are n3 and the servers after it, so they all join between the same two base servers.
const FIRST_NEWCOMER: u8 = 3;

/// A cluster's configuration.
#[derive(Clone, Debug)]
pub struct Config {
    pub(super) members: Members,
    /// The servers' identifiers, in ascending order, from n1 on.
    ids: Vec<Id>,
    /// How many servers are down at first, and join when they're started.
    newcomers: u8,
    pub(super) has_fingers: bool,
    /// The time between two rounds of stabilization.
    pub(super) period_ms: u32,
    pub(super) bugs: Bugs,
}

/// What's wrong with a buggy variant. `locales/en.ftl` describes each one.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct Bugs {
    pub one_successor: bool,
    pub joins_without_backup: bool,
    pub stabilizes_at_join: bool,
    pub switches_unasked: bool,
    pub answers_from_fingers: bool,
    pub keeps_dead_predecessor: bool,
    pub forgets_silent: bool,
}

impl Config {
    pub(super) fn of(choice: &Choice) -> Result<Self, BadChoice> {
        // The base needs r + 1 servers.
        let room = choice.servers - (SUCCESSORS as u8 + 1);
        Ok(Self {
            members: choice.members(),
            ids: IDS.iter().filter(|(_, size)| *size <= choice.servers).map(|(id, _)| *id).collect(),
            newcomers: room.min(NEWCOMERS.of(&choice.options)? as u8),
            has_fingers: FINGERS.of(&choice.options)? == 1,
            period_ms: PERIOD.of(&choice.options)?,
            bugs: Bugs::default(),
        })
    }

    /// A server's identifier. Real servers get it by hashing their address.
    pub fn id_of(&self, server: NodeId) -> Id {
        self.ids[usize::from(server.number()) - 1]
    }

    /// A server's address. Real pointers include it (§4.3).
    pub(super) fn server_at(&self, id: Id) -> NodeId {
        self.members.server_ids().find(|server| self.id_of(*server) == id).expect("pointers only name servers")
    }

    /// Whether a node is one of the servers that the ring starts with.
    pub(super) fn is_base(&self, node: NodeId) -> bool {
        !node.is_client() && !(FIRST_NEWCOMER..FIRST_NEWCOMER + self.newcomers).contains(&node.number())
    }

    pub(super) fn base(&self) -> impl Iterator<Item = NodeId> {
        self.members.server_ids().filter(|server| self.is_base(*server))
    }

    /// The base server after this one. Clients and newcomers try them in turn, to get into the ring (§4.4).
    pub(super) fn next_contact(&self, last: NodeId) -> NodeId {
        self.base().find(|server| *server > last).unwrap_or(NodeId::server(1))
    }

    pub(super) fn list_length(&self) -> usize {
        if self.bugs.one_successor { 1 } else { SUCCESSORS }
    }

    /// The pointers that a server should have in a ring of these servers, which are sorted and include it.
    pub(super) fn ideal_disk(&self, me: Id, ring: &[Id]) -> Disk {
        let others = ring.iter().filter(|id| **id > me).chain(ring.iter().filter(|id| **id < me)).copied();
        let finger = |index| self.has_fingers.then(|| owner(ring, finger_start(me, index as u32, BITS)));
        Disk {
            successors: others.clone().take(self.list_length()).collect(),
            closest: others.clone().next(),
            predecessor: others.clone().next_back(),
            fingers: core::array::from_fn(finger),
        }
    }
}
