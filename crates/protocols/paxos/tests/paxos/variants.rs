//! For each buggy variant, a script that exposes the bug. The correct protocol runs the same script. Once the two runs
//! diverge, commands that no longer apply are skipped.

use quorum_kernel::{Choice, LabProtocol, Options};
use quorum_paxos::paxos::Paxos;

use crate::paxos::harness::Harness;

/// Asserts that the script makes the variant violate `expected`, and that the correct protocol violates nothing.
fn assert_exposes_bug(mutant: &str, servers: u8, options: &[(&str, u32)], expected: &str, script: &str) {
    let options: Options = options.iter().map(|(id, value)| ((*id).to_owned(), *value)).collect();
    let choice = Choice { servers, clients: 2, options, ..Paxos::default_choice() };
    let mut correct = Harness::chosen(&choice);
    correct.run_what_can(script);
    assert_eq!(correct.violated, None, "the correct protocol violated a property\n{}", correct.logs());
    let mut buggy = Harness::chosen(&Choice { mutant: Some(mutant.to_owned()), ..choice });
    buggy.run_what_can(script);
    assert_eq!(buggy.violated, Some(expected), "{mutant}\n{}", buggy.logs());
    let always = buggy.monitor().verdicts(buggy.world()).into_iter();
    let broken: Vec<_> = always.filter(|(_, verdict)| !verdict.holds).map(|(property, _)| property.id).collect();
    assert!(broken.contains(&"agreement"), "{mutant} should violate agreement, not just {broken:?}\n{}", buggy.logs());
}

/// n3 promises 1.n2 and reports no accepted value. It then restarts and accepts ballot 1.n1. n1 learns A, and n2 learns
/// B.
#[test]
fn forgets_promise() {
    assert_exposes_bug(
        "forgets-promise",
        3,
        &[],
        "promise-kept",
        "invoke c1 propose A
         deliver c1>n1 Request#1
         deliver n1>n3 Prepare#1
         deliver n3>n1 Promise#1
         invoke c2 propose B
         deliver c2>n2 Request#1
         deliver n2>n3 Prepare#1
         deliver n3>n2 Promise#1
         crash n3
         restart n3
         deliver n1>n3 Accept#1
         deliver n3>n1 Accepted#1
         deliver n2>n3 Accept#1
         deliver n3>n2 Accepted#1",
    );
}

/// A is chosen by n1 and n3. n2 hears about it from n3, but still proposes B.
#[test]
fn ignores_accepted() {
    assert_exposes_bug(
        "ignores-accepted",
        3,
        &[],
        "chosen-stays",
        "invoke c1 propose A
         deliver c1>n1 Request#1
         deliver n1>n3 Prepare#1
         deliver n3>n1 Promise#1
         deliver n1>n3 Accept#1
         deliver n3>n1 Accepted#1
         invoke c2 propose B
         deliver c2>n2 Request#1
         deliver n2>n3 Prepare#1
         deliver n3>n2 Promise#1
         deliver n2>n3 Accept#1
         deliver n3>n2 Accepted#1",
    );
}

/// Two of the four servers choose A, and the other two choose B.
#[test]
fn counts_half() {
    assert_exposes_bug(
        "counts-half",
        4,
        &[],
        "learnt-is-chosen",
        "invoke c1 propose A
         deliver c1>n1 Request#1
         deliver n1>n3 Prepare#1
         deliver n3>n1 Promise#1
         deliver n1>n3 Accept#1
         deliver n3>n1 Accepted#1
         invoke c2 propose B
         deliver c2>n2 Request#1
         deliver n2>n4 Prepare#1
         deliver n4>n2 Promise#1
         deliver n2>n4 Accept#1
         deliver n4>n2 Accepted#1",
    );
}

/// n1 and n2 both start ballot 1.n1. n3 can't tell them apart, so it promises both and accepts both proposals.
#[test]
fn shares_ballots() {
    assert_exposes_bug(
        "shares-ballots",
        3,
        &[],
        "ballot-once",
        "invoke c1 propose A
         deliver c1>n1 Request#1
         deliver n1>n3 Prepare#1
         deliver n3>n1 Promise#1
         invoke c2 propose B
         deliver c2>n2 Request#1
         deliver n2>n3 Prepare#1
         deliver n3>n2 Promise#1
         deliver n1>n3 Accept#1
         deliver n3>n1 Accepted#1
         deliver n2>n3 Accept#1
         deliver n3>n2 Accepted#1",
    );
}

/// Only n1 has accepted B. n2 then thinks that n1 and n2 have chosen A, but n1 kept B, and a third ballot adopts it.
#[test]
fn prefers_larger_value() {
    assert_exposes_bug(
        "prefers-larger-value",
        3,
        &[],
        "learnt-is-chosen",
        "invoke c1 propose B
         deliver c1>n1 Request#1
         deliver n1>n3 Prepare#1
         deliver n3>n1 Promise#1
         invoke c2 propose A
         deliver c2>n2 Request#1
         deliver n2>n3 Prepare#1
         deliver n3>n2 Promise#1
         deliver n2>n1 Accept#1
         deliver n1>n2 Accepted#1
         drop-all
         fire n1 patience
         fire n1 backoff
         deliver n1>n3 Prepare#2
         deliver n3>n1 Promise#2
         deliver n1>n3 Accept#2
         deliver n3>n1 Accepted#1",
    );
}

/// n3 reports that it has accepted A, but crashes before writing it to disk. When n2 asks, n3 has no record of A.
#[test]
fn sends_before_writing_an_acceptance() {
    assert_exposes_bug(
        "sends-before-write",
        3,
        &[],
        "learnt-is-chosen",
        "invoke c1 propose A
         deliver c1>n1 Request#1
         deliver n1>n3 Prepare#1
         deliver n3>n1 Promise#1
         crash after 2 of deliver n1>n3 Accept#1
         deliver n3>n1 Accepted#1
         drop-all
         restart n3
         invoke c2 propose B
         deliver c2>n2 Request#1
         deliver n2>n3 Prepare#1
         deliver n3>n2 Promise#1
         deliver n2>n3 Accept#1
         deliver n3>n2 Accepted#1",
    );
}

/// n3 promises 1.n2, crashes before writing the promise to disk, and then accepts ballot 1.n1.
#[test]
fn sends_before_writing_a_promise() {
    assert_exposes_bug(
        "sends-before-write",
        3,
        &[],
        "promise-kept",
        "invoke c1 propose A
         deliver c1>n1 Request#1
         deliver n1>n3 Prepare#1
         deliver n3>n1 Promise#1
         invoke c2 propose B
         deliver c2>n2 Request#1
         crash after 2 of deliver n2>n3 Prepare#1
         deliver n3>n2 Promise#1
         restart n3
         deliver n1>n3 Accept#1
         deliver n3>n1 Accepted#1
         deliver n2>n3 Accept#1
         deliver n3>n2 Accepted#1",
    );
}

/// n1 proposes A in ballot 1.n1, restarts, and reuses 1.n1 for B. n3 and n4 accept B. Then the old requests arrive, and
/// n4 and n5 accept A. So each value has been accepted by a majority.
#[test]
fn reuses_ballots() {
    assert_exposes_bug(
        "reuses-ballots",
        5,
        &[("proposers", 1), ("acceptors", 3)],
        "ballot-once",
        "invoke c1 propose A
         deliver c1>n1 Request#1
         deliver n1>n4 Prepare#1
         deliver n1>n5 Prepare#1
         deliver n4>n1 Promise#1
         deliver n5>n1 Promise#1
         crash n1
         restart n1
         invoke c2 propose B
         deliver c2>n1 Request#1
         deliver n1>n3 Prepare#2
         deliver n1>n4 Prepare#2
         deliver n3>n1 Promise#1
         deliver n4>n1 Promise#2
         deliver n1>n3 Accept#2
         deliver n1>n4 Accept#2
         deliver n3>n1 Accepted#1
         deliver n4>n1 Accepted#1
         deliver n1>n4 Accept#1
         deliver n1>n5 Accept#1
         crash n1
         restart n1
         fire c1 retry
         deliver c1>n1 Request#2
         deliver n1>n4 Prepare#3
         deliver n1>n5 Prepare#3
         deliver n4>n1 Promise#3
         deliver n5>n1 Promise#2
         deliver n1>n4 Accept#3
         deliver n1>n5 Accept#3
         deliver n4>n1 Accepted#3
         deliver n5>n1 Accepted#2",
    );
}
