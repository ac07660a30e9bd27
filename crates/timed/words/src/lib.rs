//! Says in words what happens in a run with a clock.

mod solution;
pub mod stage_words;

pub use solution::PlayedSolution;
