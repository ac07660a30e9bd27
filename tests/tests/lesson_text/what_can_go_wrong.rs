//! Checks the claims that only the text of `what-can-go-wrong` makes.

use quorum_protocols::rpc::Rpc;
use serde_json::{Value, json};

use super::{
    StepText, act, check,
    two_phase_commit::{all, not},
    until,
};

fn sold(tickets: u32) -> Value {
    json!({ "sold": tickets })
}

fn answered() -> Value {
    json!({"answered": {"client": "c1"}})
}

#[test]
fn text_of_what_can_go_wrong_matches_its_runs() {
    let one_ticket = || all([sold(1), answered()]);
    let on_its_way = || all([sold(1), not(answered())]);
    let steps: [StepText<Rpc>; 5] = [
        StepText::of("a-call", all([sold(0), not(answered())]), one_ticket()).passing_through([on_its_way()]),
        StepText::of("lost-call", sold(0), one_ticket()),
        StepText::of("lost-reply", on_its_way(), all([sold(2), answered()])),
        StepText::of("call-id", on_its_way(), one_ticket()),
        StepText::of("silence", all([json!({"down": {"node": "n1"}}), sold(0)]), not(answered()))
            .and_then([act("restart n1"), until(&answered())], sold(1)),
    ];
    check("what-can-go-wrong", &steps);
}
