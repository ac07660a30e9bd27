//! The checkout's provider against "Idempotent requests" in Stripe's API reference, <https://docs.stripe.com/api/idempotent_requests>,
//! for API v1. Each test is one of its statements.
//!
//! The model leaves out the rest: the format and length of keys, saved server errors, requests that conflict because they run
//! at the same time, and reads, which need no key. A key's lifetime is a setting, and not 24 hours.

use quorum_kernel::TraceEvent;
use quorum_messaging::checkout::{
    Answer::{self, Declined, KeyMismatch, NoSuchCharge, Succeeded},
    Checkout, Message, Write,
};

type Cluster = quorum_testing::timed::Cluster<Checkout>;

/// Places an order, and stops when the provider's first answer is on its way.
fn answered(args: &str, request: &str) -> Cluster {
    let mut cluster = Cluster::with(args);
    cluster.play(&format!("5; invoke c1 {request}")).until(r#"{"keys": 1}"#);
    cluster
}

/// The provider's answers, each with its key.
fn answers(cluster: &Cluster) -> Vec<(u32, Answer)> {
    cluster.find_in_sent(|it| if let Message::Answer { key, answer } = *it { Some((key, answer)) } else { None })
}

#[test]
fn a_retry_after_a_connection_error_does_not_repeat_the_operation() {
    let cluster = answered("5", "buy").after("drop n5>n4 Answer#1; 500");
    assert_eq!(answers(&cluster), [(1, Succeeded), (1, Succeeded)]);
    assert_eq!(cluster.fact("n5", "statement"), ["charge"]);
}

#[test]
fn the_first_result_is_saved_even_if_it_is_a_failure() {
    let cluster = answered("5", "buy-with-bad-card").after("drop n5>n4 Answer#1; crash n5; restart n5; 500");
    assert_eq!(answers(&cluster), [(1, Declined), (1, Declined)]);
    let happened = cluster.happened.iter().flatten();
    let executions = happened.filter(|event| matches!(event, TraceEvent::Wrote { write: Write::Execute(..), .. }));
    assert_eq!(executions.count(), 1, "the card is only tried once");
}

#[test]
fn only_the_key_identifies_a_retry() {
    let cluster = answered("5 key-after-charge", "buy").after("crash n4; 5; restart n4; 500");
    assert_eq!(answers(&cluster), [(1, Succeeded), (2, Succeeded)]);
    assert_eq!(cluster.fact("n5", "statement"), ["charge", "charge"]);
}

#[test]
fn a_key_is_only_pruned_once_it_is_old_enough_and_then_starts_a_new_request() {
    for (downtime, charges) in [(290, 1), (310, 2)] {
        let cluster = answered("5 key-life=300", "buy").after(&format!("crash n4; {downtime}; restart n4; 100"));
        assert_eq!(answers(&cluster), [(1, Succeeded), (1, Succeeded)]);
        assert_eq!(cluster.fact("n5", "statement").len(), charges, "after {downtime} ms");
    }
}

#[test]
fn a_known_key_with_other_parameters_is_an_error() {
    // With a new disk, the payment service starts at key 1 again.
    let cluster = answered("5", "buy").after("100; wipe n4; restart n4; invoke c2 buy; 500");
    assert_eq!(answers(&cluster), [(1, Succeeded), (1, KeyMismatch)]);
    assert_eq!(cluster.fact("n5", "paid c2"), ["0"]);
}

#[test]
fn a_request_that_fails_validation_is_not_saved_and_can_be_retried() {
    let mut cluster = Cluster::with("5 refunds-at-once deadline=100");
    cluster.play("5; invoke c1 buy").until(r#"{"payments": 1}"#);
    cluster.play("delay n4>n5 Charge#1 150ms; cut n5>n4; 140");
    assert!(cluster.holds(r#"{"keys": 0}"#));
    cluster.play("heal n5>n4; 500");
    assert_eq!(answers(&cluster), [(2, NoSuchCharge), (1, Succeeded), (2, Succeeded)]);
}

#[test]
fn every_request_that_changes_something_takes_a_key() {
    let mut cluster = answered("5 deadline=100", "buy");
    cluster.play("drop n5>n4 Answer#1").until(r#"{"refunds": 1}"#);
    cluster.play("drop n5>n4 Answer#3; 500");
    assert_eq!(answers(&cluster)[2..], [(2, Succeeded), (2, Succeeded)]);
    assert_eq!(cluster.fact("n5", "statement"), ["charge", "refund"]);
}
