//! A cluster that runs scripts, and how its transcripts look.

use quorum_kernel::{NodeId, World};
use quorum_orchestrator::orchestrator::{Orchestrator, Outcome};
use quorum_testing::scripted::{self, Format};

pub type Harness = scripted::Harness<OrchestratorFormat>;

pub struct OrchestratorFormat;

impl Format for OrchestratorFormat {
    type Protocol = Orchestrator;

    fn replied(reply: &Outcome) -> String {
        format!("{reply:?}")
    }

    fn logs(world: &World<Orchestrator>) -> String {
        format!("stored: {}\nrunning: {}\n", stored(world).join(", "), running(world).join(", "))
    }
}

/// The pods in the store: `db-0 #1 on n5`, where 1 is the UID.
pub fn stored(world: &World<Orchestrator>) -> Vec<String> {
    let pods = world.node(NodeId::server(1)).disk.objects.pods.iter();
    let mark = |terminating| if terminating { " marked" } else { "" };
    pods.map(|(name, pod)| format!("{name} #{} on {}{}", pod.uid, pod.node, mark(pod.terminating))).collect()
}

/// The containers, in the same form.
pub fn running(world: &World<Orchestrator>) -> Vec<String> {
    let containers = world.servers().flat_map(|node| node.disk.containers.iter().map(move |pod| (node.id, pod)));
    containers.map(|(node, (name, uid))| format!("{name} #{uid} on {node}")).collect()
}

/// A cluster that has started, and has then run a script. Unless `args` say otherwise, its store is one node.
pub fn after(args: &str, script: &str) -> Harness {
    Harness::with(&format!("6 {args}")).after("settle").after(script)
}

/// The safety properties that are false.
pub fn broken(cluster: &Harness) -> Vec<&'static str> {
    cluster.false_properties().into_iter().filter(|id| *id != "converges").collect()
}
