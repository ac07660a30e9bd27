//! Splits the page and the first engine into parts, with `crates/tools/split`.

use super::files::Files;
use super::{html, parts::PROGRAMS, programs::linked};
use crate::{browser, project::Project, shell};
use anyhow::Result;
use serde_json::Value;
use std::{fs, path::Path};

/// Replaces the programs in `compiled` with their parts. `site` has the whole programs in its folder `programs`.
pub fn split(
    project: &Project,
    chromium: &Path,
    site: &Files,
    programs: &str,
    first_lesson: &Value,
    compiled: &Path,
) -> Result<()> {
    let splitter = project.build_with_test("quorum-split", "split")?;
    let copy = project.target.join("first-visit");
    // It's missing in the first build.
    let _removed = fs::remove_dir_all(&copy);
    site.write(&copy)?;
    // Recordings differ a little. Reusing one saves time, and gives the same programs as the build that was tested.
    let mut inputs = Files::default();
    inputs.add(programs, format!("{:?}", (fs::metadata(&splitter)?.modified()?, chromium)));
    inputs
        .0
        .extend(html::loaded_files(first_lesson).filter_map(|file| Some((file.clone(), site.0.get(&file)?.clone()))));
    let hits = compiled.join(format!("hits-{}.json", inputs.hash()));

    let mut command = project.command(splitter);
    command.arg(linked(project)).arg(compiled).arg(copy.join(programs)).arg(hits);
    command.arg(first_lesson["lesson"].as_str().unwrap_or_default()).args(PROGRAMS);
    command.env("QUORUM_SITE", &copy).env("CHROME", chromium);
    command.envs(browser::can_skip_drawing(chromium).then_some(("QUORUM_SKIP_DRAWING", "1")));
    shell::run(&mut command)
}
