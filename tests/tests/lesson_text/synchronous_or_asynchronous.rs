//! Checks the claims that only the text of `synchronous-or-asynchronous` makes.

use quorum_protocols::primary_backup::PrimaryBackup;
use serde_json::{Value, json};

use super::{
    StepText, act, check, run_for_ms,
    two_phase_commit::{all, not},
};

pub fn value(node: &str, value: Option<&str>) -> Value {
    json!({"value": {"node": node, "key": "x", "value": value}})
}

pub fn primaries(servers: &[&str]) -> Value {
    json!({ "primaries": servers })
}

#[test]
fn text_of_synchronous_or_asynchronous_matches_its_runs() {
    let answered = || json!({"answered": {"client": "c1"}});
    let both_have = |x| all([value("n1", x), value("n2", x)]);
    let only_on_n1 = || all([answered(), value("n1", Some("1")), value("n2", None)]);
    let write = |ms| [act("invoke c1 put x 1"), run_for_ms(ms)];
    let steps: [StepText<PrimaryBackup>; 5] = [
        StepText::of("two-copies", primaries(&["n1"]), both_have(Some("1")))
            .passing_through([all([both_have(Some("1")), not(answered())])])
            .or_else(write(99), not(answered()))
            .or_else(write(101), answered()),
        StepText::of("failover", both_have(Some("1")), primaries(&["n2"])),
        StepText::of("cut-link", primaries(&["n1"]), value("n1", Some("1")))
            .and_then([run_for_ms(3_000)], all([not(answered()), primaries(&["n1"])]))
            .and_then([act("heal n1|n2"), run_for_ms(500)], answered()),
        StepText::of("answer-first", both_have(None), both_have(Some("1")))
            .passing_through([only_on_n1()])
            .or_else(write(19), not(answered()))
            .or_else(write(21), answered()),
        StepText::of("lose-a-write", both_have(None), all([only_on_n1(), primaries(&["n2"])]))
            .and_then([act("heal n1|n2"), act("restart n1"), run_for_ms(500)], both_have(None)),
    ];
    check("synchronous-or-asynchronous", &steps);
}
