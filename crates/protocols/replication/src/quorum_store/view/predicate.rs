//! Conditions that lessons can check, such as `{"read": {"client": "c2", "value": "1"}}`.

use quorum_common::condition::fits;
use quorum_kernel::{Monitor, NodeId, ProtocolCondition, World};
use serde::Deserialize;

use crate::quorum_store::{Client, QuorumStore, Reply, State, spec::has_converged};

/// A condition that a lesson can check.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", rename_all_fields = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// A server has this value on its disk, even if the server is down. Hinted writes count too.
    Value {
        node: NodeId,
        key: String,
        /// The value, or no value if `null` or left out. Siblings are sorted and joined by vertical bars.
        value: Option<String>,
    },
    /// A running client's last read succeeded, and returned this value.
    Read {
        client: NodeId,
        /// The key that it read, or any key if left out.
        key: Option<String>,
        /// The value, or no value if `null` or left out. Siblings are sorted and joined by vertical bars.
        value: Option<String>,
    },
    /// A running client's last finished request failed. A failure also counts for `answered`.
    Failed { client: NodeId },
    /// A server keeps a hinted write for a replica.
    Hint {
        /// The server that keeps it, or any server if left out.
        node: Option<NodeId>,
        /// The replica that it's meant for, or any replica if left out.
        replica: Option<NodeId>,
    },
    /// All replicas have the same data, and no server keeps a hinted write.
    Converged {},
}

impl ProtocolCondition<QuorumStore> for Predicate {
    fn holds(&self, world: &World<QuorumStore>, _: &Monitor<QuorumStore>) -> bool {
        match self {
            Predicate::Value { node, key, value } => world
                .servers()
                .any(|server| server.id == *node && server.disk.read(key).value().as_deref() == value.as_deref()),
            Predicate::Read { client, key, value } => match running(world, *client).map(|client| &client.last_read) {
                Some(Some(Reply::Read { key: read, versions })) => {
                    fits(key, &**read) && versions.value().as_deref() == value.as_deref()
                }
                _ => false,
            },
            Predicate::Failed { client } => {
                running(world, *client).is_some_and(|client| client.last_reply == Some(Reply::Failed))
            }
            Predicate::Hint { node, replica } => world
                .servers()
                .any(|server| fits(node, server.id) && server.disk.hints.keys().any(|owner| fits(replica, *owner))),
            Predicate::Converged {} => has_converged(world),
        }
    }
}

fn running(world: &World<QuorumStore>, id: NodeId) -> Option<&Client> {
    match world.nodes().find(|node| node.id == id)?.state? {
        State::Client(client) => Some(client),
        State::Server(_) => None,
    }
}
