//! Searches, sweeps, the lesson check and grading, for protocols that are picked by their IDs.
//!
//! This work is generic, so it's compiled once per protocol. Each family does that in its own package, and hands out
//! its [`Jobs`] without their types.

mod jobs;
mod lessons;
mod sweep;

pub use jobs::Jobs;
pub use lessons::check_json;
pub use sweep::SweepJob;
