//! What the page and an engine say to each other: commands that control a run, and scenes to draw.
//!
//! It has no text, so changing one compiles none of the page's engines. `quorum-timed-words` puts it into words.

mod command;
mod consistency;
mod lazy;
mod lesson_files;
mod model;
mod problem;
mod run_source;
mod wire;

pub use command::{Answer, Command, LessonSource, ManualAction, Reply, recorded_code, recorded_lesson};
pub use consistency::{answered, model_verdicts};
pub use lazy::Lazy;
pub use lesson_files::bad_lesson;
pub use model::*;
pub use problem::{Problem, bad_recording};
pub use quorum_checker::search_job;
pub use quorum_checker::{Limit, Limits};
pub use quorum_kernel::{Family, Text};
pub use quorum_sim::REQUESTS_ANSWERED;
pub use quorum_sim::{
    ClockRate, FamilyListing, Link, Listing, Network, ProtocolView, RECORDING_BYTES_MAX, Recording, Scenario,
    ScriptedAction, SettingView, link, saved,
};
pub use run_source::{ParsedLesson, RunSource};
pub use wire::{EngineRequest, WorkerMessage};
