//! The standard tests, and each protocol's own.

mod orchestrator;

use quorum_testing::audit::Audit;

fn audits() -> Vec<Audit> {
    vec![Audit {
        // Its store runs the same Raft as `raft-complete`, whose search outside the fault model shows it.
        rare: &[("orchestrator-limit-disk", "new-disk")],
        ..Audit::of::<quorum_orchestrator::orchestrator::Request>("orchestrator", 311_848)
    }]
}

quorum_testing::standard_tests!(quorum_orchestrator, audits: audits, too_deep_for_sweeps: "lists-from-cache", "deletes-by-name");
