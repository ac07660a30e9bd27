//! The standard tests, and each protocol's own.

mod abd;
mod crdt;
mod golden;

use quorum_testing::audit::{Audit, Planted, verbs};

fn audits() -> Vec<Audit> {
    vec![
        Audit {
            protocol: "abd",
            requests: verbs::<quorum_objects::abd::Request>(),
            // The search outside the fault model shows it.
            rare: &[("abd-limit-disk", "new-disk")],
            states: 591_567,
            ..Audit::default()
        },
        Audit {
            protocol: "crdt",
            requests: verbs::<quorum_objects::crdt::Request>(),
            planted: &[
                ("same-updates-same-value", Planted::Variant("merges-by-union")),
                ("converges", Planted::Variant("skips-equal-vectors")),
            ],
            states: 9_983,
            ..Audit::default()
        },
    ]
}

quorum_testing::standard_tests!(quorum_objects, audits: audits);
