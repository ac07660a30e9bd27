//! Runs the servers that learners write in other languages than JavaScript, as processes on this machine.
//!
//! `docs/node-protocol.md` describes what they read and write, and `languages/` has the libraries that speak it. A
//! [`Launch`] only ever comes from the command line, or from [`Language`] when grading.

mod confinement;
mod fault;
mod grading;
mod language;
mod live;
mod probe;
mod process;
mod purity;
mod session;
mod sources;
mod toolchain;
mod workspace;

pub use confinement::can_hide_files;
pub use fault::Fault;
pub use grading::{Grader, grade};
pub use language::Language;
pub use live::Live;
pub use probe::check_library;
pub use process::Launch;
pub use session::{PROGRAM_TIME, Progress, judge, spawn, too_slow};
pub use sources::{BYTES_MAX as PROJECT_BYTES_MAX, Files, read_project, source_files};
pub use toolchain::working_python;
