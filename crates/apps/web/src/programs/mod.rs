//! The page's programs. They have the same sources, and the linker leaves out what a program's `start` doesn't reach.
//!
//! A first visit gets a small one. If that needs something that it doesn't have, the full one takes over.

pub mod full;
pub mod guided;
pub mod play;
mod start;
