//! Reads the files that the commands name.

use std::{
    collections::BTreeSet,
    path::{Path, PathBuf},
    sync::Mutex,
};

use anyhow::{Context, Result, anyhow, bail};
use quorum_kernel::Text;
use quorum_lesson::{Bundle, assignment::sealed_payload, misnamed};
use quorum_text::say;

/// The maximum size of a text file, in bytes.
const BYTES_MAX: usize = 16 * 1024 * 1024;

/// The real paths of the files that the command has read.
static READ: Mutex<BTreeSet<PathBuf>> = Mutex::new(BTreeSet::new());

/// Remembers that a file is one of the command's inputs.
pub fn note_input(path: &Path) {
    READ.lock().expect("nothing panics with the lock").extend(path.canonicalize());
}

/// Whether a file is one of the command's inputs, under any name.
pub fn has_read(path: &Path) -> bool {
    path.canonicalize().is_ok_and(|path| READ.lock().expect("nothing panics with the lock").contains(&path))
}

/// Whether a folder contains one of the command's inputs.
pub fn has_read_inside(folder: &Path) -> bool {
    let read = READ.lock().expect("nothing panics with the lock");
    folder.canonicalize().is_ok_and(|folder| read.iter().any(|path| path.starts_with(&folder)))
}

/// Reads a file, unless it's too large.
pub fn bytes(path: &Path, max: usize) -> Result<Vec<u8>> {
    note_input(path);
    let size = std::fs::metadata(path).with_context(|| format!("{} can’t be read", path.display()))?.len();
    if size > max as u64 {
        bail!("{} is {size} bytes long, and the limit is {max}", path.display());
    }
    std::fs::read(path).with_context(|| format!("{} can’t be read", path.display()))
}

/// Reads a text file in any common encoding.
pub fn text(path: &Path) -> Result<String> {
    quorum_encoding::decode(&bytes(path, BYTES_MAX)?)
        .map(String::from)
        .map_err(|why| anyhow!("{}: {}", path.display(), say(&why)))
}

/// The lesson in a link's payload.
pub fn unpack(payload: &str) -> Result<String> {
    quorum_sim::link::unpack(payload).map_err(|_| anyhow!(say(&Text::new("lesson-bad-link"))))
}

/// Reads a lesson's folder, a lesson in a single file, or one of an assignment's files.
pub fn bundle(path: &Path) -> Result<Bundle> {
    if !path.is_dir() {
        let file = text(path)?;
        let json = sealed_payload(&file).map_or(Ok(file), |payload| unpack(&payload));
        return json.map(Bundle::new).with_context(|| path.display().to_string());
    }
    if !path.join("lesson.json").exists() {
        let why = misnamed_in(path, "lesson.json");
        bail!("{}: {}", path.display(), why.as_deref().unwrap_or("lesson.json is missing. Name a lesson’s folder"));
    }
    let mut bundle = Bundle::new(text(&path.join("lesson.json"))?);
    bundle.attach(|name| text(&path.join(name)).ok());
    for entry in std::fs::read_dir(path)? {
        let entry = entry?;
        if entry.path().extension().is_some_and(|extension| extension == "md") {
            bundle.add_text(&entry.file_name().to_string_lossy(), &text(&entry.path())?);
        }
    }
    Ok(bundle)
}

/// Advice, if a folder lacks a file and has one with a similar name.
pub fn misnamed_in(folder: &Path, wanted: &str) -> Option<String> {
    let names = std::fs::read_dir(folder).ok()?.flatten().map(|entry| entry.file_name().to_string_lossy().into_owned());
    misnamed(wanted, names.collect::<Vec<_>>().iter().map(String::as_str)).as_ref().map(say)
}
