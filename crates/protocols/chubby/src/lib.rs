//! Multi-Paxos, and the Chubby lock service on top of it.
//!
//! Fields and variants are named after the papers. They only have comments if there's more to say.
#![allow(missing_docs, reason = "a comment that repeats a name helps nobody")]

pub mod chubby;
pub mod multi_paxos;

quorum_common::family!("chubby": multi_paxos::MultiPaxos, chubby::Chubby; boards: multi_paxos::MultiPaxos);
