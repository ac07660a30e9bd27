//! Checks the claims that only the text of `split-brain` makes.

use quorum_protocols::primary_backup::PrimaryBackup;
use serde_json::json;

use super::{
    StepText, act, check, run_for_ms,
    synchronous_or_asynchronous::{primaries, value},
    two_phase_commit::{all, not},
};

#[test]
fn text_of_split_brain_matches_its_runs() {
    let values = |n1, n2| all([value("n1", Some(n1)), value("n2", Some(n2))]);
    let stale_read = |client| json!({"read": {"client": client, "value": "1"}});
    let second_answer = || json!({"answered": {"client": "c1", "times": 2}});
    let split = || primaries(&["n1", "n2"]);
    let steps: [StepText<PrimaryBackup>; 6] = [
        StepText::of("takes-over", all([primaries(&["n1"]), values("1", "1")]), primaries(&["n2"])),
        StepText::of("cut-link", primaries(&["n1"]), split()).and_then([run_for_ms(2_000)], split()),
        StepText::of("two-answers", split(), all([values("2", "1"), stale_read("c2")])),
        StepText::of("heal", all([values("2", "1"), second_answer()]), all([values("1", "1"), primaries(&["n2"])])),
        // n1 stores the write and learns about view 2, all before c1 gets its answer.
        StepText::of("view-service", split(), second_answer()).passing_through([all([
            values("2", "1"),
            primaries(&["n2"]),
            not(second_answer()),
        ])]),
        StepText::of("old-primary", split(), all([values("1", "2"), stale_read("c1")]))
            .or_else([act("invoke c1 put x 2"), run_for_ms(2_000)], all([values("2", "1"), not(second_answer())])),
    ];
    check("split-brain", &steps);
}
