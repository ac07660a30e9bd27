//! The standard tests, and each protocol's own.

mod hash_ring;

use quorum_testing::audit::{Audit, Planted};

fn audits() -> Vec<Audit> {
    vec![Audit {
        // It gives up the guarantees on purpose. `dead_nodes.rs` tests it.
        unreached: &["force-leave"],
        never_guaranteed: &["fair-shares"],
        planted: &[("fair-shares", Planted::Script("virtual-nodes=1", "invoke c1 join n6; 3000"))],
        ..Audit::of::<quorum_placing::hash_ring::Request>("hash-ring", 448_804)
            .and::<quorum_placing::hash_ring::Change>()
    }]
}

quorum_testing::standard_tests!(quorum_placing, audits: audits, too_deep_for_sweeps: "reuses-versions");
