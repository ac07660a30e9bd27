//! The standard tests, and each protocol's own.

mod hash_ring;

use quorum_testing::audit::{Audit, Planted, verbs};

fn audits() -> Vec<Audit> {
    vec![Audit {
        protocol: "hash-ring",
        requests: [verbs::<quorum_placing::hash_ring::Request>(), verbs::<quorum_placing::hash_ring::Change>()]
            .concat(),
        planted: &[
            ("linearizable", Planted::Variant("drops-boundary")),
            (
                "only-what-must-move",
                Planted::Script(
                    "placement=1",
                    "invoke c1 put a 1; invoke c1 put b 1; invoke c1 put c 1; invoke c1 put d 1; invoke c1 join n6; 3000",
                ),
            ),
            ("changes-end", Planted::Script("", "crash n6; invoke c1 join n6; 5000")),
        ],
        states: 448_804,
        ..Audit::default()
    }]
}

quorum_testing::standard_tests!(quorum_placing, audits: audits);
