//! A lesson's files before they're parsed, and the copies that instructors make of them.

use std::collections::BTreeMap;

use quorum_game::format::Level;
use quorum_kernel::Text;
use quorum_sim::saved::strict_json;
use serde_json::{Value, json};

use crate::{format::Lesson, prose::without_comments};

/// The files of a lesson.
#[derive(Clone, Debug, PartialEq, Eq, serde::Serialize, serde::Deserialize)]
pub struct Bundle {
    /// The content of `lesson.json`.
    pub json: String,
    /// The Markdown text, by language.
    pub texts: BTreeMap<String, String>,
}

impl Bundle {
    /// Takes a `lesson.json`, and any text that's inside it.
    pub fn new(json: String) -> Self {
        let (json, mut texts) = (strict_json(&json).into_owned(), BTreeMap::new());
        // The start page reads every lesson, so don't parse them without a reason.
        let lesson = json.contains("\"text\"").then(|| Lesson::parse_outline(&json).ok()).flatten();
        for (language, lines) in lesson.map(|lesson| lesson.text).unwrap_or_default() {
            texts.insert(language, lines.join("\n"));
        }
        Self { json, texts }
    }

    /// Adds a file if it has the text in some language, such as `de.md` or `zh-Hans.md`. Ignores others, such as
    /// `key.md` or `ta-notes.md`, because students get all texts.
    pub fn add_text(&mut self, file: &str, markdown: &str) {
        let is_language = |code: &&str| {
            let mut parts = code.split('-');
            parts.next().is_some_and(|main| main.len() == 2)
                && parts.all(|part| part.len() == 2 || ["Hans", "Hant", "Latn", "Cyrl"].contains(&part))
        };
        if let Some(language) = file.strip_suffix(".md").filter(is_language) {
            self.texts.insert(language.to_owned(), markdown.to_owned());
        }
    }

    /// Puts the JavaScript files that the lesson uses into its JSON, unless it already has some. They go at its end, so
    /// that errors still name the right lines. The lesson check reports those that `read` doesn't find.
    pub fn attach(&mut self, read: impl Fn(&str) -> Option<String>) {
        let Some(lesson) = Lesson::parse(&self.json).ok().filter(|lesson| lesson.files.is_empty()) else { return };
        let mut files = serde_json::Map::new();
        for (name, code) in lesson.file_names().filter_map(|name| Some((name, read(name)?))) {
            files.insert(name.to_owned(), code.lines().collect());
        }
        if let Some(start) = self.json.trim_end().strip_suffix('}').filter(|_| !files.is_empty()) {
            self.json = format!("{start},\"files\":{}}}", Value::Object(files));
        }
    }

    /// The whole lesson as one JSON file.
    pub fn single_file(&self) -> String {
        edit(&self.json, |lesson| {
            for (language, markdown) in &self.texts {
                lesson["text"][language] = markdown.lines().collect();
            }
        })
    }
}

/// Says that a file is missing, if one of these is probably meant: `en.md.txt`, `EN.md` or `lesson (1).json`.
pub fn misnamed<'a>(wanted: &str, names: impl Iterator<Item = &'a str> + Clone) -> Option<Text> {
    let (stem, ending) = wanted.split_once('.')?;
    let is_similar = |name: &&str| {
        let name = name.to_lowercase();
        let rest = name.strip_prefix(stem).filter(|rest| !rest.starts_with(char::is_alphabetic));
        rest.is_some_and(|rest| rest.contains(ending) || rest == ".txt")
    };
    let found = names.clone().find(is_similar).filter(|_| { names }.all(|name| name != wanted))?;
    Some(Text::new("file-misnamed").with("wanted", wanted).with("found", found).shortened())
}

/// A `lesson.json` without its text and the labs' solutions, for a machine on which students' programs run. A repair task
/// keeps its servers, because grading needs them.
pub fn grader_copy(json: &str) -> String {
    edit(json, |lesson| {
        for task in lesson["steps"].as_array_mut().into_iter().flatten().filter_map(|step| step.get_mut("write")) {
            task.as_object_mut().into_iter().for_each(|task| task.retain(|key, _| key != "solution" && key != "wrong"));
        }
        lesson.as_object_mut().into_iter().for_each(|lesson| drop(lesson.remove("text")));
        let steps = lesson["steps"].to_string();
        if let Some(Value::Object(files)) = lesson.get_mut("files") {
            files.retain(|name, _| steps.contains(&Value::from(name.as_str()).to_string()));
        }
    })
}

/// Removes the solutions from a `lesson.json`, the searches that would find them, whether its levels can be won, and the
/// comments in its text.
pub fn student_copy(json: &str) -> String {
    edit(json, |lesson| {
        lesson["student-copy"] = true.into();
        if let Some(Value::Object(revision)) = lesson.get_mut("revision") {
            revision.retain(|field, _| field == "argument");
        }
        let mut starters = Vec::new();
        for step in lesson["steps"].as_array_mut().into_iter().flatten() {
            if let Some(Value::Object(task)) = step.get_mut("write") {
                task.remove("solution");
                task.remove("wrong");
                starters.extend(task.get("starter").cloned());
            }
            if let Some(Value::Object(level)) = step.get_mut("level") {
                level.insert("par".to_owned(), Level::HIDDEN_PAR.into());
                level.remove("blocker");
                let variations = level.get_mut("variations").and_then(Value::as_array_mut).into_iter().flatten();
                for variation in variations.filter_map(Value::as_object_mut) {
                    variation.insert("par".to_owned(), Level::HIDDEN_PAR.into());
                }
            }
            for kind in ["reach", "break"] {
                if let Some(Value::Object(task)) = step.get_mut(kind) {
                    task.insert("solution".to_owned(), json!([]));
                    task.remove("search");
                    let variations = task.get_mut("variations").and_then(Value::as_array_mut).into_iter().flatten();
                    variations
                        .filter_map(Value::as_object_mut)
                        .for_each(|variation| drop(variation.remove("solution")));
                }
            }
        }
        if let Some(Value::Object(files)) = lesson.get_mut("files") {
            files.retain(|name, _| starters.iter().any(|starter| starter == name));
        }
        if let Ok(original) = Lesson::parse_outline(json) {
            remove_fixes(&original, lesson);
            for (language, lines) in &original.text {
                lesson["text"][language] = without_comments(&lines.join("\n")).split('\n').collect();
            }
        }
    })
}

/// Leaves only the ID of each planted bug, because a repaired server also solves a lab. An assigned task gets its buggy
/// servers as new files, if the originals are attached.
fn remove_fixes(original: &Lesson, copy: &mut Value) {
    for (index, step) in original.steps.iter().enumerate() {
        let Some(repair) = step.repair() else { continue };
        let mut bugs = Vec::new();
        for (nth, bug) in repair.bugs.iter().enumerate() {
            let mut entry = json!({ "id": bug.id });
            if let Some(code) = bug.code(original).filter(|_| repair.assigned && repair.choices().contains(&bug)) {
                let name = format!("planted-{index}-{nth}.js");
                copy["files"][&name] = code.lines().collect();
                entry["file"] = name.into();
            }
            bugs.push(entry);
        }
        copy["steps"][index]["write"]["repair"] =
            json!({ "lines": repair.lines, "assigned": repair.assigned, "bugs": bugs });
    }
}

/// Changes a `lesson.json`. An invalid one becomes empty, so that it can't give its solutions away.
pub(crate) fn edit(json: &str, change: impl FnOnce(&mut Value)) -> String {
    let lesson = serde_json::from_str(&strict_json(json)).ok().filter(Value::is_object);
    let Some(mut lesson) = lesson.filter(|_| Lesson::parse_outline(json).is_ok()) else { return String::new() };
    change(&mut lesson);
    // Nobody edits an assignment, and with indentation, its positions could be over the size limit.
    if lesson.get("assignment").is_some() { format!("{lesson}\n") } else { format!("{lesson:#}\n") }
}
