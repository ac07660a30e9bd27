//! Finds a program's source files, for the page, for hand-ins, and to notice a rebuild.

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
};

use quorum_javascript::External;
use quorum_kernel::{digest, hex};

use crate::{Language, Launch};

/// Source files, by their paths inside of the project.
pub type Files = BTreeMap<String, String>;

/// The most source code in a project, in bytes.
pub const BYTES_MAX: usize = 256 << 10;
/// How deep and how far the search goes.
const DEPTH_MAX: usize = 4;
const ENTRIES_MAX: usize = 2_000;
/// Folders and files that aren't the learner's own.
const SKIPPED: [&str; 8] = ["quorum", "quorum.py", "quorum.rs", "target", "vendor", "venv", "node_modules", "__MACOSX"];

/// The Go, Python and Rust files in a folder, up to a total size. It doesn't follow symbolic links.
pub fn source_files(folder: &Path) -> Files {
    read_project(folder).0
}

/// The [`source_files`], and the paths of those that don't fit in or can't be read.
pub fn read_project(folder: &Path) -> (Files, Vec<String>) {
    let mut left_out = Vec::new();
    let (mut files, mut bytes, mut entries, mut open) = (Files::new(), 0, 0, vec![String::new()]);
    while let Some(prefix) = open.pop() {
        let mut listed = Vec::from_iter(
            fs::read_dir(folder.join(&prefix)).into_iter().flatten().flatten().take(ENTRIES_MAX - entries),
        );
        listed.sort_by_key(fs::DirEntry::file_name);
        entries += listed.len();
        for entry in listed {
            let (Ok(name), Ok(about)) = (entry.file_name().into_string(), entry.metadata()) else { continue };
            if name.starts_with('.') || SKIPPED.contains(&&*name) {
                continue;
            }
            if about.is_dir() && prefix.matches('/').count() < DEPTH_MAX {
                open.push(format!("{prefix}{name}/"));
            } else if about.is_file() && Language::of_file(&name).is_some() {
                let (path, fits) = (format!("{prefix}{name}"), bytes + about.len() <= BYTES_MAX as u64);
                if fits && let Some(code) = read(&entry.path()) {
                    bytes += about.len();
                    files.insert(path, code);
                } else {
                    left_out.push(path);
                }
            }
        }
    }
    (files, left_out)
}

fn read(file: &Path) -> Option<String> {
    fs::read(file).ok().map(|bytes| String::from_utf8_lossy(&bytes).into_owned())
}

impl Launch {
    /// The program as it is now. Its build changes with its source files, and with the files that the command names.
    ///
    /// Recordings contain the files, so a folder is only read if it's a project. Otherwise, only named files are.
    pub fn program(&self) -> External {
        let named = Vec::from_iter(self.command.iter().map(PathBuf::from).filter(|path| path.is_file()));
        let folders = named
            .iter()
            .rev()
            .filter_map(|file| file.parent())
            .chain([Path::new("")])
            .map(|folder| Path::new(".").join(folder));
        let is_project =
            |folder: &PathBuf| Language::ALL.iter().any(|language| folder.join(language.library().0).is_file());
        let files = { folders }.find(is_project).map(|folder| source_files(&folder)).unwrap_or_else(|| {
            let small = named.iter().filter(|file| file.metadata().is_ok_and(|about| about.len() <= BYTES_MAX as u64));
            let source = |file: &PathBuf| {
                Some((
                    file.file_name()?.to_str().filter(|name| Language::of_file(name).is_some())?.to_owned(),
                    read(file)?,
                ))
            };
            small.filter_map(source).collect()
        });
        let changed = Vec::from_iter(named.iter().map(|file| file.metadata().and_then(|about| about.modified()).ok()));
        // After a restart of `quorum serve`, the page has to forget the calls that got no answer.
        let build = hex(digest(&(&files, changed, std::process::id())));
        External::new(files, Some(build))
    }
}
