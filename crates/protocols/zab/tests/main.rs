//! The standard tests, and each protocol's own.

mod forgeries;
mod zab;
mod zookeeper;

use quorum_testing::audit::{Audit, Planted};

fn audits() -> Vec<Audit> {
    vec![
        Audit {
            // The search outside the fault model shows it.
            rare: &[("zab-limit-disk", "new-disk")],
            planted: &[
                ("integrity", Planted::Forged(forgeries::hide_broadcasts)),
                ("agreement", Planted::Variant("ignores-epoch")),
            ],
            ..Audit::of::<quorum_common::machine::Command>("zab", 109_302)
        },
        Audit {
            // Two are for Zab's own clients. The third is rare: see `only_fencing_stops_a_holder_whose_session_has_expired`.
            unreached: &["Request", "Reply", "Fenced"],
            // The search outside the fault model shows it.
            rare: &[("zookeeper-limit-disk", "new-disk")],
            planted: &[("write-order", Planted::Forged(forgeries::move_last_write_to_start))],
            ..Audit::of::<quorum_zab::zookeeper::Request>("zookeeper", 207_922).and::<quorum_zab::zookeeper::Op>()
        },
    ]
}

quorum_testing::standard_tests!(quorum_zab, audits: audits, too_deep_for_sweeps: "accepts-newer-client", "fences-only-writes", "trusts-event", "counts-repeated-promise", "looks-without-sync", "accepts-old-connection", "restarts-numbers");
