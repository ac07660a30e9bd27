//! The standard tests, and each protocol's own.

mod causal_broadcast;
mod gossip;

use quorum_testing::audit::{Audit, Planted};

fn audits() -> Vec<Audit> {
    vec![
        Audit {
            planted: &[("all-shown", Planted::Script("", "cut c1|c2; invoke c1 post Hi; 5000"))],
            ..Audit::of::<quorum_groups::causal_broadcast::Request>("causal-broadcast", 29_863)
        },
        Audit::of::<quorum_groups::gossip::Request>("gossip", 19_736),
    ]
}

quorum_testing::standard_tests!(quorum_groups, audits: audits);
