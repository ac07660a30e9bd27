//! A release's folder of frozen files, and the command line that opens them.

use std::{
    env, fs,
    path::{Path, PathBuf},
    process::{Command, Output},
};

use quorum_lesson::Bundle;

/// A release's file with the recordings from its `violations` folders, one in each line.
pub const VIOLATIONS: &str = "violations.jsonl";
/// A release's file with a solved hand-in for each of its lessons, one in each line.
pub const SOLVED: &str = "solved.jsonl";

/// The frozen files of one release.
pub struct Release {
    /// The release's commit, which is also the name of its folder.
    pub commit: String,
    /// The folder with its files.
    pub folder: PathBuf,
    /// Cargo's output folder, such as `target/debug`.
    target: PathBuf,
}

impl Release {
    /// The release with this commit.
    pub fn new(commit: &str) -> Self {
        let program = env::current_exe().expect("a program knows its path");
        // Tests are in folders of their own, below the programs.
        let mut folders = program.ancestors().skip(1);
        let target = folders.find(|it| it.ends_with("debug") || it.ends_with("release")).expect("cargo has built it");
        Self { commit: commit.to_owned(), folder: releases().join(commit), target: target.to_owned() }
    }

    /// All frozen releases.
    pub fn all() -> Vec<Self> {
        let folders = fs::read_dir(releases()).expect("the folder exists").flatten();
        let folders = folders.filter(|entry| entry.path().is_dir());
        folders.map(|entry| Self::new(&entry.file_name().to_string_lossy())).collect()
    }

    /// Reads a frozen file.
    pub fn read(&self, file: &str) -> String {
        fs::read_to_string(self.folder.join(file)).unwrap_or_else(|why| panic!("{}/{file}: {why}", self.commit))
    }

    /// The lines of a frozen file, if the release has it.
    pub fn lines(&self, file: &str) -> Vec<String> {
        fs::read_to_string(self.folder.join(file)).unwrap_or_default().lines().map(str::to_owned).collect()
    }

    /// Reads a frozen lesson's folder, with its English text.
    pub fn bundle(&self, folder: &str) -> Bundle {
        let mut bundle = Bundle::new(self.read(&format!("{folder}/lesson.json")));
        bundle.attach(|name| fs::read_to_string(self.folder.join(folder).join(name)).ok());
        bundle.add_text("en.md", &self.read(&format!("{folder}/en.md")));
        bundle
    }

    /// Runs today's `quorum` in the release's folder.
    pub fn quorum(&self, args: &[impl AsRef<str>]) -> Output {
        let program = self.target.join(format!("quorum{}", env::consts::EXE_SUFFIX));
        let output = Command::new(&program).args(args.iter().map(AsRef::as_ref)).current_dir(&self.folder).output();
        output.unwrap_or_else(|why| panic!("{}: {why}. Run `cargo build` first", program.display()))
    }

    /// An empty folder for the files that a command writes.
    pub(crate) fn scratch(&self, name: &str) -> PathBuf {
        let folder = self.target.join("compat").join(&self.commit).join(name);
        let _missing = fs::remove_dir_all(&folder);
        fs::create_dir_all(&folder).expect("cargo's output folder is writable");
        folder
    }
}

/// A path in today's source code.
pub fn repository(path: &str) -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../..").join(path)
}

fn releases() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("releases")
}
