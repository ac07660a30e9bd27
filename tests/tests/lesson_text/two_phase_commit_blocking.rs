//! Checks the claims that only the text of `two-phase-commit-blocking` makes.

use quorum_protocols::two_phase_commit::TwoPhaseCommit;
use serde_json::json;

use super::{
    StepText, act, check, run_for_ms,
    two_phase_commit::{all, blocked, holds_all, in_doubt, not, record},
    until,
};

#[test]
fn text_of_two_phase_commit_blocking_matches_its_runs() {
    let down = || json!({"down": {"node": "n1"}});
    let both_blocked = || all([down(), blocked("n2"), blocked("n3"), in_doubt("n2"), in_doubt("n3")]);
    let steps: [StepText<TwoPhaseCommit>; 5] = [
        StepText::of(
            "not-asked-yet",
            all([in_doubt("n2"), not(record("n3", "prepared")), not(record("n3", "aborted"))]),
            all([down(), record("n2", "aborted"), record("n3", "aborted"), not(record("n3", "prepared"))]),
        )
        .passing_through([blocked("n2"), all([record("n3", "aborted"), blocked("n2")])]),
        StepText::of(
            "one-knows",
            all([record("n2", "committed"), in_doubt("n3"), not(blocked("n3"))]),
            all([down(), record("n3", "committed")]),
        )
        .passing_through([all([down(), blocked("n3")])]),
        StepText::of("make-it-block", in_doubt("n2"), both_blocked())
            .and_then([run_for_ms(20_000)], both_blocked())
            .and_then([act("restart n1"), run_for_ms(500)], holds_all(100, 100))
            .or_else([act("crash n1"), run_for_ms(500)], both_blocked())
            .or_else([act("crash n3"), run_for_ms(500)], all([record("n1", "aborted"), record("n2", "aborted")]))
            .or_else(
                [until(&record("n2", "committed")), act("crash n1"), run_for_ms(500)],
                all([record("n2", "committed"), record("n3", "committed")]),
            ),
        StepText::of(
            "the-other-world",
            all([both_blocked(), record("n1", "commit"), not(record("n1", "end"))]),
            all([record("n2", "committed"), record("n3", "committed"), holds_all(70, 130)]),
        ),
        StepText::of(
            "impatient",
            all([in_doubt("n2"), in_doubt("n3"), not(record("n1", "commit"))]),
            all([record("n2", "committed"), record("n3", "aborted"), holds_all(70, 100)]),
        )
        .or_else([act("cut n1|n2"), act("cut n1|n3"), run_for_ms(600)], holds_all(100, 100))
        // If the link is cut at the start, the vote is lost too.
        .or_else([act("cut n1|n3"), run_for_ms(600)], record("n1", "aborted")),
    ];
    check("two-phase-commit-blocking", &steps);
}
