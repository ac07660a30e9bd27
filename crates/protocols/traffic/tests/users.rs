//! Arrivals, dials, retries and the circuit breaker, with the load balancer as the site.

use quorum_kernel::{Inspect, NodeId};
use quorum_sim::History;
use quorum_traffic::{load_balancer::LoadBalancer, users::breaker::Breaker};

use crate::harness::{HasUsers, scenario};

type Cluster = crate::harness::Cluster<LoadBalancer>;

#[test]
fn users_keep_arriving_without_answers_and_follow_the_dial() {
    let mut cluster = Cluster::with("load=100");
    let visits = cluster.play("crash n1; 10000").users().visits;
    assert!((900..1_100).contains(&visits), "{visits}");
    assert_eq!(cluster.play("invoke c1 set load 0; 10000").score(), (0, visits));
    let more = cluster.play("invoke c1 set load 4000000000; 1000").users().visits - visits;
    assert!((900..1_150).contains(&more), "the dial ends at 1,000, but {more} users came");
}

#[test]
fn each_stop_of_each_dial_is_an_action_that_turns_it_there() {
    let mut cluster = Cluster::with("");
    let dials = |cluster: &Cluster| (LoadBalancer::LOAD.expect("it has load").dials)(cluster.run.world());
    assert_eq!(dials(&cluster).len(), 3);
    for (index, dial) in dials(&cluster).into_iter().enumerate() {
        for (position, (value, label)) in (0..).zip(dial.stops) {
            let turned = dials(cluster.play(&label)).remove(index);
            assert_eq!((turned.position, turned.value), (position, value));
        }
    }
    assert!(cluster.holds(r#"{"dial": {"name": "retries", "at-least": 5}}"#));
    assert!(!cluster.holds(r#"{"dial": {"name": "retries", "at-least": 6}}"#));
}

#[test]
fn a_wait_includes_failed_attempts_and_a_late_answer_is_useless() {
    let mut cluster = Cluster::with("3 load=0 lengths=0 work=20 timeout=100 backoff=0");
    cluster.play("pause n2; invoke c1 job; 101; resume n2; 22");
    assert_eq!(cluster.score(), (0, 0));
    assert_eq!(cluster.play("100").fact("c1", "mean-wait"), ["124"]);
    assert!(cluster.holds(r#"{"mean-wait-at-most": 124}"#) && !cluster.holds(r#"{"mean-wait-at-most": 123}"#));
}

#[test]
fn backoffs_are_random_and_double() {
    let mut cluster = Cluster::with("load=0 retries=4 budget=0 timeout=1 backoff=100").after("crash n1");
    let mut total = 0;
    for _ in 0..200 {
        cluster.play("invoke c1 job");
        total += (0..).take_while(|_| !cluster.play("10").users().open.is_empty()).count() * 10;
    }
    // On average, half of 100 + 200 + 400 + 800 ms.
    assert!((700..810).contains(&(total / 200)), "{}", total / 200);
    assert_eq!(cluster.receivers("Job").len(), 1_000);
}

#[test]
fn the_budget_allows_one_retry_per_ten_requests() {
    let mut cluster = Cluster::with("load=50 jobs=500 retries=9");
    let retries = cluster.play("crash n1; 60000").receivers("Job").len() - 500;
    assert!((45..=53).contains(&retries), "{retries}");
}

#[test]
fn an_open_breaker_sends_nothing_until_one_trial_succeeds() {
    let mut cluster = Cluster::with("load=0 retries=0 breaker=2 timeout=100 lengths=0");
    cluster.play("crash n1; invoke c1 job; 100");
    assert_eq!(cluster.users().breaker, Breaker::Closed { failures: 1 });
    cluster.play("invoke c1 job; 100; invoke c1 job");
    assert_eq!((cluster.users().breaker, cluster.score(), cluster.receivers("Job").len()), (Breaker::Open, (0, 3), 2));
    cluster.play("1000; invoke c1 job; invoke c1 job; 100");
    assert_eq!((cluster.users().breaker, cluster.receivers("Job").len()), (Breaker::Open, 3));
    cluster.play("restart n1; 1000; invoke c1 job; 100");
    assert_eq!((cluster.users().breaker, cluster.score()), (Breaker::CLOSED, (1, 5)));
}

#[test]
fn an_answer_from_before_the_breaker_opened_does_not_close_it() {
    let mut cluster = Cluster::with("3 load=0 retries=0 breaker=1 timeout=1000 probe=0");
    cluster.play("crash n3; invoke c1 slow-job; invoke c1 set timeout 100; invoke c1 job; 600");
    assert_eq!((cluster.users().breaker, cluster.score()), (Breaker::Open, (1, 1)));
}

#[test]
fn a_full_network_loses_messages_instead_of_stopping_the_run() {
    let mut history = History::<LoadBalancer>::new(scenario::<LoadBalancer>("load=1000", 1, 1_000)).expect("a cluster");
    let mut play = |label: &str, until_us| {
        history.act(label.parse().expect("a label")).expect("there's room for it");
        history.advance(until_us, u32::MAX).expect("the run continues");
        let users = quorum_traffic::users::at(history.run().world(), NodeId::client(1)).expect("c1 is running");
        (history.run().flights().count(), users.score.percent_served(10, u32::MAX))
    };
    assert!(play("pause n1", 2_300_000).0 > 1_800);
    play("invoke c1 set load 10", 2_400_000);
    let (flights, served) = play("resume n1", 9_000_000);
    assert!(flights < 10 && served == Some(100), "{flights}, {served:?}");
}
