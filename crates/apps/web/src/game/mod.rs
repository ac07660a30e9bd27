//! What makes a step a game: its goal, the stakes, the moves, the outcome and the medals.

mod fix;
mod medal;
mod moves;
mod outcome;
mod recap;
mod rules_button;
mod stakes;
mod turn;

pub use fix::{FixBar, watch_found};
pub use medal::{Medal, draw_medal};
pub use moves::{MoveBar, goal_bar};
pub use outcome::Outcome;
pub use recap::draw_recap;
pub use rules_button::rules_button;
pub use stakes::{draw_stake, draw_stakes};
pub use turn::TurnBar;
