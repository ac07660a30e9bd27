//! The standard tests, and each protocol's own.

mod paxos;

quorum_testing::standard_tests!(quorum_paxos);
