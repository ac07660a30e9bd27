//! Finds the lesson that a command names: on the disk, in a link, or among those that are built into the program.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use quorum_lesson::{Bundle, edition_file, edition_folder, is_id};

use crate::sources;

/// The name and the content of a lesson's `lesson.json`, and then of its texts.
type Files = &'static [(&'static str, &'static str)];

/// The site's lessons, each with its path below `lessons/`. An earlier edition only has a `lesson.json`.
static BUILT_IN: &[(&str, Files)] = include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

pub enum LessonSource {
    /// A lesson's folder, or a lesson in a single file.
    Path(PathBuf),
    BuiltIn(Files),
    /// The JSON that has traveled in a link.
    Link(String),
}

impl LessonSource {
    /// Takes a path, an ID or a link. A lesson at that path comes first.
    pub fn find(name: &Path) -> Result<Self> {
        if let Some((_, rest)) = name.to_str().and_then(|link| link.split_once("#/open/")) {
            return sources::unpack(rest.split(['/', '?']).next().unwrap_or_default().trim()).map(Self::Link);
        }
        let has_json = || name.join("lesson.json").exists() || sources::misnamed_in(name, "lesson.json").is_some();
        let is_lesson = if name.is_dir() { has_json() } else { name.exists() };
        match name.to_str().filter(|id| !is_lesson && is_id(id)) {
            None => Ok(Self::Path(name.to_owned())),
            Some(id) => Self::with_id(id).with_context(|| {
                format!(
                    "{id} can’t be read, because it isn’t a lesson’s folder, file or ID. The built-in lessons are {}",
                    built_in_ids()
                )
            }),
        }
    }

    /// The lesson in `./lessons`, or else the built-in one.
    pub fn with_id(id: &str) -> Option<Self> {
        let folder = is_id(id).then(|| Path::new("lessons").join(id))?;
        if folder.join("lesson.json").is_file() { Some(Self::Path(folder)) } else { Self::built_in(id) }
    }

    pub fn built_in(folder: &str) -> Option<Self> {
        BUILT_IN.iter().find(|(name, _)| *name == folder).map(|(_, files)| Self::BuiltIn(files))
    }

    /// An earlier edition of this lesson, from the same place.
    pub fn edition(&self, id: &str, edition: usize) -> Option<Self> {
        let path = match self {
            Self::Path(path) => path,
            Self::BuiltIn(_) => return Self::built_in(&edition_file(id, edition)),
            Self::Link(_) => return None,
        };
        let paths = [edition_file(id, edition), edition_folder(id, edition)].map(|name| path.join("..").join(name));
        paths.into_iter().find(|path| path.exists()).map(Self::Path)
    }

    pub fn path(&self) -> Option<&Path> {
        if let Self::Path(path) = self { Some(path) } else { None }
    }

    pub fn bundle(&self) -> Result<Bundle> {
        let files = match self {
            Self::Path(path) => return sources::bundle(path),
            Self::Link(json) => return Ok(Bundle::new(json.clone())),
            Self::BuiltIn(files) => files,
        };
        let mut bundle = Bundle::new(files[0].1.to_owned());
        files.iter().for_each(|(name, text)| bundle.add_text(name, text));
        Ok(bundle)
    }
}

/// The built-in lessons' IDs, with commas between them.
pub fn built_in_ids() -> String {
    BUILT_IN.iter().map(|(folder, _)| *folder).filter(|folder| is_id(folder)).collect::<Vec<_>>().join(", ")
}
