//! The standard tests, and each protocol's own.

mod abd;
mod crdt;

use quorum_testing::audit::{Audit, Planted};

fn audits() -> Vec<Audit> {
    vec![
        Audit {
            // The search outside the fault model shows it.
            rare: &[("abd-limit-disk", "new-disk")],
            ..Audit::of::<quorum_objects::abd::Request>("abd", 591_567)
        },
        Audit {
            planted: &[
                ("same-updates-same-value", Planted::Variant("merges-by-union")),
                ("converges", Planted::Variant("skips-equal-vectors")),
            ],
            ..Audit::of::<quorum_objects::crdt::Request>("crdt", 9_983)
        },
    ]
}

quorum_testing::standard_tests!(quorum_objects, audits: audits);

quorum_testing::golden_tests! {
    abd: quorum_objects::abd::Abd, 4, "3 clients=3";
    crdt: quorum_objects::crdt::Crdt, 4, "0 clients=3 syncs=0";
}
