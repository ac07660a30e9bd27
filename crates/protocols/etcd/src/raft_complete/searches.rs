//! The buggy variants, and the searches that are worth running.

use quorum_common::faults::stalling;
use quorum_kernel::{Budget, Fault, Mutant, SearchPlan};

use super::{Config, FollowerReads, Store};

pub const VARIANTS: &[Mutant<Config>] = &[
    Mutant::new("changes-before-commit", "leader-completeness", TWO_CHANGES, |config| {
        config.log.bugs.changes_before_commit = true;
    }),
    Mutant::new("overlapping-changes", "leader-completeness", LONELY_LEADER, |config| {
        config.log.bugs.overlapping_changes = true;
    }),
    Mutant::new("prevote-reply-has-own-term", "stable-leader", OLD_TERM, |config| {
        config.log.bugs.prevote_reply_has_own_term = true;
    }),
    Mutant::new("snapshot-forgets-clients", "linearizable", LOST_REPLY, |config| {
        config.snapshot_forgets_clients = true
    }),
    Mutant::new("repeats-changes", "changes-once", LATE_COPY, |config| config.log.bugs.repeats_changes = true),
    Mutant::new("waits-for-old-entries", "leader-completeness", NOTHING_INHERITED, |config| {
        config.log.bugs.waits_for_old_entries = true;
    }),
    Mutant::new("follower-reads", "linearizable", BEHIND, |config| config.follower_reads = FollowerReads::Always),
    Mutant::new("idle-follower-reads", "linearizable", BEHIND, |config| config.follower_reads = FollowerReads::IfIdle),
    Mutant::new("installs-any-snapshot", "leader-completeness", LATE_SNAPSHOT, |config| {
        (config.log.bugs.installs_old_snapshots, config.log.bugs.snapshot_ends_log) = (true, true);
    }),
    Mutant::new("snapshot-ends-log", "leader-completeness", LATE_SNAPSHOT, |config| {
        config.log.bugs.snapshot_ends_log = true;
    }),
    Mutant::new("one-follower-is-enough", "stable-leader", LAST_FOLLOWER, |config| {
        config.log.bugs.one_follower_is_enough = true;
    }),
    Mutant::new("skips-confirmation", "linearizable", REPLACED_LEADER, |config| {
        config.log.raft.bugs.skips_confirmation = true;
    }),
    Mutant::new("reads-before-commit", "linearizable", NEW_LEADER, |config| {
        config.log.raft.bugs.reads_before_commit = true;
    }),
    Mutant::new("executes-retries", "linearizable", LOST_REPLY, |config| {
        config.empty = Store::without_sessions();
    }),
    Mutant::new("snapshot-forgets-voters", "election-safety", GROWN_WITH_SNAPSHOTS, |config| {
        config.log.bugs.snapshot_forgets_voters = true;
    }),
    Mutant::new("snapshot-forgets-last-entry", "leader-completeness", ALL_IN_SNAPSHOT, |config| {
        config.log.bugs.snapshot_forgets_last_entry = true;
    }),
    Mutant::new("snapshot-in-two-writes", "linearizable", HALF_SAVED, |config| {
        config.log.bugs.index_before_apply = true;
    }),
    Mutant::new("uses-applied-voters", "election-safety", GROWN, |config| {
        config.log.raft.bugs.uses_applied_voters = true;
    }),
    Mutant::new("swaps-at-once", "leader-completeness", SWAP, |config| {
        config.log.bugs.swaps_at_once = true;
    }),
    Mutant::new("no-heartbeats", "stable-leader", IDLE, |config| config.log.bugs.no_heartbeats = true),
    stalling("never-sends-snapshot", SHORT_LOGS, |config| {
        config.log.bugs.never_sends_snapshot = true;
    }),
    stalling("never-retries", TWO_CLIENTS, |config| config.never_retries = true),
    Mutant::new("reuses-numbers", "linearizable", RESTARTED_CLIENT, |config| config.reuses_numbers = true),
    stalling("leaves-early", TWO_VOTERS, |config| config.log.bugs.leaves_early = true),
    Mutant::new("renumbers-retries", "linearizable", LOST_REPLY, |config| config.renumbers_retries = true),
    Mutant::new("sends-ahead", "linearizable", READ_AND_WRITE, |config| config.sends_ahead = true),
];

const fn fires(times: u8) -> Budget {
    Budget::NONE.with(Fault::Fire, times)
}

/// The leader of two voters adds a third. One timer expires and one node crashes, at any moment.
pub const WITHIN_FAULT_MODEL: SearchPlan = SearchPlan {
    options: &[("voters", 2), ("snapshot-every", 1)],
    requests: &["c1 add n3"],
    budget: fires(1).with(Fault::Crash, 1),
    start: "fire n1 election; settle",
    ..SearchPlan::NEW
};

/// A server loses its disk, and votes a second time.
pub const OUTSIDE_FAULT_MODEL: SearchPlan = SearchPlan {
    options: &[("pre-vote", 0)],
    budget: fires(1).with(Fault::Wipe, 1),
    start: "cut n1|n3; fire n1 election; settle",
    ..SearchPlan::NEW
};

/// Two leaders start from the same four voters. One adds n5, and the other removes n1.
const TWO_CHANGES: SearchPlan = SearchPlan {
    servers: 5,
    clients: 2,
    options: &[("voters", 4), ("pre-vote", 0), ("check-quorum", 0)],
    budget: fires(2),
    start: "
        # Only n5 gets n1's change.
        fire n1 election; settle; cut n1|n2; cut n1|n3; cut n1|n4; invoke c1 add n5; settle; crash c1; crash n1
        # n2 wins term 2, but only n3 gets its entries.
        fire n2 election; deliver n2>n4 RequestVote#1; deliver n4>n2 Vote#1; cut n2|n4; settle
        invoke c2 remove n1; settle; fire c2 retry; settle
        crash n2; crash n3; heal n1|n4; restart n1
    ",
    ..SearchPlan::NEW
};

/// The same, but n2 knows that its whole log is committed when it wins.
const NOTHING_INHERITED: SearchPlan = SearchPlan {
    start: "
        fire n1 election; settle; fire n1 heartbeat; settle
        cut n1|n2; cut n1|n3; cut n1|n4; invoke c1 add n5; settle; crash c1; crash n1
        fire n2 election; deliver n2>n4 RequestVote#1; deliver n4>n2 Vote#1; cut n2|n4; settle
        invoke c2 remove n1; settle; fire c2 retry; settle
        crash n2; crash n3; heal n1|n4; restart n1
    ",
    ..TWO_CHANGES
};

/// The leader is cut off, and gets two requests that leave it as the only voter.
const LONELY_LEADER: SearchPlan = SearchPlan {
    options: PLAIN_ELECTIONS,
    requests: &["c1 remove n2", "c2 remove n3"],
    budget: fires(1),
    start: "fire n1 election; settle; cut n1|n2; cut n1|n3",
    ..SearchPlan::NEW
};

/// n3 has missed a term and its entries. Now one server can crash, and it stays down.
const OLD_TERM: SearchPlan = SearchPlan {
    budget: Budget::NONE.with(Fault::Crash, 1),
    start: "isolate n3; fire n1 election; settle; rejoin n3",
    property: Some("stable-leader"),
    ..SearchPlan::NEW
};

/// An append is in the only server's snapshot, but its reply was lost, and the server has restarted.
const LOST_REPLY: SearchPlan = SearchPlan {
    servers: 1,
    options: &[("snapshot-every", 1)],
    requests: &["c2 get x"],
    budget: fires(2),
    start: "fire n1 election; invoke c1 append x a; deliver c1>n1 Request#1; drop n1>c1 Reply#1; crash n1; restart n1",
    ..SearchPlan::NEW
};

/// The only voter has added a learner, and a copy of that request is still on its way.
const LATE_COPY: SearchPlan = SearchPlan {
    servers: 2,
    options: &[("voters", 1)],
    requests: &["c1 remove n2"],
    start: "fire n1 election; invoke c1 add-learner n2; duplicate c1>n1 Request#1; deliver c1>n1 Request#1",
    ..SearchPlan::NEW
};

/// n2 has missed a write that's confirmed.
const BEHIND: SearchPlan = SearchPlan {
    clients: 2,
    requests: &["c2 get x"],
    budget: fires(1),
    start: "fire n1 election; settle; fire n1 heartbeat; settle; cut n1|n2; invoke c1 put x 1; settle",
    ..SearchPlan::NEW
};

/// n3 has confirmed an entry that only n1 has too. A snapshot that ends before it is still on its way.
const LATE_SNAPSHOT: SearchPlan = SearchPlan {
    clients: 2,
    options: &[("pre-vote", 0), ("check-quorum", 0), ("snapshot-every", 2), ("kept-entries", 0)],
    budget: fires(1),
    start: "
        fire n1 election; settle; invoke c1 put x 1; deliver c1>n1 Request#1; invoke c2 put x 2; deliver c2>n1 Request#1
        deliver n1>n2 AppendEntries#2; deliver n2>n1 AppendResponse#2; cut n1|n2
        fire n1 heartbeat; deliver n1>n3 AppendEntries#4; deliver n3>n1 AppendResponse#2
        deliver n1>n3 AppendEntries#2; deliver n1>n3 AppendEntries#3; deliver n3>n1 AppendResponse#4; crash n1
    ",
    ..SearchPlan::NEW
};

/// The leader of four voters only reaches n2, which keeps the other two from electing another one.
const LAST_FOLLOWER: SearchPlan = SearchPlan {
    servers: 4,
    options: &[("voters", 4)],
    start: "fire n1 election; settle; cut n1|n3; cut n1|n4",
    property: Some("stable-leader"),
    ..SearchPlan::NEW
};

/// Without PreVote and CheckQuorum, one timer is enough for an election.
const PLAIN_ELECTIONS: &[(&str, u32)] = &[("pre-vote", 0), ("check-quorum", 0)];
/// The same, and a server saves a snapshot after each entry.
const EAGER_SNAPSHOTS: &[(&str, u32)] = &[("pre-vote", 0), ("check-quorum", 0), ("snapshot-every", 1)];

/// n2 has replaced n1, which doesn't know that, and has confirmed a write.
const REPLACED_LEADER: SearchPlan = SearchPlan {
    clients: 2,
    options: PLAIN_ELECTIONS,
    requests: &["c2 get x"],
    start: "
        fire n1 election; settle; cut n1|n2; cut n1|n3; cut c1|n1; fire n2 election; settle
        invoke c1 put x 1; fire c1 retry; settle
    ",
    ..SearchPlan::NEW
};

/// n1 has confirmed a write, and has crashed before it could tell its followers.
const NEW_LEADER: SearchPlan = SearchPlan {
    options: PLAIN_ELECTIONS,
    requests: &["c1 get x"],
    budget: fires(2),
    start: "fire n1 election; settle; invoke c1 put x 1; settle; crash n1",
    ..SearchPlan::NEW
};

/// n1 was the only voter, and has added two more. It has just restarted, and is cut off from them.
const GROWN: SearchPlan = SearchPlan {
    clients: 1,
    options: &[("voters", 1), ("pre-vote", 0), ("check-quorum", 0)],
    budget: fires(2),
    start: "
        fire n1 election; invoke c1 add n2; settle; invoke c1 add n3; settle; fire n1 heartbeat; settle
        crash n1; restart n1; cut n1|n2; cut n1|n3
    ",
    property: Some("election-safety"),
    ..SearchPlan::NEW
};

/// The same, but both changes are in n1's snapshot.
const GROWN_WITH_SNAPSHOTS: SearchPlan =
    SearchPlan { options: &[("voters", 1), ("pre-vote", 0), ("check-quorum", 0), ("snapshot-every", 1)], ..GROWN };

/// n2's snapshot has replaced its whole log, and n3 has no entries.
const ALL_IN_SNAPSHOT: SearchPlan = SearchPlan {
    options: EAGER_SNAPSHOTS,
    budget: fires(2),
    start: "cut n1|n3; fire n1 election; settle; fire n1 heartbeat; settle",
    ..SearchPlan::NEW
};

/// n1 has confirmed a write, and has crashed. n2 has applied that write, and has crashed after one write to its disk.
const HALF_SAVED: SearchPlan = SearchPlan {
    options: EAGER_SNAPSHOTS,
    requests: &["c1 get x"],
    budget: fires(1),
    start: "
        fire n1 election; settle; invoke c1 put x 1; settle; cut n1|n3; fire n1 heartbeat; crash n1
        crash after 4 of deliver n1>n2 AppendEntries#3; restart n2; fire n2 election; settle
    ",
    ..SearchPlan::NEW
};

/// n1 only reaches n4, and has been asked to swap n3 for it.
const SWAP: SearchPlan = SearchPlan {
    servers: 4,
    clients: 1,
    options: PLAIN_ELECTIONS,
    budget: fires(1),
    start: "fire n1 election; settle; cut n1|n2; cut n1|n3; invoke c1 replace n3 n4; settle",
    ..SearchPlan::NEW
};

/// Nothing fails, and no client sends a request.
const IDLE: SearchPlan = SearchPlan { property: Some("stable-leader"), ..SearchPlan::NEW };

/// The cluster in which a sweep looks for requests that get no answer.
const TWO_CLIENTS: SearchPlan = SearchPlan { clients: 2, ..SearchPlan::NEW };

/// A follower that misses a few entries already needs a snapshot.
const SHORT_LOGS: SearchPlan = SearchPlan { options: &[("snapshot-every", 1), ("kept-entries", 0)], ..TWO_CLIENTS };

/// If only the leader has the entry that removes it, the other voter can't win an election.
const TWO_VOTERS: SearchPlan = SearchPlan { servers: 2, ..TWO_CLIENTS };

/// c1 has written a value, has restarted, and has written another one.
const RESTARTED_CLIENT: SearchPlan = SearchPlan {
    servers: 1,
    requests: &["c2 get x"],
    start: "fire n1 election; invoke c1 put x 1; settle; crash c1; restart c1; invoke c1 put x 2; settle",
    ..SearchPlan::NEW
};

/// c1 has been asked to read a value, and then to change it.
const READ_AND_WRITE: SearchPlan = SearchPlan {
    servers: 1,
    clients: 1,
    start: "fire n1 election; invoke c1 get x; invoke c1 put x 1",
    ..SearchPlan::NEW
};
