//! Opens what earlier releases wrote, and compares the results with theirs. See `README.md`.

mod check;
mod command_line;
mod editions;
mod facts;
mod grades;
mod learner;
mod puzzles;
mod release;
mod stored;
mod texts;

#[path = "../releases/27e1408d/program.rs"]
mod program_27e1408d;
#[path = "../releases/546e71d8/program.rs"]
mod program_546e71d8;
#[path = "../releases/6a23dbb1/program.rs"]
mod program_6a23dbb1;
#[cfg(feature = "jobs")]
#[allow(deprecated, clippy::all, reason = "a frozen program can't change")]
#[path = "../releases/7aadd8ec/program.rs"]
mod program_7aadd8ec;

pub use check::{Case, Check};
pub use editions::site_lesson;
pub use facts::differences;
pub use learner::Learner;
pub use release::{Release, SOLVED, VIOLATIONS, repository};
