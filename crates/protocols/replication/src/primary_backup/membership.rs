//! Views, and the role that a view gives each server.

use std::sync::Arc;

use quorum_common::machine::Command;
use quorum_kernel::NodeId;
use serde::Serialize;

use super::Config;

/// The servers that replicate the data. A greater view is newer. Without a view service, two views can have the same
/// number, and then their servers break the tie.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct View {
    /// Counts from 1. It's 0 on an empty disk.
    pub number: u32,
    /// The primary and its backups, or the chain from head to tail.
    pub servers: Vec<NodeId>,
    /// The servers that need a copy of the whole log first. They come last.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub joining: Vec<NodeId>,
}

impl View {
    /// The view that all nodes start with.
    pub fn first(config: &Config) -> Arc<Self> {
        Arc::new(Self { number: 1, servers: config.replicas().collect(), joining: Vec::new() })
    }

    /// Whether this server is the primary, which is the head in a chain.
    pub fn is_primary(&self, id: NodeId) -> bool {
        self.servers.first() == Some(&id)
    }

    /// Whether this server is the tail of a chain.
    pub fn is_tail(&self, config: &Config, id: NodeId) -> bool {
        config.is_chain() && self.servers.last() == Some(&id)
    }

    /// The servers that get their updates from this one: all backups, or the next server in a chain.
    pub fn receivers(&self, config: &Config, id: NodeId) -> &[NodeId] {
        match self.servers.iter().position(|server| *server == id) {
            Some(at) if config.is_chain() => self.servers.get(at + 1..at + 2).unwrap_or_default(),
            Some(0) => &self.servers[1..],
            _ => &[],
        }
    }

    /// The server that sends updates to this one.
    pub fn sender(&self, config: &Config, id: NodeId) -> Option<NodeId> {
        self.servers.iter().copied().find(|server| self.receivers(config, *server).contains(&id))
    }

    /// The server that takes this command from clients. In a chain, "clients send requests to either the head (update)
    /// or the tail (query)" (§3.1).
    pub fn server_for(&self, config: &Config, command: &Command) -> NodeId {
        let at_tail = config.is_chain() && command.is_read();
        self.servers[if at_tail { self.servers.len() - 1 } else { 0 }]
    }
}
