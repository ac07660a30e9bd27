//! Version conflicts, and the election that builds on them.

use quorum_kernel::{NodeId, TraceEvent};
use quorum_orchestrator::orchestrator::{Message, Orchestrator, Outcome};

type Cluster = quorum_testing::timed::Cluster<Orchestrator>;

fn creators(cluster: &Cluster) -> Vec<u8> {
    let creations =
        cluster.sent().filter(|(_, to, message)| matches!(message, Message::Create { .. }) && to.number() > 1);
    creations.map(|(from, ..)| from.number()).collect()
}

#[test]
fn of_two_writes_that_name_the_same_version_only_the_first_succeeds() {
    let mut cluster = Cluster::with("6 clients=2");
    cluster
        .play("100; invoke c1 scale-if web 1 0; 100; invoke c1 scale-if web 2 1; 1; invoke c2 scale-if web 3 1; 100");
    let reply = |event: &_| if let TraceEvent::Replied { reply, .. } = event { Some(*reply) } else { None };
    let replies = Vec::from_iter(cluster.happened.iter().flatten().filter_map(reply));
    assert_eq!(replies, [Outcome::Done, Outcome::Done, Outcome::Conflict]);
    assert_eq!(cluster.fact("n1", "wanted web"), ["2"]);
}

#[test]
fn the_standby_only_acts_once_the_lease_has_run_out() {
    let mut cluster = Cluster::with("7 standby=1");
    cluster.play("100; invoke c1 scale web 1; 3000; crash n4; invoke c1 scale web 2; 1000");
    assert_eq!(creators(&cluster), [4]);
    assert_eq!(creators(cluster.play("600")), [4, 7]);
    assert_eq!(creators(cluster.play("restart n4; invoke c1 scale web 3; 3000")), [4, 7, 7]);
}

#[test]
fn a_leader_that_is_cut_off_stops_before_the_standby_starts_but_a_paused_one_does_not() {
    for (fault, broken) in [("isolate", None), ("pause", Some("one-controller"))] {
        let cluster = Cluster::with("7 standby=1").after(&format!("1000; {fault} n4; 2000"));
        let lease = cluster.run.world().node(NodeId::server(1)).disk.objects.lease;
        assert_eq!((lease.map(|lease| lease.holder.node.number()), cluster.broken()), (Some(7), broken));
    }
}

#[test]
fn the_controllers_elect_a_leader_again_after_the_store_has_lost_the_lease() {
    let mut cluster = Cluster::with("6 standby=1");
    cluster.play("100; wipe n1; crash n2; crash n3; restart n1; restart n2; restart n3; invoke c1 scale web 1; 3000");
    assert_eq!(cluster.fact("n5", "containers").len(), 1);
}
