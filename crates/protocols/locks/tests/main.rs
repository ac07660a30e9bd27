//! The standard tests, and each protocol's own.

mod redis;

quorum_testing::standard_tests!(quorum_locks);
