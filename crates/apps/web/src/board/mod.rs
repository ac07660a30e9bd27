//! The cast of all boards, and the cards and letters that `timed::board` arranges.

pub mod art;
mod cast;
pub mod envelope;
pub mod motion;
mod seat;
mod shelf;
pub use seat::{Fault, Seat};
pub use shelf::{Shelf, Thing};
