//! Nodes that learners write. `quorum-javascript` runs them, and other crates only pass them on.

use std::sync::Arc;

use serde::{Deserialize, Serialize};

/// A learner's server, and what it has to do.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Program {
    /// The service that the servers have to offer.
    pub contract: Contract,
    /// The JavaScript that every server runs.
    pub code: Arc<str>,
}

impl Program {
    /// The ID of the protocol that runs programs, and of its family.
    pub const PROTOCOL: &'static str = "node";
}

/// A service, as its clients see it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Contract {
    /// One value that clients read and write.
    Register,
    /// A key-value store that executes each request exactly once.
    #[default]
    Kv,
    /// A lock that one client holds at a time.
    Lock,
    /// Agreement on one of the proposed values.
    Consensus,
    /// At most one leader per term.
    Election,
    /// The coordinator of a MapReduce job, whose workers are the clients.
    MapReduce,
    /// The order service of a shop, with a given payment provider, stock and queue.
    Checkout,
}
