//! The format of `lesson.json`: the structure of a lesson, without its text.
//!
//! The page also sends these types to an engine, as postcard. Only that uses `Serialize`, which can't write a `lesson.json`.

mod assignment;
mod board;
mod board_words;
mod budget;
mod comparison;
mod framed;
mod locate;
mod parts;
mod puzzle;
mod puzzle_shape;
mod repair;
mod revision;
mod shape;
mod step;
mod variation;

use std::{collections::BTreeMap, fmt};

use quorum_game::format::{BoardStep, Sheet};
use quorum_kernel::{Members, Program, Text};
use quorum_sim::{Scenario, as_json, json_words};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::prose::ExpectedSection;

pub use assignment::Assignment;
pub use comparison::Comparison;
pub use parts::{Cluster, Hint, Move, Statement};
pub use puzzle::{Button, FixChoice, Incident, PICTURES, ProgressCheck, Puzzle, Stake, StakeStyle};
pub(crate) use puzzle_shape::check_picture;
pub use repair::{PlantedBug, Repair};
pub use revision::{ArgumentStep, CostedRun, Operation, Overlap, Revision};
pub use shape::{MOVES_MAX, is_id, quoted};
pub(crate) use shape::{STEPS_MAX, check_count, check_id};
pub use step::{BudgetItem, Frame, Mode, Note, Outcome, Step, StepSearch, StepTask, Variation, WrongSolution};

/// The version of the format that this code reads.
pub const FORMAT: u32 = 1;
/// The maximum size of a `lesson.json`, in bytes.
pub const BYTES_MAX: usize = 256 * 1024;
/// The number of seeds that students can get. The lesson check plays each one, so no student gets an impossible task.
pub const STUDENT_SEEDS: u64 = 100;
/// The longest time that one move of a script can take, in milliseconds of virtual time.
pub const SPAN_MS_MAX: u64 = 60_000;

/// The packed file of a lesson's earlier edition, below the folder of all lessons.
pub fn edition_file(id: &str, edition: usize) -> String {
    edition_folder(id, edition) + ".json"
}

/// Where an instructor can keep that edition without packing it. A site only has the file.
pub fn edition_folder(id: &str, edition: usize) -> String {
    format!("editions/{edition}/{id}")
}

/// A lesson as its author wrote it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Lesson {
    /// The path of the JSON Schema, for editors: `../lesson.schema.json`.
    #[serde(default, rename = "$schema")]
    pub schema: Option<String>,
    /// The version of the format: 1.
    pub format: u32,
    /// The lesson's ID, which is also the name of its folder.
    pub id: String,
    /// About how many minutes the lesson takes.
    pub minutes: u32,
    /// The IDs of lessons that this one builds on.
    #[serde(default)]
    pub requires: Vec<String>,
    /// The IDs of the steps in each earlier edition, oldest first. Edition 1 of `lessons/ID` is in `lessons/editions/1/ID.json`.
    #[serde(default)]
    pub earlier_editions: Vec<Vec<String>>,
    /// The name of its picture on the map.
    pub picture: Option<String>,
    /// Pictures for servers, kinds of messages and values on the stage: `{"n1": "bank", "Reply": "ticket", "put x 1": "coin"}`.
    #[serde(default)]
    pub pictures: BTreeMap<String, String>,
    /// The `views` of every step that lists none: `["picture"]`.
    #[serde(default)]
    pub views: Vec<String>,
    /// The real bug or outage that the whole lesson is about. Its text is in the section `end`.
    pub incident: Option<Incident>,
    /// Whether the answers of `quiz` and `fix` steps appear in random order.
    #[serde(default)]
    pub shuffle: bool,
    /// Up to three things that people care about, which are drawn above the cluster.
    #[serde(default)]
    pub stakes: Vec<Stake>,
    /// The cluster that runs next to the text.
    #[serde(with = "as_json::if_binary")]
    #[cfg_attr(feature = "schema", schemars(with = "Scenario"))]
    pub scenario: Scenario,
    /// Up to four other protocols to run side by side, in the same cluster with the same faults. Put all faults into the
    /// scenario's `script`: steps can't use actions then.
    #[serde(default, rename = "beside")]
    pub comparisons: Vec<Comparison>,
    /// The lesson's steps, in order.
    #[cfg_attr(feature = "schema", schemars(with = "Vec<step::described::Step>"))]
    pub steps: Vec<Step>,
    /// A game's rules, if learners only read and repair them. A `sheet` step also lets them fill in all blanks at once.
    pub sheet: Option<Sheet>,
    /// The ID of a lesson whose levels have generators. The last page offers its endless practice.
    pub practice: Option<String>,
    /// A game's safety argument and costs, which make its sheet to revise from.
    pub revision: Option<Revision>,
    /// For a lesson in a single file: the lines of its Markdown text, by language. `{"en": ["# Title", "…"]}`.
    #[serde(default)]
    pub text: BTreeMap<String, Vec<String>>,
    /// For a lesson in a single file: the lines of its JavaScript files, by name. `{"starter.js": ["…"]}`.
    #[serde(default)]
    pub files: BTreeMap<String, Vec<String>>,
    /// Whether this is a copy for students, from which the solutions were removed.
    #[serde(default)]
    pub student_copy: bool,
    /// Whether students get hints although the lesson is assigned. Their hand-ins say where they took one.
    #[serde(default)]
    pub allow_hints: bool,
    /// Only in the two files that *Assign* makes. Don't write it yourself.
    pub assignment: Option<Assignment>,
}

/// Something wrong with a lesson, where it is, and how to fix it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonFault {
    /// The place: `steps[2].predict.answers[0].when`, or `line 3, column 7` if the file isn't valid JSON.
    /// [`LessonFault::in_text`] puts the line first: `line 12, steps[2].predict.answers[0].when`.
    pub place: String,
    /// What is wrong and how to fix it.
    pub problem: Text,
}

impl LessonFault {
    /// Creates a fault, and shortens long data in its text.
    pub fn new(place: impl Into<String>, problem: Text) -> Self {
        Self { place: place.into(), problem: problem.shortened() }
    }

    /// The place and the problem in one sentence.
    pub fn text(&self) -> Text {
        Text::new("lesson-fault").with("place", self.place.as_str()).with("problem", self.problem.clone())
    }

    /// Says that the lesson can't be used, and why.
    pub fn into_problem(self) -> Text {
        Text::new("problem-lesson").with("why", self.text())
    }

    /// Adds the line number to the place: `line 12, steps[2].predict.until`. `json` is the text of the lesson.
    #[must_use]
    pub fn in_text(self, json: &str) -> Self {
        match locate::line_of(&quorum_sim::saved::strict_json(json), &self.place) {
            Some(line) => Self { place: format!("line {line}, {}", self.place), ..self },
            None => self,
        }
    }
}

impl fmt::Display for LessonFault {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}", self.text())
    }
}

impl core::error::Error for LessonFault {}

impl Lesson {
    /// Reads a `lesson.json`, and checks everything that can be checked without the protocol.
    ///
    /// # Errors
    /// Returns the first fault, with its place and how to fix it.
    pub fn parse(json: &str) -> Result<Self, LessonFault> {
        let lesson = Self::parse_outline(json)?;
        for index in 0..lesson.steps.len() {
            lesson.check_step_shape(index).map_err(|fault| fault.in_text(json))?;
        }
        Ok(lesson)
    }

    /// Reads a `lesson.json` without checking its steps, so that the lesson check can report all of them.
    ///
    /// # Errors
    /// Returns the first fault, with its place and how to fix it.
    pub fn parse_outline(json: &str) -> Result<Self, LessonFault> {
        if json.len() > BYTES_MAX {
            let problem = Text::new("json-bytes").with("bytes", json.len()).with("max", BYTES_MAX);
            return Err(LessonFault::new("the file", problem));
        }
        let json = &*quorum_sim::saved::strict_json(json);
        check_version(json)?;
        let mut lesson: Self = serde_json::from_str(json).map_err(|error| unreadable_in(json, error))?;
        for step in lesson.steps.iter_mut().filter(|step| step.frame.views.is_empty()) {
            step.frame.views.clone_from(&lesson.views);
        }
        let checked = lesson.check_outline().and_then(|()| lesson.check_board_steps());
        checked.and_then(|()| lesson.check_game_outline()).map_err(|fault| fault.in_text(json))?;
        Ok(lesson)
    }

    /// Checks everything about a step that can be checked without the protocol.
    pub fn check_step_shape(&self, index: usize) -> Result<(), LessonFault> {
        let (step, place) = (&self.steps[index], self.place_of(index));
        if let Some(step) = step.on_board() {
            return board::check_shape(step, &place, self.is_assigned());
        }
        step.check_shape(&place).and_then(|()| step.check_game_shape(&place))?;
        step.check_variations(&place)
    }

    /// A step's place in the file: `steps[2].predict`.
    pub fn place_of(&self, index: usize) -> String {
        format!("steps[{index}].{}", self.steps[index].kind())
    }

    /// The step that starts the run which this step uses: the last one up to here that has a `start`.
    pub fn start_of(&self, index: usize) -> Option<&Frame> {
        self.steps[..=index].iter().map(|step| &step.frame).rfind(|frame| frame.start.is_some())
    }

    /// The number of this edition, from 1.
    pub fn edition(&self) -> usize {
        self.earlier_editions.len() + 1
    }

    /// The index of the `break` step whose run this step continues, if there is one. For a `fix` step, it can also be a
    /// `reach` step, whose goal is then to get the protocol stuck.
    pub fn attack_of(&self, index: usize) -> Option<usize> {
        let first = self.steps[..=index].iter().rposition(|step| step.frame.start.is_some())?;
        let is_attack = match self.steps[first].ask {
            StepTask::Break { .. } => true,
            StepTask::Reach { .. } => matches!(self.steps[index].ask, StepTask::Fix { keeps: Some(_), .. }),
            _ => false,
        };
        (first < index && is_attack).then_some(first)
    }

    /// The stakes that a step shows: its own, those of the step that started its run, or the lesson's.
    pub fn stakes_of(&self, index: usize) -> &[Stake] {
        let own = self.steps[index].frame.stakes.as_deref();
        own.or_else(|| self.start_of(index)?.stakes.as_deref()).unwrap_or(&self.stakes)
    }

    /// The scenario of the run that a step uses.
    pub fn scenario_of(&self, index: usize) -> Scenario {
        let cluster = self.start_of(index).and_then(|frame| frame.cluster.as_ref());
        let mut scenario = cluster.map_or_else(|| self.scenario.clone(), |cluster| cluster.of(&self.scenario));
        if let Some(own) = self.steps[index].on_board().and_then(BoardStep::cluster) {
            scenario.servers = own.servers.unwrap_or(scenario.servers);
            scenario.clients = own.clients.unwrap_or(scenario.clients);
        }
        if let StepTask::Write { contract, .. } = self.steps[index].ask {
            scenario.program = Some(Program { contract, code: "".into() });
        }
        scenario
    }

    /// Whether its servers run the learner's code.
    pub fn runs_programs(&self) -> bool {
        self.scenario.protocol == Program::PROTOCOL
    }

    /// The names of the JavaScript files that the steps use.
    pub fn file_names(&self) -> impl Iterator<Item = &str> {
        let names = self.steps.iter().flat_map(|step| match &step.ask {
            StepTask::Write { starter, solution, .. } => [starter.as_deref(), solution.as_deref()],
            _ => [None; 2],
        });
        names.chain(self.steps.iter().flat_map(Step::planted_bugs).map(|bug| bug.file.as_deref())).flatten()
    }

    /// Whether students get their own seeds, variations or bugs for some steps.
    pub fn has_student_seeds(&self) -> bool {
        self.steps.iter().any(Step::is_personal)
    }

    /// Chooses each step's variation with this seed, and uses it in the steps that work with any seed.
    #[must_use]
    pub fn with_seed(mut self, seed: u64) -> Self {
        let own_seed = if self.has_variations() { seed % STUDENT_SEEDS } else { seed };
        self.choose_variations(seed);
        for step in self.steps.iter_mut().filter(|step| step.frame.any_seed) {
            step.frame.cluster.get_or_insert_default().seed = Some(own_seed);
        }
        self
    }

    /// What the lesson's Markdown file has to contain: a section for each step, and then those of its `sheet` and its `revision`.
    pub fn words(&self) -> Vec<ExpectedSection> {
        let section = |(index, step): (usize, &Step)| {
            let Scenario { servers, clients, .. } = self.scenario_of(index);
            let mut words = ExpectedSection { members: Some(Members { servers, clients }), ..step.words() };
            for stake in self.stakes_of(index) {
                words.names.extend(stake.cases.iter().map(|case| &case.id).chain([&stake.id]).cloned());
            }
            if self.is_assigned() && !self.allow_hints {
                words.hints.clear();
                words.misses.retain(|_| step.on_board().is_none());
            }
            words
        };
        let sheet = self.sheet.clone().map(|sheet| board_words::words(&BoardStep::Sheet(sheet)));
        let revision = self.revision.as_ref().filter(|_| !self.student_copy).map(Revision::words);
        self.steps.iter().enumerate().map(section).chain(sheet).chain(revision).collect()
    }
}

/// Checks the version before everything else. A lesson in a newer format may have unknown fields, and an error about
/// those wouldn't tell its author the real problem.
fn check_version(json: &str) -> Result<(), LessonFault> {
    #[derive(Deserialize)]
    struct Version {
        #[serde(default)]
        format: Value,
    }
    let Version { format } = serde_json::from_str(json).map_err(unreadable)?;
    match format.as_u64() {
        Some(format) if format != u64::from(FORMAT) => Err(LessonFault::new(
            "format",
            Text::new("json-format").with("format", format.to_string()).with("reads", FORMAT),
        )),
        _ => Ok(()),
    }
}

/// The message of a JSON error, without its position.
pub fn json_message(error: &serde_json::Error) -> Text {
    Text::new("json-words").with("why", json_words(error))
}

/// Turns a JSON error into a fault whose place is the line and column.
pub(crate) fn unreadable(error: serde_json::Error) -> LessonFault {
    LessonFault::new(format!("line {}, column {}", error.line(), error.column()), json_message(&error))
}

/// If an object that can only have one field has a second one, the parser reports invalid JSON. This names the field.
fn unreadable_in(json: &str, error: serde_json::Error) -> LessonFault {
    let lines = json.split_inclusive('\n').take(error.line().saturating_sub(1));
    let rest = json.get(lines.map(str::len).sum::<usize>() + error.column()..).unwrap_or_default();
    let field = rest.strip_prefix(',').and_then(|rest| rest.trim_start().strip_prefix('"')?.split_once('"'));
    let field = field.filter(|_| error.is_syntax() && serde_json::from_str::<serde::de::IgnoredAny>(json).is_ok());
    let fault = unreadable(error);
    match field {
        Some((name, _)) => LessonFault::new(fault.place, Text::new("json-second-field").with("name", name)),
        None => fault,
    }
}
