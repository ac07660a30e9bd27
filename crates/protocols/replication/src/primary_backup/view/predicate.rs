//! Conditions that lessons can check.

use quorum_common::machine::Answer;
use quorum_kernel::{Monitor, NodeId, ProtocolCondition, Status, World};
use serde::Deserialize;

use crate::primary_backup::{
    PrimaryBackup, State,
    disk::{newest_view, replicas},
};

/// A condition that lessons can check.
#[derive(Clone, Debug, PartialEq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// Exactly these running servers think that they're the primary, or the head of the chain.
    Primaries(Vec<NodeId>),
    /// The newest view that a server with data knows has exactly these servers, in this order.
    View(Vec<NodeId>),
    /// A server has this value on its disk.
    Value {
        node: NodeId,
        key: String,
        /// The value, or `null` if the key has none.
        value: Option<String>,
    },
    /// A running client's last answered request was a read that returned this value.
    Read {
        client: NodeId,
        /// The value, or `null` if the key had none.
        value: Option<String>,
    },
}

impl ProtocolCondition<PrimaryBackup> for Predicate {
    fn holds(&self, world: &World<PrimaryBackup>, _: &Monitor<PrimaryBackup>) -> bool {
        match self {
            Predicate::Primaries(servers) => {
                let is_primary = |id| world.node(id).status != Status::Down && world.node(id).disk.view.is_primary(id);
                servers.iter().all(|server| world.config().replicas().any(|id| id == *server))
                    && world.config().replicas().all(|id| is_primary(id) == servers.contains(&id))
            }
            Predicate::View(servers) => newest_view(world).servers == *servers,
            Predicate::Value { node, key, value } => {
                replicas(world).any(|(id, disk)| id == *node && disk.store.machine().has(key, value.as_deref()))
            }
            Predicate::Read { client, value } => {
                let state = world.nodes().find(|node| node.id == *client).and_then(|node| node.state);
                let Some(State::Client(client)) = state else { return false };
                let expected = Answer::Value(value.as_deref().map(Into::into));
                client.last.as_ref().is_some_and(|last| last.answer == expected)
            }
        }
    }
}
