//! Sets up clusters for tests, and asks about their state.

use quorum_kernel::{Choice, Condition, Inspect, LabProtocol, NodeId, Text, World, inspect::fields};
use quorum_replication::quorum_store::{QuorumStore, Reply, Write};

use crate::scripted::{
    harness::{Harness, Result, Tested},
    transcript::{self, plain},
};

pub type Store = Harness<QuorumStore>;

impl Tested for QuorumStore {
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

    fn logs(world: &World<Self>) -> String {
        let disk = |id, disk| transcript::fields(&Self::durable(world.config(), id, disk));
        world.servers().map(|server| format!("{}{}\n", server.id, disk(server.id, server.disk))).collect()
    }
}

/// Creates a cluster with three servers and two clients. `args` can change settings, and name a buggy variant:
/// `servers=5 sloppy=1 drops-hint`.
pub fn cluster(args: &str) -> Result<Store> {
    let mut choice = Choice { servers: 3, ..QuorumStore::default_choice() };
    for arg in args.split_whitespace() {
        match arg.split_once('=') {
            Some(("servers", count)) => choice.servers = count.parse()?,
            Some((id, value)) => drop(choice.options.insert(id.to_owned(), value.parse()?)),
            None => choice.mutant = Some(arg.to_owned()),
        }
    }
    Ok(Harness::new(QuorumStore::configure(&choice)?))
}

/// Runs a script with semicolons between its commands in a new cluster.
#[track_caller]
pub fn run(args: &str, script: &str) -> Store {
    let mut store = cluster(args).expect("a valid cluster");
    store.run(&script.replace(';', "\n"));
    store
}

pub fn holds(store: &Store, json: &str) -> bool {
    let condition: Condition<QuorumStore> =
        serde_json::from_str(json).unwrap_or_else(|error| panic!("{json}: {error}"));
    condition.holds(&store.world, &store.monitor)
}

/// The properties that are false, whether they're guaranteed or not.
pub fn broken(store: &Store) -> Vec<&'static str> {
    let verdicts = store.monitor.verdicts(&store.world).into_iter();
    verdicts.filter(|(_, verdict)| !verdict.holds).map(|(property, _)| property.id).collect()
}
