//! Tests of ordered broadcast: scripts with their transcripts (`golden`), the papers' claims (`claims`), random runs
//! (`walks`), the buggy variants (`variants`), and what people see (`display`).

mod claims;
mod display;
mod golden;
mod variants;
mod walks;

use quorum_groups::causal_broadcast::CausalBroadcast;
use quorum_kernel::{Choice, Condition, LabProtocol, Options};
use serde_json::{Value, json};

type Harness = crate::scripted::harness::Harness<CausalBroadcast>;

/// Three nodes with an order (`fifo`, `causal` or `total`), or with a buggy variant.
fn cluster(name: &str) -> Harness {
    let choice = CausalBroadcast::default_choice();
    Harness::chosen(&match (0..).zip(["fifo", "causal", "total"]).find(|(_, order)| *order == name) {
        Some((order, _)) => Choice { options: Options::from([("order".to_owned(), order)]), ..choice },
        None => Choice { mutant: Some(name.to_owned()), ..choice },
    })
}

/// Runs commands that are separated by semicolons.
fn run(name: &str, script: &str) -> Harness {
    let mut lab = cluster(name);
    lab.run(&script.replace(';', "\n"));
    lab
}

fn holds(lab: &Harness, condition: Value) -> bool {
    let condition: Condition<CausalBroadcast> = serde_json::from_value(condition).expect("a valid condition");
    condition.holds(&lab.world, &lab.monitor)
}

#[track_caller]
fn assert_chat(lab: &Harness, node: &str, posts: &[&str]) {
    assert!(holds(lab, json!({"chat": {"node": node, "posts": posts}})), "{}", lab.logs());
}

/// The properties that are false now, whether or not the cluster guarantees them.
fn false_properties(lab: &Harness) -> Vec<&'static str> {
    let verdicts = lab.monitor.verdicts(&lab.world).into_iter();
    verdicts.filter(|(_, verdict)| !verdict.holds).map(|(property, _)| property.id).collect()
}

/// c2 answers c1's question, and the answer reaches c3 first.
const ANSWER_FIRST: &str = "ask c1 post Q; deliver c1>c2 Post; ask c2 post A; deliver c2>c3 Post";
