//! A lesson while it's edited. It stays plain JSON and Markdown, so that it keeps what the editor has no field for.

use std::collections::BTreeMap;

use quorum_kernel::CompactCollect;
use quorum_lesson::{BYTES_MAX, Bundle, FORMAT, Lesson, is_id};
use quorum_scene::Scenario;
use quorum_text::ENGLISH;
use serde_json::{Value, json};

use super::markdown::{Markdown, Spot};

#[derive(Clone, Debug, PartialEq)]
pub struct Draft {
    /// The content of `lesson.json`, without its text.
    pub json: Value,
    /// The text, by language.
    pub texts: BTreeMap<String, Markdown>,
}

impl Draft {
    /// A lesson without steps. Every lesson needs an English file, so that gets what the author types in another language.
    pub fn new(id: &str, scenario: &Scenario, language: &str) -> Self {
        let json =
            json!({ "format": FORMAT, "id": id, "minutes": 5, "shuffle": true, "scenario": scenario, "steps": [] });
        Self { json, texts: [ENGLISH, language].map(|code| (code.to_owned(), Markdown::parse("# \n\n"))).into() }
    }

    /// `None` if the files aren't a lesson. Its steps can have faults.
    pub fn open(bundle: &Bundle) -> Option<Self> {
        let lesson = serde_json::from_str::<Lesson>(&bundle.json).ok()?;
        let mut json: Value = bundle.json.parse().ok()?;
        json.as_object_mut()?.remove("text");
        let texts =
            bundle.texts.iter().map(|(language, text)| (language.clone(), Markdown::parse(text))).compact_collect();
        (!lesson.steps.is_empty() && is_id(&lesson.id) && bundle.texts.contains_key(ENGLISH))
            .then_some(Self { json, texts })
    }

    /// The same lesson with another ID. It has no earlier editions, and no place next to the site's schema.
    pub fn copy(mut self, id: &str) -> Self {
        self.set("/id", id.into());
        self.set("/earlier-editions", Value::Null);
        // The editor has no form for it, and a change to the levels could make it untrue.
        self.set("/revision", Value::Null);
        self.set("/$schema", Value::Null);
        self
    }

    pub fn bundle(&self) -> Bundle {
        let json = Some(format!("{:#}\n", self.json)).filter(|json| json.len() <= BYTES_MAX);
        let texts = self.texts.iter().map(|(language, text)| (language.clone(), text.text())).compact_collect();
        Bundle { json: json.unwrap_or_else(|| self.json.to_string()), texts }
    }

    pub fn lesson(&self) -> Option<Lesson> {
        // `from_value` would add a second parser of lessons to the page.
        serde_json::from_str(&self.json.to_string()).ok()
    }

    pub fn id(&self) -> &str {
        self.string("/id")
    }

    pub fn protocol(&self) -> &str {
        self.string("/scenario/protocol")
    }

    /// The value at a JSON pointer, or `null`.
    pub fn get(&self, path: &str) -> &Value {
        self.json.pointer(path).unwrap_or(&Value::Null)
    }

    pub fn string(&self, path: &str) -> &str {
        self.get(path).as_str().unwrap_or_default()
    }

    pub fn list(&self, path: &str) -> &[Value] {
        self.get(path).as_array().map_or(&[], Vec::as_slice)
    }

    /// Sets the value at a JSON pointer, and adds the objects that lead there. `null` removes it.
    pub fn set(&mut self, path: &str, value: Value) {
        let Some((parent, name)) = path.rsplit_once('/') else { return };
        match (self.json.pointer_mut(parent), name.parse::<usize>()) {
            (Some(Value::Array(items)), Ok(index)) if index < items.len() && value.is_null() => {
                drop(items.remove(index))
            }
            (Some(Value::Array(items)), Ok(index)) => {
                items.get_mut(index).into_iter().for_each(|it| *it = value.clone())
            }
            (Some(Value::Object(fields)), _) if value.is_null() => drop(fields.remove(name)),
            (Some(Value::Object(fields)), _) => drop(fields.insert(name.to_owned(), value)),
            _ if value.is_null() => {}
            _ => self.set(parent, json!({ name: value })),
        }
    }

    pub fn change_list(&mut self, path: &str, change: impl FnOnce(&mut Vec<Value>)) {
        let mut items = self.list(path).to_vec();
        change(&mut items);
        self.set(path, items.into());
    }

    /// The text in this language, or else in English.
    pub fn text(&self, language: &str) -> &Markdown {
        self.texts.get(language).unwrap_or_else(|| &self.texts[ENGLISH])
    }

    /// The English names for all steps.
    pub fn names(&self) -> Vec<(String, String)> {
        self.text(ENGLISH).names("")
    }

    /// Changes a text, also in the languages in which it was the same.
    pub fn write(&mut self, language: &str, spot: &Spot, text: &str) {
        let before = self.text(language).get(spot);
        self.texts.values_mut().filter(|it| it.get(spot) == before).for_each(|it| it.set(spot, text));
    }

    pub fn step_count(&self) -> usize {
        self.list("/steps").len()
    }

    pub fn kind(&self, step: usize) -> &str {
        let kinds = self.get(&format!("/steps/{step}")).as_object();
        kinds.and_then(|kinds| kinds.keys().next()).map_or("", String::as_str)
    }

    /// The pointer to a step's fields.
    pub fn path(&self, step: usize) -> String {
        format!("/steps/{step}/{}", self.kind(step))
    }

    pub fn step_id(&self, step: usize) -> String {
        self.string(&format!("{}/id", self.path(step))).to_owned()
    }

    /// The index behind a step and the steps that continue its run.
    pub fn end_of_run(&self, step: usize) -> usize {
        let has_start = |index: &usize| !self.get(&format!("{}/start", self.path(*index))).is_null();
        (step + 1..self.step_count()).find(has_start).unwrap_or(self.step_count())
    }

    /// Adds a step, and returns its new ID.
    pub fn insert(&mut self, index: usize, step: Value) -> String {
        let ids = Vec::from_iter((0..self.step_count()).map(|step| self.step_id(step)));
        // The grades name a step by its ID.
        let kind = step.as_object().and_then(|kinds| kinds.keys().next()).map_or("", String::as_str);
        let id = unused_id(if ["reach", "break"].contains(&kind) { "puzzle" } else { kind }, &ids);
        let index = index.min(ids.len());
        self.change_list("/steps", |steps| steps.insert(index, step));
        self.set(&format!("{}/id", self.path(index)), id.as_str().into());
        id
    }

    pub fn duplicate(&mut self, step: usize) {
        let (from, copy) = (self.step_id(step), self.get(&format!("/steps/{step}")).clone());
        let to = self.insert(step + 1, copy);
        self.texts.values_mut().for_each(|text| text.copy_section(&from, &to));
    }

    /// Brings the text in line with changed steps. A suggested text is only used where the author hasn't written one.
    pub fn follow(&mut self, before: &[(Spot, String)], suggested: &[(Spot, String)]) {
        let Some(words) = self.lesson().map(|lesson| lesson.words()) else { return };
        for text in self.texts.values_mut() {
            for (spot, new) in suggested {
                let old = before.iter().find(|(other, _)| other == spot).map_or("", |(_, old)| old);
                if old != new && text.get(spot) == old {
                    text.set(spot, new);
                }
            }
            // A name without its button or stake would come back with the next one that has this ID.
            for (spot, _) in before {
                let Spot::Name(step, id) = spot else { continue };
                if !words.iter().any(|it| (step.is_empty() || it.step == *step) && it.names.contains(id)) {
                    text.set(spot, "");
                }
            }
            text.follow(&words);
        }
    }
}

/// An ID such as `puzzle-3` that isn't among `taken`.
pub fn unused_id(prefix: &str, taken: &[impl AsRef<str>]) -> String {
    let ids = (taken.len() + 1..).map(|n| format!("{prefix}-{n}"));
    ids.into_iter().find(|id| taken.iter().all(|other| other.as_ref() != id)).expect("numbers don't run out")
}
