//! Learners can type requests that a puzzle has no button for. Those must not win it without reaching its goal.

use quorum_dispatch::check;
use quorum_lesson::Lesson;
use quorum_text::say;
use serde_json::{Value, json};

use super::{file, find_step};

/// Checks a `reach` step with other moves as its solution. A move is an action, or a number of milliseconds to wait.
fn attempt(id: &str, step: &str, moves: Value) -> Result<(), String> {
    let (folder, _) = find_step(id, step);
    let mut source: Value = file(&format!("{folder}/lesson.json")).parse().expect("it's JSON");
    let steps = source["steps"].as_array().expect("a lesson has steps");
    let mut step = steps.iter().find(|other| other["reach"]["id"] == step).expect("the step exists").clone();
    let moves = moves.as_array().expect("the moves are a list");
    let as_move = |it: &Value| if it.is_string() { json!({"act": it}) } else { json!({"run-for-ms": it}) };
    step["reach"]["solution"] = moves.iter().map(as_move).collect();
    step["reach"]["par"] = moves.iter().filter(|it| it.is_string()).count().into();
    source["steps"] = json!([step]);
    Lesson::parse(&source.to_string()).and_then(|lesson| check(&lesson)).map_err(|fault| say(&fault.text()))
}

#[track_caller]
fn assert_fails(attempt: Result<(), String>, why: &str) {
    assert!(attempt.as_ref().is_err_and(|fault| fault.contains(why)), "{attempt:?}");
}

#[test]
fn any_read_of_the_price_repairs_it_but_a_write_does_not_count() {
    let send = |request: &str| attempt("eventual-consistency", "repair-it", json!([format!("invoke {request}"), 100]));
    assert_eq!(send("c1 get price via n2"), Ok(()));
    assert_eq!(send("c2 get price via n3"), Ok(()));
    assert_fails(send("c1 put price 9"), "still false");
}

#[test]
fn bob_has_to_see_the_cat_before_he_loses_it() {
    let moves = json!(["invoke c2 put bob dog via n3", 60, "invoke c2 get ada via n3", 60]);
    assert_fails(attempt("consistency-compared", "backward", moves), "misses[0]");
}

#[test]
fn no_dinner_is_lost_if_only_one_is_ordered() {
    for requests in [["c1 put dinner pizza", "c2 get dinner via n2"], ["c2 put dinner sushi", "c1 get dinner via n1"]] {
        let [order, read] = requests.map(|request| format!("invoke {request}"));
        let moves = json!([order, 20, read, 20, "heal n1|n2", "heal n2|n3", 5000]);
        assert_fails(attempt("cap-in-a-partition", "lost-dinner", moves), "misses[1]");
    }
}
