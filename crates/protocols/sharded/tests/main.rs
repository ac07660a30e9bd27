//! The standard tests, and each protocol's own. `redis` has an outside judge.

mod golden;
mod redis;
mod sharding;
mod spanner;

use quorum_testing::audit::{Audit, Planted, verbs};

fn audits() -> Vec<Audit> {
    vec![
        Audit {
            protocol: "sharding",
            requests: [verbs::<quorum_sharded::sharding::Request>(), verbs::<quorum_common::machine::Command>()]
                .concat(),
            planted: &[(
                "settles",
                Planted::Script("3", "invoke c1 split kiwi; 500; crash n3; invoke c1 move apple n3; 3000"),
            )],
            states: 765_650,
            ..Audit::default()
        },
        Audit {
            protocol: "spanner",
            planted: &[("releases-locks", Planted::Script("2", "invoke c1 transfer x 30; 70; crash n1; 5000"))],
            requests: verbs::<quorum_sharded::spanner::Request>(),
            states: 651_667,
            ..Audit::default()
        },
    ]
}

quorum_testing::standard_tests!(quorum_sharded, audits: audits);
