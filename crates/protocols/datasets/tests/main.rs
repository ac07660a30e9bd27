//! The standard tests, and each protocol's own.

mod file_system;
mod map_reduce;

use quorum_datasets::map_reduce::{Request, words::Words};
use quorum_testing::audit::{Audit, Planted};

fn audits() -> Vec<Audit> {
    vec![
        Audit {
            planted: &[
                ("fully-replicated", Planted::Script("4", "invoke c1 append a; 500; crash n3; 2000")),
                ("complete-reads", Planted::Variant("ignores-versions")),
            ],
            ..Audit::of::<quorum_datasets::file_system::Request>("file-system", 267_483)
        },
        Audit::of::<Request>("map-reduce", 149_023).and::<Words>(),
    ]
}

quorum_testing::standard_tests!(quorum_datasets, audits: audits);

quorum_testing::golden_tests! {
    file_system: quorum_datasets::file_system::FileSystem, 4, "4 clients=2";
    map_reduce: quorum_datasets::map_reduce::MapReduce, 4, "4 clients=1 maps=2 reduces=1";
}
