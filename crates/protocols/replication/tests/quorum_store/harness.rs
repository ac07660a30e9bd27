//! Sets up clusters for tests, and asks about their state.

use quorum_kernel::{Inspect, NodeId, Text, World, inspect::fields};
use quorum_replication::quorum_store::{QuorumStore, Reply, Write};
use quorum_testing::scripted::{
    self, Format,
    transcript::{self, plain},
};

pub type Harness = scripted::Harness<QuorumStoreFormat>;

pub struct QuorumStoreFormat;

impl Format for QuorumStoreFormat {
    type Protocol = QuorumStore;

    fn written(write: &Write) -> String {
        format!("{}{}", transcript::variant(write), transcript::fields(&fields(write)))
    }

    fn noted(node: NodeId, note: &Text) -> String {
        format!("{node} notes {}", plain(note))
    }

    /// `ok`, `failed`, `nothing`, or the value.
    fn replied(reply: &Reply) -> String {
        match reply {
            Reply::Written { .. } => "ok".to_owned(),
            Reply::Read { versions, .. } => versions.value().as_deref().unwrap_or("nothing").to_owned(),
            Reply::Failed => "failed".to_owned(),
        }
    }

    fn logs(world: &World<QuorumStore>) -> String {
        let disk = |id, disk| transcript::fields(&QuorumStore::durable(world.config(), id, disk));
        world.servers().map(|server| format!("{}{}\n", server.id, disk(server.id, server.disk))).collect()
    }
}

/// Runs a script in a cluster with three servers and two clients. `args` can change settings, and name a buggy variant:
/// `servers=5 sloppy=1 drops-hint`.
#[track_caller]
pub fn run(args: &str, script: &str) -> Harness {
    Harness::with(&format!("servers=3 {args}")).after(script)
}
