//! Searches, sweeps, the lesson check and grading, for protocols that are picked by their IDs.
//!
//! Each family compiles its protocols' side of this work in its own package, and hands it out as a
//! [`Searcher`](quorum_checker::Searcher). [`Jobs`] adds the lessons.

mod jobs;
mod lessons;

pub use jobs::Jobs;
pub use lessons::check_json;
