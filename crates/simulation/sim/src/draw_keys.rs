//! The keys of nodes and links in random draws.
//!
//! They only depend on the cluster that the scenario names. If a later version of a protocol adds spare members to that
//! cluster, the others keep their keys, so stored runs keep their delays.

use quorum_kernel::{Members, NodeId};

/// The keys of spare members start here, above those of the largest cluster and its links.
const SPARE: u64 = 1 << 16;

/// Returns a number for each member and link that no other has.
#[derive(Clone, Copy, Debug)]
pub(crate) struct DrawKeys {
    named: Members,
}

impl DrawKeys {
    pub fn new(in_scenario: Members, in_world: Members) -> Self {
        let (servers, clients) = (in_scenario.servers.min(in_world.servers), in_scenario.clients.min(in_world.clients));
        Self { named: Members { servers, clients } }
    }

    pub fn node(self, id: NodeId) -> u64 {
        self.named.index(id).map_or(SPARE | byte(id), |index| index as u64)
    }

    /// The key has at most 24 bits.
    pub fn link(self, from: NodeId, to: NodeId) -> u64 {
        match (self.named.index(from), self.named.index(to)) {
            (Some(from), Some(to)) => (from * self.named.count() + to) as u64,
            _ => SPARE | byte(from) << 8 | byte(to),
        }
    }
}

fn byte(id: NodeId) -> u64 {
    u64::from(id.is_client()) << 7 | u64::from(id.number())
}
