//! The scripts in `src/orchestrator/testscripts/`.

use quorum_testing::scripted::golden;

use crate::orchestrator::harness::OrchestratorFormat;

#[test]
fn scripts() {
    golden::check::<OrchestratorFormat>("orchestrator/testscripts", 5, "6 clients=1");
}
