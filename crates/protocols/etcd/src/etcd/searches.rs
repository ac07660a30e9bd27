//! The buggy variants and the searches. With two servers, one runs etcd and one has the counter.

use quorum_kernel::{Budget, Fault, Mutant, SearchPlan};

use super::config::Config;

/// The first five were real. The others are tempting fixes for the first two.
pub const MUTANTS: &[Mutant<Config>] = &[
    Mutant::new("index-before-apply", "same-data", CRASH_WHILE_APPLYING, |config| {
        config.raft.bugs.index_before_apply = true
    }),
    Mutant::new("lock-skips-recheck", "lock-has-key", WAITER, |config| config.bugs.lock_skips_recheck = true),
    Mutant::new("compaction-drops-delete", "watch-order", COMPACTION, |config| {
        config.bugs.compaction_drops_delete = true
    }),
    Mutant::new("watch-rewinds", "watch-order", FAR_BEHIND, |config| config.bugs.watch_rewinds = true),
    // etcd's issue 15247.
    Mutant::new("stale-lessor", "lease-status", REPLACED, |config| config.bugs.stale_lessor = true),
    Mutant::new("flushes-together", "same-data", CRASH_WHILE_APPLYING, |config| {
        (config.raft.bugs.index_before_apply, config.raft.bugs.flushes_together) = (true, true);
    }),
    Mutant::new("trusts-own-lease", "lock-has-key", WAITER, |config| config.bugs.trusts_own_lease = true),
];

const ALONE: SearchPlan = SearchPlan { servers: 2, clients: 2, start: "fire n1 election; settle", ..SearchPlan::NEW };

/// Two clients increment the counter. Three timers expire, at any moment.
pub const CORRECT: SearchPlan =
    SearchPlan { requests: &["c1 increment", "c2 increment"], budget: Budget::NONE.with(Fault::Fire, 3), ..ALONE };

/// The only server loses its disk, and uses a revision again.
pub const WIPED: SearchPlan = SearchPlan {
    requests: &["c2 get x"],
    budget: Budget::NONE.with(Fault::Wipe, 1).with(Fault::Fire, 2),
    start: "fire n1 election; settle; invoke c1 put x 1; settle",
    ..ALONE
};

/// Two servers apply a write, and one of them crashes.
const CRASH_WHILE_APPLYING: SearchPlan = SearchPlan {
    servers: 3,
    clients: 1,
    requests: &["c1 put x 1"],
    budget: Budget::NONE.with(Fault::Fire, 1).with(Fault::Crash, 1),
    property: Some("same-data"),
    ..ALONE
};

/// c1 has the lock, and c2 waits for it.
const WAITER: SearchPlan = SearchPlan {
    requests: &["c1 unlock"],
    budget: Budget::NONE.with(Fault::Fire, 1),
    start: "fire n1 election; settle; invoke c1 lock; settle; invoke c2 lock; settle",
    ..ALONE
};

const COMPACTION: SearchPlan = SearchPlan {
    requests: &["c1 compact", "c1 put x 2", "c2 watch-from x 3"],
    start: "fire n1 election; settle; invoke c1 put x 1; invoke c1 delete x; settle",
    ..ALONE
};

/// c2 watches on n2, which has missed more entries than the leader keeps.
const FAR_BEHIND: SearchPlan = SearchPlan {
    servers: 4,
    budget: Budget::NONE.with(Fault::Fire, 1),
    start: "
        fire n1 election; settle; invoke c2 watch x; settle; invoke c1 put x 1; settle; fire n1 heartbeat; settle
        cut n1|n2; invoke c1 put y 1; invoke c1 put y 2; invoke c1 put y 3; invoke c1 put y 4; invoke c1 put y 5
        invoke c1 put y 6; settle; heal n1|n2
    ",
    ..ALONE
};

/// c1 has a lease, and still talks to n1, which doesn't know that n2 has replaced it.
const REPLACED: SearchPlan = SearchPlan {
    servers: 4,
    budget: Budget::NONE.with(Fault::Fire, 2),
    start: "
        fire n1 election; settle; invoke c1 put-leased x 1; settle; cut n1|n2; cut n1|n3
        fire n2 leader-lease; fire n3 leader-lease; fire n2 election; settle
    ",
    ..ALONE
};
