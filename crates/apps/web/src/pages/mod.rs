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
mod screen;
mod shared;
mod tool;
mod tool_pages;

pub use details::Detail;
pub use glossary::GlossaryPage;
pub use home::HomePage;
pub use lesson::LessonPage;
pub use missing::MissingPage;
pub use sandbox::{KeptPage, SandboxPage};
pub use shared::{PackedPage, SharedPage};
pub use tool::{RunSource, Tool};
pub use tool_pages::include_tools;
