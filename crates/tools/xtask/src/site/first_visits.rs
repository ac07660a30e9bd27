//! Records first visits in Chromium. That gives some lessons their first screens, and says where to split the programs.

use super::files::Files;
use super::html::Contents;
use super::parts::{self, FIRST_SCREENS};
use super::programs::{Binary, linked};
use crate::{browser, project::Project, shell, steps::step};
use anyhow::Result;
use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};

/// A site whose programs are still whole.
pub struct WholeSite<'a> {
    pub project: &'a Project,
    pub files: &'a Files,
    /// The name of its folder of programs.
    pub folder: &'a str,
    pub programs: &'a [Binary],
    pub contents: &'a Contents,
    /// Where the compiled programs are on this machine.
    pub compiled: &'a Path,
}

impl WholeSite<'_> {
    /// Adds the first screens to the compiled programs, and replaces those programs with their parts.
    pub fn prepare_first_visits(&self, chromium: &Path) -> Result<()> {
        let recording = step("Recording first visits in Chromium", || {
            shell::run(self.project.workspace("build").args(["--bin=quorum-first-visits", "--test=split"]))?;
            self.record(chromium)
        })?;
        let names = self.names().into_iter();
        let recorded: Vec<&str> = names.filter(|name| recording.join(format!("{name}.json")).is_file()).collect();
        step("Splitting the programs", || {
            shell::side_by_side(&recorded, |name| {
                let mut split = self.project.helper("quorum-split");
                split.arg(name).arg(self.compiled).arg("parts").arg(linked(self.project));
                shell::run(split.arg(recording.join(format!("{name}.json"))))
            })
        })?;
        let mut screens = Files::default();
        screens.copy_into(FIRST_SCREENS, &recording)?;
        screens.0.retain(|path, _| path.ends_with(".html"));
        screens.write(self.compiled)
    }

    /// The programs to split.
    fn names(&self) -> Vec<&str> {
        self.programs.iter().map(|program| &*program.name).filter(|name| parts::gets_split(name)).collect()
    }

    /// Returns the folder with the recording. Recordings differ a little, so reusing one gives the same programs as the
    /// build that was tested.
    fn record(&self, chromium: &Path) -> Result<PathBuf> {
        let (recording, inputs) = (self.compiled.join("recording"), self.inputs(chromium)?);
        if fs::read_to_string(recording.join("inputs")).is_ok_and(|recorded| recorded == inputs) {
            return Ok(recording);
        }
        let copy = self.project.target.join("first-visit");
        // They're missing in the first build.
        let _removed = [&copy, &recording].map(fs::remove_dir_all);
        self.files.write(&copy)?;
        shell::side_by_side(&self.names(), |name| {
            let mut probe = self.project.helper("quorum-split");
            shell::run(probe.arg(name).arg(self.compiled).arg("probes").arg(copy.join(self.folder)))
        })?;
        let list = copy.join("lessons.json");
        fs::write(&list, Value::from(self.lessons()).to_string())?;
        let mut visit = self.project.helper("quorum-first-visits");
        visit.arg(list).arg(&recording).env("QUORUM_SITE", &copy).env("CHROME", chromium);
        shell::run(visit.envs(browser::can_skip_drawing(chromium).then_some(("QUORUM_SKIP_DRAWING", "1"))))?;
        fs::write(recording.join("inputs"), inputs)?;
        Ok(recording)
    }

    /// A hash of everything that decides what's recorded. The folder of programs is named after their content.
    fn inputs(&self, chromium: &Path) -> Result<String> {
        let recorder = fs::metadata(self.project.helper("quorum-first-visits").get_program())?.modified()?;
        let is_read = |path: &str| path.starts_with("locales/") || path.ends_with(".json") || path.ends_with(".md");
        let mut inputs = Files(self.files.0.clone().into_iter().filter(|(path, _)| is_read(path)).collect());
        inputs.add(self.folder, format!("{:?}", (recorder, chromium)));
        Ok(inputs.hash())
    }

    /// The lessons whose engines the site has, as `quorum-first-visits` reads them.
    fn lessons(&self) -> Vec<Value> {
        let describe = |page: &Value| {
            let (id, family) = (page["lesson"].as_str()?, page["engine"].as_str()?);
            let engine = Binary::engine(family);
            let has_screen = |language: &String| {
                page["has_first_screen"] == true && self.files.0.contains_key(&format!("lessons/{id}/{language}.md"))
            };
            let languages = ["en".to_owned()].into_iter().chain(self.files.translations());
            let lesson = json!({
                "id": id, "engine": engine.name, "has_probes": parts::gets_split(&engine.name),
                "starts_on_parts": parts::starts_on_parts(family), "is_personal": page["is_personal"],
                "screen_languages": Vec::from_iter(languages.filter(has_screen)),
            });
            self.programs.iter().any(|program| program.name == engine.name).then_some(lesson)
        };
        self.contents.pages.iter().filter_map(describe).collect()
    }
}
