//! Redelivery, dead letters and consumer groups.

use quorum_kernel::NodeId;
use quorum_messaging::work_queue::WorkQueue;

type Cluster = quorum_testing::timed::Cluster<WorkQueue>;

#[test]
fn a_paused_consumer_repeats_a_job_that_the_ledger_only_applies_once() {
    let cluster = Cluster::with("4").after("5; invoke c1 publish a; 10; pause n3; 400; resume n3; 100");
    assert_eq!(cluster.receivers("Deliver"), [3, 4].map(NodeId::server));
    assert_eq!((cluster.receivers("Apply").len(), cluster.fact("n2", "applied")), (2, vec!["a".to_owned()]));
}

#[test]
fn poison_becomes_a_dead_letter_and_the_next_job_gets_its_turn() {
    let cluster = Cluster::with("3").after("invoke c1 publish poison; invoke c1 publish a; 1000");
    assert_eq!(cluster.receivers("Deliver").len(), 3 + 1);
    assert_eq!([cluster.fact("n1", "dead-letters"), cluster.fact("n2", "applied")], [["poison"], ["a"]]);
}

#[test]
fn a_full_queue_makes_the_producer_wait() {
    let mut cluster = Cluster::with("3").after("crash n3").after(&["invoke c1 publish a"; 12].join(";")).after("500");
    assert!(cluster.holds(r#"{"pending": 10}"#));
    assert!(cluster.play("restart n3; 1500").holds(r#"{"all": [{"pending": 0}, {"applied": 12}]}"#));
}

#[test]
fn a_groups_third_consumer_is_idle_until_it_continues_at_a_committed_offset() {
    let mut cluster = Cluster::with("5 group=1").after("5").after(&["invoke c1 publish a"; 4].join(";")).after("60");
    assert_eq!(cluster.receivers("Deliver"), [3, 4, 3, 4].map(NodeId::server));
    cluster.play("crash n3; 300");
    assert_eq!(cluster.receivers("Deliver")[4..], [4, 5].map(NodeId::server));
    assert!(cluster.holds(r#"{"all": [{"pending": 0}, {"applied": 4}]}"#));
}

#[test]
fn an_invalid_job_is_given_back_until_it_is_set_aside() {
    for (args, deliveries) in [("3", 3), ("3 group=1", 1)] {
        let cluster = Cluster::with(args).after("5; invoke c1 publish-invalid; invoke c1 publish a; 1000");
        assert_eq!((cluster.receivers("Nack").len(), cluster.receivers("Subscribe").len()), (deliveries, 0), "{args}");
        assert_eq!([cluster.fact("n1", "dead-letters"), cluster.fact("n2", "applied")], [["bad job"], ["a"]]);
    }
}
