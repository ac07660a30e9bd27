//! What's around the board in a game: its text, its rules, its buttons, and the program that plays it.

mod dock;
mod handout;
mod rules;
mod session;
mod talk;
mod view;

pub use handout::{PrintedStep, handout, play_for_print};
pub use session::{GameSession, Storing, use_game};
pub use view::GameView;
