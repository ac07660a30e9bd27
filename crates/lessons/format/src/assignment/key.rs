//! The instructor's key. It has everything that decides a grade, and its ID ends with a digest of that.

use quorum_kernel::{Text, digest, hex, text};
use serde_json::{Value, json};

use super::{Making, remove, steps_of};
use crate::{Assignment, Lesson, LessonFault, Step, StepTask, grader_copy, prose::excerpt};

/// How many characters of an ID come from the lesson's ID, and how many from the digest.
const STEM_MAX: usize = 35;
const DIGITS: usize = 12;

/// The name of an assignment's key.
pub fn key_file(id: &str) -> String {
    format!("{id}-key.json")
}

impl Making<'_> {
    /// Returns the key.
    ///
    /// # Errors
    /// If the assignment has no step, or is too large.
    pub fn finish(mut self) -> Result<String, Text> {
        let parse = |json: &Value| Lesson::parse(&json.to_string()).map_err(LessonFault::into_problem);
        let unused = ["$schema", "earlier-editions", "incident", "practice", "requires", "revision", "text"];
        remove(&mut self.json, &unused);
        self.json["allow-hints"] = self.order.has_hints.into();
        steps_of(&mut self.json, "level").for_each(|level| remove(level, &["generator"]));
        for repair in steps_of(&mut self.json, "write").filter_map(|task| task.get_mut("repair")) {
            repair["assigned"] = true.into();
        }
        if self.lesson.is_game() {
            self.keep_levels();
        }
        let lesson = parse(&self.json)?;
        self.json["assignment"] = json!(self.terms(&lesson));
        let expected = lesson.words();
        let is_used = |section: &str, part: &str| {
            let Some(words) = expected.iter().find(|words| words.step == section) else {
                return expected.iter().any(|words| words.bugs.iter().any(|bug| bug == section));
            };
            match part.strip_suffix(')').and_then(|part| part.split_once(" (")) {
                Some(("Note", id)) => words.notes.iter().any(|note| note == id),
                _ => true,
            }
        };
        for (language, markdown) in &self.texts {
            self.json["text"][language] = excerpt(markdown, is_used).into();
        }
        parse(&self.json)?;
        let stem: String = lesson.id.chars().take(STEM_MAX).collect();
        self.json["id"] = format!("{stem}-{}", signature(&self.json.to_string())).into();
        parse(&self.json).map(|_| format!("{}\n", self.json))
    }

    /// Leaves out a game's finale, its tour and its exams, which would give its repairs away, and the rules that no level
    /// shows.
    fn keep_levels(&mut self) {
        let sheet = steps_of(&mut self.json, "sheet").next().cloned();
        if let Some(steps) = self.json["steps"].as_array_mut() {
            let is_ready = |id: &String| self.generated.contains(id) || !self.borrowed.contains(id);
            steps.retain(|step| step["level"]["id"].as_str().is_some_and(|id| is_ready(&id.to_owned())));
        }
        let Some(mut sheet) = sheet.or_else(|| self.json.get("sheet").cloned()) else { return };
        let is_level = |id: &str| self.lesson.steps.iter().any(|step| step.id() == id && step.level().is_some());
        if let Some(rules) = sheet["rules"].as_array_mut() {
            rules.retain(|rule| rule["since"].as_str().is_none_or(is_level) || rule.get("options").is_some());
        }
        remove(&mut sheet, &["attacks", "left-out"]);
        self.json["sheet"] = sheet;
    }

    /// By default, a step only earns a point if its answer can't be looked up, or copied from every classmate.
    fn terms(&self, lesson: &Lesson) -> Assignment {
        let order = self.order;
        let is_secret = |step: &Step| !order.is_public || self.generated.iter().any(|id| id == step.id());
        let is_lab = |step: &Step| matches!(step.ask, StepTask::Write { repair: None, .. });
        let indexes = |is_wanted: &dyn Fn(&Step) -> bool| {
            Vec::from_iter((0..lesson.steps.len()).filter(|index| is_wanted(&lesson.steps[*index])))
        };
        let has_repair = |step: &Step| step.level().is_some_and(|level| level.repair.is_some());
        let is_own = |step: &Step| (step.is_personal() || is_lab(step)) && is_secret(step);
        let points = indexes(&|step| step.is_graded() && (order.counts_all || is_own(step)));
        // A public rule can be looked up, so it needs a student's own positions to vouch for it.
        let are_rules_earned = !order.is_public || !points.is_empty();
        let rules = indexes(&|step| has_repair(step) && are_rules_earned);
        Assignment { seed: hex(order.seed), points, rules, published: self.published.clone() }
    }
}

/// A digest of what the grader needs, so that Gradescope's copy has the same one.
fn signature(json: &str) -> String {
    let mut graded: Value = grader_copy(json).parse().unwrap_or_default();
    remove(&mut graded, &["id"]);
    hex(digest(&graded.to_string()))[..DIGITS].to_owned()
}

/// Makes sure that a lesson isn't a key that was edited. `lesson` was read from `json`.
///
/// # Errors
/// If something that decides a grade has changed.
pub fn check_key(lesson: &Lesson, json: &str) -> Result<(), Text> {
    if lesson.is_key() && !lesson.id.ends_with(&signature(json)) { Err(text!("assign-key-changed")) } else { Ok(()) }
}
