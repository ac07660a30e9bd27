//! Which node has which role, how long timers run, and which rules a buggy variant leaves out.

use quorum_common::voters::{Servers, Voters};
use quorum_kernel::{After, Members, NodeId};
use quorum_raft::complete as raft;

/// The store's first server.
pub const STORE: NodeId = NodeId::server(1);
pub const API_SERVERS: [NodeId; 2] = [NodeId::server(2), NodeId::server(3)];
pub const CONTROLLER: NodeId = NodeId::server(4);
/// From this many servers on, the last two belong to the store too.
pub const REPLICATED_FROM: u8 = 8;

/// How long a node waits for an answer before it retries.
pub const ANSWER_MS: After = 300..=300;
/// How often an API server retries the store before it closes its watches. That's longer than an election.
pub const STORE_RETRIES: u8 = 4;
/// How long a watcher waits before it replaces a lost connection.
pub const RECONNECT_MS: After = 100..=100;
pub const HEARTBEAT_MS: After = 400..=400;
/// How often the controller reconciles without an event.
pub const RESYNC_MS: After = 500..=500;
/// How long a node can be silent before it's no longer ready.
pub const SILENCE_MS: After = 1_000..=1_000;
/// How long the controller waits to see the pods that it has created.
pub const EXPECTATIONS_MS: After = 1_500..=1_500;

/// A cluster's configuration.
#[derive(Clone, Debug)]
pub struct Config {
    pub members: Members,
    /// Its voters are the store's servers.
    pub raft: raft::Config,
    /// How long the controller leaves the pods on a node that isn't ready.
    pub eviction_ms: u32,
    /// Whether the first list after a start comes from the store.
    pub first_list_reads_store: bool,
    /// Whether the controller counts the pods that it has created and hasn't seen yet.
    pub keeps_expectations: bool,
    /// Whether an eviction only marks a pod.
    pub evicts_gracefully: bool,
    /// Whether a kubelet says which UID it wants to remove.
    pub removes_by_uid: bool,
    /// Whether an API server closes its watches if it can't reach the store.
    pub closes_watches: bool,
    /// The second controller.
    pub standby: Option<NodeId>,
    /// Whether a write to the lease names the version that it replaces.
    pub checks_versions: bool,
}

impl Config {
    pub fn stores(&self) -> Servers {
        self.raft.first.members()
    }

    pub fn is_replicated(&self) -> bool {
        self.stores().len() > 1
    }

    pub fn kubelets(&self) -> impl Iterator<Item = NodeId> + use<> {
        let (stores, standby) = (self.stores(), self.standby);
        self.members.server_ids().filter(move |id| *id > CONTROLLER && !stores.contains(*id) && Some(*id) != standby)
    }

    pub fn controllers(&self) -> impl Iterator<Item = NodeId> + use<> {
        [CONTROLLER].into_iter().chain(self.standby)
    }

    pub fn is_controller(&self, id: NodeId) -> bool {
        self.controllers().any(|controller| controller == id)
    }

    /// Makes the last kubelet the second controller, unless there is one.
    pub fn add_standby(&mut self) {
        self.standby = self.standby.or(self.kubelets().last());
    }

    pub fn is_kubelet(&self, id: NodeId) -> bool {
        self.kubelets().any(|kubelet| kubelet == id)
    }
}

/// The settings of the store's Raft in a cluster with this many servers.
pub fn store_config(servers: u8) -> raft::Config {
    let others = [servers - 1, servers].map(NodeId::server).into_iter().filter(|_| servers >= REPLICATED_FROM);
    let mut config = raft::Config::new(servers);
    config.first.voters = Voters::of(others.fold(Servers::NONE.with(STORE), Servers::with));
    config
}

/// Whether two nodes talk to each other, apart from the store's Raft: everything goes through an API server.
pub fn are_connected(a: NodeId, b: NodeId) -> bool {
    API_SERVERS.contains(&a) != API_SERVERS.contains(&b)
}

/// The API server for a node's attempt with this number. They take turns, as they do behind a load balancer.
pub fn api_server(attempt: u32) -> NodeId {
    API_SERVERS[usize::from(attempt.is_multiple_of(2))]
}
