//! Alignment, recovery and transactions.

use quorum_kernel::LabProtocol;
use quorum_sim::swept_run;
use quorum_streams::stream::{Record, SINK, Stream};

type Cluster = quorum_testing::timed::Cluster<Stream>;

#[test]
fn a_receipt_is_only_visible_once_its_checkpoint_is_complete() {
    let mut cluster = Cluster::with("3 clients=2").after("invoke c1 order; 150");
    assert!(cluster.holds(r#"{"count": 1}"#) && cluster.fact("n3", "receipts").is_empty());
    assert_eq!(cluster.play("60").fact("n3", "receipts"), ["a1"]);
}

#[test]
fn an_order_behind_a_barrier_waits_for_the_other_barrier() {
    let mut cluster = Cluster::with("3 clients=2").after("pause c2; 210; invoke c1 order; 50");
    assert!(cluster.holds(r#"{"all": [{"holds-back": {}}, {"count": 0}]}"#));
    assert!(
        cluster.play("resume c2; 10").holds(r#"{"all": [{"checkpoint": 1}, {"count": 1}, {"not": {"receipts": 1}}]}"#)
    );
}

#[test]
fn after_any_crash_an_order_is_processed_again_but_counted_once() {
    for node in ["n1", "n2", "n3", "c1", "c2"] {
        let mut cluster = Cluster::with("3 clients=2");
        cluster.play(&format!("invoke c1 order; 250; invoke c2 order; 10; crash {node}; 100; restart {node}; 500"));
        assert!(cluster.holds(r#"{"all": [{"processed-twice": {}}, {"count": 2}]}"#), "{node}");
        assert_eq!(cluster.fact("n3", "receipts"), ["a1", "b1"], "{node}");
    }
}

#[test]
fn the_output_after_random_faults_is_that_of_a_run_without_them() {
    for seed in 0..200 {
        let run = swept_run::<Stream>(&Stream::default_choice(), seed);
        let mut output = run.world().node(SINK).disk.output.clone();
        output.sort();
        let orders = run.world().nodes().flat_map(|node| (1..=node.disk.input).map(move |at| Record(node.id, at)));
        assert_eq!(output, orders.collect::<Vec<_>>(), "seed {seed}");
    }
}
