//! The standard tests, and each protocol's own.

mod snapshot;
mod stream;

use quorum_testing::audit::{Audit, Planted};

fn audits() -> Vec<Audit> {
    vec![
        Audit {
            planted: &[("finishes", Planted::Script("", "crash c2; invoke c1 snapshot; 5000"))],
            ..Audit::of::<quorum_streams::snapshot::Request>("snapshot", 13_047)
        },
        Audit::of::<quorum_streams::stream::Order>("stream", 184_028),
    ]
}

quorum_testing::standard_tests!(quorum_streams, audits: audits);

quorum_testing::golden_tests! {
    snapshot: quorum_streams::snapshot::Snapshot, 3, "0 clients=2";
    stream: quorum_streams::stream::Stream, 4, "3 clients=2";
}
