//! The balancer's rules, and the retry storm.

use quorum_kernel::{
    Inspect, NodeId,
    inspect::{Job, Picture, PictureSource},
};
use quorum_traffic::load_balancer::{BALANCER, LoadBalancer, State};

use crate::harness::{HasUsers, scenario};

type Cluster = crate::harness::Cluster<LoadBalancer>;

/// The workers that got the jobs, as their numbers: `234`.
pub fn order(cluster: &Cluster) -> String {
    cluster.receivers("Job").iter().filter(|to| **to != BALANCER).map(|to| to.number().to_string()).collect()
}

fn after_jobs(args: &str, first: &str, jobs: usize) -> Cluster {
    let cluster = Cluster::with(&format!("4 load=0 lengths=0 timeout=5000 probe=0 {args}"));
    cluster.after(first).after(&vec!["invoke c1 job; 60"; jobs].join(";"))
}

#[test]
fn only_policies_that_count_avoid_a_busy_worker() {
    let after_a_slow_job = |policy: u32| order(&after_jobs(&format!("policy={policy}"), "invoke c1 slow-job; 2", 6));
    assert_eq!([1, 3, 5].map(after_a_slow_job), ["2342342", "2343434", "2343434"]);
    let two_choices = after_a_slow_job(4);
    assert!(!two_choices[1..].contains(&two_choices[..1]), "{two_choices}");
}

#[test]
fn a_heavy_worker_gets_its_turns_spread_out() {
    assert_eq!(order(&after_jobs("policy=2 weight=5", "0", 7)), "2232422");
}

#[test]
fn a_job_by_hand_waits_for_a_worker_that_exists() {
    let mut cluster = after_jobs("policy=6", "invoke c1 route n2", 2);
    assert!(cluster.play("invoke c1 route n1; invoke c1 route n9; invoke c1 route c1").holds(r#"{"unrouted": {}}"#));
    cluster.play("invoke c1 route n4; invoke c1 route n4; 10");
    assert!(cluster.holds(r#"{"all": [{"waits-while-idle": {}}, {"waiting": 1}, {"not": {"unrouted": {}}}]}"#));
    assert_eq!(order(&cluster), "44");
}

#[test]
fn every_policy_gets_the_same_jobs_and_another_seed_does_not() {
    let total_wait = |policy: u32, seed| {
        let args = format!("2 policy={policy} jobs=50 load=5 timeout=5000 probe=0");
        Cluster::of(scenario::<LoadBalancer>(&args, seed, 0)).play("60000").users().score.total_ms
    };
    assert_eq!([0, 2, 3, 4, 5].map(|policy| total_wait(policy, 1)), [total_wait(1, 1); 5]);
    assert_ne!(total_wait(1, 1), total_wait(1, 2));
}

#[test]
fn a_silent_worker_is_ejected_until_it_answers_again() {
    let mut cluster = after_jobs("probe=100", "crash n3; 200", 4);
    assert_eq!((order(&cluster), cluster.fact("n1", "healthy")), ("2424".to_owned(), vec!["2".to_owned()]));
    assert!(cluster.play("restart n3; 110").holds(r#"{"healthy": 3}"#));
}

#[test]
fn with_fewer_than_half_of_the_workers_healthy_all_get_jobs() {
    assert_eq!(order(&after_jobs("probe=100", "pause n3; pause n4; 200", 3)), "234");
}

#[test]
fn a_full_queue_rejects_jobs_and_the_stage_shows_wasted_ones() {
    for (policy, owner) in [(1, 2), (5, 1)] {
        let mut cluster = Cluster::with(&format!("2 policy={policy} load=0 lengths=0 queue=2 retries=0 probe=0"));
        cluster.play(&["invoke c1 job"; 5].join(";")).play("10; invoke c1 cancel; invoke c1 cancel");
        let (world, owner) = (cluster.run.world(), NodeId::server(owner));
        let rejected = match world.node(owner).state {
            Some(State::Balancer(balancer)) => balancer.rejected,
            Some(State::Worker(worker)) => worker.queue.rejected,
            _ => 0,
        };
        let source = PictureSource { world, now: 0, notes: &[], clock: &|_| 0, timers: &[] };
        let Picture::Flow(flow) = (LoadBalancer::PICTURE.expect("it has one").draw)(&source) else { panic!("no flow") };
        assert!(rejected == 2 && flow.stations[0].jobs.ends_with(&[Job::Wasted, Job::First]), "{flow:?}");
        assert_eq!(cluster.play("200").score(), (1, 4));
    }
}

/// Of ten runs with one worker at 60 % of its capacity, how many are still down eight seconds after a short pause.
fn stay_down(change: &str) -> usize {
    let args =
        format!("2 load=60 work=10 lengths=0 timeout=100 retries=2 backoff=0 budget=0 queue=200 probe=0 {change}");
    let is_down = |seed: &u64| {
        let mut cluster = Cluster::of(scenario::<LoadBalancer>(&args, *seed, 1_000));
        !cluster.play("500; pause n2; 500; resume n2; 8000").holds(r#"{"recent": {"last": 20, "percent": 50}}"#)
    };
    (1..=10).filter(is_down).count()
}

#[test]
fn retries_keep_an_overload_going_unless_something_limits_the_work() {
    assert_eq!([stay_down(""), stay_down("serves-expired")], [10, 10]);
    for change in ["retries=0", "load=25", "budget=1", "queue=8", "breaker=5", "deadlines=1"] {
        assert_eq!(stay_down(change), 0, "{change}");
    }
}

#[test]
fn a_busy_worker_looks_dead_but_its_probes_take_no_room() {
    let mut cluster = Cluster::with("2 load=0 lengths=0 probe=20 queue=1 timeout=5000");
    assert!(cluster.play("invoke c1 slow-job; 400").holds(r#"{"all": [{"healthy": 0}, {"not": {"waiting": 1}}]}"#));
    assert_eq!(cluster.play("invoke c1 job; 200").score(), (2, 0));
    assert!(cluster.holds(r#"{"healthy": 1}"#));
}

#[test]
fn the_panic_threshold_loses_jobs_if_most_workers_are_really_dead() {
    let served = |variant: &str| {
        Cluster::with(&format!("5 load=10 {variant}")).play("crash n2; crash n3; crash n4; 10000").score().0
    };
    assert!(2 * served("") < served("ejects-everyone"), "{}, {}", served(""), served("ejects-everyone"));
}

#[test]
fn a_broken_worker_attracts_more_than_its_share_unless_errors_count() {
    let percent_lost = |args: &str| {
        let mut cluster = Cluster::with(&format!("5 load=50 retries=0 timeout=5000 probe=0 {args}"));
        let (served, lost) = cluster.play("invoke c1 break n3; 20000").score();
        100 * lost / (served + lost)
    };
    let [in_turn, least, counted] =
        ["policy=1 errors-look-idle", "policy=3 errors-look-idle", "policy=3"].map(percent_lost);
    assert!((24..=25).contains(&in_turn) && least > 33 && counted < 4, "{in_turn}, {least}, {counted}");
}

#[test]
fn a_restarted_worker_gets_its_jobs_back_after_one_success() {
    let mut cluster = after_jobs("retries=0", "invoke c1 break n3; 5", 9);
    assert_eq!(order(&cluster), "234234242");
    cluster.play("crash n3; restart n3; 1000").play(&["invoke c1 job; 60"; 6].join(";"));
    assert_eq!((&order(&cluster)[9..], cluster.score()), ("342342", (13, 2)));
}
