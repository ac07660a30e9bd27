//! The searches for violations that are worth running.

use quorum_common::faults::fires;
use quorum_kernel::{Bounds, Fault, Method, SearchPlan, Timing};

use crate::raft::{DRIFT, Reads};

/// Two timers expire and one server crashes, at any moment. This is enough to break servers that forget something or
/// skip a check, and it's the search of the correct protocol.
pub const FIRES_AND_CRASH: SearchPlan = SearchPlan { budget: fires(2).with(Fault::Crash, 1), ..SearchPlan::NEW };

/// The same, but looking for a lost entry. A server that answers before it writes can lose more than its vote.
pub const LOST_ENTRY: SearchPlan = SearchPlan { property: Some("leader-completeness"), ..FIRES_AND_CRASH };

/// Just outside of the fault model: a server loses its disk and votes a second time.
pub const OUTSIDE_FAULT_MODEL: SearchPlan = SearchPlan { budget: fires(2).with(Fault::Wipe, 1), ..SearchPlan::NEW };

/// A search from the start can't reach figure 8, which takes five servers and about forty actions. So this one starts
/// at the figure's state (c).
pub const FIGURE_8: SearchPlan = SearchPlan {
    servers: 5,
    clients: 1,
    budget: fires(1),
    start: "
        # (a) n1 leads term 1, and copies an entry to n2 only.
        fire n1 election; settle
        isolate n3; isolate n4; isolate n5; invoke c1 put x 1; settle
        # (b) n1 is down. n5 leads term 2, and has another entry.
        crash n1; rejoin n3; rejoin n4; rejoin n5; fire n5 election; settle
        cut n5|n2; cut n5|n3; cut n5|n4; fire c1 retry; settle
        # (c) n5 is down. n1 leads term 3, and copies its entry from term 1 to n3 and n4.
        crash n5; heal n5|n2; heal n5|n3; heal n5|n4; restart n1; fire n1 election; fire n1 election; settle
        # n5 is back, and fails to win term 3.
        restart n5; fire n5 election; settle
    ",
    ..SearchPlan::NEW
};

/// Two clients write at the same time, and one of them can retry.
pub const TWO_WRITERS: SearchPlan = SearchPlan {
    requests: &["c1 put x 1", "c2 put x 2"],
    budget: fires(1),
    property: Some("state-machine-safety"),
    ..SearchPlan::NEW
};

/// n1 leads, and a client writes while another server starts an election.
pub const SECOND_ELECTION: SearchPlan =
    SearchPlan { requests: &["c1 put x 1"], budget: fires(1), start: "fire n1 election; settle", ..LOST_ENTRY };

/// The same, but looking for two different entries that are applied at one index.
pub const EARLY_ANSWER: SearchPlan = SearchPlan { property: Some("state-machine-safety"), ..SECOND_ELECTION };

/// The same as [`SECOND_ELECTION`], but n2's answer to a heartbeat is still on its way.
pub const UNANSWERED_HEARTBEAT: SearchPlan = SearchPlan {
    start: "fire n1 election; settle; cut n1|n3; fire n1 heartbeat; deliver n1>n2 AppendEntries#2",
    ..SECOND_ELECTION
};

/// n1 has committed an entry with n2's copy, and has crashed. An earlier heartbeat is still on its way to n2.
pub const LATE_HEARTBEAT: SearchPlan = SearchPlan {
    clients: 1,
    budget: fires(1),
    start: "
        fire n1 election; settle; cut n1|n3; fire n1 heartbeat; invoke c1 put x 1; deliver c1>n1 Request#1
        deliver n1>n2 AppendEntries#3; deliver n2>n1 AppendResponse#2; crash n1
    ",
    ..LOST_ENTRY
};

/// n1 and n3 are candidates in term 2. n2's vote from term 1 is still on its way to n1.
pub const OLD_VOTE: SearchPlan = SearchPlan {
    start: "cut n1|n3; fire n1 election; deliver n1>n2 RequestVote#1; fire n1 election; fire n3 election; fire n3 election",
    property: Some("election-safety"),
    ..SearchPlan::NEW
};

/// n1 and n5 are candidates in the same term. n1 only reaches n2, whose vote the network has duplicated.
pub const REPEATED_VOTE: SearchPlan = SearchPlan {
    servers: 5,
    start: "
        cut n1|n3; cut n1|n4; cut n1|n5; cut n2|n5; fire n1 election; fire n5 election
        deliver n1>n2 RequestVote#1; duplicate n2>n1 Vote#1
    ",
    property: Some("election-safety"),
    ..SearchPlan::NEW
};

/// Each server has voted for itself.
pub const SPLIT_VOTE: SearchPlan = SearchPlan {
    start: "fire n1 election; fire n2 election; fire n3 election; settle",
    property: Some("live-leader"),
    ..SearchPlan::NEW
};

/// n2's confirmation of index 3 is so late that n1 has another entry there.
pub const OLD_CONFIRMATION: SearchPlan = SearchPlan {
    servers: 5,
    clients: 2,
    budget: fires(1),
    start: "
        # In term 1, only n2 gets n1's entries 2 and 3.
        fire n1 election; settle; cut n1|n3; cut n1|n4; cut n1|n5; cut n2|n3
        invoke c1 put x 1; deliver c1>n1 Request#1; invoke c2 put x 2; deliver c2>n1 Request#1; crash c1; crash c2
        deliver n1>n2 AppendEntries#2; deliver n1>n2 AppendEntries#3; drop n2>n1 AppendResponse#2; cut n1>n2
        # n3 wins term 2, and its no-op replaces them on n1.
        fire n3 election; deliver n3>n4 RequestVote#1; deliver n3>n5 RequestVote#1; heal n1|n3
        deliver n4>n3 Vote#1; deliver n5>n3 Vote#1
        deliver n3>n1 AppendEntries#1; deliver n3>n4 AppendEntries#1; deliver n3>n5 AppendEntries#1; cut n1|n3
        # n1 wins term 3, and only n4 gets its no-op at index 3. Then n2's confirmation arrives.
        heal n1|n4; heal n1|n5; fire n1 election; deliver n1>n4 RequestVote#2; deliver n1>n5 RequestVote#2
        deliver n5>n1 Vote#2; cut n1|n5; deliver n4>n1 Vote#2; cut n3|n4; cut n4|n5; settle
    ",
    ..LOST_ENTRY
};

/// n1 has an entry from term 1 at index 2, where the other servers have committed one from term 2.
pub const LEFTOVER_ENTRY: SearchPlan = SearchPlan {
    clients: 1,
    budget: fires(2),
    start: "fire n1 election; settle; cut n1|n2; cut n1|n3; invoke c1 put x 1; settle; crash n1
        fire n2 election; settle; restart n1; heal n1|n2; heal n1|n3",
    ..SearchPlan::NEW
};

/// n2 has replaced n1, which doesn't know that yet. Both clients ask n1 first.
pub const REPLACED_LEADER: SearchPlan = SearchPlan {
    options: &[("reads", Reads::ReadIndex as u32)],
    requests: &["c1 put x 1", "c2 get x"],
    budget: fires(1),
    start: "fire n1 election; settle; cut n1|n2; cut n1|n3; fire n2 election; settle",
    ..SearchPlan::NEW
};

/// The same, but n3's answer to one of n1's heartbeats is still on its way.
pub const LATE_ANSWER: SearchPlan = SearchPlan {
    start: "fire n1 election; settle; cut n1|n2; fire n1 heartbeat; deliver n1>n3 AppendEntries#2; cut n1>n3
        fire n2 election; deliver n2>n3 RequestVote#1; deliver n3>n2 Vote#1
        deliver n2>n3 AppendEntries#1; deliver n3>n2 AppendResponse#1",
    ..REPLACED_LEADER
};

/// n1 has committed a write, and has crashed before it could tell its followers.
pub const NEW_LEADER: SearchPlan = SearchPlan {
    requests: &["c1 get x"],
    budget: fires(2),
    start: "fire n1 election; settle; invoke c1 put x 1; settle; crash n1",
    ..REPLACED_LEADER
};

/// Clocks drift as much as leases allow, and three timers expire: two election timers and a promise. Every tick and
/// every clock multiplies the states, so this search uses random walks.
pub const DRIFTING_CLOCKS: SearchPlan = SearchPlan {
    options: &[("reads", Reads::Lease as u32), ("election-timeout", 5)],
    budget: fires(3),
    timing: Timing::Bounded(Bounds { drift: Some(DRIFT), delay: Some(0), pause: None }),
    method: Method::Walk { walks: 20_000, steps: 100 },
    ..SearchPlan::NEW
};

/// Votes only split again and again if messages take time, which they don't in the fair schedule of a search for states.
pub const TIMED_ELECTIONS: SearchPlan = SearchPlan { method: Method::Sweep { seeds: 2_000 }, ..SearchPlan::NEW };

/// The cluster in which a sweep looks for requests that get no answer.
pub const TWO_CLIENTS: SearchPlan = SearchPlan { clients: 2, ..TIMED_ELECTIONS };
