//! The engine of runs with a clock. It turns the commands of `quorum-scene` into its scenes.

mod comparison;
mod diagram;
mod engine;
mod events;
mod explanations;
mod handle;
mod manual_action;
mod new_code;
mod open_run;
mod opening;
mod operations;
mod problem;
mod questions;
mod recap;
mod saving;
mod shiviz;
mod timeline;
mod view;

pub use engine::Engine;
use quorum_scene::*;
