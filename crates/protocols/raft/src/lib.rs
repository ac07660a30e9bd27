//! What a visitor sees first: Raft, which runs on the start page, and the remote calls of the first lesson.
//!
//! Fields and variants are named after the papers. They only have comments if there's more to say.
#![allow(missing_docs, reason = "a comment that repeats a name helps nobody")]

pub mod complete;
pub mod raft;
pub mod rpc;

quorum_common::family!("raft": raft::Raft, rpc::Rpc; boards: rpc::Rpc, raft::Raft);
