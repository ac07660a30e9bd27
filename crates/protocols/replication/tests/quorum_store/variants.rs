//! For each buggy variant, a run that breaks it and that the correct protocol survives.

use quorum_kernel::LabProtocol;
use quorum_replication::quorum_store::QuorumStore;

use crate::quorum_store::harness::{new_cluster, run};

#[track_caller]
fn check(id: &str, settings: &str, script: &str) {
    let mutant = QuorumStore::MUTANTS.iter().find(|mutant| mutant.id == id).expect("a known variant");
    assert_eq!(run(id, script).violated, Some(mutant.breaks));
    let mut correct = new_cluster(settings);
    correct.run_what_can(script);
    assert_eq!(correct.violated, None);
}

#[test]
fn first_answer() {
    check("first-answer", "", "crash n2; invoke c1 put x 1; settle; restart n2; invoke c2 get x; settle");
}

#[test]
fn counts_twice() {
    let script =
        "crash n2; invoke c1 put x 1; deliver c1>n1 Request#1; deliver n1>n3 Write#1; duplicate n3>n1 Ack#1; settle
        restart n2; invoke c2 get x; settle";
    check("counts-twice", "r=1 w=3", script);
}

#[test]
fn skips_flush() {
    let script =
        "crash n3; invoke c1 put x 1; settle; restart n3; crash n2; restart n2; cut n1|n2; invoke c2 get x; settle";
    check("skips-flush", "siblings=0", script);
}

#[test]
fn overwrites() {
    check("overwrites", "r=1 w=1", "invoke c1 put x 1; settle; invoke c2 put x 2; settle");
}

#[test]
fn drops_hint() {
    let script = "crash n1; invoke c2 put x 1; settle; fire n2 timeout c2; settle; fire n2 handoff";
    check("drops-hint", "n=1 sloppy=1", script);
}
