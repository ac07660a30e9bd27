//! The standard tests, and each protocol's own.

mod primary_backup;
mod quorum_store;

use quorum_testing::audit::{Audit, Planted};

const MISSED_WRITE: Planted =
    Planted::Script("r=1 w=1 read-repair=0 anti-entropy=0", "cut n1|n2; invoke c1 put x 1; 500; invoke c2 get x; 5000");

fn audits() -> Vec<Audit> {
    vec![
        Audit::of::<quorum_common::machine::Command>("primary-backup", 43_681),
        Audit {
            planted: &[("linearizable", MISSED_WRITE), ("converges", MISSED_WRITE)],
            never_guaranteed: &["linearizable"],
            ..Audit::of::<quorum_replication::quorum_store::Request>("quorum-store", 16_978)
        },
    ]
}

quorum_testing::standard_tests!(quorum_replication, audits: audits);
