//! Checks the claims that only the text of `fencing-tokens` makes.

use quorum_protocols::redis::RedisLock;
use serde_json::json;

use super::{
    StepText, act, check,
    redis_lock::{all, answered, holds, key, not, phase, value, writes},
    redlock_and_the_pause::runs_until_broken,
    run_for_ms, until,
};

#[test]
fn text_of_fencing_tokens_matches_its_runs() {
    let paused = || json!({"paused": {"node": "c1"}});
    let steps: [StepText<RedisLock>; 5] = [
        StepText::of("a-number", value(0), all([value(2), writes(2)])).passing_through([holds("c1"), holds("c2")]),
        StepText::of(
            "late",
            all([paused(), phase("c1", "checked"), phase("c2", "working"), key("n1", Some("c2")), value(0)]),
            all([answered("c1", "unknown"), answered("c2", "written"), value(1), not(writes(2))]),
        )
        .passing_through([phase("c1", "writing"), all([answered("c1", "unknown"), value(0)])]),
        StepText::of(
            "not-heard-yet",
            all([paused(), phase("c1", "checked"), phase("c2", "reading"), key("n1", Some("c2")), value(0)]),
            all([value(2), writes(2)]),
        )
        .passing_through([all([value(1), phase("c2", "reading")])]),
        StepText::of("stands-still", all([phase("c1", "checked"), value(0)]), all([writes(2), value(1)]))
            .passing_through([all([paused(), holds("c2"), value(0)]), all([answered("c2", "written"), value(1)])]),
        StepText::of(
            "forgetful",
            all([paused(), phase("c1", "checked"), phase("c2", "working"), value(0)]),
            all([writes(2), value(1)]),
        )
        .passing_through([value(1)]),
    ];
    check("fencing-tokens", &steps);
}

/// A learner can resume c1 as soon as c2 has written 1, or later.
#[test]
fn nothing_stops_the_run_before_a_write_with_the_same_token_is_lost() {
    for wait_ms in [0, 5, 10, 15, 100] {
        let moves = [act("pause c1"), until(&value(1)), run_for_ms(wait_ms), act("resume c1")];
        runs_until_broken::<RedisLock>("fencing-tokens", "stands-still", &moves);
    }
}
