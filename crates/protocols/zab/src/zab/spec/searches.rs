//! Searches worth running, each with its faults and the run that leads to its starting point.

use quorum_kernel::{Budget, Fault, Method, SearchPlan};

/// The correct protocol within its fault model: n3 is primary of epoch 1 and gets a request, and one server can crash
/// at any point, even in the middle of a step.
pub const WITHIN_FAULT_MODEL: SearchPlan = SearchPlan {
    clients: 1,
    requests: &["c1 put x 1"],
    budget: Budget::NONE.with(Fault::Crash, 1),
    start: "settle",
    ..SearchPlan::NEW
};

/// Just outside the fault model: a server that lost its disk accepts the same epoch from a second leader.
pub const OUTSIDE_FAULT_MODEL: SearchPlan = SearchPlan {
    clients: 1,
    budget: Budget::NONE.with(Fault::Fire, 2).with(Fault::Wipe, 1),
    start: "
        # n1 and n3 accept epoch 1 without n2. Then n3, the primary, crashes.
        crash n2; settle; fire n1 decide; fire n3 decide; settle
        crash n3; restart n2; settle
    ",
    method: Method::DepthFirst { depth: 24 },
    ..SearchPlan::NEW
};

/// One more request, without any faults. The faults have already happened in the run that leads to the starting point.
const SECOND_REQUEST: SearchPlan =
    SearchPlan { clients: 2, requests: &["c2 put x 2"], property: Some("primary-integrity"), ..SearchPlan::NEW };

/// The same, but two servers still have to finish their election.
const ELECTION_AND_REQUEST: SearchPlan = SearchPlan { budget: Budget::NONE.with(Fault::Fire, 2), ..SECOND_REQUEST };

/// Two servers finish their election, and the winner lacks a delivered transaction.
const ELECTION: SearchPlan = SearchPlan { requests: &[], property: Some("durability"), ..ELECTION_AND_REQUEST };

/// n3 is elected because of its number, steps down because the others are ahead, and is elected again.
pub const ID_FIRST: SearchPlan = SearchPlan {
    clients: 1,
    start: "
        # n1 and n2 have a transaction that n3 has missed. All of them restart.
        settle; crash n3; settle; fire n1 decide; fire n2 decide; settle
        invoke c1 put x 1; settle
        crash n1; crash n2; restart n1; restart n2; restart n3
    ",
    property: Some("active-leader"),
    ..SearchPlan::NEW
};

/// n1 votes for n3 because of its longer history, but that history is from an earlier epoch than n1's.
pub const IGNORES_EPOCH: SearchPlan = SearchPlan {
    requests: &[],
    start: "
        # n3, the primary, writes 1.1 to disk, but its proposals are lost.
        settle; invoke c1 put x 1; deliver c1>n1 Request#1; deliver n1>c1 Reply#1; deliver c1>n3 Request#1
        drop n3>n1 Proposal#1; drop n3>n2 Proposal#1; crash n3; crash c1
        # n2 becomes primary of epoch 2, and its proposal is lost too.
        settle; fire n1 decide; fire n2 decide; settle
        invoke c2 put x 2; deliver c2>n1 Request#1; deliver n1>c2 Reply#1; deliver c2>n2 Request#1
        drop n2>n1 Proposal#1; crash n2; restart n3; settle
    ",
    ..ELECTION_AND_REQUEST
};

/// n3 has delivered a transaction too early, and n1 and n2 have never seen it.
pub const ACTIVE_TOO_EARLY: SearchPlan = SearchPlan {
    start: "
        # Only n3 has 1.1. It's elected again, together with n1.
        settle; invoke c1 put x 1; deliver c1>n1 Request#1; deliver n1>c1 Reply#1; deliver c1>n3 Request#1
        drop n3>n1 Proposal#1; drop n3>n2 Proposal#1; crash n2
        settle; fire n1 decide; fire n3 decide
        # n1 accepts epoch 2, but n3 crashes before n1 gets its history.
        deliver n1>n3 FollowerInfo#2; deliver n3>n1 LeaderInfo#2; deliver n1>n3 AckEpoch#2
        drop n3>n1 Diff#2; crash n3; restart n2; settle
    ",
    ..ELECTION_AND_REQUEST
};

/// n2 gets the second transaction without the first.
pub const SKIPS_SYNCHRONIZATION: SearchPlan = SearchPlan {
    clients: 1,
    requests: &["c1 put x 2"],
    start: "settle; crash n2; invoke c1 put x 1; settle; restart n2; settle",
    ..SearchPlan::NEW
};

/// All servers have forgotten epoch 1.
pub const EPOCH_NOT_FORCED: SearchPlan =
    SearchPlan { start: "settle; crash n1; crash n2; crash n3; restart n1; restart n2; restart n3", ..SearchPlan::NEW };

/// n1's history counts as more recent than n2's, but it's empty.
pub const EPOCH_BEFORE_HISTORY: SearchPlan = SearchPlan {
    start: "
        # n2 and n3 deliver 1.1 without n1.
        settle; crash n1; invoke c1 put x 1; settle; fire c1 retry; settle
        # n1 follows n3 in epoch 2, and crashes between its two writes.
        crash n2; restart n1; settle; fire n1 decide; fire n3 decide
        deliver n1>n3 FollowerInfo#2; deliver n3>n1 LeaderInfo#2; deliver n1>n3 AckEpoch#2
        deliver n3>n1 Diff#2; crash after 3 of deliver n3>n1 NewLeader#2
        crash n3; restart n1; restart n2; settle
    ",
    ..ELECTION_AND_REQUEST
};

/// n1 has delivered a transaction that n2 and n3 have never seen.
pub const DELIVERS_PROPOSALS: SearchPlan = SearchPlan {
    start: "
        # n3 proposes 1.1 to n1, and crashes before it writes it to its own disk. Then n1 crashes too.
        settle; invoke c1 put x 1; deliver c1>n1 Request#1; deliver n1>c1 Reply#1
        crash after 3 of deliver c1>n3 Request#1; drop n3>n2 Proposal#1; deliver n3>n1 Proposal#1; crash n1
        restart n3; settle; fire n2 decide; fire n3 decide; settle
    ",
    ..SECOND_REQUEST
};

/// n3 has delivered a transaction that no follower has saved.
pub const COMMITS_TOO_EARLY: SearchPlan = SearchPlan {
    start: "
        settle; invoke c1 put x 1; deliver c1>n1 Request#1; deliver n1>c1 Reply#1; deliver c1>n3 Request#1
        fire n3 ping; drop n3>n1 Proposal#1; drop n3>n2 Proposal#1; crash n3; settle
    ",
    ..ELECTION
};

/// n3 has delivered a transaction because n1 acknowledged it, but it never reached n1's disk.
pub const ACKS_BEFORE_SAVING: SearchPlan = SearchPlan {
    start: "
        # Only n3 has 1.1. It's elected again, and n1 takes over its history.
        settle; invoke c1 put x 1; deliver c1>n1 Request#1; deliver n1>c1 Reply#1; deliver c1>n3 Request#1
        drop n3>n1 Proposal#1; drop n3>n2 Proposal#1; crash n2
        settle; fire n1 decide; fire n3 decide; settle
        crash n1; crash n3; restart n1; restart n2; settle
    ",
    ..ELECTION
};

/// n1 has promised a later epoch than n2, but its history is empty.
pub const COMPARES_PROMISES: SearchPlan = SearchPlan {
    start: "
        # n2 and n3 deliver 1.1 without n1.
        settle; crash n1; invoke c1 put x 1; settle; fire c1 retry; settle
        # n1 accepts epoch 2, but n3 crashes before it sends its history.
        crash n2; restart n1; settle; fire n1 decide; fire n3 decide
        deliver n1>n3 FollowerInfo#2; deliver n3>n1 LeaderInfo#2
        crash n3; restart n2; settle
    ",
    ..ELECTION
};

/// n3 has two transactions that were never committed, and n1 has a later one that was.
pub const fn two_histories(property: &'static str) -> SearchPlan {
    let start = "
        # All servers have the first transaction, and only n3 has the next two.
        settle; invoke c1 put x 1; settle
        invoke c1 put y 1; deliver c1>n3 Request#2
        invoke c2 put y 2; deliver c2>n1 Request#1; deliver n1>c2 Reply#1; deliver c2>n3 Request#1
        drop n3>n1 Proposal#2; drop n3>n2 Proposal#2; crash n3
        # n1 and n2 deliver another one. Then n3 takes n2's place.
        settle; fire n1 decide; fire n2 decide; settle; invoke c3 put z 1; settle
        crash n2; restart n3; settle
    ";
    SearchPlan { clients: 3, start, property: Some(property), ..ELECTION }
}

/// n2 has picked its epoch without knowing n3's, so n3's uncommitted transaction beats n2's committed one.
pub const UNSEEN_EPOCH: SearchPlan = SearchPlan {
    start: "
        settle; invoke c1 put x 1; deliver c1>n1 Request#1; deliver n1>c1 Reply#1; deliver c1>n3 Request#1
        drop n3>n1 Proposal#1; drop n3>n2 Proposal#1; crash n3
        settle; fire n1 decide; fire n2 decide; settle; invoke c2 put x 2; settle
        crash n2; restart n3; settle
    ",
    ..ELECTION
};

/// n4 and n5 both pick epoch 1, and n2 promises it to both. Delayed votes lead n2 and n3 from one leader to the other.
pub const REPEATED_PROMISE: SearchPlan = SearchPlan {
    servers: 5,
    start: "
        # n1, n3 and n4 elect n4, which picks epoch 1. Their votes to n2 are delayed.
        pause n2; crash n5
        drop n5>n1 Notification#1; drop n5>n2 Notification#1; drop n5>n3 Notification#1; drop n5>n4 Notification#1
        settle; fire n4 decide; fire n4 patience; settle; fire n1 decide; fire n3 decide; fire n4 decide
        deliver n1>n4 FollowerInfo#1; deliver n3>n4 FollowerInfo#1
        crash n1; drop n1>n2 Notification#1; pause n3; settle
        # n1, n2 and n5 elect n5, which picks epoch 1 too. Both promise it, and n1 syncs with n5.
        pause n4; restart n1; restart n5; settle
        resume n2; disconnect n1>n2; disconnect n5>n2
        deliver n5>n2 Notification#2; deliver n1>n2 Notification#6; deliver n1>n2 Notification#7; fire n2 decide
        pause n2; settle; fire n5 decide; fire n1 decide; settle
        resume n2; deliver n3>n2 Notification#1; deliver n5>n2 LeaderInfo#1; deliver n2>n5 AckEpoch#1
        fire n2 patience; pause n2; settle
        # n2 gets the old votes, and promises epoch 1 again. With n3's promise, n4 becomes primary.
        resume n2; deliver n4>n2 Notification#1; deliver n4>n2 Notification#2
        deliver n3>n2 Notification#2; deliver n3>n2 Notification#3; fire n2 decide
        resume n4; settle; resume n3; deliver n4>n3 LeaderInfo#1; deliver n3>n4 AckEpoch#1; pause n3; settle
        resume n3; deliver n4>n3 Diff#1; deliver n4>n3 NewLeader#1; deliver n3>n4 Ack#1
        # n3 gives up on n4, and hears that a quorum follows n5.
        disconnect n1>n3; fire n3 patience; deliver n3>n1 Notification#4; deliver n3>n5 Notification#4
        deliver n1>n3 Notification#6; deliver n1>n3 Notification#7; deliver n1>n3 Notification#8
        deliver n5>n3 Notification#2; deliver n5>n3 Notification#3
        deliver n2>n3 Notification#2; deliver n2>n3 Notification#3
        deliver n3>n5 Notification#5; deliver n3>n5 FollowerInfo#1
    ",
    property: Some("one-primary"),
    ..SearchPlan::NEW
};

/// n3 is elected because of its number, although it lacks a delivered transaction.
pub const WINNER_IS_BEHIND: SearchPlan = SearchPlan {
    start: "settle; crash n3; settle; fire n1 decide; fire n2 decide; settle
            invoke c1 put x 1; settle; crash n2; restart n3; settle",
    ..ELECTION
};

/// n3 has delivered a transaction because n1 acknowledged it. Then both crash.
pub const UNSAVED_PROPOSAL: SearchPlan = SearchPlan {
    start: "settle; crash n2; invoke c1 put x 1; settle; crash n1; crash n3; restart n1; restart n2; settle",
    ..ELECTION
};

/// The first election's votes can be lost with their connections.
pub const LOST_VOTES: SearchPlan =
    SearchPlan { budget: Budget::NONE.with(Fault::Drop, 3), property: Some("active-leader"), ..SearchPlan::NEW };

/// n2 and n3 both wait for a follower, and n1 follows neither, because neither has a quorum.
pub const TWO_WINNERS: SearchPlan = SearchPlan {
    start: "
        # n2 wins with n1's vote, but n1 restarts before it follows. Then the same happens to n3.
        settle; crash n3; settle; fire n2 decide; crash n1; restart n1
        restart n3; settle; fire n3 decide; crash n1; restart n1
    ",
    property: Some("active-leader"),
    ..SearchPlan::NEW
};

/// The cluster in which a sweep looks for requests that get no answer.
pub const TWO_CLIENTS: SearchPlan = SearchPlan { clients: 2, ..SearchPlan::NEW };
