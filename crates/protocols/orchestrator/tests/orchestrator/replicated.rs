//! The store on Raft: n1, n7 and n8.

use quorum_kernel::NodeId;
use quorum_orchestrator::orchestrator::Orchestrator;
use quorum_sim::Scenario;
use quorum_testing::{scripted::choice, timed::Cluster};

use crate::orchestrator::harness::running;

const STORES: [u8; 3] = [1, 7, 8];

fn versions(cluster: &Cluster<Orchestrator>) -> [u32; 3] {
    STORES.map(|number| cluster.run.world().node(NodeId::server(number)).disk.objects.version)
}

fn with_a_pod() -> Cluster<Orchestrator> {
    let mut cluster = Cluster::of(Scenario::with::<Orchestrator>(&choice::<Orchestrator>("8"), 1));
    cluster.play("invoke c1 scale db 1; 3000");
    assert_eq!((running(cluster.run.world()).len(), versions(&cluster)), (1, [2; 3]));
    cluster
}

#[test]
fn the_store_survives_the_loss_of_any_server_which_then_catches_up() {
    for number in STORES {
        let mut cluster = with_a_pod().after(&format!("crash n{number}; invoke c1 scale web 9; 5000"));
        assert_eq!(running(cluster.run.world()).len(), 10, "without n{number}");
        cluster.play(&format!("restart n{number}; 1000"));
        assert_eq!(versions(&cluster), [12; 3]);
    }
}

#[test]
fn without_a_majority_nothing_changes_but_the_pods_keep_running() {
    let mut cluster = with_a_pod().after("crash n1; crash n7; invoke c1 scale db 0; 5000");
    assert_eq!((running(cluster.run.world()).len(), versions(&cluster)), (1, [2; 3]));
    cluster.play("restart n7; 5000");
    assert_eq!(running(cluster.run.world()), [""; 0]);
}
