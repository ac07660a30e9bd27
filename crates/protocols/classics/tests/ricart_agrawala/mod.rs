//! Tests of Ricart and Agrawala's lock: its published costs, the order of entries, and what crashes do.

use quorum_classics::ricart_agrawala::{Message, RicartAgrawala};
use quorum_kernel::{NodeId, TraceEvent};
use quorum_testing::{
    random::Random,
    scripted::{self, StandardFormat},
    timed::{self, scenario},
};

type Cluster = timed::Cluster<RicartAgrawala>;
type Harness = scripted::Harness<StandardFormat<RicartAgrawala>>;

/// Random nodes want the lock this often, at random times. Messages arrive out of order, but none is lost.
fn busy_run(nodes: usize, entries: usize, seed: u64) -> Cluster {
    let mut scenario = scenario::<RicartAgrawala>(&format!("clients={nodes} hold=10 timeout=5000"), seed, 1_000);
    scenario.network.default.jitter_us = 30_000;
    let mut cluster = Cluster::recording(scenario);
    let mut random = Random(seed);
    for _ in 0..entries {
        cluster.play(&format!("invoke c{} lock; {}", 1 + random.below(nodes), random.below(30)));
    }
    cluster.after("3000")
}

/// Each entry's number and node, in the order of the entries.
fn entries(cluster: &Cluster) -> Vec<(u32, NodeId)> {
    let (mut requests, mut entries) = (Vec::new(), Vec::new());
    for event in cluster.happened.iter().flatten() {
        match event {
            TraceEvent::Sent { from, message: Message::Request { number }, .. } => requests.push((*number, *from)),
            TraceEvent::Noted { node, note } if note.id == "ricart-agrawala-enters" => {
                entries.push(*requests.iter().rfind(|(_, from)| from == node).expect("it has asked"));
            }
            _ => {}
        }
    }
    entries
}

/// The abstract: "The algorithm sends only 2*(N-1) messages […] per critical section invocation."
#[test]
fn an_entry_takes_two_messages_per_other_node() {
    for nodes in 2..=7 {
        for seed in 0..20 {
            let cluster = busy_run(nodes, 12, seed);
            assert_eq!((entries(&cluster).len(), cluster.broken()), (12, None), "{nodes} nodes, seed {seed}");
            assert_eq!(cluster.sent().count(), 12 * 2 * (nodes - 1), "{nodes} nodes, seed {seed}");
        }
    }
}

/// The abstract: sequence numbers "provide first-come first-served priority into the critical section".
#[test]
fn nodes_enter_in_the_order_of_their_numbers_and_ids() {
    for seed in 0..50 {
        let entries = entries(&busy_run(4, 12, seed));
        assert!(entries.len() == 12 && entries.is_sorted_by(|a, b| a < b), "seed {seed}: {entries:?}");
    }
}

#[test]
fn a_free_lock_takes_a_round_trip_and_a_handover_takes_one_message() {
    let mut cluster = Cluster::of(scenario::<RicartAgrawala>("clients=5", 1, 10_000));
    assert_eq!(cluster.play("invoke c1 lock; invoke c2 lock").until(r#"{"holds": {"node": "c1"}}"#), 20);
    cluster.until(r#"{"holders": 0}"#);
    assert_eq!(cluster.until(r#"{"holds": {"node": "c2"}}"#), 10);
}

#[test]
fn one_idle_node_that_is_down_blocks_the_lock_until_it_restarts() {
    let mut cluster = Cluster::with("clients=3").after("crash c3; invoke c1 lock; 10000");
    assert!(entries(&cluster).is_empty() && cluster.holds(r#"{"waits": {"node": "c1"}}"#));
    cluster.play("restart c3; 600");
    assert_eq!(entries(&cluster), [(1, NodeId::client(1))]);
}

#[test]
fn a_reply_to_an_earlier_request_does_not_count() {
    let mut cluster = Harness::with("clients=2");
    cluster.run("invoke c1 lock; deliver c1>c2 Request; crash c1; restart c1; invoke c2 lock; deliver c2>c1 Request");
    cluster.run("deliver c1>c2 Reply; invoke c1 lock; deliver c2>c1 Reply");
    assert_eq!(cluster.violated, None);
}

/// c1 has let c2's number 1 go ahead. If it forgets that, it takes number 1 too, and wins the tie.
#[test]
fn a_node_has_to_keep_its_highest_number() {
    for (fault, violated) in [("crash", None), ("wipe", Some("exclusion"))] {
        let mut cluster = Harness::with("clients=3");
        cluster.run(&format!("invoke c2 lock; deliver c2>c1 Request; {fault} c1; restart c1; invoke c1 lock"));
        cluster.run("deliver c1>c2 Request; settle");
        assert_eq!(cluster.violated, violated, "{fault}");
    }
}
