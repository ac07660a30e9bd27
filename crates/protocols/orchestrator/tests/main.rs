//! The standard tests, and each protocol's own.

mod orchestrator;

use quorum_testing::audit::{Audit, verbs};

fn audits() -> Vec<Audit> {
    vec![Audit {
        protocol: "orchestrator",
        // Its store runs the same Raft as `raft-complete`, whose search outside the fault model shows it.
        rare: &[("orchestrator-limit-disk", "new-disk")],
        requests: verbs::<quorum_orchestrator::orchestrator::Request>(),
        states: 311_848,
        ..Audit::default()
    }]
}

quorum_testing::standard_tests!(quorum_orchestrator, audits: audits, too_deep_for_sweeps: "lists-from-cache", "deletes-by-name");
