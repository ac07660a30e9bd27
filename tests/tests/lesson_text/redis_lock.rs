//! Checks the claims that only the text of `redis-lock` makes. The tests of the other lock lessons share its predicates.

use quorum_protocols::redis::RedisLock;
use serde_json::{Value, json};

use super::{StepText, check, run_for_ms, until};

pub fn all(these: impl Into<Vec<Value>>) -> Value {
    json!({"all": these.into()})
}

pub fn not(this: Value) -> Value {
    json!({"not": this})
}

pub fn holds(client: &str) -> Value {
    json!({"holds": {"client": client}})
}

/// The owner of the key on a Redis server.
pub fn key(node: &str, owner: Option<&str>) -> Value {
    json!({"key": {"node": node, "owner": owner}})
}

pub fn phase(client: &str, phase: &str) -> Value {
    json!({"client": {"client": client, "phase": phase}})
}

pub fn answered(client: &str, with: &str) -> Value {
    json!({"answered": {"client": client, "with": with}})
}

pub fn value(value: u32) -> Value {
    json!({"value": value})
}

pub fn writes(count: u32) -> Value {
    json!({"writes-at-least": count})
}

#[test]
fn text_of_redis_lock_matches_its_runs() {
    let two = || json!({"holders-at-least": 2});
    let steps: [StepText<RedisLock>; 5] = [
        StepText::of("take-turns", all([value(0), key("n1", None)]), all([value(2), writes(2)])).passing_through([
            all([holds("c1"), key("n1", Some("c1"))]),
            all([phase("c2", "waiting"), holds("c1")]),
            all([value(1), answered("c1", "written")]),
            all([holds("c2"), not(holds("c1")), key("n1", Some("c2"))]),
        ]),
        StepText::of("look-then-set", value(0), two())
            .passing_through([all([phase("c2", "trying"), key("n1", None)])])
            .and_then([run_for_ms(1000)], all([writes(2), value(1)])),
        StepText::of("crash", all([phase("c1", "working"), key("n1", Some("c1"))]), key("n1", Some("c1")))
            .and_then([until(&key("n1", None))], json!({"down": {"node": "c1"}}))
            .and_then([until(&answered("c2", "written"))], value(1)),
        StepText::of("whose-key", all([phase("c1", "working"), holds("c1")]), answered("c1", "too-late"))
            .passing_through([
                all([json!({"paused": {"node": "c1"}}), key("n1", None)]),
                all([holds("c1"), holds("c2"), key("n1", Some("c2"))]),
                // c2 is still working when its key is deleted.
                all([holds("c2"), key("n1", None)]),
            ]),
        StepText::of(
            "replica",
            all([
                holds("c1"),
                key("n1", Some("c1")),
                key("n2", None),
                json!({"role": {"node": "n2", "role": "replica"}}),
            ]),
            two(),
        )
        .passing_through([all([json!({"role": {"node": "n2", "role": "master"}}), key("n2", None), holds("c1")])])
        .and_then([run_for_ms(0)], all([json!({"down": {"node": "n1"}}), key("n2", Some("c2"))])),
    ];
    check("redis-lock", &steps);
}
