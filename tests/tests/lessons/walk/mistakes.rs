//! Solutions that pass the lesson check, but that a learner can't play in the page.

use quorum_dispatch::check_json;
use quorum_text::say;
use serde_json::{Value, json};

use super::walk;

/// A step in which a client buys a ticket, or fails to, and whose call waits halfway.
fn shop(controls: Value, puzzle: Value, until: Value, solution: Value) -> Value {
    let network = json!({"default": {"latency-us": 40_000, "jitter-us": 0}});
    let start = json!([{"act": "invoke c1 buy"}, {"run-to": "Call"}]);
    let mut step = json!({"id": "s", "start": start, "controls": controls, "until": until, "solution": solution});
    if !puzzle.is_null() {
        step["puzzle"] = puzzle;
    }
    let scenario = json!({"protocol": "rpc", "servers": 1, "clients": 1, "seed": "1", "network": network});
    json!({"format": 1, "id": "shop", "minutes": 1, "scenario": scenario, "steps": [{"reach": step}]})
}

/// A puzzle that's won when a node is down.
fn crash(node: &str, controls: Value, puzzle: Value, actions: &[&str]) -> Value {
    let solution = actions.iter().map(|action| json!({"act": action})).collect();
    shop(controls, puzzle, json!({"down": {"node": node}}), solution)
}

fn outcome(lesson: &Value) -> Result<(), String> {
    let json = lesson.to_string();
    assert_eq!(Vec::from_iter(check_json(&json).iter().map(say)), [""; 0], "the lesson check accepts it");
    walk(&json, None, |_| true).pop().map_or(Ok(()), Err)
}

#[track_caller]
fn assert_rejected(lesson: &Value, why: &str) {
    let outcome = outcome(lesson);
    assert!(outcome.as_ref().is_err_and(|found| found.contains(why)), "{outcome:?}");
}

#[test]
fn only_an_isolated_node_can_rejoin() {
    let rejoin_after = |verb: &str, subject: &str| {
        let actions = [&format!("{verb} {subject}"), "rejoin n1", "crash n1"];
        crash("n1", json!([verb, "rejoin", "crash"]), json!({}), &actions)
    };
    assert_eq!(outcome(&rejoin_after("isolate", "n1")), Ok(()));
    assert_rejected(&rejoin_after("cut", "c1>n1"), "no control for “rejoin n1”");
}

#[test]
fn a_button_hides_the_other_actions_with_its_verb() {
    let with_button = |action: &str| {
        let puzzle = json!({"buttons": [{"id": "b", "acts": [action]}]});
        crash("n1", json!(["crash"]), puzzle, &["crash n1"])
    };
    assert_eq!(outcome(&with_button("crash n1")), Ok(()));
    assert_rejected(&with_button("crash c1"), "no control for “crash n1”");
}

#[test]
fn a_client_has_no_card_only_for_crashing_it() {
    let with_controls = |controls: Value| crash("c1", controls, json!({}), &["crash c1"]);
    assert_eq!(outcome(&with_controls(json!(["crash", "pause"]))), Ok(()));
    assert_rejected(&with_controls(json!(["crash"])), "no control for “crash c1”");
}

#[test]
fn a_clock_only_goes_back_by_the_cards_amount() {
    for puzzle in [json!({}), Value::Null] {
        let jump = |action: &str| crash("n1", json!(["clock", "crash"]), puzzle.clone(), &[action, "crash n1"]);
        assert_eq!(outcome(&jump("clock n1 -300ms")), Ok(()));
        assert_rejected(&jump("clock n1 +50ms"), "no control for “clock n1 +50ms”");
    }
}

#[test]
fn a_puzzle_delays_a_message_by_its_own_amount() {
    let delay = |ms: u32| {
        let action = format!("delay c1>n1 Call#1 {ms}ms");
        let solution = json!([{"act": action}, {"run-to": "Reply"}, {"act": "crash n1"}]);
        let puzzle = json!({"hold": ["Reply"], "delay-ms": 10});
        shop(json!(["delay", "crash"]), puzzle, json!({"down": {"node": "n1"}}), solution)
    };
    assert_eq!(outcome(&delay(10)), Ok(()));
    assert_rejected(&delay(5), "no control for “delay c1>n1 Call#1 5000us”");
}

#[test]
fn no_time_passes_while_nothing_is_due() {
    let solution = json!([{"run-for-ms": 500}, {"act": "crash n1"}]);
    let mut lesson = shop(json!(["crash"]), json!({}), json!({"down": {"node": "n1"}}), solution);
    lesson["steps"][0]["reach"]["start"] = json!([]);
    assert_rejected(&lesson, "time to wait for “crash n1”");
}

#[test]
fn a_puzzle_ends_at_its_first_win() {
    let lesson = crash("n1", json!(["crash", "restart"]), json!({}), &["crash n1", "restart n1", "crash n1"]);
    assert_rejected(&lesson, "with the outcome Won");
}

#[test]
fn a_button_has_to_be_enabled() {
    let with_button = |actions: &[&str]| {
        let puzzle = json!({"buttons": [{"id": "b", "acts": actions}]});
        crash("n1", json!(["crash", "restart", "invoke"]), puzzle, actions)
    };
    assert_eq!(outcome(&with_button(&["crash c1", "restart c1", "crash n1"])), Ok(()));
    assert_rejected(&with_button(&["crash c1", "crash n1", "restart c1"]), "the button “b”");
}
