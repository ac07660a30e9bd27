//! The standard tests, and each protocol's own.

mod redis;

use quorum_testing::audit::{Audit, Planted, verbs};

fn audits() -> Vec<Audit> {
    vec![
        Audit {
            protocol: "redis-lock",
            requests: verbs::<quorum_locks::redis::Request>(),
            // Only the variant `check-then-set` reads the key.
            unreached: &["Get"],
            // See `a_new_disk_grants_a_held_lock_again`.
            rare: &[("redis-lock-limit-disk", "new-disk")],
            states: 388_188,
            ..Audit::default()
        },
        Audit {
            protocol: "redlock",
            requests: verbs::<quorum_locks::redis::Request>(),
            // Its masters have no replicas, and its clients don't renew the lock.
            unreached: &["Get", "Replicate", "Extend"],
            rare: &[("redlock-limit-disk", "new-disk")],
            planted: &[("exclusion", Planted::Variant("deletes-anyones"))],
            states: 6_614_764,
            ..Audit::default()
        },
    ]
}

quorum_testing::standard_tests!(quorum_locks, audits: audits);
