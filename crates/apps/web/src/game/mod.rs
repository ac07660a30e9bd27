//! What's around the board in a game: its text, its rules, its buttons, and the program that plays it.

mod dock;
mod handout;
mod rules;
mod session;
mod talk;

pub use dock::dock;
pub use handout::{PrintedStep, handout, play_for_print};
pub use rules::{rule_list, whole_sheet};
pub use session::{GameSession, use_game};
pub use talk::{Words, talk};
