//! Checks the claims that only the text of `paxos-one-value` makes.

use quorum_protocols::paxos::Paxos;
use serde_json::{Value, json};

use super::{StepText, act, check, run_for_ms, until};

fn all(these: impl Into<Vec<Value>>) -> Value {
    json!({"all": these.into()})
}

fn not(this: Value) -> Value {
    json!({"not": this})
}

fn has(node: &str, value: &str, ballot: &str) -> Value {
    json!({"accepted": {"node": node, "value": value, "ballot": ballot}})
}

fn bound(node: &str, ballot: Option<&str>) -> Value {
    json!({"bound": {"node": node, "ballot": ballot}})
}

fn knows(node: &str, value: &str) -> Value {
    json!({"knows": {"node": node, "value": value}})
}

fn down(node: &str) -> Value {
    json!({"down": {"node": node}})
}

fn answered(client: &str) -> Value {
    json!({"answered": {"client": client}})
}

/// Nothing is on any acceptor's disk.
fn fresh() -> Value {
    all(["n3", "n4", "n5"].map(|node| bound(node, None)))
}

#[test]
fn text_of_paxos_one_value_matches_its_runs() {
    let nothing_chosen = not(json!({"chosen": {}}));
    let stuck = all([down("n4"), down("n5"), bound("n3", Some("2.n1")), not(answered("c1"))]);
    check::<Paxos>(
        "paxos-one-value",
        &[
            StepText::of("two-phases", fresh(), all([answered("c1"), knows("n1", "A")])).passing_through([
                // n1 doesn't send a value until it has enough promises.
                json!({"preparing": {"node": "n1", "ballot": "1.n1"}}),
                all([bound("n3", Some("1.n1")), not(json!({"accepting": {}}))]),
                all([json!({"accepting": {"node": "n1", "value": "A"}}), nothing_chosen.clone()]),
                // The value is chosen before any server knows it.
                all([json!({"chosen": {"value": "A", "ballot": "1.n1"}}), not(json!({"knows": {}}))]),
            ]),
            StepText::of(
                "nobody-knows",
                all([json!({"chosen": {"value": "A"}}), down("n1"), not(json!({"knows": {}})), not(answered("c1"))]),
                all([answered("c2"), knows("n2", "A"), down("n1")]),
            )
            .passing_through([
                json!({"preparing": {"node": "n2"}}),
                json!({"accepting": {"node": "n2", "value": "A"}}),
            ]),
            StepText::of(
                "n5-missed-phase-1",
                all([
                    json!({"accepting": {"node": "n1", "ballot": "1.n1", "value": "A"}}),
                    all([bound("n3", Some("1.n1")), bound("n4", Some("1.n1")), bound("n5", None)]),
                    all([down("n4"), not(down("n5")), nothing_chosen.clone()]),
                ]),
                all([answered("c1"), has("n3", "A", "1.n1"), has("n5", "A", "1.n1"), down("n4")]),
            ),
            StepText::of(
                "only-n3-is-up",
                all([down("n4"), down("n5"), fresh()]),
                all([stuck.clone(), nothing_chosen.clone()]),
            )
            .passing_through([
                json!({"preparing": {"node": "n1", "ballot": "1.n1", "promises": 1}}),
                json!({"backing-off": {"node": "n1"}}),
                json!({"preparing": {"node": "n1", "ballot": "2.n1"}}),
            ]),
            StepText::of("bring-one-back", stuck.clone(), all([answered("c1"), knows("n1", "A"), down("n5")]))
                .passing_through([all([bound("n4", None), not(down("n4"))])])
                // Restarting either acceptor works.
                .or_else([act("restart n5"), until(&answered("c1"))], knows("n1", "A"))
                // Without a restart, n1 keeps retrying.
                .or_else([run_for_ms(2_000)], all([nothing_chosen, json!({"round-at-least": 4})])),
        ],
    );
}
