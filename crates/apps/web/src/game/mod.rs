//! Games: their page, their board, the program that plays them, and the sandbox on that board.

mod bar;
mod board;
mod by_hand;
mod cases;
mod dock;
mod ending;
mod handout;
mod keys;
mod page;
mod replay;
mod review;
mod revision;
mod rules;
mod session;
mod takeaway;
mod talk;
mod view;
mod watch;
mod words;
mod writing;

pub use by_hand::{ByHandPage, RunSource};
pub use ending::{practice_href, whole_argument};
pub use handout::{PrintedStep, handout, play_for_print};
pub use page::GamePage;
pub use review::for_review;
pub use revision::RevisionSheet;
pub use rules::choice;
pub use session::{GameSession, Storing, new_order, use_game};
pub use view::GameView;
pub use watch::Watch;
pub use words::sentence;

use crate::platform::board_program as program;
pub use crate::platform::board_program::BoardProgram;
