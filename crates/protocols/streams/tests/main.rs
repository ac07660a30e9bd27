//! The standard tests, and each protocol's own.

mod golden;
mod snapshot;
mod stream;

use quorum_testing::audit::{Audit, Planted, verbs};

fn audits() -> Vec<Audit> {
    vec![
        Audit {
            protocol: "snapshot",
            requests: verbs::<quorum_streams::snapshot::Request>(),
            planted: &[("finishes", Planted::Script("", "crash c2; invoke c1 snapshot; 5000"))],
            states: 13_047,
            ..Audit::default()
        },
        Audit {
            protocol: "stream",
            requests: verbs::<quorum_streams::stream::Order>(),
            states: 184_028,
            ..Audit::default()
        },
    ]
}

quorum_testing::standard_tests!(quorum_streams, audits: audits);
