//! Reads and writes the files that the commands name.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result, bail};
use quorum_kernel::LabProtocol;
use quorum_lesson::{Bundle, Lesson};
use quorum_protocols::{IDS, Visitor, visit};
use quorum_sim::Scenario;

/// The maximum size of a file, in bytes.
const BYTES_MAX: u64 = 16 * 1024 * 1024;

/// The seed of a protocol's default cluster, if none is given.
const SEED: u64 = 42;

struct DefaultScenario;

impl Visitor for DefaultScenario {
    type Output = Scenario;

    fn visit<P: LabProtocol>(self) -> Scenario {
        Scenario::of::<P>(SEED)
    }
}

/// Returns a scenario by name: the default cluster of a protocol, the scenario of a lesson, or a scenario file.
pub fn scenario(name: &str) -> Result<Scenario> {
    if let Some(scenario) = visit(name, DefaultScenario) {
        return Ok(scenario);
    }
    let lesson = Path::new("lessons").join(name).join("lesson.json");
    if !name.contains(['/', '\\', '.']) && lesson.is_file() {
        return Ok(self::lesson(&lesson)?.scenario);
    }
    let path = PathBuf::from(name);
    if !path.is_file() {
        bail!("`{name}` isn’t a protocol ({}), a lesson in ./lessons, or a file", IDS.join(", "));
    }
    serde_json::from_str(&text(&path)?).with_context(|| format!("{name} isn’t a valid scenario"))
}

/// Reads a lesson's `lesson.json`.
pub fn lesson(path: &Path) -> Result<Lesson> {
    let json = text(path)?;
    Lesson::parse(&json).with_context(|| path.display().to_string())
}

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
