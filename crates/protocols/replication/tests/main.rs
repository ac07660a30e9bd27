//! The standard tests, and each protocol's own.

mod primary_backup;
mod quorum_store;
#[path = "../../testing/scripted/mod.rs"]
mod scripted;

quorum_testing::standard_tests!(quorum_replication);
