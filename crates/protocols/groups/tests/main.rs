//! The standard tests, and each protocol's own.

mod causal_broadcast;
mod gossip;

use quorum_testing::audit::{Audit, Planted, verbs};

fn audits() -> Vec<Audit> {
    vec![
        Audit {
            protocol: "causal-broadcast",
            requests: verbs::<quorum_groups::causal_broadcast::Request>(),
            planted: &[("all-shown", Planted::Script("", "cut c1|c2; invoke c1 post Hi; 5000"))],
            states: 29_863,
            ..Audit::default()
        },
        Audit {
            protocol: "gossip",
            requests: verbs::<quorum_groups::gossip::Request>(),
            states: 19_736,
            ..Audit::default()
        },
    ]
}

quorum_testing::standard_tests!(quorum_groups, audits: audits);
