//! The runs agree with queueing theory.

use quorum_traffic::{load_balancer::LoadBalancer, search::Search};

use crate::harness::{Cluster, HasUsers, scenario};

/// The mean time in the system with four workers, in mean service times, at 50, 80 and 90 % of capacity. Random is M/M/1,
/// round robin E4/M/1, and the shared queue M/M/4. The other two have no formula, and come from a separate simulation.
const MEAN_TIMES: [(&str, u32, [f64; 3]); 5] = [
    ("random", 0, [2.00, 5.00, 10.00]),
    ("round robin", 1, [1.43, 3.27, 6.38]),
    ("two choices", 4, [1.32, 2.33, 3.76]),
    ("least connections", 3, [1.16, 1.95, 3.22]),
    ("shared queue", 5, [1.09, 1.75, 2.97]),
];

fn check_mean_times(column: usize, jobs: u32) {
    let load = [20, 32, 36][column];
    for (name, policy, expected) in MEAN_TIMES {
        let args = format!("policy={policy} load={load} work=100 jobs={jobs} timeout=60000 queue=1000 probe=0");
        let mut cluster = Cluster::<LoadBalancer>::of(scenario::<LoadBalancer>(&args, 1, 0));
        assert_eq!(cluster.play("100000000").score(), (jobs, 0));
        let measured = cluster.users().score.total_ms as f64 / f64::from(jobs) / 100.0;
        println!("{name}, {load} jobs/s: {measured:.3} (expected: {})", expected[column]);
        assert!((measured / expected[column] - 1.0).abs() < 0.05, "{name} at {load} jobs/s: {measured}");
    }
}

#[test]
fn mean_times_at_half_of_capacity_are_within_five_percent() {
    check_mean_times(0, 100_000);
}

#[test]
#[ignore = "takes a minute"]
fn mean_times_near_capacity_are_within_five_percent() {
    check_mean_times(1, 1_000_000);
    check_mean_times(2, 1_000_000);
}

/// Runs 10,000 searches one after another. Returns the percentage of slow ones, and the number of queries per search.
fn slow_searches(shards: u8, percent: u32, hedge: u32) -> (f64, f64) {
    let args = format!("{} load=0 slow-percent={percent} hedge={hedge}", 1 + 2 * shards);
    let (mut cluster, mut slow) = (Cluster::<Search>::with(&args), 0);
    for _ in 0..10_000 {
        cluster.play("invoke c1 find rice; 100");
        slow += u32::from(!cluster.users().open.is_empty());
        cluster.play("200");
    }
    assert_eq!(cluster.score(), (10_000, 0));
    (f64::from(slow) / 100.0, cluster.receivers("Query").len() as f64 / 10_000.0)
}

#[test]
fn a_search_is_slow_if_any_shard_is() {
    for (shards, percent) in [(1, 10), (3, 10), (5, 1), (5, 20)] {
        let expected = 100.0 * (1.0 - (1.0 - f64::from(percent) / 100.0).powi(shards.into()));
        let (measured, _) = slow_searches(shards, percent, 0);
        println!("{shards} shards, {percent} %: {measured} (expected: {expected:.1})");
        assert!((measured - expected).abs() < 1.5, "{shards} shards, {percent} %: {measured}");
    }
}

#[test]
fn with_a_hedge_both_copies_have_to_be_slow() {
    let (slow, queries) = slow_searches(3, 10, 20);
    println!("{slow} % slow, {queries} queries");
    assert!((slow - 2.97).abs() < 0.6 && (queries - 3.3).abs() < 0.03, "{slow} % slow, {queries} queries");
}
