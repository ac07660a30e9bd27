//! The standard tests, and each protocol's own.

#[path = "../../testing/scripted/mod.rs"]
mod scripted;
mod two_phase_commit;

quorum_testing::standard_tests!(quorum_commitment);
