//! Opens what earlier releases wrote, and compares the results with theirs. See `README.md`.

mod check;
mod command_line;
mod facts;
mod release;
mod stored;
mod texts;

#[path = "../releases/546e71d8/program.rs"]
mod program_546e71d8;

pub use check::{Case, Check};
pub use facts::differences;
pub use release::Release;
