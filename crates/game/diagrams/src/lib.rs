//! A run on the board as a diagram: who sent what to whom, and what everybody holds.

mod holdings;
mod sequence;
mod storyboard;

pub use holdings::{Held, Holdings};
pub use sequence::{Sequence, SequenceRow, formal_name};
pub use storyboard::Moment;
