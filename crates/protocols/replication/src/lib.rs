//! Replication without consensus.
//!
//! Fields and variants are named after the papers. They only have comments if there's more to say.
#![allow(missing_docs, reason = "a comment that repeats a name helps nobody")]

pub mod primary_backup;
pub mod quorum_store;

quorum_common::family!("replication": primary_backup::PrimaryBackup, quorum_store::QuorumStore; boards: primary_backup::PrimaryBackup, quorum_store::QuorumStore);
