//! The scripts in `src/two_phase_commit/testscripts/`.

use quorum_testing::scripted::golden;

use crate::two_phase_commit::harness::TwoPhaseCommitFormat;

#[test]
fn scripts() {
    golden::check::<TwoPhaseCommitFormat>("two_phase_commit/testscripts", 15, "servers=3 clients=1");
}
