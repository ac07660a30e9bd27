//! The standard tests, and each protocol's own.

mod two_phase_commit;

quorum_testing::standard_tests!(quorum_commitment);
