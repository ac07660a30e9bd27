//! The predicates that lessons can use. Each one is checked in a state where it's false and in one where it's true.

use quorum_kernel::{Condition, Text};
use quorum_paxos::paxos::Paxos;

use crate::paxos::harness::Harness;

fn becomes_true(before: &str, json: &str, run: &str) {
    Harness::of(3, 2).becomes_true(before, json, run);
}

const REQUEST_DELIVERED: &str = "invoke c1 propose A\ndeliver c1>n1 Request#1";
const PREPARED: &str = "invoke c1 propose A\ndeliver c1>n1 Request#1\ndeliver n1>n2 Prepare#1\ndeliver n2>n1 Promise#1";
const CHOSEN: &str = "invoke c1 propose A\ndeliver c1>n1 Request#1\ndeliver n1>n2 Prepare#1
    deliver n2>n1 Promise#1\ndeliver n1>n2 Accept#1";
const DECIDED: &str = "invoke c1 propose A\nsettle";

#[test]
fn chosen_knows_and_preparing_predicates_become_true() {
    becomes_true(PREPARED, r#"{"chosen": {}}"#, "deliver n1>n2 Accept#1");
    becomes_true(PREPARED, r#"{"chosen": {"value": "A", "ballot": "1.n1"}}"#, "deliver n1>n2 Accept#1");
    becomes_true(CHOSEN, r#"{"knows": {"node": "n1", "value": "A"}}"#, "deliver n2>n1 Accepted#1");
    becomes_true(CHOSEN, r#"{"knows": {}}"#, "settle");
    becomes_true(CHOSEN, r#"{"known-by": 3}"#, "settle");
    becomes_true("", r#"{"preparing": {"node": "n1", "ballot": "1.n1"}}"#, REQUEST_DELIVERED);
    becomes_true("", r#"{"preparing": {}}"#, REQUEST_DELIVERED);
    becomes_true("invoke c1 propose A", r#"{"preparing": {"promises": 1}}"#, "deliver c1>n1 Request#1");
}

#[test]
fn the_other_predicates_become_true() {
    let promise = "deliver n1>n2 Prepare#1\ndeliver n2>n1 Promise#1";
    becomes_true(REQUEST_DELIVERED, r#"{"accepting": {"node": "n1", "ballot": "1.n1", "value": "A"}}"#, promise);
    becomes_true(REQUEST_DELIVERED, r#"{"accepting": {}}"#, promise);
    becomes_true(REQUEST_DELIVERED, r#"{"backing-off": {"node": "n1"}}"#, "fire n1 patience");
    becomes_true(REQUEST_DELIVERED, r#"{"bound": {"node": "n2", "ballot": "1.n1"}}"#, "deliver n1>n2 Prepare#1");
    becomes_true(PREPARED, r#"{"accepted": {"node": "n2", "ballot": "1.n1", "value": "A"}}"#, "deliver n1>n2 Accept#1");
    becomes_true(PREPARED, r#"{"accepted": {"node": "n2"}}"#, "deliver n1>n2 Accept#1\ncrash n2");
    becomes_true(REQUEST_DELIVERED, r#"{"round-at-least": 2}"#, "fire n1 patience\nfire n1 backoff");
    becomes_true(CHOSEN, r#"{"answered": {"client": "c1"}}"#, "settle");
    becomes_true(DECIDED, r#"{"answered": {"client": "c1", "times": 2}}"#, "invoke c1 propose B\nsettle");
    becomes_true(DECIDED, r#"{"not": {"known-by": 3}}"#, "crash n1");
}

#[test]
fn a_predicate_is_false_unless_every_field_matches() {
    let cluster = Harness::of(3, 2).after(CHOSEN);
    for json in [
        r#"{"chosen": {"value": "B"}}"#,
        r#"{"chosen": {"value": "A", "ballot": "1.n2"}}"#,
        r#"{"knows": {}}"#,
        r#"{"accepting": {"node": "n2"}}"#,
        r#"{"accepting": {"ballot": "2.n1"}}"#,
        r#"{"accepting": {"value": "B"}}"#,
        r#"{"preparing": {}}"#,
        r#"{"accepted": {"node": "n3"}}"#,
        r#"{"accepted": {"node": "n2", "ballot": "1.n2"}}"#,
        r#"{"accepted": {"node": "n2", "value": "B"}}"#,
        r#"{"bound": {"node": "n2", "ballot": null}}"#,
        r#"{"bound": {"node": "c1", "ballot": null}}"#,
        r#"{"answered": {"client": "n1"}}"#,
        r#"{"answered": {"client": "c9"}}"#,
    ] {
        assert!(!cluster.holds(json), "{json}");
    }
    assert!(cluster.holds(r#"{"bound": {"node": "n3", "ballot": null}}"#));
}

#[test]
fn a_misspelled_predicate_is_rejected() {
    for json in [
        r#"{"choosen": {}}"#,
        r#"{"chosen": {"ballot": "1"}}"#,
        r#"{"chosen": {"ballot": "n1"}}"#,
        r#"{"knows": {"nod": "n1"}}"#,
        r#"{"bound": {"ballot": "1.n1"}}"#,
    ] {
        assert!(serde_json::from_str::<Condition<Paxos>>(json).is_err(), "{json}");
    }
}

#[test]
fn progress_counts_promises_and_acceptances_of_the_highest_ballot() {
    let mut cluster = Harness::of(5, 2);
    assert_eq!(cluster.progress(r#"{"chosen": {}}"#), Some(Text::new("paxos-no-ballot")));
    cluster.run("invoke c1 propose A\ndeliver c1>n1 Request#1\ndeliver n1>n3 Prepare#1\ndeliver n3>n1 Promise#1");
    let so_far = |id: &str, node: &str, ballot: &str, count: u32| {
        Text::new(id).with("node", node).with("ballot", ballot).with("count", count).with("needed", 3_u32)
    };
    let promised = so_far("paxos-promised-so-far", "n1", "1.n1", 2);
    assert_eq!(cluster.progress(r#"{"chosen": {}}"#), Some(promised.clone()));
    assert_eq!(cluster.progress(r#"{"all": [{"preparing": {}}, {"knows": {}}]}"#), Some(promised));
    cluster.run("deliver n1>n4 Prepare#1\ndeliver n4>n1 Promise#1");
    assert_eq!(cluster.progress(r#"{"knows": {}}"#), Some(so_far("paxos-accepted-so-far", "n1", "1.n1", 1)));
    cluster.run("invoke c2 propose B\ndeliver c2>n2 Request#1");
    assert_eq!(cluster.progress(r#"{"knows": {}}"#), Some(so_far("paxos-promised-so-far", "n2", "1.n2", 1)));
    let known = Text::new("paxos-known-so-far").with("count", 0_u32).with("needed", 2_u32);
    assert_eq!(cluster.progress(r#"{"known-by": 2}"#), Some(known));
    assert_eq!(cluster.progress(r#"{"accepted": {"node": "n3"}}"#), None);
}
