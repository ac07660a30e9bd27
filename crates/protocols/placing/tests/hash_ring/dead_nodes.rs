//! A node that never comes back can be forced out.

use quorum_kernel::{Action, ActionKind, NodeId, Status, Step};
use quorum_placing::hash_ring::{State, VIEW_COORDINATOR};
use quorum_testing::random::Random;

use crate::hash_ring::{
    harness::{Harness, ONE, Queries, new_cluster},
    walks::{WALKS, cluster_of},
};

/// Delivers messages and fires timers, without repairing anything.
fn wait(cluster: &mut Harness) {
    for _ in 0..20 {
        cluster.run("settle");
        for fire in cluster.world().enabled_of(|kind| kind == ActionKind::Fire) {
            let _canceled = cluster.act(&fire);
        }
    }
}

/// What the clients are told after these actions.
fn answers(cluster: &mut Harness, script: &str) -> String {
    let before = cluster.replies.len();
    cluster.run(script);
    wait(cluster);
    cluster.replies[before..].join("; ")
}

#[test]
fn the_next_server_gets_the_arc_and_the_lost_keys_are_reported() {
    let mut cluster = new_cluster(3, None, ONE);
    answers(&mut cluster, "invoke c1 join n3; invoke c1 put a 1; invoke c1 put d 2");
    assert_eq!([cluster.holders("a"), cluster.holders("d")], [[3], [2]]);
    assert_eq!(answers(&mut cluster, "crash n3; invoke c1 leave n3"), "");
    let verdicts = cluster.monitor().verdicts(cluster.world());
    assert!(verdicts.iter().any(|(_, verdict)| verdict.detail.id == "hash-ring-change-with-node-down"));

    assert_eq!(answers(&mut cluster, "invoke c2 force-leave n3").matches("settled").count(), 2);
    let verdicts = cluster.run("check");
    assert!(verdicts.contains("hash-ring-lost-with-dead"), "{verdicts}");
    answers(&mut cluster, "invoke c1 put a 3");
    assert_eq!([cluster.value(2, "a"), cluster.value(2, "d")], [Some("3".into()), Some("2".into())]);
}

#[test]
fn with_a_second_replica_nothing_is_lost() {
    let mut cluster = new_cluster(4, None, &[("replicas", 2), ("spare", 0)]);
    answers(&mut cluster, "invoke c1 put a 1");
    let dead = cluster.holders("a")[0];
    assert!(answers(&mut cluster, &format!("crash n{dead}; invoke c1 force-leave n{dead}")).contains("settled"));
    assert_eq!((cluster.holders("a").len(), cluster.violated), (3, None));
}

#[test]
fn a_node_that_dies_while_it_joins_is_canceled_and_can_join_later() {
    let mut cluster = new_cluster(3, None, ONE);
    answers(&mut cluster, "invoke c1 put a 1");
    assert_eq!(answers(&mut cluster, "crash n3; invoke c1 join n3"), "");
    assert!(answers(&mut cluster, "invoke c2 force-leave n3").contains("canceled"));
    assert_eq!(cluster.holders("a"), [2]);
    assert!(answers(&mut cluster, "restart n3; invoke c1 join n3").contains("settled"));
    assert_eq!((cluster.holders("a"), cluster.violated), (vec![3], None));
}

#[test]
fn whenever_a_node_dies_forcing_it_out_ends_the_change() {
    let mut forced = 0;
    for seed in 0..300 {
        let (mut cluster, mut random) = (cluster_of(seed, None), Random(seed));
        let spare = cluster.world().members().servers;
        answers(&mut cluster, &format!("invoke c1 join n{spare}"));
        for _ in 0..random.below(300) {
            let action = WALKS.choose(&cluster, &mut random);
            // c2 has to be free for the removal.
            if !matches!(&action, Action::Step(Step::Invoke { client, .. }) if client.number() == 2) {
                cluster.act(&action).expect("the action is enabled");
            }
        }
        cluster.repair();
        let view = |cluster: &Harness| cluster.disk(VIEW_COORDINATOR.number()).view(cluster.world().config());
        let members: Vec<NodeId> = view(&cluster).members.iter().collect();
        let dead = members[random.below(members.len())];
        let told = answers(&mut cluster, &format!("crash {dead}; invoke c2 force-leave {dead}"));
        assert_eq!(cluster.world().node(dead).status, Status::Down);
        if view(&cluster).dead.has(dead) {
            forced += 1;
            // c1 can still ask the dead node to join.
            let is_over = !view(&cluster).members.has(dead) || view(&cluster).next.is_some_and(|next| next.has(dead));
            assert!(
                cluster.world().config().replicas == 1 || cluster.violated.is_none(),
                "seed {seed}: {}",
                cluster.run("check")
            );
            let is_waiting =
                matches!(cluster.world().node(NodeId::client(1)).state, Some(State::Client(c1)) if c1.call.is_some());
            assert!(!is_waiting || view(&cluster).is_changing(), "seed {seed}: c1 has no answer\n{}", cluster.logs());
            assert!(is_over, "seed {seed}: {told}\n{}", cluster.logs());
        }
    }
    assert!(forced > 150, "{forced}");
}
