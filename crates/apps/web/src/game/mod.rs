//! What's around the board in a game: its text, its rules, its buttons, and the program that plays it.

mod dock;
mod handout;
mod program;
mod rules;
mod session;
mod talk;
mod view;

pub use handout::{PrintedStep, handout, play_for_print};
pub use program::BoardProgram;
pub use rules::choice;
pub use session::{GameSession, Storing, new_order, use_game};
pub use talk::sentence;
pub use view::GameView;
