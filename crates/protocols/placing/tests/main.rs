//! The standard tests, and each protocol's own.

mod hash_ring;

quorum_testing::standard_tests!(quorum_placing);
