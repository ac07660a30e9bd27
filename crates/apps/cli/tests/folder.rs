//! A temporary folder that the command line runs in.

use std::{fs, path::PathBuf};

use serde_json::Value;

pub struct Folder(pub tempfile::TempDir);

impl Folder {
    pub fn empty() -> Self {
        Self(tempfile::tempdir().expect("a folder"))
    }

    /// A folder with the lesson `my-lesson`.
    pub fn new() -> Self {
        let folder = Self::empty();
        folder.run("lesson new my-lesson --clock", 0);
        folder
    }

    pub fn json(&self, name: &str) -> Value {
        self.read(name).parse().expect(name)
    }

    pub fn path(&self, name: &str) -> PathBuf {
        self.0.path().join(name)
    }

    /// A file's whole path, as an argument.
    pub fn arg(&self, name: &str) -> String {
        self.path(name).display().to_string()
    }

    pub fn write(&self, name: &str, content: impl AsRef<[u8]>) {
        let file = self.path(name);
        fs::create_dir_all(file.parent().expect("a folder")).and_then(|()| fs::write(file, content)).expect(name);
    }

    pub fn read(&self, name: &str) -> String {
        fs::read_to_string(self.path(name)).expect(name)
    }

    #[track_caller]
    pub fn run(&self, line: &str, code: i32) -> String {
        crate::quorum(&self.0, line.split(' '), code)
    }
}
