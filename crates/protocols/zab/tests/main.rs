//! The standard tests, and each protocol's own.

mod zab;

quorum_testing::standard_tests!(quorum_zab);
