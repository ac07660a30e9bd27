//! The board, on which games are played. `quorum-board` decides what's on it, and this only draws that.

mod art;
mod dock;
mod drain;
mod exhibits;
mod handout;
mod letters;
mod motion;
mod moves;
mod picture;
mod ring;
mod rules;
mod session;
mod shelf;
mod table;
mod talk;

pub use dock::dock;
pub use handout::{PrintedStep, handout, play_for_print};
pub use picture::Board;
pub use rules::{rule_list, whole_sheet};
pub use session::{GameSession, use_game};
pub use talk::{Words, talk};
