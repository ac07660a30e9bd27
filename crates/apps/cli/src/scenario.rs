//! Finds the scenario that a command names.

use std::path::Path;

use anyhow::{Context, Result, ensure};
use quorum_lesson::Lesson;
use quorum_protocols::IDS;
use quorum_sim::Scenario;

use crate::{
    any_protocol,
    lesson_source::{LessonSource, built_in_ids},
    sources,
};

/// The seed of a protocol's default cluster, if none is given.
const SEED: u64 = 42;

/// Returns a scenario by name: the default cluster of a protocol, the scenario of a lesson, or a scenario file.
pub fn find(name: &str) -> Result<Scenario> {
    if let Ok(protocol) = any_protocol::listed(name) {
        return Ok(Scenario::with_id(name, &(protocol.info.default_choice)(), SEED));
    }
    let path = Path::new(name);
    let folder = path.join("lesson.json").is_file().then(|| LessonSource::Path(path.to_owned()));
    let with_id = LessonSource::with_id(name).filter(|lesson| lesson.path().is_some() || !path.is_file());
    if let Some(lesson) = with_id.or(folder) {
        let file = || lesson.path().unwrap_or(path).join("lesson.json").display().to_string();
        return Ok(Lesson::parse(&lesson.bundle()?.json).with_context(file)?.scenario);
    }
    ensure!(path.is_file(), "`{name}` isn’t a protocol ({}), a lesson ({}), or a file", IDS.join(", "), built_in_ids());
    serde_json::from_str(&quorum_sim::saved::strict_json(&sources::text(path)?))
        .with_context(|| format!("{name} isn’t a valid scenario"))
}
