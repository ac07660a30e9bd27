//! Checks the claims that only the text of `bank-transfer` makes.

use quorum_protocols::two_phase_commit::TwoPhaseCommit;
use serde_json::{Value, json};

use super::{
    StepText, act, check, run_for_ms,
    two_phase_commit::{all, holds_all, in_doubt, not, record},
};

fn client_outcome(client: &str, outcome: &str) -> Value {
    json!({"told": {"client": client, "outcome": outcome}})
}

fn audited(total: i64) -> Value {
    json!({"audited": {"client": "c1", "total": total}})
}

#[test]
fn text_of_bank_transfer_matches_its_runs() {
    let c_holds = |is: i64| json!({"balance": {"node": "n4", "is": is}});
    let steps: [StepText<TwoPhaseCommit>; 7] = [
        StepText::of("where-is-it", all([holds_all(100, 100), c_holds(100)]), all([holds_all(70, 130), c_holds(100)]))
            .passing_through([
                all([record("n1", "commit"), holds_all(100, 100)]),
                all([holds_all(70, 100), in_doubt("n3")]),
            ]),
        StepText::of(
            "the-same-money",
            holds_all(100, 100),
            all([holds_all(40, 160), c_holds(100), client_outcome("c1", "committed"), client_outcome("c2", "aborted")]),
        )
        // n2 refuses while A still has enough money, but is locked.
        .passing_through([all([in_doubt("n2"), record("n2", "aborted"), holds_all(100, 100)])]),
        StepText::of("without-locks", holds_all(50, 100), holds_all(-10, 160)).or_else(
            [act("invoke c1 transfer A B 30"), run_for_ms(150), act("invoke c2 transfer A B 30"), run_for_ms(150)],
            all([holds_all(20, 130), client_outcome("c2", "aborted")]),
        ),
        StepText::of(
            "crossing",
            all([in_doubt("n2"), in_doubt("n3"), holds_all(100, 100)]),
            all([holds_all(100, 100), client_outcome("c1", "aborted"), client_outcome("c2", "aborted")]),
        )
        .and_then([act("invoke c1 transfer A B 10"), run_for_ms(200)], holds_all(90, 110)),
        StepText::of(
            "asked-twice",
            all([
                json!({"down": {"node": "n1"}}),
                record("n1", "commit"),
                json!({"balance": {"node": "n2", "is": 70}}),
                not(json!({"answered": {"client": "c1"}})),
            ]),
            all([
                holds_all(70, 130),
                client_outcome("c1", "committed"),
                not(json!({"record": {"node": "n1", "kind": "commit", "times": 2}})),
            ]),
        ),
        StepText::of(
            "forgotten-yes",
            all([holds_all(100, 100), not(in_doubt("n2"))]),
            all([record("n1", "commit"), json!({"down": {"node": "n3"}}), not(record("n3", "prepared"))]),
        )
        .and_then([act("restart n3"), run_for_ms(2_000)], holds_all(70, 100)),
        StepText::of(
            "the-auditor",
            all([holds_all(100, 100), not(audited(300))]),
            all([holds_all(130, 70), audited(270)]),
        )
        .or_else([act("invoke c2 transfer A B 30"), run_for_ms(400)], audited(330)),
    ];
    check("bank-transfer", &steps);
}
