//! Tests the claims that only the text of `ring-membership` makes.

use quorum_protocols::hash_ring::HashRing;
use serde_json::{Value, json};

use super::{StepText, act, check, run_for_ms, until};

fn holds(node: &str, key: &str, value: &str) -> Value {
    json!({"holds": {"node": node, "key": key, "value": value}})
}

fn has(node: &str, key: &str) -> Value {
    json!({"holds": {"node": node, "key": key}})
}

fn view(node: &str, epoch: u32) -> Value {
    json!({"view": {"node": node, "epoch": epoch}})
}

fn member(node: &str) -> Value {
    json!({"member": {"node": node}})
}

fn client_got(client: &str, answer: &str) -> Value {
    json!({"told": {"client": client, "answer": answer}})
}

fn not(what: Value) -> Value {
    json!({ "not": what })
}

fn all<const N: usize>(what: [Value; N]) -> Value {
    json!({ "all": what.to_vec() })
}

/// Only n3 has q.
fn at_n3_alone() -> Value {
    all([has("n3", "q"), not(has("n2", "q")), not(has("n4", "q")), not(has("n5", "q")), not(has("n6", "q"))])
}

#[test]
fn text_of_ring_membership_matches_its_runs() {
    let steps: [StepText<HashRing>; 6] = [
        StepText::of(
            "who-has-it",
            all([member("n2"), member("n5"), not(member("n6")), not(has("n3", "q"))]),
            all([at_n3_alone(), holds("n3", "q", "1"), client_got("c1", "done"), not(view("c1", 2))]),
        ),
        StepText::of(
            "one-more",
            all([at_n3_alone(), holds("n4", "x", "2"), not(json!({"changing": {}}))]),
            all([holds("n6", "q", "1"), not(has("n3", "q")), holds("n4", "x", "2"), not(has("n6", "x")), member("n6")]),
        )
        .passing_through([
            all([json!({"changing": {}}), view("n3", 2), at_n3_alone()]),
            // n2 and n4 have handed over their keys, and n6 is waiting for n3.
            all([json!({"heard": {"node": "n6", "at-least": 2}}), not(has("n6", "q"))]),
            all([json!({"heard": {"node": "n6", "at-least": 3}}), has("n3", "q"), has("n6", "q"), view("n5", 2)]),
            all([view("n1", 3), has("n3", "q"), has("n6", "q")]),
        ]),
        StepText::of(
            "old-view",
            all([not(view("c1", 2)), has("n6", "q"), not(has("n3", "q")), view("n3", 3)]),
            all([holds("n6", "q", "3"), not(has("n3", "q")), client_got("c1", "done"), view("c1", 3)]),
        )
        .passing_through([all([view("c1", 3), holds("n6", "q", "1")])]),
        StepText::of(
            "in-the-middle",
            all([view("n3", 2), not(view("n6", 3)), at_n3_alone(), json!({"changing": {}})]),
            all([holds("n3", "q", "3"), holds("n6", "q", "3"), json!({"changing": {}}), client_got("c1", "done")]),
        )
        .passing_through([all([view("c1", 2), not(view("c1", 3))])])
        // The old value that n3 had sent arrives, and doesn't replace the newer one.
        .and_then(
            [until(&json!({"heard": {"node": "n6", "at-least": 3}}))],
            all([holds("n6", "q", "3"), json!({"changing": {}})]),
        )
        .and_then([until(&view("n3", 3))], all([holds("n6", "q", "3"), not(has("n3", "q"))])),
        StepText::of(
            "too-soon",
            all([holds("n3", "q", "1"), client_got("c1", "done"), not(json!({"changing": {}}))]),
            all([client_got("c1", "nothing"), member("n6")]),
        )
        .passing_through([
            all([member("n6"), has("n3", "q"), not(has("n6", "q"))]),
            all([view("n3", 3), view("n6", 3), not(has("n3", "q")), not(has("n6", "q"))]),
        ])
        // The copy arrives, and is ignored.
        .and_then([run_for_ms(400)], all([not(has("n6", "q")), not(has("n3", "q"))]))
        // Before n6 joins, a read still finds the value.
        .or_else([act("invoke c1 get q"), until(&client_got("c1", "1"))], at_n3_alone()),
        StepText::of(
            "one-is-down",
            all([json!({"down": {"node": "n3"}}), has("n3", "q"), client_got("c1", "done")]),
            all([member("n6"), holds("n6", "q", "1"), json!({"down": {"node": "n3"}}), client_got("c2", "settled")]),
        )
        .passing_through([json!({"heard": {"node": "n6", "at-least": 3}})])
        .and_then([act("invoke c1 get q"), until(&client_got("c1", "1"))], json!({"down": {"node": "n3"}})),
    ];
    check("ring-membership", &steps);
}
