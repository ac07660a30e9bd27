//! A built site in memory, and the changes that an instructor can make to it.

use std::{
    collections::BTreeMap,
    fs,
    path::{Path, PathBuf},
    sync::Arc,
};

use anyhow::{Context, Result, anyhow, ensure};
use quorum_lesson::{
    Bundle, CompiledGame, Curriculum, Lesson, Summary, edition_file, prose::without_comments, read_lesson,
    student_copy, summaries_file,
};
use quorum_sim::saved::strict_json;
use quorum_text::say;
use serde_json::{Value, json};

use crate::{
    lesson::{broken_index, packed},
    lesson_source::LessonSource,
    sources,
};

const INDEX: &str = "lessons/index.json";
/// The unit of an instructor's own lessons.
const UNIT: &str = "own";

/// Each file's content, by its path with slashes.
#[derive(Clone, Default)]
pub struct Site(BTreeMap<String, Arc<[u8]>>);

/// The lesson at a path, or all lessons in that folder.
pub fn lessons_in(path: &Path) -> Result<Vec<PathBuf>> {
    let mut lessons = vec![path.to_owned()];
    if !path.is_file() && !path.join("lesson.json").is_file() {
        let entries = fs::read_dir(path).with_context(|| format!("{} can’t be read", path.display()))?;
        lessons = entries.flatten().map(|entry| entry.path()).filter(|path| is_meant_as_lesson(path)).collect();
        lessons.sort();
    }
    ensure!(!lessons.is_empty(), "{} has no lesson. Each lesson is a folder with a lesson.json", path.display());
    Ok(lessons)
}

/// A damaged lesson counts too, because the site would otherwise lack it without a word.
fn is_meant_as_lesson(path: &Path) -> bool {
    if path.is_dir() {
        let is_misnamed = || path.join("en.md").is_file() && sources::misnamed_in(path, "lesson.json").is_some();
        return path.join("lesson.json").is_file() || is_misnamed();
    }
    let is_packed = |json: String| match strict_json(&json).parse::<Value>() {
        Ok(file) => ["scenario", "steps", "text"].iter().all(|field| file.get(field).is_some()),
        Err(_) => json.contains("\"minutes\"") || json.contains("\"text\"") && json.contains("\"steps\""),
    };
    path.extension().is_some_and(|end| end == "json") && sources::text(path).is_ok_and(is_packed)
}

impl Site {
    pub fn read(folder: &Path) -> Result<Self> {
        let (mut site, mut open) = (Self::default(), vec![String::new()]);
        while let Some(prefix) = open.pop() {
            for entry in fs::read_dir(folder.join(&prefix))? {
                let entry = entry?;
                let path = format!("{prefix}{}", entry.file_name().to_string_lossy());
                if entry.file_type()?.is_dir() {
                    open.push(path + "/");
                } else if !path.starts_with('.') && !path.ends_with(".gz") {
                    // A host would prefer a compressed copy, which could be outdated or have solutions.
                    site.0.insert(path, fs::read(entry.path())?.into());
                }
            }
        }
        Ok(site)
    }

    pub fn write(&self, folder: &Path) -> Result<()> {
        quorum_offline::write_site(folder, &self.0).context("the site can’t be written")
    }

    pub fn get(&self, path: &str) -> Option<&[u8]> {
        self.0.get(path).map(|content| &**content)
    }

    /// The list of lessons, as the start page reads it.
    pub fn curriculum(&self) -> Result<Curriculum> {
        Curriculum::parse(&self.text(INDEX)).map_err(|fault| broken_index(&fault))
    }

    fn text(&self, path: &str) -> String {
        String::from_utf8_lossy(self.get(path).unwrap_or_default()).into_owned()
    }

    fn set(&mut self, path: &str, content: &str) {
        self.0.insert(path.to_owned(), content.as_bytes().into());
    }

    /// Adds one lesson, or all lessons in a folder. A lesson replaces the site's own with the same ID. Returns their IDs.
    pub fn add_lessons(&mut self, path: &Path) -> Result<Vec<String>> {
        let mut ids = Vec::new();
        for path in lessons_in(path)? {
            let id = self.add_lesson(&LessonSource::Path(path.clone())).with_context(|| path.display().to_string())?;
            ensure!(!ids.contains(&id), "{} has the same ID as another lesson, “{id}”. Change it", path.display());
            ids.push(id);
        }
        self.list(&ids).map(|()| ids)
    }

    /// Returns its ID.
    fn add_lesson(&mut self, source: &LessonSource) -> Result<String> {
        let bundle = source.bundle()?;
        let id = Lesson::parse(&bundle.json)?.id;
        let english = bundle.texts.get("en").context("en.md is missing. Add the lesson’s text")?;
        let (lesson, ..) = read_lesson(&id, &bundle.json, "en", english).map_err(|why| anyhow!(say(&why)))?;
        let is_free = self.0.contains_key(&format!("lessons/{id}/lesson.json"))
            || !self.0.keys().any(|path| path.starts_with(&format!("lessons/{id}/")));
        ensure!(is_free, "the site uses the name “{id}” for something else. Choose another ID");
        self.add_bundle(&id, &bundle);
        for edition in 1..lesson.edition() {
            if let Some(earlier) = source.edition(&id, edition) {
                let file = packed(&earlier.bundle()?).with_context(|| format!("edition {edition}"))?;
                self.set(&format!("lessons/{}", edition_file(&id, edition)), &file);
            }
        }
        Ok(id)
    }

    /// Only publishes what the lesson uses, because notes and backups can have solutions too.
    fn add_bundle(&mut self, folder: &str, bundle: &Bundle) {
        let folder = format!("lessons/{folder}/");
        self.0.retain(|path, _| !path.starts_with(&folder) || path.ends_with("index.html"));
        self.remove_first_screens(&format!("{folder}index.html"));
        self.set(&format!("{folder}lesson.json"), &bundle.json);
        bundle.texts.iter().for_each(|(language, text)| self.set(&format!("{folder}{language}.md"), text));
    }

    /// A page would otherwise start with the cards of the lesson that was replaced.
    fn remove_first_screens(&mut self, page: &str) {
        let html = self.text(page);
        if let Some(line) = html.lines().find(|line| line.starts_with(quorum_offline::FIRST_SCREENS_LINE)) {
            self.set(page, &html.replacen(line, "", 1));
        }
    }

    /// Puts new lessons on the start page.
    fn list(&mut self, ids: &[String]) -> Result<()> {
        let (listed, mut index) = (self.curriculum()?, strict_json(&self.text(INDEX)).parse::<Value>()?);
        let new: Vec<_> =
            ids.iter().filter(|id| listed.lessons().all(|other| other != *id)).map(|id| json!(id)).collect();
        let units = index["units"].as_array_mut().context("the site’s index.json has no units")?;
        match units.iter_mut().find(|unit| unit["id"] == UNIT).and_then(|unit| unit["lessons"].as_array_mut()) {
            Some(own) => own.extend(new),
            None if new.is_empty() => {}
            None => units.insert(0, json!({ "id": UNIT, "lessons": new })),
        }
        // An instructor's own version of a replaced lesson belongs on the map.
        if let Some(replaced) = index.get_mut("replaced").and_then(Value::as_object_mut) {
            replaced.retain(|id, _| !ids.contains(id));
        }
        self.set(INDEX, &index.to_string());
        for language in self.languages() {
            let Some(file) = self.get(&summaries_file(&language)) else { continue };
            let mut summaries: Vec<Value> = serde_json::from_slice(file)?;
            summaries.retain(|summary| ids.iter().all(|id| summary["id"] != **id));
            let read = |id: &String| {
                let (json, markdown) = self.sources(id, &language)?;
                Some(json!(Summary::read(id, &json, &language, &markdown)?))
            };
            summaries.extend(ids.iter().filter_map(read));
            self.set(&summaries_file(&language), &Value::from(summaries).to_string());
        }
        ids.iter().for_each(|id| self.compile(id));
        Ok(())
    }

    /// The codes of English and of the site's translations.
    fn languages(&self) -> Vec<String> {
        self.0.keys().filter_map(|path| quorum_offline::language_of(path)).chain(["en"]).map(str::to_owned).collect()
    }

    /// A lesson's `lesson.json`, and its text in a language.
    fn sources(&self, id: &str, language: &str) -> Option<(String, String)> {
        let Bundle { json, mut texts } = Bundle::new(self.text(&format!("lessons/{id}/lesson.json")));
        let file = format!("lessons/{id}/{language}.md");
        Some((json, texts.remove(language).or_else(|| self.get(&file).map(|_| self.text(&file)))?))
    }

    /// Replaces a lesson's compiled files with those of its sources, if it's a game.
    fn compile(&mut self, id: &str) {
        for language in self.languages() {
            let path = CompiledGame::path(id, &language);
            let sources = self.sources(id, &language);
            match sources.and_then(|(json, markdown)| CompiledGame::compile(id, &json, &language, &markdown)) {
                Some(bytes) => self.0.insert(path, bytes.into()),
                None => self.0.remove(&path),
            };
        }
    }

    fn paths(&self, is_wanted: impl Fn(&str) -> bool) -> Vec<String> {
        self.0.keys().filter(|path| is_wanted(path)).cloned().collect()
    }

    /// Replaces each lesson whose ID `is_graded` with its copy for students. The guide's example stays.
    pub fn remove_solutions(&mut self, is_graded: impl Fn(&str) -> bool) {
        let is_meant = |path: &str, end: &str| {
            let id = path.strip_suffix(end).and_then(|rest| rest.rsplit('/').next());
            id.is_some_and(&is_graded)
        };
        for path in self.paths(|path| is_meant(path, "/lesson.json") && !path.starts_with("lessons/starter/")) {
            let (copy, folder) = (student_copy(&self.text(&path)), path.trim_end_matches("lesson.json"));
            // The copy only names the starter files.
            self.0.retain(|path, _| {
                let code = path.strip_prefix(folder);
                code.is_none_or(|name| !name.ends_with(".js") || copy.contains(&format!("\"{name}\"")))
            });
            self.set(&path, &copy);
            for text in self.paths(|path| path.starts_with(folder) && path.ends_with(".md")) {
                let markdown = without_comments(&self.text(&text));
                if markdown != self.text(&text) {
                    self.set(&text, &markdown);
                }
            }
            self.remove_first_screens(&format!("{folder}index.html"));
            self.compile(folder.trim_start_matches("lessons/").trim_end_matches('/'));
        }
        for path in self.paths(|path| path.starts_with("lessons/editions/") && is_meant(path, ".json")) {
            self.set(&path, &student_copy(&self.text(&path)));
        }
    }

    /// Makes the site a release of its own, so that browsers replace their offline copies.
    pub fn stamp(&mut self) -> Result<()> {
        let stamped = quorum_offline::stamp(&self.0).context("the site is from another version of Quorum Lab")?;
        for (path, content) in stamped {
            if self.get(&path) != Some(content.as_bytes()) {
                self.set(&path, &content);
            }
        }
        Ok(())
    }
}
