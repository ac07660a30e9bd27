//! What nodes keep in memory.

use serde::Serialize;

use super::{client::Client, server::Server, service::Service};

/// A node's memory, which a crash erases.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum State {
    Server(Server),
    Service(Service),
    Client(Client),
}
