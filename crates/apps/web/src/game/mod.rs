//! What makes a step a game: the stakes, the recap and the medals.

mod medal;
mod recap;
mod stakes;

pub use medal::{Medal, draw_medal};
pub use recap::draw_recap;
pub use stakes::draw_stake;
