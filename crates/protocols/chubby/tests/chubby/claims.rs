//! The paper's rules for the master lease, caches, sessions and the lock.

use super::cell;

const C1_CACHES: &str = r#"{"caches": {"client": "c1", "file": "x"}}"#;
const WRITTEN: &str = r#"{"file": {"file": "x", "contents": "2"}}"#;

#[test]
fn replicas_elect_no_other_master_during_the_master_lease_even_after_a_restart() {
    let mut cell = cell("");
    let transcript = cell.run("crash n3; restart n3; cut n1|n2; fire n2 election; settle");
    assert!(transcript.contains("n3 notes multi-paxos-stays-loyal"));
    assert!(!cell.holds(r#"{"master": {"node": "n2"}}"#));
}

#[test]
fn a_master_without_its_lease_answers_no_read() {
    let cell = cell("").after("fire n1 master-lease; invoke c2 get x; settle");
    assert!(cell.replies.is_empty());
    assert!(!cell.holds(r#"{"master": {}}"#));
}

#[test]
fn a_cached_read_needs_no_message() {
    let cell = cell("").after("invoke c1 get x");
    assert_eq!(cell.count_in_flight(), 0);
    assert!(cell.holds(r#"{"read": {"client": "c1", "contents": "1"}}"#));
    assert!(!cell.holds(r#"{"read": {"client": "c2", "contents": "1"}}"#));
}

#[test]
fn a_write_waits_until_the_reader_acknowledges() {
    let mut cell = cell("");
    cell.run("invoke c2 put x 2; deliver c2>n1 Call; deliver n1>c1 Lease");
    assert!(!cell.holds(C1_CACHES) && cell.holds(r#"{"waits-for": {"client": "c1"}}"#));
    assert!(cell.in_flight("n1>n2", "Accept").is_empty());
    cell.run("settle");
    assert!(cell.holds(WRITTEN) && !cell.holds(r#"{"waits-for": {}}"#));
}

#[test]
fn a_retried_keep_alive_does_not_acknowledge_a_lost_invalidation() {
    let mut cell = cell("servers=2");
    cell.run("invoke c2 put x 2; deliver c2>n1 Call; drop n1>c1 Lease; fire c1 keep-alive; deliver c1>n1 KeepAlive");
    assert!(cell.holds(C1_CACHES) && !cell.holds(WRITTEN));
}

#[test]
fn a_file_is_readable_but_uncachable_while_a_write_waits_for_a_lease_to_end() {
    let mut cell = cell("clients=3");
    cell.run("isolate c1; invoke c2 put x 2; settle; invoke c3 get x; settle");
    assert_eq!(cell.replies, ["{contents:1}"]);
    assert!(!cell.holds(r#"{"caches": {"client": "c3", "file": "x"}}"#));
    assert!(!cell.holds(r#"{"ended": {"client": "c1"}}"#));
    cell.run("fire c1 lease; fire n1 session c1.1; settle");
    assert!(cell.holds(WRITTEN) && cell.holds(r#"{"ended": {"client": "c1"}}"#));
    assert_eq!(cell.violated, None);
}

#[test]
fn a_reply_that_an_invalidation_has_overtaken_is_not_cached() {
    let mut cell = cell("");
    cell.run("invoke c1 get y; deliver c1>n1 Call; invoke c2 put y 2; deliver c2>n1 Call");
    cell.run("deliver n1>c1 Lease; settle; invoke c1 get y; settle");
    assert!(cell.holds(r#"{"read": {"client": "c1", "contents": "2"}}"#));
}

#[test]
fn jeopardy_blocks_calls_and_the_end_of_the_grace_period_fails_them() {
    let mut cell = cell("");
    cell.run("fire c1 lease; invoke c1 get x; settle");
    assert!(cell.holds(r#"{"session": {"client": "c1", "status": "jeopardy"}}"#) && !cell.holds(C1_CACHES));
    assert!(cell.replies.is_empty());
    cell.run("fire c1 grace");
    assert_eq!(cell.replies, ["expired"]);
}

#[test]
fn only_a_failed_holders_lock_has_a_lock_delay() {
    let mut cell = cell("");
    cell.run("invoke c2 increment; settle; fire c2 work; settle; invoke c1 lock; settle");
    assert!(cell.holds(r#"{"all": [{"counter": 1}, {"holds": {"client": "c1"}}]}"#));
    cell.run("crash c1; fire n1 session c1.1; settle; invoke c2 lock; settle");
    assert!(!cell.holds(r#"{"holds": {}}"#));
    let transcript = cell.run("fire n1 lock-delay; settle; fire c2 retry; settle");
    assert!(transcript.contains("c2 notes chubby-acquires(sequencer: 3)"));
}

#[test]
fn the_counter_rejects_the_sequencer_of_a_paused_holder() {
    let mut cell = cell("lock-delay=0");
    cell.run("invoke c1 increment; settle; fire n1 session c1.1; settle");
    assert!(!cell.holds(r#"{"holders-at-least": 2}"#));
    cell.run("invoke c2 increment; settle");
    assert!(cell.holds(r#"{"holders-at-least": 2}"#));
    cell.run("fire c2 work; settle; fire c1 work; settle");
    assert_eq!(cell.replies, ["done", "fenced"]);
    assert!(cell.holds(r#"{"counter": 1}"#));
}

#[test]
fn a_repeated_write_is_executed_once() {
    let mut cell = cell("servers=2");
    cell.run("invoke c2 put y 1; duplicate c2>n1 Call; deliver c2>n1 Call; deliver n1>c2 Reply");
    cell.run("invoke c1 put y 2; deliver c1>n1 Call; settle");
    assert!(cell.holds(r#"{"file": {"file": "y", "contents": "2"}}"#));
}
