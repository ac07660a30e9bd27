//! Checks the claims that only the text of `two-phase-commit` makes.

use quorum_protocols::two_phase_commit::TwoPhaseCommit;
use serde_json::{Value, json};

use super::{StepText, act, check, run_for_ms, until};

/// A record in a server's log.
pub(crate) fn record(node: &str, kind: &str) -> Value {
    json!({"record": {"node": node, "kind": kind}})
}

pub(crate) fn not(what: Value) -> Value {
    json!({ "not": what })
}

pub(crate) fn all<const N: usize>(what: [Value; N]) -> Value {
    json!({ "all": what.to_vec() })
}

pub(crate) fn holds_all(a: i64, b: i64) -> Value {
    json!({"all": [{"balance": {"node": "n2", "is": a}}, {"balance": {"node": "n3", "is": b}}]})
}

pub(crate) fn in_doubt(node: &str) -> Value {
    json!({"in-doubt": {"node": node}})
}

pub(crate) fn blocked(node: &str) -> Value {
    json!({"blocked": {"node": node}})
}

#[test]
fn text_of_two_phase_commit_matches_its_runs() {
    let about_to_decide = || {
        all([
            json!({"collecting": {"yes-at-least": 1}}),
            record("n2", "prepared"),
            record("n3", "prepared"),
            not(record("n1", "commit")),
        ])
    };
    let steps: [StepText<TwoPhaseCommit>; 6] = [
        StepText::of(
            "can-you",
            all([json!({"idle": {}}), holds_all(100, 100)]),
            all([record("n2", "prepared"), record("n3", "prepared"), holds_all(100, 100)]),
        )
        .passing_through([
            all([json!({"collecting": {}}), not(in_doubt("n2")), not(in_doubt("n3"))]),
            all([record("n2", "prepared"), not(record("n3", "prepared")), in_doubt("n2")]),
        ]),
        StepText::of(
            "before-the-record",
            about_to_decide(),
            all([
                record("n2", "aborted"),
                record("n3", "aborted"),
                not(record("n1", "commit")),
                not(record("n1", "aborted")),
                holds_all(100, 100),
            ]),
        )
        .passing_through([json!({"down": {"node": "n1"}}), json!({"blocked": {}})]),
        StepText::of(
            "after-the-record",
            about_to_decide(),
            all([record("n2", "committed"), record("n3", "committed"), holds_all(70, 130)]),
        )
        .passing_through([
            all([
                json!({"down": {"node": "n1"}}),
                record("n1", "commit"),
                not(record("n2", "committed")),
                not(record("n3", "committed")),
            ]),
            // n1 tells them before they ask.
            all([not(json!({"down": {"node": "n1"}})), not(json!({"blocked": {}}))]),
        ]),
        StepText::of(
            "one-no",
            holds_all(100, 100),
            all([
                json!({"told": {"client": "c1", "outcome": "aborted"}}),
                record("n3", "prepared"),
                record("n3", "aborted"),
                not(in_doubt("n3")),
                not(record("n2", "prepared")),
            ]),
        )
        .passing_through([record("n2", "aborted"), record("n1", "aborted")])
        .or_else(
            [
                act("invoke c1 transfer A B 130"),
                until(&record("n1", "aborted")),
                act("drop n1>n3 Abort#1"),
                until(&blocked("n3")),
                until(&record("n3", "aborted")),
            ],
            not(in_doubt("n3")),
        ),
        StepText::of(
            "when-to-forget",
            all([record("n1", "commit"), not(record("n2", "committed")), in_doubt("n3")]),
            all([record("n1", "end"), record("n3", "committed"), json!({"idle": {}})]),
        )
        .passing_through([all([record("n2", "committed"), in_doubt("n3"), not(json!({"idle": {}}))])]),
        StepText::of(
            "forget-early",
            all([record("n1", "commit"), record("n1", "end"), in_doubt("n2"), in_doubt("n3")]),
            all([record("n2", "committed"), record("n3", "aborted")]),
        )
        .passing_through([blocked("n3")])
        .or_else(
            [act("cut n1|n3"), until(&blocked("n3")), act("heal n1|n3"), until(&record("n3", "aborted"))],
            record("n2", "committed"),
        )
        .or_else([run_for_ms(60)], all([record("n2", "committed"), record("n3", "committed")])),
    ];
    check("two-phase-commit", &steps);
}
