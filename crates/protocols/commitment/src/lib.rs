//! Atomic commitment: all participants commit, or none.
//!
//! Fields and variants are named after the papers. They only have comments if there's more to say.
#![allow(missing_docs, reason = "a comment that repeats a name helps nobody")]

pub mod three_phase_commit;
pub mod two_phase_commit;

quorum_common::family!("commitment": two_phase_commit::TwoPhaseCommit, three_phase_commit::ThreePhaseCommit; boards: two_phase_commit::TwoPhaseCommit);
