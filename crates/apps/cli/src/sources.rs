//! Reads and writes the files that the commands name.

use std::path::Path;

use anyhow::{Context, Result, bail};
use quorum_lesson::Bundle;

/// The maximum size of a file, in bytes.
const BYTES_MAX: u64 = 16 * 1024 * 1024;

/// Reads a text file, unless it's too large.
pub fn text(path: &Path) -> Result<String> {
    let size = std::fs::metadata(path).with_context(|| format!("{} can’t be read", path.display()))?.len();
    if size > BYTES_MAX {
        bail!("{} is {size} bytes long, and the limit is {BYTES_MAX}", path.display());
    }
    std::fs::read_to_string(path).with_context(|| format!("{} can’t be read", path.display()))
}

/// Reads a lesson's folder, or a lesson in a single file.
pub fn bundle(path: &Path) -> Result<Bundle> {
    if !path.is_dir() {
        return Ok(Bundle::new(text(path)?));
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

/// Writes a text file, and creates its folder if necessary.
pub fn write(path: &Path, content: &str) -> Result<()> {
    let created = path.parent().map_or(Ok(()), std::fs::create_dir_all);
    created.and_then(|()| std::fs::write(path, content)).with_context(|| format!("{} can’t be written", path.display()))
}
