//! Tests for the engine, the lessons and related files. They're all in one binary, because each separate binary would
//! link every protocol again.
#![cfg(not(target_arch = "wasm32"))]

mod answers;
mod bombs;
mod bounded;
mod captions;
mod catalog;
mod chapters;
mod comparison;
mod conditions;
mod driver;
mod engine;
mod explanations;
mod first_versions;
mod glossary;
mod handovers;
mod history;
mod hostile;
mod lessons;
mod malformed;
mod request_cost;
mod saving;
mod seam;
mod searches;
mod services;
mod space_time;
mod stateright_peer;
mod translations;
mod views;
mod why;
mod wire;

use std::path::{Path, PathBuf};

use quorum_kernel::LabProtocol;
use quorum_scene::{Command, Scenario, Scene};
use quorum_sim::History;
use quorum_tests::Ask;
use quorum_text::say;
use quorum_timed_engine::Engine;

fn act(label: &str) -> Command {
    Command::Act { label: label.to_owned() }
}

/// Runs a command that has to succeed.
#[track_caller]
fn ask(lab: &mut Engine, command: Command) -> Scene {
    lab.ask(command).unwrap_or_else(|problem| panic!("{}", say(&problem.text)))
}

/// Performs an action that has to be possible.
fn act_on(lab: &mut Engine, label: &str) -> Scene {
    ask(lab, act(label))
}

/// Performs actions that have to be possible, and returns the last scene.
fn act_all(lab: &mut Engine, labels: &[impl AsRef<str>]) -> Scene {
    let scenes = labels.iter().map(|label| ask(lab, act(label.as_ref())));
    Vec::from_iter(scenes).pop().expect("there's an action")
}

/// A new engine after its first command.
fn start(command: Command) -> (Engine, Scene) {
    let mut lab = quorum_tests::engine();
    let scene = ask(&mut lab, command);
    (lab, scene)
}

fn cluster(scenario: Scenario) -> (Engine, Scene) {
    start(Command::Open(Box::new(scenario)))
}

fn cluster_with_view(scenario: Scenario, view: &str) -> Engine {
    let (mut lab, _) = cluster(scenario);
    ask(&mut lab, Command::View { id: Some(view.to_owned()) });
    lab
}

fn run<P: LabProtocol>(history: &mut History<P>, to: u64) {
    history.advance(to, u32::MAX).expect("room for more");
}

/// The history, once it has run to this time.
fn run_to<P: LabProtocol>(to: u64, mut history: History<P>) -> History<P> {
    run(&mut history, to);
    history
}

fn run_for<P: LabProtocol>(history: &mut History<P>, span: u64) {
    run(history, history.at() + span);
}

/// Returns the number of the action's event.
fn perform<P: LabProtocol>(history: &mut History<P>, label: &str) -> u32 {
    history.act(quorum_tests::act(label)).expect(label);
    history.index()
}

fn perform_all<P: LabProtocol>(history: &mut History<P>, labels: &[&str]) {
    labels.iter().for_each(|label| _ = perform(history, label));
}

/// Performs each action at its time, and then runs until `end`.
fn perform_at<P: LabProtocol>(history: &mut History<P>, actions: &[(u64, &str)], end: u64) {
    for (at, label) in actions {
        run(history, *at);
        perform(history, label);
    }
    run(history, end);
}

/// The files in a folder and in its subfolders.
fn files_in(folder: &Path) -> Vec<PathBuf> {
    let entries = std::fs::read_dir(folder).unwrap_or_else(|why| panic!("{}: {why}", folder.display()));
    let paths = entries.map(|entry| entry.expect("a folder can be listed").path());
    paths.flat_map(|path| if path.is_dir() { files_in(&path) } else { vec![path] }).collect()
}
