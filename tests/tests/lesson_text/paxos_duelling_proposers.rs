//! Checks the claims that only the text of `paxos-duelling-proposers` makes.

use quorum_protocols::paxos::Paxos;
use serde_json::{Value, json};

use super::{StepText, act, check, run_for_ms, until};

fn all(these: impl Into<Vec<Value>>) -> Value {
    json!({"all": these.into()})
}

fn not(this: Value) -> Value {
    json!({"not": this})
}

fn bound(node: &str, ballot: &str) -> Value {
    json!({"bound": {"node": node, "ballot": ballot}})
}

fn proposes(node: &str, ballot: &str, value: &str) -> Value {
    json!({"accepting": {"node": node, "ballot": ballot, "value": value}})
}

/// No acceptor has accepted anything.
fn nothing_accepted() -> Value {
    all(["n3", "n4", "n5"].map(|node| not(json!({"accepted": {"node": node}}))))
}

fn both_answered() -> Value {
    all(["c1", "c2"].map(|client| json!({"answered": {"client": client}})))
}

#[test]
fn text_of_paxos_duelling_proposers_matches_its_runs() {
    let started =
        all([json!({"preparing": {"node": "n1", "ballot": "1.n1"}}), not(json!({"preparing": {"node": "n2"}}))]);
    let third = all([json!({"round-at-least": 3}), nothing_accepted()]);
    let undecided = all([nothing_accepted(), not(json!({"chosen": {}})), json!({"round-at-least": 8})]);
    check::<Paxos>(
        "paxos-duelling-proposers",
        &[
            StepText::of("two-at-once", started.clone(), third.clone()).passing_through([
                all([bound("n3", "1.n1"), started.clone()]),
                bound("n3", "1.n2"),
                // n1 got its promises before its value was rejected.
                all([proposes("n1", "1.n1", "A"), bound("n3", "1.n2")]),
                all([bound("n3", "2.n1"), nothing_accepted()]),
                all([proposes("n2", "1.n2", "B"), bound("n3", "2.n1")]),
                json!({"preparing": {"node": "n2", "ballot": "2.n2"}}),
            ]),
            StepText::of("and-so-on", third.clone(), undecided)
                .passing_through([json!({"accepting": {"node": "n1"}}), json!({"accepting": {"node": "n2"}})])
                // The text says that this goes on forever, so check another ten seconds.
                .and_then([run_for_ms(10_000)], all([nothing_accepted(), json!({"round-at-least": 100})])),
            StepText::of("end-it", third, json!({"chosen": {"value": "A"}}))
                .or_else([act("crash n2"), until(&json!({"chosen": {}}))], json!({"chosen": {"value": "A"}}))
                .or_else([act("pause n1"), until(&json!({"chosen": {}}))], json!({"chosen": {"value": "B"}}))
                .or_else([act("crash n1"), run_for_ms(250)], json!({"chosen": {"value": "B"}})),
            StepText::of(
                "with-backoff",
                started,
                all([both_answered(), json!({"knows": {"node": "n1", "value": "B"}})]),
            )
            .passing_through([
                all([proposes("n1", "1.n1", "A"), bound("n3", "1.n2")]),
                // n2 had started before n1 was rejected.
                all([json!({"backing-off": {"node": "n1"}}), json!({"preparing": {"node": "n2", "ballot": "1.n2"}})]),
                json!({"chosen": {"value": "B", "ballot": "1.n2"}}),
            ]),
        ],
    );
}
