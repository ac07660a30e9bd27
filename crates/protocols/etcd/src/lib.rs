//! The complete Raft, and etcd on top of it.
//!
//! Fields and variants are named after their sources. They only have comments if there's more to say.
#![allow(missing_docs, reason = "a comment that repeats a name helps nobody")]

pub mod etcd;
pub mod raft_complete;

quorum_common::family!("etcd": raft_complete::RaftComplete, etcd::Etcd; boards: raft_complete::RaftComplete);
