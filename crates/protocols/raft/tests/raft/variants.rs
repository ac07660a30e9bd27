//! For each buggy variant, a script that exposes the bug. The correct protocol runs the same script. Once the two runs
//! diverge, commands that no longer apply are skipped.

use crate::raft::harness::Harness;

/// Asserts that the script makes the variant violate `expected`, and that the correct protocol violates nothing.
fn assert_exposes_bug(mutant: &str, servers: u8, expected: &str, script: &str) {
    let mut correct = Harness::of(servers, 1);
    correct.run_what_can(script);
    assert_eq!(correct.violated, None, "the correct protocol violated a property\n{}", correct.logs());
    let mut buggy = Harness::of_mutant(servers, 1, mutant);
    buggy.run_what_can(script);
    assert_eq!(buggy.violated, Some(expected), "{mutant}\n{}", buggy.logs());
}

/// n3 votes for n1, restarts, and votes for n2 in the same term.
#[test]
fn forgets_vote() {
    assert_exposes_bug(
        "forgets-vote",
        3,
        "election-safety",
        "fire n1 election
         fire n2 election
         deliver n1>n3 RequestVote#1
         deliver n3>n1 Vote#1
         crash n3
         restart n3
         deliver n2>n3 RequestVote#1
         deliver n3>n2 Vote#1",
    );
}

/// n3 has missed a committed entry, but still wins the election.
#[test]
fn no_log_check() {
    assert_exposes_bug(
        "no-log-check",
        3,
        "leader-completeness",
        "isolate n3
         elect n1
         invoke c1 put x 1
         settle
         rejoin n3
         fire n3 election
         settle
         fire n3 election
         settle",
    );
}

/// Figure 8: in term 3, n1 commits an entry from term 1 by counting replicas. n5, which has an entry from term 2, wins
/// term 4 and overwrites it.
#[test]
fn commits_old_term() {
    assert_exposes_bug(
        "commits-old-term",
        5,
        "leader-completeness",
        "elect n1
         invoke c1 put x 1
         deliver c1>n1 Request#1
         deliver n1>n2 AppendEntries#2
         crash n1
         drop-all
         fire n5 election
         deliver n5>n3 RequestVote#1
         deliver n5>n4 RequestVote#1
         deliver n3>n5 Vote#1
         deliver n4>n5 Vote#1
         invoke c1 put x 5
         fire c1 retry
         fire c1 retry
         fire c1 retry
         fire c1 retry
         deliver c1>n5 Request#1
         crash n5
         drop-all
         restart n1
         fire n1 election
         drop-all
         fire n1 election
         deliver n1>n3 RequestVote#3
         deliver n1>n4 RequestVote#3
         deliver n3>n1 Vote#2
         deliver n4>n1 Vote#2
         deliver n1>n3 AppendEntries#3
         deliver n3>n1 AppendResponse#2
         deliver n1>n3 AppendEntries#4
         deliver n3>n1 AppendResponse#3
         deliver n1>n4 AppendEntries#3
         deliver n4>n1 AppendResponse#2
         deliver n1>n4 AppendEntries#4
         deliver n4>n1 AppendResponse#3
         crash n1
         drop-all
         restart n5
         fire n5 election
         drop-all
         elect n5",
    );
}

/// n1 is re-elected after a restart, and doesn't know that its entry is committed.
#[test]
fn leader_overwrites() {
    assert_exposes_bug(
        "leader-overwrites",
        3,
        "leader-append-only",
        "elect n1
         invoke c1 put x 1
         settle
         crash n1
         restart n1
         elect n1",
    );
}

/// n3 grants its vote to n1, crashes before the write, and then votes for n2.
#[test]
fn sends_before_writing_a_vote() {
    // In the correct protocol, a vote's first three effects are the timer, the write and the message. The variant sends
    // the message second.
    assert_exposes_bug(
        "sends-before-write",
        3,
        "election-safety",
        "fire n1 election
         fire n2 election
         crash after 2 of deliver n1>n3 RequestVote#1
         deliver n3>n1 Vote#1
         restart n3
         deliver n2>n3 RequestVote#1
         deliver n3>n2 Vote#1",
    );
}

/// n2 acknowledges an entry and crashes before writing it. The leader has committed the entry, but it's lost.
#[test]
fn sends_before_writing_an_entry() {
    assert_exposes_bug(
        "sends-before-write",
        3,
        "leader-completeness",
        "elect n1
         invoke c1 put x 1
         deliver c1>n1 Request#1
         drop n1>n3 AppendEntries#2
         crash after 2 of deliver n1>n2 AppendEntries#2
         deliver n2>n1 AppendResponse#2
         crash n1
         restart n2
         drop-all
         elect n2",
    );
}

/// Two of the five servers elect n1, and two others elect n5.
#[test]
fn counts_half() {
    assert_exposes_bug(
        "counts-half",
        5,
        "election-safety",
        "fire n1 election
         fire n5 election
         deliver n1>n2 RequestVote#1
         deliver n5>n4 RequestVote#1
         deliver n2>n1 Vote#1
         deliver n4>n5 Vote#1",
    );
}
