//! The pages that aren't a game's or a run's own, and the choice of a page for each address.

mod app;
mod catalog;
mod editor;
mod first_puzzle;
mod glossary;
mod home;
mod lesson;
mod links;
mod map;
mod opening;
mod print;
mod program;
mod route;
mod sandboxes;
mod shared;
mod today;
mod tools;

pub use app::App;
pub use glossary::GlossaryPage;
pub use home::HomePage;
pub use links::{PackedPage, shared_page};
pub use opening::open::open_files;
pub use print::PrintPage;
pub use program::{Address, LessonView, Program};
pub use route::RoutePage;
pub use sandboxes::{KeptPage, board_page, sandbox_page};
pub use tools::{editor_page, grades_page, history_page};
