//! Tests the command line from the outside. They're one program, because each program costs a link.

mod assignments;
mod board_runs;
mod built_in_lessons;
mod class;
mod commands;
mod consistency;
mod folder;
mod jepsen;
mod linearizable;
mod no_false_success;
mod nothing_checked;
mod nothing_lost;
mod outside;
mod partial_credit;
#[cfg(unix)]
mod programs;
mod time_limit;
mod verdicts;

use std::{fs, path::Path, process::Command};

use folder::Folder;

const QUORUM: &str = env!("CARGO_BIN_EXE_quorum");
const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../..");

/// The command line in a folder. A relative path starts at the root.
fn command<'a>(folder: impl AsRef<Path>, args: impl IntoIterator<Item = &'a str>) -> Command {
    let mut command = Command::new(QUORUM);
    command.current_dir(Path::new(ROOT).join(folder)).args(args);
    command
}

/// Runs a command that has to exit with this code. Returns its output, followed by its errors.
#[track_caller]
fn printed(mut command: Command, code: i32) -> String {
    let output = command.output().expect("it starts");
    let printed = String::from_utf8([output.stdout, output.stderr].concat()).expect("it prints UTF-8");
    assert_eq!(output.status.code(), Some(code), "{command:?}: {printed}");
    printed
}

/// Runs the command line in a folder, and returns what it has [`printed`].
#[track_caller]
fn quorum<'a>(folder: impl AsRef<Path>, args: impl IntoIterator<Item = &'a str>, code: i32) -> String {
    printed(command(folder, args), code)
}

/// Reads a file of the project.
fn ours(file: &str) -> String {
    fs::read_to_string(Path::new(ROOT).join(file)).expect(file)
}

#[track_caller]
fn assert_says(printed: &str, parts: &[&str]) {
    parts.iter().for_each(|part| assert!(printed.contains(part), "{part}: {printed}"));
}
