//! Measures message load, detection time and false alarms against the cluster's size, in timed runs. To see the
//! numbers, run these tests with `--nocapture`.

use quorum_groups::gossip::{Gossip, Health, Measurements};
use quorum_kernel::{LabProtocol, digest};

use crate::gossip::harness::{PERIOD_US, Timed, after};

const SIZES: [u64; 4] = [3, 5, 7, 9];

/// The messages per member and period of the busiest member, and on average.
fn load(run: &Timed) -> (f64, f64) {
    let loads: Vec<f64> = run.measured().load.values().map(|load| load.messages as f64 / load.periods as f64).collect();
    (loads.iter().copied().fold(0.0, f64::max), loads.iter().sum::<f64>() / loads.len() as f64)
}

/// The paper's abstract: "Both the expected time to first detection of each process failure, and the expected message
/// load per member, do not vary with group size."
#[test]
fn the_load_per_member_does_not_grow_with_the_cluster() {
    for servers in SIZES {
        let mut run = Timed::new(&servers.to_string(), servers, 0);
        run.run_to(50 * PERIOD_US);
        let (busiest, average) = load(&run);
        println!("{servers} servers: {average:.2} messages per period, {busiest:.2} at most");
        assert!((1.95..=2.0).contains(&average) && busiest < 2.1);
    }
}

/// The other half of that claim. The time does rise a little, but only toward its limit of two periods. This also checks
/// the charts' clock, which counts periods, against the real one.
#[test]
fn the_time_to_first_detection_stays_near_two_periods() {
    const CRASHES: u64 = 80;
    for servers in SIZES {
        let (mut real, mut counted) = (0.0, 0.0);
        for seed in 0..CRASHES {
            let mut run = Timed::new(&servers.to_string(), seed, 0);
            let at = PERIOD_US + digest(&seed) % (servers * PERIOD_US);
            run.act_at(at, &format!("crash n{}", seed % servers + 1));
            while run.measured().detected == 0 {
                run.step();
            }
            let by_clock = (run.0.now() - at) as f64 / PERIOD_US as f64;
            let by_count = run.measured().crashes[0].first_detection.unwrap() as f64 / Measurements::PERIOD as f64;
            assert!((by_clock - by_count).abs() <= 1.0, "seed {seed}: {by_clock} and {by_count}");
            (real, counted) = (real + by_clock / CRASHES as f64, counted + by_count / CRASHES as f64);
        }
        println!("{servers} servers: first detection after {real:.2} periods, counted as {counted:.2}");
        assert!((1.5..2.2).contains(&real) && (real - counted).abs() < 0.1);
    }
}

/// §3.1 and §4.2: If a tenth of all messages are lost, each of the two mechanisms makes false alarms rarer.
#[test]
fn indirect_probes_and_suspicion_each_reduce_false_alarms() {
    const PERIODS: u64 = 150;
    for servers in SIZES {
        let [plain, indirect, full] = ["indirect=0 suspicion=0", "suspicion=0", ""].map(|settings| {
            let mut run = Timed::new(&format!("{servers} {settings}"), servers, 10);
            run.run_to(PERIODS * PERIOD_US);
            100.0 * run.measured().false_alarms(Health::Dead) as f64 / (servers * PERIODS) as f64
        });
        println!("{servers} servers: {plain:.1}, {indirect:.1} and {full:.1} false alarms per 100 probes");
        // 19 in 100 probes lose their ping or their ack. With three servers, there is only one helper.
        assert!((8.0..22.0).contains(&plain) && indirect < 0.7 * plain && full < indirect && full < 0.5);
    }
}

#[test]
fn the_charts_by_size_show_the_same_results() {
    let cluster = after("3", "");
    let values = |id| Gossip::chart(cluster.world(), cluster.monitor(), id).bars.into_iter().map(|bar| bar.value);
    assert_eq!(values("load-by-size").collect::<Vec<_>>(), [20, 20, 20, 40, 20, 60, 20, 80]);
    let alarms: Vec<u64> = values("alarms-by-size").collect();
    println!("wrong suspicions with and without indirect probes: {alarms:?}");
    assert!(alarms.chunks(2).all(|pair| 2 * pair[0] < pair[1] && (80..220).contains(&pair[1])), "{alarms:?}");
    assert!(alarms.len() == 2 * SIZES.len() && alarms[2] < alarms[0], "more helpers help more: {alarms:?}");
    let times: Vec<u64> = values("detection-by-size").collect();
    println!("first detection in the chart: {times:?} ms");
    assert!(times.len() == SIZES.len() && times.iter().all(|ms| (600..880).contains(ms)));
}
