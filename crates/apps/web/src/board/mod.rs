//! The board: the only place that draws people, servers and letters.
//!
//! `level` fills it from a game's frame, and `timed` from the scene of a run with a clock. The other files are what both draw.

pub mod art;
mod drain;
mod envelope;
mod level;
mod lineup;
mod motion;
mod pictures;
mod seat;
mod shelf;
mod stakes;
mod timed;

pub use level::{Board, still};
pub use lineup::lineup;
pub use pictures::{PictureStage, has_own_drawing};
pub use stakes::{is_broken, shared_stakes};
pub use timed::{Floor, FloorProps, PlacedMove, Repair, first_phrase, letter_in_hand};
