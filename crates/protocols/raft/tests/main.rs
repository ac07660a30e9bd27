//! The standard tests, and each protocol's own.

mod raft;
mod rpc;
#[path = "../../testing/scripted/mod.rs"]
mod scripted;

quorum_testing::standard_tests!(quorum_raft);
