//! Checks the claims that only the text of `paxos-why-adopt` makes.

use quorum_protocols::paxos::Paxos;
use serde_json::{Value, json};

use super::{StepText, check};

fn all(these: impl Into<Vec<Value>>) -> Value {
    json!({"all": these.into()})
}

fn not(this: Value) -> Value {
    json!({"not": this})
}

fn has(node: &str, value: &str, ballot: &str) -> Value {
    json!({"accepted": {"node": node, "value": value, "ballot": ballot}})
}

fn has_nothing(node: &str) -> Value {
    not(json!({"accepted": {"node": node}}))
}

fn knows(node: &str, value: &str) -> Value {
    json!({"knows": {"node": node, "value": value}})
}

fn proposes(node: &str, value: &str) -> Value {
    json!({"accepting": {"node": node, "value": value}})
}

fn chosen(value: &str) -> Value {
    json!({"chosen": {"value": value}})
}

fn answered(client: &str) -> Value {
    json!({"answered": {"client": client}})
}

#[test]
fn text_of_paxos_why_adopt_matches_its_runs() {
    let nowhere_else = [has_nothing("n4"), has_nothing("n5"), not(json!({"chosen": {}})), not(answered("c1"))];
    let alone =
        all([[has("n3", "A", "1.n1"), json!({"down": {"node": "n1"}})].to_vec(), nowhere_else.to_vec()].concat());
    check::<Paxos>(
        "paxos-why-adopt",
        &[
            StepText::of(
                "without-the-rule",
                not(json!({"round-at-least": 1})),
                all([knows("n1", "A"), knows("n2", "B")]),
            )
            .passing_through([
                all([answered("c1"), chosen("A"), not(json!({"knows": {"node": "n2"}}))]),
                all([proposes("n2", "B"), chosen("A")]),
            ]),
            StepText::of(
                "only-one-has-it",
                alone.clone(),
                all([answered("c2"), chosen("A"), has_nothing("n5"), knows("n2", "A")]),
            )
            .passing_through([all([proposes("n2", "A"), not(json!({"chosen": {}}))])]),
            StepText::of(
                "not-asked",
                alone,
                all([answered("c2"), chosen("B"), has("n3", "A", "1.n1"), knows("n2", "B")]),
            )
            .passing_through([proposes("n2", "B")]),
            StepText::of(
                "two-reports",
                all([
                    has("n3", "Z", "1.n1"),
                    has("n4", "B", "1.n2"),
                    has("n5", "B", "1.n2"),
                    json!({"chosen": {"value": "B", "ballot": "1.n2"}}),
                    json!({"down": {"node": "n5"}}),
                    not(json!({"down": {"node": "n1"}})),
                    not(json!({"knows": {"node": "n1"}})),
                    not(answered("c1")),
                ]),
                json!({"accepting": {"node": "n1", "value": "B", "ballot": "2.n1"}}),
            )
            .passing_through([json!({"preparing": {"node": "n1", "ballot": "2.n1", "promises": 1}})]),
        ],
    );
}
