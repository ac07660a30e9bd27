//! The solver's figures and warnings, on puzzles that are small enough to work out on paper.

use quorum_dispatch::{check_json, solve};
use quorum_lesson::PuzzleReport;
use quorum_text::say;
use serde_json::{Value, json};

use super::puzzles::shop;

/// Solves the shop's puzzle with these fields. It's the lesson's second puzzle, so it mustn't be easy to guess.
fn solved(fields: &Value) -> PuzzleReport {
    let mut lesson = shop();
    lesson["steps"][1] = lesson["steps"][0].clone();
    lesson["steps"][1]["break"]["id"] = "second".into();
    for (name, value) in fields.as_object().expect("an object") {
        lesson["steps"][1]["break"][name] = value.clone();
    }
    let json = format!("{lesson:#}");
    assert_eq!(check_json(&json).iter().map(say).collect::<Vec<_>>(), [""; 0]);
    let [first, second] = solve(&json).try_into().expect("there are two puzzles");
    assert!(first.blind_percent() > 15 && first.warnings.is_empty(), "a first puzzle can be easy: {first:?}");
    second
}

fn ways(report: &PuzzleReport) -> Vec<Vec<&str>> {
    report.ways.iter().map(|way| way.iter().map(|one| one.name.as_str()).collect()).collect()
}

#[track_caller]
fn assert_warns(report: &PuzzleReport, words: &str) {
    let warnings: Vec<_> = report.warnings.iter().map(say).collect();
    assert!(warnings.iter().any(|warning| warning.starts_with("line ") && warning.contains(words)), "{warnings:?}");
}

#[test]
fn every_way_to_win_is_listed_once_without_needless_moves() {
    let report = solved(&json!({}));
    assert_eq!(ways(&report), [["duplicate c1>n1 Call#1"], ["drop n1>c1 Reply#1"]]);
    assert_eq!(report.tried_moves, 2);
}

#[test]
fn blind_play_wins_as_often_as_a_coin_says() {
    // With one drop, the order has to pass and the reply must not: one chance in four.
    let report = solved(&json!({"controls": ["drop"], "budget": {"drops": 1}}));
    assert!((20..=30).contains(&report.blind_percent()), "{report:?}");
    assert_warns(&report, "random moves win");
}

#[test]
fn a_puzzle_that_falls_to_the_buttons_from_the_right_is_reported() {
    // From the left, the first button turns the client off, so that it never retries.
    let mut buttons = Vec::from(["a", "b", "c", "d", "e"].map(|id| json!({"id": id, "acts": ["crash c1"]})));
    buttons.push(json!({"id": "win", "acts": ["drop n1>c1 Reply#1"]}));
    let report = solved(&json!({
        "start": [{"act": "invoke c1 buy"}, {"run-to": "Reply"}],
        "controls": ["drop", "crash"],
        "puzzle": {"hold": ["Reply"], "buttons": buttons},
        "budget": {"drops": 1, "crashes": 1},
        "solution": [{"act": "drop n1>c1 Reply#1"}, {"run-until": {"sold": 2}}],
    }));
    assert_warns(&report, "every button");
}

#[test]
fn a_solution_with_a_needless_move_is_reported() {
    let solution = json!([
        {"act": "drop c1>n1 Call#1"}, {"run-to": "Reply"}, {"act": "drop n1>c1 Reply#1"}, {"run-until": {"sold": 2}},
    ]);
    let report = solved(&json!({"controls": ["drop"], "solution": solution, "par": 2}));
    assert_warns(&report, "a win with fewer than 2 moves: “drop n1>c1 Reply#1” at 0.060 s");
}

#[test]
fn a_par_that_is_proved_must_not_claim_otherwise() {
    assert_warns(&solved(&json!({"puzzle": {"hold": ["*"], "par-unproved": true}})), "Remove “par-unproved”");
}

#[test]
fn a_solution_that_wins_after_the_attempt_is_over_is_reported() {
    let hasty = json!({"controls": ["drop"], "budget": {"drops": 1}, "puzzle": {"hold": ["*"], "patience-ms": 30}});
    assert_warns(&solved(&hasty), "finds no win within par");
}
