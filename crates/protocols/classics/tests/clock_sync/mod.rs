//! Tests of clock synchronization. Their judges are RFC 5905's formulas, and delays that the tests choose themselves.

use quorum_classics::clock_sync::ClockSync;
use quorum_sim::Link;
use quorum_testing::{
    random::Random,
    timed::{self, scenario},
};

type Cluster = timed::Cluster<ClockSync>;

/// A cluster in which requests and replies take this many milliseconds.
fn network(args: &str, there: usize, back: usize) -> Cluster {
    let mut scenario = scenario::<ClockSync>(args, 1, back as u64 * 1_000);
    let link = Link { latency_us: there as u64 * 1_000, ..scenario.network.default };
    scenario.network.links.insert("c1>n1".to_owned(), link);
    Cluster::recording(scenario)
}

fn fact(cluster: &Cluster, name: &str) -> i64 {
    cluster.fact("c1", name)[0].parse().expect("a number")
}

/// Calls `check` after 300 random exchanges, with the times for the way there, at the server, and for the way back.
fn check_exchanges(method: u32, check: impl Fn(&Cluster, [i64; 3])) {
    for seed in 0..300 {
        let mut random = Random(seed);
        let [there, work, back] = [1 + random.below(300), random.below(100), 1 + random.below(300)];
        let args = format!("method={method} work={work} behind={} timeout=1000", random.below(500));
        let cluster = network(&args, there, back).after("invoke c1 sync; 1000");
        assert_eq!(cluster.broken(), None, "seed {seed}");
        check(&cluster, [there, work, back].map(|ms| ms as i64));
    }
}

/// With §8's θ and δ, the error is half the difference of the delays. Clocks count whole milliseconds, so halves round.
#[test]
fn ntp_is_off_by_half_the_difference_of_the_delays_and_at_most_half_the_round_trip() {
    check_exchanges(1, |cluster, [there, _, back]| {
        assert_eq!(fact(cluster, "delay"), there + back);
        assert_eq!(fact(cluster, "ahead"), (there - back).div_euclid(2));
        assert!(2 * fact(cluster, "ahead").abs() <= there + back);
    });
}

#[test]
fn cristians_method_counts_the_servers_time_as_part_of_the_way_there() {
    check_exchanges(0, |cluster, [there, work, back]| {
        assert_eq!(fact(cluster, "delay"), there + work + back);
        assert_eq!(fact(cluster, "ahead"), (there + work - back).div_euclid(2));
    });
}

/// The second client is 40 ms further behind, and starts 40 ms later. Both see the same four timestamps.
#[test]
fn unequal_delays_look_exactly_like_a_clock_that_is_further_behind() {
    let (mut unequal, mut equal) = (network("behind=60 work=30", 90, 10), network("behind=100 work=30", 50, 50));
    unequal.play("invoke c1 sync; 200");
    equal.play("40; invoke c1 sync; 200");
    assert_eq!(Vec::from_iter(unequal.sent()), Vec::from_iter(equal.sent()));
    assert_eq!([fact(&unequal, "delay"), fact(&equal, "delay")], [100, 100]);
    assert_eq!([fact(&unequal, "ahead"), fact(&equal, "ahead")], [40, 0]);
}

#[test]
fn asking_again_does_not_remove_a_lasting_difference() {
    let mut cluster = network("", 90, 10);
    for _ in 0..5 {
        assert_eq!(fact(cluster.play("invoke c1 sync; 200"), "ahead"), 40);
    }
}

#[test]
fn the_timeout_limits_the_error_on_any_network() {
    for seed in 0..100 {
        let mut scenario = scenario::<ClockSync>("timeout=40", seed, 1_000);
        scenario.network.default =
            Link { latency_us: 1_000, jitter_us: 80_000, loss_ppm: 100_000, duplication_ppm: 100_000 };
        let mut cluster = Cluster::of(scenario);
        cluster.play("invoke c1 sync").until(r#"{"answered": {"client": "c1"}}"#);
        assert!(fact(cluster.play("200"), "ahead").abs() <= 20, "seed {seed}");
    }
}

#[test]
fn a_clock_that_jumps_during_an_exchange_breaks_the_bound() {
    let cluster = network("", 10, 10).after("100; invoke c1 sync; 5; clock c1 -50ms; 100");
    assert_eq!(cluster.broken(), Some("honest-bound"));
}
