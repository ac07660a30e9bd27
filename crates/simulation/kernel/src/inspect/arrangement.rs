//! How a protocol's nodes are arranged on the stage.

use serde::{Deserialize, Serialize};

use crate::NodeId;

/// What the servers are for. The page uses that to choose each card's row, and to show who owns which keys.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Arrangement {
    /// All servers have the same job.
    #[default]
    Equals,
    /// The servers, grouped by their jobs. If a row is too full, one that's alone in its group moves to the other row.
    Groups(Vec<Vec<NodeId>>),
    /// Servers on a ring of keys, listed clockwise. All other nodes are outside.
    Ring(Vec<KeyOwner>),
    /// Servers with their keys, in an order that means nothing.
    Buckets(Vec<KeyOwner>),
}

/// A server on a ring of keys.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct KeyOwner {
    /// The server.
    pub node: NodeId,
    /// The keys that belong to it, clockwise. They are drawn just before it.
    pub keys: Vec<String>,
}
