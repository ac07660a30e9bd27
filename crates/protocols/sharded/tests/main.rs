//! The standard tests, and each protocol's own. `redis` has an outside judge.

mod redis;
mod sharding;
mod spanner;

use quorum_testing::audit::{Audit, Planted};

fn audits() -> Vec<Audit> {
    vec![
        Audit {
            planted: &[(
                "settles",
                Planted::Script("3", "invoke c1 split kiwi; 500; crash n3; invoke c1 move apple n3; 3000"),
            )],
            ..Audit::of::<quorum_sharded::sharding::Request>("sharding", 765_650)
                .and::<quorum_common::machine::Command>()
        },
        Audit {
            planted: &[("releases-locks", Planted::Script("2", "invoke c1 transfer x 30; 70; crash n1; 5000"))],
            ..Audit::of::<quorum_sharded::spanner::Request>("spanner", 651_667)
        },
    ]
}

quorum_testing::standard_tests!(quorum_sharded, audits: audits);

quorum_testing::golden_tests! {
    sharding: quorum_sharded::sharding::Sharding, 5, "3 clients=2";
    spanner: quorum_sharded::spanner::Spanner, 5, "2 clients=2";
}
