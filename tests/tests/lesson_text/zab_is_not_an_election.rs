//! Checks the claims that only the text of `zab-is-not-an-election` makes.

use quorum_protocols::zab::Zab;
use serde_json::{Value, json};

use super::{
    StepText, check, run_for_ms,
    zab_broadcast::{all, answered, delivered, down, has, last, not, phase, primary},
};

fn elected(node: &str) -> Value {
    json!({"elected": {"node": node}})
}

fn promised(node: &str, epoch: u64) -> Value {
    json!({"accepted-epoch-at-least": {"node": node, "epoch": epoch}})
}

fn synced(node: &str, epoch: u64) -> Value {
    json!({"current-epoch-at-least": {"node": node, "epoch": epoch}})
}

fn wants(node: &str, leader: &str) -> Value {
    json!({"wants": {"node": node, "leader": leader}})
}

#[test]
fn text_of_zab_is_not_an_election_matches_its_runs() {
    let no_primary = || not(json!({"primary": {}}));
    let n3_is_behind = || all([last("n3", "0.0"), has("n1", "2.1"), has("n2", "2.1")]);
    let steps: [StepText<Zab>; 5] = [
        StepText::of(
            "four-phases",
            all(["n1", "n2", "n3"].map(|node| wants(node, node))),
            all([primary("n3", 1), phase("n1", "broadcast"), phase("n2", "broadcast")]),
        )
        .passing_through([
            wants("n1", "n3"),
            all([elected("n3"), not(promised("n1", 1)), not(promised("n3", 1))]),
            all([promised("n1", 1), elected("n3"), not(synced("n3", 1))]),
            all([synced("n1", 1), no_primary()]),
            primary("n3", 1),
        ]),
        StepText::of(
            "elected-and-alone",
            all([elected("n3"), json!({"isolated": {"node": "n3"}}), not(promised("n1", 1)), not(promised("n2", 1))]),
            all([primary("n2", 1), answered("c1"), not(promised("n3", 1))]),
        )
        .passing_through([
            all([phase("n3", "discovery"), elected("n3")]),
            all([phase("n3", "election"), primary("n2", 1)]),
        ]),
        StepText::of(
            "behind-and-elected",
            all([elected("n3"), n3_is_behind(), answered("c1")]),
            all([elected("n3"), n3_is_behind(), no_primary()]),
        )
        .passing_through([all([phase("n3", "election"), no_primary()])])
        // It stays stuck.
        .and_then([run_for_ms(5_000)], all([no_primary(), n3_is_behind()])),
        StepText::of(
            "forgotten",
            all([down("n1"), down("n2"), down("n3"), not(promised("n1", 1)), not(promised("n3", 1))]),
            primary("n3", 1),
        ),
        StepText::of(
            "too-early",
            all([has("n3", "1.1"), last("n1", "0.0"), last("n2", "0.0"), down("n2"), not(answered("c1"))]),
            all([primary("n2", 3), last("n2", "3.1"), not(has("n2", "1.1")), not(has("n1", "1.1"))]),
        )
        .passing_through([
            // n3 starts serving right after n1's promise, before n1 has synced.
            all([primary("n3", 2), promised("n1", 2), not(synced("n1", 2)), delivered("n3", "1.1")]),
        ])
        // Without more faults, nothing is lost.
        .or_else([run_for_ms(500)], all([has("n1", "1.1"), delivered("n1", "1.1"), answered("c1")])),
    ];
    check("zab-is-not-an-election", &steps);
}
