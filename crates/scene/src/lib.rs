//! The engine as the page sees it: commands that control a run, and scenes to draw.

mod command;
mod comparison;
mod explanations;
mod gradebook;
mod lab;
mod lesson_files;
mod model;
mod new_code;
mod open_run;
mod operations;
mod register;
mod saving;
mod shiviz;
mod text_check;
mod view;
mod wire;
pub mod words;

pub use command::{Answer, Command, LessonSource, Problem, Reply};
pub use comparison::ManualAction;
pub use gradebook::{Gradebook, GradedFile, most_common_lesson};
pub use lab::{Lab, recorded_code, recorded_lesson};
pub use lesson_files::read_lesson;
pub use model::*;
pub use quorum_checker::search_job;
pub use quorum_checker::{Limit, Limits};
pub use quorum_kernel::Text;
pub use quorum_protocols::{FAMILIES, Family, families, family_of};
pub use quorum_sim::{ClockRate, Link, Network, RECORDING_BYTES_MAX, Recording, Scenario, ScriptedAction, link};
pub use register::{ProtocolView, SettingView, check_choice, protocols};
pub use text_check::check_texts;
pub use wire::WorkerMessage;
