//! The web page of Quorum Lab. Its three programs are in `bin`, and nothing else is meant to use this library.
#![doc(hidden)]

/// Returns a message in the reader's language: `t!("tab-title", title = name)`.
macro_rules! t {
    ($id:literal $(, $name:ident = $value:expr)* $(,)?) => {
        quorum_text::say(&quorum_kernel::Text::new($id)$(.with(stringify!($name), $value))*)
    };
}

mod board;
mod files;
mod game;
mod lesson;
mod pages;
mod platform;
pub mod programs;
mod teach;
mod timed;
mod widgets;
