//! A file that takes progress, work, code, drafts and the sandbox's runs to another browser. Opening it only adds to what's there.

use std::collections::BTreeMap;

use quorum_kernel::Text;
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::{
    bundle::Bundle,
    format::is_id,
    hand_in::{HAND_IN_BYTES_MAX, HandIn},
    mistakes::Mistakes,
    saved_progress::SavedProgress,
};

const FORMAT: u32 = 1;
const ENTRIES_MAX: usize = 2_000;
/// The maximum number of versions of a step's code, besides the one in the editor.
const VERSIONS_MAX: usize = 20;
/// Follows the key of a step's code. That entry is a JSON list of other versions, which `www/workshop` offers.
const VERSIONS_SUFFIX: &str = ".versions";

/// The key of the track that the learner has chosen on the map.
pub const TRACK_KEY: &str = "quorum.track";
/// The key of the ID of the lesson in which they have worked last.
pub const LAST_LESSON_KEY: &str = "quorum.last";
/// How the key of a draft from the editor begins. The lesson's ID follows.
pub const DRAFT_KEY: &str = "quorum.draft.";
/// How the key of a run from the sandbox begins.
pub const RUN_KEY: &str = "quorum.run.";

/// The ID of a lesson from the editor. None of the site's lessons has such an ID.
pub fn draft_id(number: u32) -> String {
    format!("lesson-{number:08x}")
}

/// The entries of the browser's storage that hold a learner's work.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProgressFile {
    /// The version of the format. The field's name tells these files from others.
    #[serde(rename = "quorum-progress")]
    format: u32,
    entries: BTreeMap<String, String>,
}

/// An entry to write to the browser's storage.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct StorageChange {
    /// The entry's key.
    pub key: String,
    /// The entry's new content.
    pub text: String,
    /// Whether the stored entry can't be read, so that it has to be copied first.
    pub replaces_damaged: bool,
}

impl StorageChange {
    /// Whether it keeps code from the file next to other code for the same step.
    pub fn adds_version(&self) -> bool {
        matches!(Kind::of(&self.key), Some(Kind::Versions(_)))
    }
}

enum Kind<'a> {
    Progress,
    Work,
    Mistakes,
    /// The ID of a track or of a lesson.
    Choice,
    Code,
    /// Contains the key of the code.
    Versions(&'a str),
    Draft,
    Run,
}

impl<'a> Kind<'a> {
    fn of(key: &'a str) -> Option<Self> {
        let parts: Vec<&str> = key.split('.').take(6).collect();
        let is_edition = |rest: &[&str]| rest.len() < 2 && rest.iter().all(|number| number.parse::<u8>().is_ok());
        match parts[..] {
            _ if !parts.iter().all(|part| is_id(part)) => None,
            ["quorum", "progress", _, ref rest @ ..] if is_edition(rest) => Some(Self::Progress),
            ["quorum", "work", _, ref rest @ ..] if is_edition(rest) => Some(Self::Work),
            ["quorum", "mistakes", _] => Some(Self::Mistakes),
            ["quorum", "draft", _] => Some(Self::Draft),
            ["quorum", "run", _] => Some(Self::Run),
            _ if key == TRACK_KEY || key == LAST_LESSON_KEY => Some(Self::Choice),
            ["quorum", "code" | "other-code", _, _] => Some(Self::Code),
            ["quorum", "code" | "other-code", _, _, _] => key.strip_suffix(VERSIONS_SUFFIX).map(Self::Versions),
            _ => None,
        }
    }

    fn accepts(&self, text: &str) -> bool {
        match self {
            Self::Progress => SavedProgress::parse(text, &[]).is_ok(),
            Self::Work => HandIn::parse(text).is_ok(),
            Self::Mistakes => Mistakes::parse(text).is_some(),
            Self::Draft => draft(text).is_some(),
            Self::Run => run_in(text).is_some(),
            Self::Choice => is_id(text),
            Self::Code => text.len() <= HAND_IN_BYTES_MAX,
            Self::Versions(_) => versions(text).is_some_and(|all| all.iter().all(|code| Self::Code.accepts(code))),
        }
    }
}

fn is_valid(key: &str, text: &str) -> bool {
    Kind::of(key).is_some_and(|kind| kind.accepts(text))
}

fn versions(text: &str) -> Option<Vec<String>> {
    serde_json::from_str(text).ok().filter(|all: &Vec<String>| all.len() <= VERSIONS_MAX)
}

/// A stored draft's files, and the content of its `lesson.json`.
fn draft(text: &str) -> Option<(Bundle, Value)> {
    let bundle: Bundle = serde_json::from_str(text).ok()?;
    let lesson = bundle.json.parse().ok().filter(Value::is_object)?;
    Some((bundle, lesson))
}

/// A stored run without its name and its date.
fn run_in(text: &str) -> Option<String> {
    let entry: Value = text.parse().ok()?;
    entry["json"].as_str().filter(|_| entry["name"].is_string() && entry["changed"].is_u64()).map(str::to_owned)
}

impl ProgressFile {
    /// Takes the browser's entries. Leaves out settings, and entries that can't be read.
    pub fn new(stored: impl IntoIterator<Item = (String, String)>) -> Self {
        let mut entries = BTreeMap::new();
        entries.extend(stored.into_iter().filter(|(key, text)| is_valid(key, text)));
        Self { format: FORMAT, entries }
    }

    /// Whether a text is meant as such a file, even if it's damaged.
    pub fn is_in(text: &str) -> bool {
        text.contains("\"quorum-progress\":")
    }

    /// Reads a file. The caller limits its size.
    ///
    /// # Errors
    /// If any part of it isn't valid.
    pub fn parse(json: &str) -> Result<Self, Text> {
        let is_whole = |file: &Self| {
            file.format == FORMAT
                && file.entries.len() <= ENTRIES_MAX
                && file.entries.iter().all(|(key, text)| is_valid(key, text))
        };
        serde_json::from_str(json).ok().filter(is_whole).ok_or_else(|| Text::new("progress-file-damaged"))
    }

    /// Returns the JSON.
    pub fn write(&self) -> String {
        serde_json::to_string(self).unwrap_or_else(|bug| panic!("strings and a number are JSON: {bug}"))
    }

    /// The changes that add this file to the browser's storage. `stored` reads an entry.
    ///
    /// # Errors
    /// If a step would have too many versions of its code, or a lesson too much work.
    pub fn changes(&self, stored: impl Fn(&str) -> Option<String>) -> Result<Vec<StorageChange>, Text> {
        let mut changed = BTreeMap::<String, String>::new();
        // The order of the keys puts a step's code before its other versions.
        for (key, new) in &self.entries {
            let read = |key: &str| changed.get(key).cloned().or_else(|| stored(key));
            let entries = match Kind::of(key) {
                Some(Kind::Progress) => vec![(key.clone(), add_progress(read(key), new))],
                Some(Kind::Work) => vec![(key.clone(), add_work(read(key), new))],
                Some(Kind::Mistakes) => vec![(key.clone(), add_mistakes(read(key), new))],
                Some(Kind::Choice) => {
                    vec![(key.clone(), read(key).filter(|own| is_id(own)).unwrap_or_else(|| new.clone()))]
                }
                Some(Kind::Code) => add_code(key, vec![new.clone()], read),
                Some(Kind::Versions(code_key)) => add_code(code_key, versions(new).unwrap_or_default(), read),
                Some(Kind::Draft) => Vec::from_iter(add_draft(key, new, read)),
                Some(Kind::Run) => Vec::from_iter(add_run(key, new, read)),
                None => Vec::new(),
            };
            for (key, text) in entries.into_iter().filter(|(key, text)| stored(key).as_ref() != Some(text)) {
                if !is_valid(&key, &text) {
                    return Err(Text::new("progress-file-too-much").with("max", VERSIONS_MAX));
                }
                changed.insert(key, text);
            }
        }
        let change = |(key, text): (String, String)| {
            let replaces_damaged = stored(&key).is_some_and(|old| !is_valid(&key, &old));
            StorageChange { key, text, replaces_damaged }
        };
        Ok(changed.into_iter().map(change).collect())
    }
}

fn add_progress(own: Option<String>, new: &str) -> String {
    let parse = |text: &str| SavedProgress::parse(text, &[]).ok();
    let Some((mut progress, own)) = own.and_then(|own| Some((parse(&own)?, own))) else { return new.to_owned() };
    // The first format only has numbers, which can't be merged without the lesson.
    if progress.is_empty() {
        return own;
    }
    let (open, done) = (progress.open.clone(), progress.done.clone());
    let steps: Vec<&str> = done.iter().map(String::as_str).collect();
    progress.add(SavedProgress { open, ..parse(new).unwrap_or_default() }, &steps);
    progress.write()
}

/// A step that's in both keeps its own day.
fn add_mistakes(own: Option<String>, new: &str) -> String {
    let mut all = Mistakes::parse(new).unwrap_or_default();
    all.0.extend(own.as_deref().and_then(Mistakes::parse).unwrap_or_default().0);
    all.write()
}

/// A step's own work is only replaced if it's unfinished, and the file's is finished.
fn add_work(own: Option<String>, new: &str) -> String {
    let (Some(Ok(mut work)), Ok(other)) = (own.as_deref().map(HandIn::parse), HandIn::parse(new)) else {
        return new.to_owned();
    };
    if work.name.is_empty() {
        (work.name, work.format) = (other.name, other.format);
    }
    for (id, step) in other.steps {
        if work.steps.get(&id).is_none_or(|own| step.done && !own.done) {
            work.add(&id, step);
        }
    }
    work.write()
}

/// Code in the editor stays there. Code that differs from it becomes another version.
fn add_code(key: &str, new: Vec<String>, read: impl Fn(&str) -> Option<String>) -> Vec<(String, String)> {
    let Some(own) = read(key).or_else(|| new.first().cloned()) else { return Vec::new() };
    let versions_key = format!("{key}{VERSIONS_SUFFIX}");
    let mut others = read(&versions_key).and_then(|text| versions(&text)).unwrap_or_default();
    let before = others.len();
    for code in new {
        if code != own && !others.contains(&code) {
            others.push(code);
        }
    }
    let list = (others.len() > before).then(|| (versions_key, Value::from(others).to_string()));
    [(key.to_owned(), own)].into_iter().chain(list).collect()
}

/// If the browser has another version of a draft, that one keeps the ID, because hand-ins can belong to it. The file's
/// version becomes a copy. So does a draft with an ID that the editor never gives, because it could hide one of the site's lessons.
fn add_draft(key: &str, new: &str, read: impl Fn(&str) -> Option<String>) -> Option<(String, String)> {
    let (id, (bundle, mut lesson)) = (key.strip_prefix(DRAFT_KEY)?, draft(new)?);
    let number = id.rsplit('-').next().and_then(|digits| u32::from_str_radix(digits, 16).ok());
    let is_from_editor = number.is_some_and(|number| draft_id(number) == id) && lesson["id"] == id;
    match read(key).and_then(|own| draft(&own)) {
        Some((own, _)) if own == bundle => None,
        None if is_from_editor => Some((key.to_owned(), new.to_owned())),
        _ => {
            let id = draft_id(quorum_kernel::digest(&new) as u32);
            let key = format!("{DRAFT_KEY}{id}");
            lesson["id"] = id.into();
            let copy = serde_json::to_string(&Bundle { json: lesson.to_string(), ..bundle }).ok()?;
            read(&key).is_none().then_some((key, copy))
        }
    }
}

/// If the browser has another version of a run, the list gets both.
fn add_run(key: &str, new: &str, read: impl Fn(&str) -> Option<String>) -> Option<(String, String)> {
    match read(key).and_then(|own| run_in(&own)) {
        None => Some((key.to_owned(), new.to_owned())),
        own if own == run_in(new) => None,
        Some(_) => {
            let key = format!("{RUN_KEY}{:08x}", quorum_kernel::digest(&new) as u32);
            read(&key).is_none().then(|| (key, new.to_owned()))
        }
    }
}

#[cfg(test)]
mod tests;
