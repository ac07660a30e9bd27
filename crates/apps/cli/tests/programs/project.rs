//! A learner's project from `quorum node new`.

use std::{ops::Deref, process::Command};

use quorum_lab_processes::Language;

use crate::{Folder, ours};

/// One of our programs, such as `lock/solution`.
pub fn example(language: Language, name: &str) -> String {
    let end = ["/main.go", ".py", ".rs"][language as usize];
    ours(&format!("crates/labs/processes/languages/{}/{name}{end}", language.id()))
}

pub fn edited(code: &str, edits: &[[&str; 2]]) -> String {
    edits.iter().fold(code.to_owned(), |code, [old, new]| {
        assert!(code.contains(old), "the code has no `{old}`");
        code.replace(old, new)
    })
}

pub struct Project {
    folder: Folder,
    language: Language,
    lab: String,
}

impl Deref for Project {
    type Target = Folder;

    fn deref(&self) -> &Folder {
        &self.folder
    }
}

impl Project {
    pub fn new(language: Language, lab: &str) -> Self {
        let project = Self { folder: Folder::empty(), language, lab: format!("lab-{lab}") };
        project.run(&format!("node new lab-{lab} --language {} --out .", language.id()), 0);
        project
    }

    pub fn command(&self, line: &str) -> Command {
        let mut command = crate::command(&self.folder.0, line.split_whitespace());
        command.envs([("GOPROXY", "off"), ("CARGO_NET_OFFLINE", "true")]);
        command
    }

    #[track_caller]
    pub fn run(&self, line: &str, code: i32) -> String {
        crate::printed(self.command(line), code)
    }

    /// Tests a program, and expects this exit code.
    #[track_caller]
    pub fn test(&self, program: &str, step: &str, code: i32) -> String {
        self.write(self.language.main_file(), program);
        self.run(
            &format!("node test --lesson {} --step {step} --time-limit 3600 -- {}", self.lab, self.language.command()),
            code,
        )
    }
}
