//! Paxos for a single decision.
//!
//! Fields and variants are named after the papers. They only have comments if there's more to say.
#![allow(missing_docs, reason = "a comment that repeats a name helps nobody")]

pub mod paxos;

quorum_common::family!("paxos": paxos::Paxos; boards: paxos::Paxos);
