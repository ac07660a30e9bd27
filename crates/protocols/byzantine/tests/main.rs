//! The standard tests, and PBFT's own.

mod golden;
mod pbft;

use quorum_testing::audit::{Audit, verbs};

fn audits() -> Vec<Audit> {
    vec![Audit {
        protocol: "pbft",
        requests: verbs::<quorum_common::machine::Command>(),
        states: 146_704,
        ..Audit::default()
    }]
}

quorum_testing::standard_tests!(quorum_byzantine, audits: audits, too_deep_for_sweeps: "quorum-2f-plus-1");
