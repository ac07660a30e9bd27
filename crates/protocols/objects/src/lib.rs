//! Replicated objects without a leader: a register and CRDTs.
//!
//! Fields and variants are named after the papers. They only have comments if there's more to say.
#![allow(missing_docs, reason = "a comment that repeats a name helps nobody")]

pub mod abd;
pub mod crdt;

quorum_common::family!("objects": abd::Abd, crdt::Crdt; boards: crdt::Crdt);
