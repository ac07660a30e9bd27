//! The only place that draws people, servers and letters. `game::board` and `timed::board` arrange them.

pub mod art;
pub mod envelope;
pub mod motion;
mod seat;
mod shelf;
pub use seat::{Fault, Seat};
pub use shelf::{Shelf, Thing};
