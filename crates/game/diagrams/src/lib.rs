//! A run on the board as a diagram: who sent what to whom, and what everybody holds.
//!
//! It doesn't use the space-time view, which needs the family's much larger engine and knows nothing of the board's ticks.

mod holdings;
mod sequence;
mod storyboard;

pub use holdings::{Held, Holdings};
pub use sequence::{Sequence, SequenceRow, formal_name};
pub use storyboard::Moment;
