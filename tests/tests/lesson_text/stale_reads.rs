//! Checks the claims that only the text of `stale-reads` makes.

use quorum_protocols::raft::Raft;
use serde_json::{Value, json};

use super::{
    StepText, act, check, run_for_ms,
    two_phase_commit::{all, not},
    until,
};

fn leads(node: &str) -> Value {
    json!({"leader": {"node": node}})
}

fn new_leader() -> Value {
    json!({"leader": {"term-at-least": 2}})
}

fn has(node: &str, value: &str) -> Value {
    json!({"value": {"node": node, "key": "x", "value": value}})
}

fn has_entries(node: &str, entries: u32) -> Value {
    json!({"log-length": {"node": node, "at-least": entries}})
}

fn answered(client: &str, times: u32) -> Value {
    json!({"answered": {"client": client, "times": times}})
}

fn read(value: &str) -> Value {
    json!({"read": {"client": "c2", "value": value}})
}

#[test]
fn text_of_stale_reads_matches_its_runs() {
    let at_first = || all([leads("n1"), has("n1", "1")]);
    let replaced = || all([json!({"stale-leader": {"node": "n1"}}), new_leader(), answered("c1", 2)]);
    let lease = || json!({"lease": {"node": "n1"}});
    let turn_back = |times| (0..times).map(|_| act("clock n1 -50ms"));
    let write_and_read =
        [act("invoke c1 put x 2"), until(&answered("c1", 2)), act("invoke c2 get x"), until(&answered("c2", 1))];
    let steps: [StepText<Raft>; 6] = [
        StepText::of(
            "any-server",
            all([leads("n2"), has("n1", "1"), has("n2", "2"), has_entries("n3", 3)]),
            all([read("1"), not(has_entries("n1", 3))]),
        ),
        // The learner doesn't have to wait for the election before the write.
        StepText::of("old-leader", at_first(), all([replaced(), read("1")]))
            .or_else([vec![act("cut n1|n2"), act("cut n1|n3")], write_and_read.to_vec()].concat(), read("1")),
        StepText::of("read-index", at_first(), read("1")).and_then([run_for_ms(100)], not(has_entries("n1", 3))),
        StepText::of("no-majority", all([replaced(), has("n1", "1")]), all([replaced(), read("2")])),
        StepText::of("lease", all([at_first(), lease()]), read("1")).and_then([run_for_ms(500)], lease()),
        StepText::of("wrong-clock", lease(), all([lease(), new_leader()]))
            .or_else([until(&new_leader())], not(lease()))
            .or_else(turn_back(25).chain(write_and_read).collect::<Vec<_>>(), read("1")),
    ];
    check("stale-reads", &steps);
}
