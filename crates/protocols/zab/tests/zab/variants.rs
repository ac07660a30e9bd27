//! For each buggy variant, a script that exposes the bug. The correct protocol runs the same script. Once the two runs
//! diverge, commands that no longer apply are skipped. Longer runs are in `violations/`.

use crate::zab::harness::{Harness, Queries};

/// Asserts that the script makes the variant violate `expected`, and that the correct protocol violates nothing.
fn assert_exposes_bug(mutant: &str, expected: &str, script: &str) {
    let mut correct = Harness::of(3, 2);
    correct.run_what_can(script);
    assert_eq!(correct.violated, None, "the correct protocol violated a property\n{}", correct.logs());
    let mut buggy = Harness::of_mutant(3, 2, mutant);
    buggy.run_what_can(script);
    assert_eq!(buggy.violated, Some(expected), "{mutant}\n{}", buggy.logs());
}

/// n3 has written 1.1, but its proposal reached neither follower.
const ONLY_N3_HAS_PROPOSAL: &str = "settle
    invoke c1 put x 1
    deliver c1>n1 Request#1
    deliver n1>c1 Reply#1
    deliver c1>n3 Request#1
    drop n3>n1 Proposal#1
    drop n3>n2 Proposal#1";

/// All servers forget epoch 1, and n3 becomes its primary a second time.
#[test]
fn epoch_not_forced() {
    assert_exposes_bug(
        "epoch-not-forced",
        "one-primary",
        "settle
         crash n1
         crash n2
         crash n3
         restart n1
         restart n2
         restart n3
         settle",
    );
}

/// n2 restarts, isn't synchronized, and delivers the second transaction first.
#[test]
fn skips_synchronization() {
    assert_exposes_bug(
        "skips-synchronization",
        "total-order",
        "settle
         crash n2
         settle
         invoke c1 put x 1
         settle
         restart n2
         settle
         invoke c1 put x 2
         settle",
    );
}

/// n3 proposes a transaction and crashes before writing it. n1 delivers it, but n2 and n3 never do.
#[test]
fn delivers_proposals() {
    assert_exposes_bug(
        "delivers-proposals",
        "primary-integrity",
        "settle
         invoke c1 put x 1
         deliver c1>n1 Request#1
         deliver n1>c1 Reply#1
         crash after 3 of deliver c1>n3 Request#1
         drop n3>n2 Proposal#1
         deliver n3>n1 Proposal#1
         crash n1
         restart n3
         settle
         fire n2 decide
         fire n3 decide
         settle
         invoke c2 put x 2
         fire c2 retry
         settle
         fire c2 retry
         settle",
    );
}

/// n3 becomes active and delivers 1.1 after n1's promise, before any follower has synchronized.
#[test]
fn active_too_early() {
    assert_exposes_bug(
        "active-too-early",
        "primary-integrity",
        &format!(
            "{ONLY_N3_HAS_PROPOSAL}
             crash n2
             disconnect n1>n3
             disconnect n2>n3
             disconnect n3>n1
             disconnect n2>n1
             deliver n1>n3 Notification
             deliver n3>n1 Notification
             disconnect n2>n3
             deliver n1>n3 Notification
             disconnect n2>n1
             fire n1 decide
             deliver n1>n3 FollowerInfo
             fire n3 decide
             deliver n1>n3 FollowerInfo
             deliver n3>n1 LeaderInfo
             deliver n1>n3 AckEpoch
             drop n3>n1 Diff
             crash n3
             restart n2
             settle
             fire n1 decide
             fire n2 decide
             settle
             invoke c2 put x 2
             settle"
        ),
    );
}

/// n3 is elected because of its ID, finds that the others are ahead, and steps down. This repeats, but no data is lost.
#[test]
fn id_first() {
    let script = "crash n3
        settle
        fire n1 decide
        fire n2 decide
        settle
        invoke c1 put x 1
        settle
        crash n1
        crash n2
        restart n1
        restart n2
        restart n3";
    let mut buggy = Harness::of_mutant(3, 1, "id-first");
    buggy.run(script);
    // An election round takes about twenty messages, so this is enough for many rounds.
    for _ in 0..300 {
        let Some(step) = buggy.next_in_order() else { break };
        buggy.perform(&step).expect("the next action succeeds");
        assert!((1..=3).all(|number| !buggy.is_primary(number)), "{}", buggy.logs());
    }
    assert!(buggy.server(3).round > 5, "n3 is elected repeatedly\n{}", buggy.logs());
    assert_eq!((buggy.history(1).as_str(), buggy.history(2).as_str(), buggy.violated), ("1.1", "1.1", None));

    let mut correct = Harness::of(3, 1);
    correct.run(script);
    correct.run("settle");
    assert!(correct.is_primary(2), "{}", correct.logs());
    assert_eq!(correct.history(3), "1.1");
}
