//! The standard tests, and each protocol's own.

mod primary_backup;
mod quorum_store;

use quorum_testing::audit::{Audit, Planted, verbs};

const MISSED_WRITE: Planted =
    Planted::Script("r=1 w=1 read-repair=0 anti-entropy=0", "cut n1|n2; invoke c1 put x 1; 500; invoke c2 get x; 5000");

fn audits() -> Vec<Audit> {
    vec![
        Audit {
            protocol: "primary-backup",
            requests: verbs::<quorum_common::machine::Command>(),
            states: 43_681,
            ..Audit::default()
        },
        Audit {
            protocol: "quorum-store",
            requests: verbs::<quorum_replication::quorum_store::Request>(),
            planted: &[("linearizable", MISSED_WRITE), ("converges", MISSED_WRITE)],
            never_guaranteed: &["linearizable"],
            states: 16_978,
            ..Audit::default()
        },
    ]
}

quorum_testing::standard_tests!(quorum_replication, audits: audits);
