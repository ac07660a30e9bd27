//! One test for each claim in the Zab paper, and for each way that ZooKeeper differs from it.

use quorum_kernel::{Choice, LabProtocol};
use quorum_zab::zab::Zab;

use crate::zab::harness::Harness;

/// Three servers, with n3 as the primary in epoch 1.
fn established() -> Harness {
    let mut lab = Harness::of(3, 1);
    lab.run("settle");
    assert!(lab.is_primary(3), "{}", lab.logs());
    lab
}

/// Gets a write request to n3, and leaves n3's proposals in flight.
const WRITE_TO_N3: &str = "ask c1 put x 1\ndeliver c1>n1 Request\ndeliver n1>c1 Reply\ndeliver c1>n3 Request";

// Phase 0.

/// If the histories are equally recent, the highest server ID wins.
#[test]
fn the_highest_server_id_breaks_a_tie() {
    assert!(established().is_primary(3));
}

/// A more recent history wins over a higher server ID.
#[test]
fn the_server_with_the_most_recent_history_is_elected() {
    let mut lab = established();
    lab.run("crash n3\nelect n1 n2\nask c1 put x 1\nsettle");
    assert_eq!((lab.history(1).as_str(), lab.history(2).as_str()), ("2.1", "2.1"));
    lab.run("crash n1\ncrash n2\nrestart n1\nrestart n2\nrestart n3\nsettle");
    assert!(lab.is_primary(2), "{}", lab.logs());
}

/// A late server joins the leader that a quorum already follows, instead of replacing it.
#[test]
fn a_late_server_joins_the_current_leader() {
    let mut lab = Harness::of(3, 0);
    lab.run("crash n3\nelect n1 n2\nrestart n3\nsettle");
    assert!(lab.is_primary(2) && lab.role_and_phase(3) == "Following Broadcast", "{}", lab.logs());
}

/// Electing a leader takes a quorum.
#[test]
fn a_minority_cannot_elect_a_leader() {
    let mut lab = established();
    lab.run("crash n2\ncrash n3\nsettle");
    assert!(lab.command("fire n1 decide").is_err());
    assert_eq!(lab.role_and_phase(1), "Looking Election");
}

// Phase 1.

/// Step l.1.1: the new epoch is later than any epoch that the quorum has promised.
#[test]
fn the_new_epoch_is_later_than_any_promised() {
    let mut lab = established();
    lab.run("crash n3\nelect n1 n2");
    assert_eq!((lab.disk(1).accepted_epoch, lab.disk(2).accepted_epoch), (2, 2));
    lab.run("crash n2\nrestart n3\nsettle\nfire n1 decide\nfire n3 decide\nsettle");
    assert_eq!(lab.disk(3).accepted_epoch, 3, "n3 had promised epoch 1, and n1 epoch 2\n{}", lab.logs());
}

/// Step f.1.2: a promise is on disk before it's sent.
#[test]
fn a_promise_survives_a_crash() {
    let mut lab = established();
    lab.run("crash n3\nsettle\nfire n1 decide\nfire n2 decide\ndeliver n1>n2 FollowerInfo\ndeliver n2>n1 LeaderInfo\ncrash n1");
    assert_eq!((lab.disk(1).accepted_epoch, lab.disk(1).current_epoch), (2, 1));
}

/// A follower that has already promised an epoch rejoins it without making a new promise.
#[test]
fn a_restarted_follower_rejoins_the_epoch_it_promised() {
    let mut lab = established();
    lab.run("crash n1\nrestart n1");
    let output = lab.run("settle");
    assert!(!output.contains("proposes epoch"), "n1 joins epoch 1: {output}");
    let rejoin = lab.run("crash n1\nrestart n1\nsettle");
    assert!(lab.role_and_phase(1) == "Following Broadcast" && !rejoin.contains("gives up"), "{rejoin}");
    assert_eq!(lab.disk(1).accepted_epoch, 1);
}

/// n1 and n2, the only other servers that are up, elect n5. n1 promises n5's epoch, n2 never hears of it, and n5
/// crashes.
fn n1_promises_epoch_to_n5(lab: &mut Harness) {
    lab.run("settle\nfire n1 decide\nfire n2 decide\nfire n5 decide");
    lab.run("deliver n1>n5 FollowerInfo\ndeliver n2>n5 FollowerInfo\ndrop n5>n2 LeaderInfo");
    lab.run("deliver n5>n1 LeaderInfo\ncrash n5");
}

/// An epoch has at most one primary. n4 proposes an epoch that n1 has already promised to n5, so n4 needs n2's promise.
#[test]
fn a_promise_to_another_leader_does_not_count() {
    let mut lab = Harness::of(5, 0);
    lab.run("crash n3\ncrash n4");
    n1_promises_epoch_to_n5(&mut lab);
    lab.run("restart n3\nrestart n4\nsettle\nfire n4 decide\nfire n3 decide\nfire n2 decide");
    lab.run("deliver n3>n4 FollowerInfo\ndeliver n2>n4 FollowerInfo\nfire n1 decide\ndeliver n1>n4 FollowerInfo");
    lab.run("deliver n4>n1 LeaderInfo\ndeliver n4>n3 LeaderInfo");
    assert_eq!((lab.disk(1).accepted_epoch, lab.disk(4).accepted_epoch), (1, 1));
    let output = lab.run("deliver n3>n4 AckEpoch\ndeliver n1>n4 AckEpoch");
    assert!(!output.contains("n4 hands out its history"), "{output}");
    let output = lab.run("deliver n4>n2 LeaderInfo\ndeliver n2>n4 AckEpoch");
    assert!(output.contains("n4 hands out its history"), "{output}");
    lab.run("settle");
    assert_eq!(lab.role_and_phase(1), "Following Broadcast", "n1 still follows n4");
}

/// A server that has promised an epoch rejects the leader of an earlier epoch.
#[test]
fn a_leader_from_an_earlier_epoch_is_rejected() {
    let mut lab = Harness::of(5, 0);
    lab.run("crash n3\ncrash n4");
    n1_promises_epoch_to_n5(&mut lab);
    lab.run("restart n5");
    n1_promises_epoch_to_n5(&mut lab);
    lab.run("crash n1\nrestart n3\nrestart n4\nelect n2 n3 n4\nrestart n1");
    assert!(lab.is_primary(4), "{}", lab.logs());
    let mut output = String::new();
    while !output.contains("n1 gives up") {
        let step = lab.next_action().expect("n1 contacts n4");
        output += &lab.act(&step).expect("the next action succeeds");
    }
    assert!(output.contains("n1 follows n4") && output.contains("n1 gives up: an old epoch"), "{output}");
    assert_eq!((lab.disk(1).accepted_epoch, lab.disk(4).accepted_epoch), (2, 1));

    assert!(lab.command("settle").is_err(), "n1 keeps retrying while n4 is primary");
    crate::zab::walk::heal_and_assert_progress(&mut lab, 0);
}

/// A leader that is behind one of its followers steps down before it changes any server's history.
#[test]
fn a_leader_that_is_behind_gives_up() {
    let mut lab = Harness::of_mutant(3, 1, "id-first");
    lab.run("crash n3\nsettle\nfire n1 decide\nfire n2 decide\nsettle\nask c1 put x 1\nsettle");
    lab.run("crash n1\ncrash n2\nrestart n1\nrestart n2\nrestart n3");
    let mut output = String::new();
    for _ in 0..60 {
        let Some(step) = lab.next_action() else { break };
        output += &lab.act(&step).expect("the next action succeeds");
    }
    assert!(output.contains("n3 gives up: a follower is ahead"), "{output}");
    assert_eq!((lab.history(1).as_str(), lab.history(2).as_str()), ("1.1", "1.1"));
}

/// The leader also steps down if the follower is in the same epoch and has one more transaction.
#[test]
fn a_leader_that_lacks_a_transaction_gives_up() {
    let mut lab = Harness::of_mutant(3, 1, "id-first");
    lab.run("settle");
    lab.run(WRITE_TO_N3);
    lab.run("drop n3>n2 Proposal\ndeliver n3>n1 Proposal\ncrash n3\nsettle\nfire n1 decide\nfire n2 decide");
    let output = lab.run("settle");
    assert!(output.contains("n2 proposes epoch 2") && output.contains("n2 gives up: a follower is ahead"), "{output}");
    assert_eq!((lab.history(1).as_str(), lab.disk(2).current_epoch), ("1.1", 1));
}

// Phase 2.

/// Step f.2.1: a follower writes the history, then writes the epoch, and then sends its acknowledgement.
#[test]
fn a_follower_writes_the_history_then_the_epoch_then_acknowledges() {
    let mut lab = established();
    lab.run("crash n1\nsettle\nask c1 put x 1\nfire c1 retry\nsettle\nrestart n1");
    let mut output = String::new();
    while let Some(step) = lab.next_action() {
        output += &lab.act(&step).expect("the next action succeeds");
    }
    let at = |text: &str| output.find(text).unwrap_or_else(|| panic!("{text} in\n{output}"));
    assert!(at("forces history: keeps 0, adds [1.1]") < at("forces current epoch 1"));
    assert!(at("forces current epoch 1") < at("sends n1>n3 Ack#"), "{output}");
}

/// A follower that crashes between the two writes has the new history but the old epoch. That's harmless.
#[test]
fn a_crash_between_the_two_writes_leaves_the_old_epoch() {
    let mut lab = established();
    lab.run("crash n3\nelect n1 n2\nask c1 put x 1\nsettle\nrestart n3");
    while lab.in_flight("n2>n3", "NewLeader").is_empty() {
        let step = lab.next_action().expect("n3 joins");
        lab.act(&step).expect("the next action succeeds");
    }
    // The step's first three effects are the timer, the note, and the history write.
    lab.run("deliver n2>n3 Diff\ncrash-during 3 deliver n2>n3 NewLeader");
    assert_eq!((lab.history(3).as_str(), lab.disk(3).current_epoch), ("2.1", 1));
}

/// Transactions that the new leader doesn't have are truncated.
#[test]
fn a_proposal_that_reached_no_follower_is_truncated() {
    let mut lab = established();
    lab.run(WRITE_TO_N3);
    lab.run("drop n3>n1 Proposal\ndrop n3>n2 Proposal\ncrash n3\ncrash c1\nelect n1 n2");
    assert_eq!(lab.disk(3).history.length(), 1);
    let output = lab.run("restart n3\nsettle");
    assert!(output.contains("n3 cuts its history to 0"), "{output}");
    assert_eq!(lab.history(3), "");
}

/// If one server in the quorum has a transaction, it's kept, and it's delivered once the epoch is established.
#[test]
fn a_proposal_that_reached_the_new_quorum_is_kept() {
    let mut lab = established();
    lab.run(WRITE_TO_N3);
    lab.run("drop n3>n2 Proposal\ndeliver n3>n1 Proposal\ncrash n3\ncrash c1\nelect n1 n2");
    assert!(lab.is_primary(1), "{}", lab.logs());
    assert_eq!((lab.delivered(1).as_str(), lab.delivered(2).as_str()), ("1.1", "1.1"));
}

/// A follower that is behind by more than the window gets a snapshot, and recovers from it after a restart.
#[test]
fn a_follower_that_is_far_behind_gets_a_snapshot() {
    let mut choice = Choice { servers: 3, clients: 1, ..Zab::default_choice() };
    choice.options.insert("window".to_owned(), 1);
    let mut lab = Harness::chosen(&choice);
    lab.run("settle\ncrash n2\nsettle\nask c1 put x 1\nsettle\nask c1 append x 2\nsettle\nrestart n2");
    let output = lab.run("settle");
    assert_eq!((lab.value(2, "x").as_deref(), lab.history(2).as_str()), (Some("12"), ""), "{output}");
    lab.run("crash n2\nrestart n2");
    assert_eq!((lab.value(2, "x").as_deref(), lab.delivered(2).as_str()), (Some("12"), "1.2"));
    lab.run("settle\nask c1 append x 3\nsettle");
    assert_eq!(lab.value(2, "x").as_deref(), Some("123"));
}

/// A late follower also receives outstanding proposals, but only delivers committed transactions.
#[test]
fn a_late_follower_delivers_only_committed_transactions() {
    let mut lab = established();
    lab.run("crash n1\nsettle\nrestart n1");
    while lab.in_flight("n3>n1", "NewLeader").is_empty() {
        let step = lab.next_action().expect("n1 joins");
        lab.act(&step).expect("the next action succeeds");
    }
    lab.run("ask c1 put x 1\nfire c1 retry\nfire c1 retry\ndeliver c1>n3 Request");
    lab.run("deliver n3>n1 Diff\ndeliver n3>n1 NewLeader\ndeliver n1>n3 Ack");
    assert_eq!(lab.delivered(3), "0.0", "n1 has acknowledged the history, but not the later proposal");
    lab.run("deliver n3>n1 Proposal\ndeliver n3>n1 UpToDate");
    assert_eq!((lab.history(1).as_str(), lab.role_and_phase(1).as_str()), ("1.1", "Following Broadcast"));
    assert_eq!(lab.delivered(1), "0.0", "n3 does not know that n1 has it");
    lab.run("deliver n1>n3 Ack");
    assert_eq!(lab.delivered(3), "1.1");
}

/// When a late follower acknowledges the history, that includes any outstanding proposals that were sent with it.
#[test]
fn a_late_follower_counts_toward_the_commit_quorum() {
    let mut lab = established();
    lab.run("crash n1\nsettle\nask c1 put x 1\nfire c1 retry\nfire c1 retry\ndeliver c1>n3 Request");
    lab.run("restart n1\ndeliver n1>n2 Notification\ndeliver n1>n3 Notification");
    lab.run("deliver n2>n1 Notification\ndeliver n3>n1 Notification");
    lab.run("deliver n1>n3 FollowerInfo\ndeliver n3>n1 LeaderInfo\ndeliver n1>n3 AckEpoch");
    lab.run("deliver n3>n1 Diff\ndeliver n3>n1 NewLeader\ndeliver n1>n3 Ack");
    assert_eq!((lab.history(1).as_str(), lab.delivered(3).as_str()), ("1.1", "1.1"), "{}", lab.logs());
}

/// A follower can have delivered more than its newly restarted leader. It doesn't roll back those deliveries.
#[test]
fn a_snapshot_does_not_undo_deliveries() {
    let mut choice = Choice { servers: 3, clients: 1, ..Zab::default_choice() };
    choice.options.insert("window".to_owned(), 1);
    let mut lab = Harness::chosen(&choice);
    lab.run("settle\nask c1 put x 1\nsettle\nisolate n1\nsettle\nask c1 append x 2\nsettle\nask c1 append x 3\nsettle");
    let output = lab.run("crash n2\ncrash n3\nrestart n3\njoin n1\nelect n1 n3");
    assert!(output.contains("n3 delivers 1.1") && output.contains("n1 delivers 1.2"), "{output}");
    assert!(!output.contains("n1 delivers 1.1"), "n1 had already delivered 1.1\n{output}");
}

// Phase 3.

/// Step l.3.2: nothing is delivered before a quorum has it.
#[test]
fn a_transaction_is_delivered_once_a_quorum_has_it() {
    let mut lab = established();
    lab.run(WRITE_TO_N3);
    assert_eq!(lab.delivered(3), "0.0", "only the primary has it");
    lab.run("deliver n3>n1 Proposal");
    assert_eq!(lab.delivered(1), "0.0", "a follower waits for the commit");
    lab.run("deliver n1>n3 Ack");
    assert_eq!(lab.delivered(3), "1.1");
}

/// If a follower crashes before it writes a proposal to disk, it doesn't send an acknowledgement.
#[test]
fn a_follower_only_acknowledges_proposals_that_are_on_disk() {
    let mut lab = established();
    lab.run(WRITE_TO_N3);
    lab.run("crash-during 1 deliver n3>n1 Proposal");
    assert_eq!((lab.disk(1).history.length(), lab.in_flight("n1>n3", "Ack").len()), (0, 0));
}

/// Several transactions can be in progress at once, and they're delivered in order.
#[test]
fn transactions_are_pipelined() {
    let mut lab = Harness::of(3, 2);
    lab.run("settle");
    lab.run(WRITE_TO_N3);
    lab.run("ask c2 append x 2\ndeliver c2>n1 Request\ndeliver n1>c2 Reply\ndeliver c2>n3 Request");
    assert_eq!(lab.disk(3).history.length(), 2);
    assert_eq!(lab.delivered(3), "0.0");
    lab.run("deliver n3>n1 Proposal\ndeliver n3>n1 Proposal\ndeliver n1>n3 Ack\ndeliver n1>n3 Ack\nsettle");
    assert_eq!(lab.value(3, "x").as_deref(), Some("12"));
}

/// A leader steps down when it loses its quorum.
#[test]
fn a_leader_without_a_quorum_gives_up() {
    let mut lab = established();
    let output = lab.run("crash n1\ncrash n2\nsettle");
    assert!(output.contains("n3 gives up: no quorum"), "{output}");
}

/// A leader also steps down if it doesn't hear from a quorum for too long, even if no connection is lost.
#[test]
fn a_leader_that_hears_nothing_gives_up() {
    let mut lab = established();
    let output = lab.run("fire n3 patience\nfire n3 patience");
    assert!(output.contains("no quorum"), "no follower has answered a ping: {output}");
    let mut lab = established();
    lab.run("fire n3 ping\nsettle\nfire n3 patience");
    assert!(lab.is_primary(3));
}

/// A retried command can be broadcast twice, but it's only executed once.
#[test]
fn a_repeated_command_is_executed_once() {
    let mut lab = established();
    lab.run("ask c1 append x 1\ndeliver c1>n1 Request\ndeliver n1>c1 Reply\ndeliver c1>n3 Request");
    lab.run("fire c1 retry\ndeliver c1>n1 Request\ndeliver n1>c1 Reply\ndeliver c1>n3 Request\nsettle");
    assert_eq!((lab.value(1, "x").as_deref(), lab.replies.as_slice()), (Some("1"), &["ok".to_owned()][..]));
    assert_eq!(lab.history(1), "1.1 1.2", "n3 had not delivered the first when the second arrived");
}

/// Once the next primary is established, it answers the request that the crashed primary left unanswered.
#[test]
fn the_next_primary_answers() {
    let mut lab = established();
    lab.run(WRITE_TO_N3);
    lab.run("deliver n3>n1 Proposal\ncrash n3\nelect n1 n2");
    assert_eq!(lab.replies, ["ok"]);
}

/// With `local-reads`, a follower answers from its own state, which can be stale.
#[test]
fn a_local_read_can_be_stale() {
    let mut choice = Choice { servers: 3, clients: 2, ..Zab::default_choice() };
    choice.options.insert("local-reads".to_owned(), 1);
    let mut lab = Harness::chosen(&choice);
    lab.run("settle");
    lab.run(WRITE_TO_N3);
    lab.run("deliver n3>n2 Proposal\ndeliver n2>n3 Ack\ndeliver n3>c1 Reply");
    lab.run("ask c2 get x\ndeliver c2>n1 Request\ndeliver n1>c2 Reply");
    assert_eq!(lab.replies, ["ok", "nothing"]);
}

/// A server without a leader doesn't answer reads.
#[test]
fn a_local_read_needs_a_primary() {
    let mut choice = Choice { servers: 3, clients: 1, ..Zab::default_choice() };
    choice.options.insert("local-reads".to_owned(), 1);
    let mut lab = Harness::chosen(&choice);
    lab.run("settle\nfire n1 patience\nask c1 get x\ndeliver c1>n1 Request\ndeliver n1>c1 Reply");
    assert!(lab.replies.is_empty(), "{:?}", lab.replies);
}
