//! What lessons can check.

use quorum_common::condition::fits;
use quorum_kernel::{Monitor, NodeId, ProtocolCondition, World};
use serde::Deserialize;

use crate::gossip::{Gossip, Health, Measurements, spec};

/// A condition that lessons can check.
#[derive(Clone, Debug, PartialEq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// A server that isn't down has this entry in its membership list.
    Lists {
        /// The server whose list counts (any other server if left out).
        node: Option<NodeId>,
        /// The member that the entry is about.
        member: NodeId,
        /// Whether the member is listed as `alive`, `suspected` or `dead`.
        health: Health,
        /// The entry's incarnation number.
        incarnation: Option<u32>,
    },
    /// All lists have the crashed members as dead, and the others as alive with their current incarnations.
    ListsCorrect {},
    /// At least this many probes only succeeded because another member passed on the ack.
    IndirectAcksAtLeast(u32),
    /// Members were declared dead at least this many times although they hadn't crashed.
    FalseAlarmsAtLeast(u32),
}

impl ProtocolCondition<Gossip> for Predicate {
    fn holds(&self, world: &World<Gossip>, monitor: &Monitor<Gossip>) -> bool {
        match self {
            Predicate::Lists { node, member, health, incarnation } => world
                .servers()
                .filter(|server| fits(node, server.id))
                .filter_map(|server| server.state?.member()?.list.get(member))
                .any(|belief| belief.health == *health && fits(incarnation, belief.incarnation)),
            Predicate::ListsCorrect {} => spec::mistake(world).is_none(),
            Predicate::IndirectAcksAtLeast(count) => Measurements::of(monitor).indirect_acks >= *count,
            Predicate::FalseAlarmsAtLeast(count) => {
                Measurements::of(monitor).false_alarms(Health::Dead) >= u64::from(*count)
            }
        }
    }
}
