//! A student's work in one lesson. The browser stores it, and the student hands it in as a file or a link.

use std::collections::BTreeMap;

use quorum_kernel::{CompactSort, Text};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::{
    format::{Lesson, LessonFault, STEPS_MAX, STUDENT_SEEDS, is_id, unreadable},
    prose::Prose,
};

/// A hand-in is graded by the rules of its format. Since 2, the seed ignores how a name is written. 2 and 3 add tests to the labs.
const FORMAT: u32 = 3;
/// The maximum size of a hand-in, in bytes.
pub const HAND_IN_BYTES_MAX: usize = 1 << 20;
/// The maximum length of a student's name, in characters.
pub const NAME_MAX: usize = 80;

/// A student's work in one lesson. Students can edit it, so only its runs prove anything.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct HandIn {
    /// The version of the format. The field's name tells hand-ins from other files.
    #[serde(rename = "hand-in")]
    pub format: u32,
    /// The lesson's ID.
    pub lesson: String,
    /// The number of the lesson's edition.
    #[serde(default = "first_edition", skip_serializing_if = "is_first_edition")]
    pub edition: usize,
    /// The name that the student entered.
    pub name: String,
    /// The student ID or email address that they entered, if any.
    #[serde(default, skip_serializing_if = "String::is_empty")]
    pub student: String,
    /// What a page without the key shows, if the work is for an assignment.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub receipt: Option<Receipt>,
    /// The work in each step, by the step's ID.
    pub steps: BTreeMap<String, StepWork>,
}

/// Says which assignment was handed in, and when.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub struct Receipt {
    /// The assignment's title.
    pub title: String,
    /// The ID and the title of each step, in order.
    pub steps: Vec<(String, String)>,
    /// The student's clock, in milliseconds since 1970. It only decides which one of their files counts.
    pub at_ms: u64,
}

impl Receipt {
    /// The receipt for an assignment that's handed in at this time.
    pub fn new(lesson: &Lesson, prose: &Prose, at_ms: u64) -> Self {
        let title = |id: &str| prose.section(id).map_or(id, |section| &section.title).to_owned();
        let steps = lesson.steps.iter().map(|step| (step.id().to_owned(), title(step.id()))).collect();
        Self { title: prose.title.clone(), steps, at_ms }
    }

    /// The same with text that's safe to show.
    fn cleaned(self) -> Self {
        let steps = self.steps.into_iter().take(STEPS_MAX).map(|(id, title)| (id, clean_name(&title))).collect();
        Self { title: clean_name(&self.title), steps, ..self }
    }
}

fn first_edition() -> usize {
    1
}

fn is_first_edition(edition: &usize) -> bool {
    *edition == first_edition()
}

/// A student's work in one step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub struct StepWork {
    /// Whether the step was finished. If it has a run: whether that run solves it.
    pub done: bool,
    /// The ID of the first answer. In a level, it's the reason for “It can't be done”, or else [`StepWork::CALL`].
    #[serde(skip_serializing_if = "Option::is_none")]
    pub first_answer: Option<String>,
    /// Whether the first answer was right.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub right: Option<bool>,
    /// Whether the student opened the hint before finishing the step.
    pub hint: bool,
    /// Whether the student looked at the solution before finishing the step.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub solution: bool,
    /// The latest recording that solved the step, or else the latest one. It's parsed later, so that a damaged run only
    /// affects its own step.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub run: Option<Value>,
    /// The rule for a level's repair in an assignment: an option's ID, or a table's choices.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub rule: Option<String>,
    /// The latest code that passed the step's tests, or else the latest code.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub code: Option<String>,
    /// The code in the editor, if it has changed since it passed. The better of the two counts.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub later_code: Option<String>,
    /// The [`task_digest`] when the run was made. It tells the student's page that the task has changed since.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub task: Option<u32>,
}

/// A learner's run in a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Attempt {
    /// The step's ID.
    pub step: String,
    /// The recording as JSON. If the run solves the step, it ends there.
    pub recording: String,
    /// Whether the grader will accept the run.
    pub solved: bool,
}

impl StepWork {
    /// The answer “It can't be done” in a level without reasons.
    pub const CALL: &str = "cannot-be-done";

    /// The work in a level that was won with these moves.
    pub fn of_moves(moves: &[String]) -> Self {
        Self { done: true, run: Some(serde_json::json!({ "moves": moves })), ..Self::default() }
    }

    /// The labels of the moves, if this is the work in a level.
    pub fn moves(&self) -> Option<Vec<String>> {
        self.run.as_ref()?["moves"].as_array()?.iter().map(|label| Some(label.as_str()?.to_owned())).collect()
    }
}

impl From<&Attempt> for StepWork {
    fn from(attempt: &Attempt) -> Self {
        Self { done: attempt.solved, run: serde_json::from_str(&attempt.recording).ok(), ..Self::default() }
    }
}

impl HandIn {
    /// A hand-in for a lesson's first edition, without a name or any work.
    pub fn new(lesson: &str) -> Self {
        Self {
            format: FORMAT,
            lesson: lesson.to_owned(),
            edition: first_edition(),
            name: String::new(),
            student: String::new(),
            receipt: None,
            steps: BTreeMap::new(),
        }
    }

    /// Reads a hand-in, but not its runs.
    ///
    /// # Errors
    /// Returns what is wrong with the text.
    pub fn parse(json: &str) -> Result<Self, Text> {
        if json.len() > HAND_IN_BYTES_MAX {
            return Err(Text::new("hand-in-too-large"));
        }
        let damaged = |error| Text::new("hand-in-damaged").with("why", unreadable(error).text());
        let hand_in: Self = serde_json::from_str(&quorum_sim::saved::strict_json(json)).map_err(damaged)?;
        if !(1..=FORMAT).contains(&hand_in.format) {
            return Err(Text::new("hand-in-format").with("format", hand_in.format));
        }
        let answers = hand_in.steps.values().filter_map(|work| work.first_answer.as_ref());
        if !answers.chain(hand_in.steps.keys()).chain([&hand_in.lesson]).all(|id| is_id(id)) {
            return Err(Text::new("hand-in-bad-id"));
        }
        let (name, student) = (clean_name(&hand_in.name), clean_name(&hand_in.student));
        Ok(Self { name, student, receipt: hand_in.receipt.map(Receipt::cleaned), ..hand_in })
    }

    /// Reads a `lesson.json`, and a hand-in for that lesson.
    ///
    /// # Errors
    /// If either can't be read, or if the hand-in is for another lesson or edition. An assignment also needs its key, and
    /// the student's ID.
    pub fn parse_for(lesson: &str, json: &str) -> Result<(Lesson, Self), Text> {
        let (lesson, hand_in) = (Lesson::parse(lesson).map_err(LessonFault::into_problem)?, Self::parse(json)?);
        if lesson.is_assigned() || hand_in.lesson != lesson.id && hand_in.receipt.is_some() {
            return Err(hand_in.needs_key());
        }
        if hand_in.lesson != lesson.id {
            return Err(Text::new("hand-in-other-lesson").with("lesson", hand_in.lesson));
        }
        if hand_in.edition != lesson.edition() {
            return Err(Text::new("hand-in-other-edition").with("edition", hand_in.edition));
        }
        if lesson.is_key() && plain_id(&hand_in.student).is_empty() {
            return Err(Text::new("hand-in-no-id"));
        }
        Ok((lesson, hand_in))
    }

    /// Says which key grades this hand-in.
    pub fn needs_key(&self) -> Text {
        let title = self.receipt.as_ref().map_or(&self.lesson, |receipt| &receipt.title);
        let file = crate::assignment::key_file(&self.lesson);
        Text::new("hand-in-needs-key").with("title", title.as_str()).with("file", file)
    }

    /// Whether a file is meant as a hand-in, even if it's damaged.
    pub fn is_in(text: &str) -> bool {
        text.split("\"hand-in\"").skip(1).any(|rest| rest.trim_start().starts_with(':'))
            || Self::link_in(text).is_some()
    }

    /// The payload of a hand-in's link, in a text that isn't JSON. Course platforms export links as text or HTML files.
    pub fn link_in(text: &str) -> Option<&str> {
        let (_, rest) = text.split_once("#/grade/").filter(|_| !text.starts_with('{'))?;
        rest.split(|c: char| !c.is_ascii_alphanumeric() && c != '-' && c != '_').next()
    }

    /// Returns the JSON.
    pub fn write(&self) -> String {
        serde_json::to_string(self).unwrap_or_else(|bug| panic!("a hand-in is plain data: {bug}"))
    }

    /// Adds later work. An answer stays once the page has judged it, and a win replaces one that it hasn't. A solution is
    /// only replaced by another one, unless the task has changed.
    pub fn add(&mut self, step: &str, new: StepWork) {
        let work = self.steps.entry(step.to_owned()).or_default();
        work.rule = new.rule.clone().or(work.rule.take());
        let is_call = new.first_answer.is_some() && work.moves().is_none();
        if work.right.is_none() && (new.right.is_some() || is_call || new.moves().is_some()) {
            (work.first_answer, work.right) = (new.first_answer, new.right);
        }
        if new.task.is_some() && new.task != work.task {
            (work.task, work.done) = (new.task, false);
        }
        if new.done || !work.done {
            work.hint |= new.hint;
            work.solution |= new.solution;
            work.run = new.run.or(work.run.take());
            work.code = new.code.or(work.code.take());
            work.done = new.done;
        }
    }

    /// Adds the code that's in a step's editor, whether or not it was tested.
    pub fn add_code(&mut self, step: &str, code: String) {
        let work = self.steps.entry(step.to_owned()).or_default();
        if work.done && work.code.is_some() {
            work.later_code = Some(code).filter(|code| work.code.as_ref() != Some(code));
        } else {
            work.code = Some(code);
        }
    }

    /// The student's seed. It follows from the name, so the grader doesn't have to trust the file.
    pub fn seed(&self) -> u64 {
        self.long_seed() % STUDENT_SEEDS
    }

    /// The student's seed in a lesson. In an assignment, it follows from their ID instead. A problem set can use any seed,
    /// because the check plays each of its variations.
    pub fn seed_in(&self, lesson: &Lesson) -> u64 {
        let by_id = lesson.assignment.as_ref().map(|_| fnv1a(&format!("{}{}", plain_id(&self.student), lesson.id)));
        let seed = by_id.map_or_else(|| self.long_seed(), u64::from);
        if lesson.has_variations() { seed } else { seed % STUDENT_SEEDS }
    }

    fn long_seed(&self) -> u64 {
        let mut signs = Vec::from_iter(self.name.chars().flat_map(char::to_lowercase).filter(|c| c.is_alphanumeric()));
        // Digits keep their order, so that the IDs 1234 and 1243 differ.
        signs[..].compact_sort_by_key(|sign| if sign.is_numeric() { '0' } else { *sign });
        let name = if self.format == 1 { self.name.clone() } else { String::from_iter(signs) };
        fnv1a(&format!("{name}{}", self.lesson)).into()
    }
}

/// A digest of everything in a `lesson.json` that decides whether a run solves the step with this index.
pub fn task_digest(json: &str, index: usize, seed: Option<u64>) -> Option<u32> {
    let lesson: Value = serde_json::from_str(json).ok()?;
    let step = lesson["steps"][index].as_object()?.values().next()?;
    let fields =
        ["start", "cluster", "any-seed", "controls", "until", "property", "budget"].map(|name| step[name].to_string());
    let variations = step.get("variations").map(Value::to_string).unwrap_or_default();
    Some(fnv1a(&format!("{}{}{variations}{}", lesson["scenario"], fields.concat(), seed.unwrap_or(0))))
}

fn fnv1a(text: &str) -> u32 {
    text.bytes().fold(0x811c_9dc5, |hash: u32, byte| (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193))
}

/// Shortens a name, and removes characters that could control a terminal.
pub fn clean_name(name: &str) -> String {
    name.chars().filter(|c| !c.is_control()).take(NAME_MAX).collect::<String>().trim().to_owned()
}

/// A student ID without case, and without the leading zeros that spreadsheets drop.
pub fn plain_id(id: &str) -> String {
    id.trim_start_matches('0').to_lowercase()
}
