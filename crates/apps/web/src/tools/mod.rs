//! Tools for instructors and for the sandbox: the editor, the lesson check, new levels, the list of runs, the setup form and searches.

pub mod editor;
pub mod levels;
pub mod runs;
pub mod search;
pub mod setup;
pub mod teach;
