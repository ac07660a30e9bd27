//! Reads the hand-ins in a folder, a zip or a single file.

use std::{
    fs::{self, File},
    io::BufReader,
    path::{Path, PathBuf},
};

use anyhow::{Context, Result, anyhow};
use quorum_class_import::hand_ins::{HandInFile, HandIns, is_junk};
use quorum_kernel::Text;
use quorum_text::say;

/// Returns the hand-ins in the order of their paths. Leaves out everything in `skipped`.
pub fn read(path: &Path, skipped: &[PathBuf]) -> Result<Vec<HandInFile>> {
    let mut class = HandIns::default();
    let read = if path.is_dir() {
        read_folder(path, "", skipped, &mut class)
    } else {
        let name = path.file_name().unwrap_or_default().to_string_lossy();
        crate::sources::note_input(path);
        File::open(path).map(|file| class.add(&name, "", BufReader::new(file)))
    };
    read.with_context(|| format!("{} can’t be read", path.display()))?.map_err(|why| anyhow!(say(&why)))?;
    class.files.sort_by(|one, other| one.0.cmp(&other.0));
    Ok(class.files)
}

/// Doesn't follow symbolic links, which could lead out of the folder. The inner error means that the class is too large.
fn read_folder(
    folder: &Path,
    prefix: &str,
    skipped: &[PathBuf],
    class: &mut HandIns,
) -> std::io::Result<Result<(), Text>> {
    for entry in fs::read_dir(folder.canonicalize()?)? {
        let entry = entry?;
        let (name, kind) = (entry.file_name().to_string_lossy().into_owned(), entry.file_type()?);
        if is_junk(&name) || skipped.contains(&entry.path()) {
            continue;
        }
        let (path, inside) = (format!("{prefix}{name}"), format!("{prefix}{name}/"));
        let added = match kind {
            _ if kind.is_dir() => read_folder(&entry.path(), &inside, skipped, class).ok(),
            _ if kind.is_file() => {
                File::open(entry.path()).ok().map(|file| class.add(&path, &inside, BufReader::new(file)))
            }
            _ => None,
        };
        match added {
            Some(Ok(())) => {}
            Some(too_large) => return Ok(too_large),
            None => class.files.push((path, Err(Text::new("hand-in-unreadable")))),
        }
    }
    Ok(Ok(()))
}
