//! Structural mistakes in a lesson are found before anything runs. Each error says where it is and how to fix it.

use quorum_lesson::Lesson;
use quorum_text::say;
use serde_json::{Value, json};

use super::{check_error, two_leaders, with};

fn watch() -> Value {
    json!({"watch": {"id": "w", "until": {"leader": {}}}})
}

#[test]
fn a_missing_start_is_reported() {
    let cluster = with(watch(), "cluster", json!({"servers": 3}));
    assert!(check_error(cluster).starts_with("steps[0].watch.cluster: the step needs a “start”"));
    let break_it = with(with(two_leaders(), "start", Value::Null), "cluster", Value::Null);
    assert!(check_error(break_it).starts_with("steps[0].break.start: a step with a budget needs a “start”"));
}

#[test]
fn an_invalid_cluster_is_reported_with_its_location() {
    let error = |cluster| check_error(with(with(watch(), "start", json!([])), "cluster", cluster));
    assert_eq!(error(json!({"servers": 99})), "steps[0].watch.cluster: this protocol allows 1 to 9 servers");
    assert!(error(json!({"seed": -7})).contains("expected a seed"));
    assert!(error(json!({"seed": "x"})).contains("is not a seed"));
}

#[test]
fn an_unknown_control_is_found() {
    let found = check_error(with(watch(), "controls", json!(["crash", "explode"])));
    assert!(
        found.starts_with("steps[0].watch.controls[1]: “explode” isn’t a valid action. Choose from deliver, drop, "),
        "{found}"
    );
}

#[test]
fn an_unknown_or_non_safety_property_is_found() {
    for id in ["election-safetyy", "live-leader"] {
        let found = check_error(with(two_leaders(), "property", json!(id)));
        let says = format!("steps[0].break.property: “{id}” isn’t a safety property. Choose from election-");
        assert!(found.starts_with(&says) && !found.contains("there are: live-leader"), "{found}");
    }
}

#[test]
fn a_note_needs_a_valid_trigger_and_anchor() {
    for (note, says) in [
        (json!({"id": "n"}), "notes[0]: the note doesn’t say when to appear"),
        (json!({"id": "n", "on": "crash n1", "when": {"leader": {}}}), "notes[0]: the note has both “on” and “when”"),
        (
            json!({"id": "n", "on": "explode n1"}),
            "notes[0].on: “explode n1” doesn’t start with an event name. Choose from ",
        ),
        (json!({"id": "n", "on": "deliver n1>n9"}), "notes[0].on: “n9” isn’t a node in this cluster"),
        (
            json!({"id": "n", "on": "deliver n1>n2 Veto"}),
            "notes[0].on: this protocol has no message called “Veto”. Choose from ",
        ),
        (json!({"id": "n", "on": "fire n1 egg"}), "notes[0].on: this protocol has no timer called “egg”"),
        (json!({"id": "n", "on": "crash n1", "at": "n9"}), "notes[0].at: “n9” isn’t a node in this cluster"),
        (
            json!({"id": "n", "on": "crash n1", "at": "message"}),
            "notes[0].at: the event that triggers this note doesn’t involve a message",
        ),
        (
            json!({"id": "n", "when": {"leader": {}}, "at": "message"}),
            "notes[0].at: a note with “when” can’t point at a message",
        ),
        (json!({"id": "n", "when": {"king": {}}}), "notes[0].when: unknown condition `king`"),
        (json!({"id": "N", "on": "crash n1"}), "notes[0].id: “N” isn’t a valid ID"),
    ] {
        let found = check_error(with(watch(), "notes", json!([note])));
        assert!(found.starts_with(&format!("steps[0].watch.{says}")), "{found}");
    }
    let twice = json!([{"id": "n", "on": "crash n1"}, {"id": "n", "on": "crash n2"}]);
    assert_eq!(
        check_error(with(watch(), "notes", twice)),
        "steps[0].watch.notes[1].id: “n” appears twice. Change or remove one"
    );
}

#[test]
fn moves_and_notes_are_limited() {
    for (field, value, expected) in [
        ("start", json!(vec![json!({"act": "crash n1"}); 201]), "start: there are 201 moves"),
        ("start", json!([{"run-for-ms": 60_001}]), "start[0].run-for-ms: “run-for-ms” is 60001"),
    ] {
        let found = check_error(with(watch(), field, value));
        assert!(found.starts_with(&format!("steps[0].watch.{expected}")), "{found}");
    }
    let notes: Vec<_> = (0..21).map(|n| json!({"id": format!("n{n}"), "on": "crash n1"})).collect();
    assert_eq!(
        check_error(with(watch(), "notes", json!(notes))),
        "steps[0].watch.notes: the number has to be from 0 to 20, but it’s 21"
    );
}

#[test]
fn a_dial_has_to_exist_and_needs_requests() {
    let check = |protocol: &str, dial: &str, controls: Value| {
        let step = json!({"watch": {"id": "w", "until": {"down-at-least": 1}, "dials": [dial], "controls": controls}});
        let scenario = json!({"protocol": protocol, "servers": 3, "clients": 1, "seed": "1"});
        let lesson = json!({"format": 1, "id": "dials", "minutes": 1, "scenario": scenario, "steps": [step]});
        let fault = Lesson::parse(&lesson.to_string()).and_then(|lesson| quorum_dispatch::check(&lesson));
        say(&fault.expect_err("it has a fault").text())
    };
    for (problem, expected) in [
        (check("raft", "load", Value::Null), "This cluster has no dials"),
        (check("search", "retries", Value::Null), "Choose from: load, timeout, hedge"),
        (check("search", "hedge", json!(["crash"])), "add “invoke” to “controls”"),
    ] {
        assert!(problem.contains("steps[0].watch.dials") && problem.contains(expected), "{problem}");
    }
}
