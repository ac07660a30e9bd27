//! The standard tests, and each protocol's own.

mod raft;
mod rpc;

quorum_testing::standard_tests!(quorum_raft);
