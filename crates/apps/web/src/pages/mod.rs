//! The pages, one per route.

mod by_hand;
mod catalog;
mod details;
mod editor;
mod embedded_run;
mod figure;
mod first_puzzle;
mod game;
mod glossary;
mod grades;
mod history;
mod home;
mod lesson;
mod map;
mod missing;
mod panels;
mod print;
mod progress;
mod review;
mod sandbox;
mod sandboxes;
mod screen;
mod shared;
mod tools;
mod waiting;

pub use details::Detail;
pub use glossary::GlossaryPage;
pub use home::HomePage;
pub use lesson::LessonPage;
pub use missing::MissingPage;
pub use sandboxes::{KeptPage, board_page, sandbox_page};
pub use shared::{PackedPage, SharedPage};
pub use tools::{editor_page, grades_page, history_page};
