//! The steps of a lesson, as their author writes them.

use std::{collections::BTreeMap, sync::Arc};

use quorum_game::format::{self as board, BoardStep};
use quorum_kernel::{Contract, Fault};
use serde::{Deserialize, Deserializer, Serialize, Serializer, de::MapAccess, ser};

use super::{
    framed::{Framed, SharedFields},
    parts::{Cluster, Hint, Move, Statement},
    puzzle::{FixChoice, Incident, ProgressCheck, Puzzle, Stake},
    repair::Repair,
};
use crate::prose::ExpectedSection;

/// One step of a lesson.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// The fields that every step can have.
    pub frame: Frame,
    /// The task, which depends on the kind of step.
    pub ask: StepTask,
}

impl Serialize for Step {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            return Err(ser::Error::custom("a lesson can only be written in a binary format"));
        }
        (&self.frame, &self.ask).serialize(serializer)
    }
}

impl<'de> Deserialize<'de> for Step {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        if deserializer.is_human_readable() {
            written::Step::deserialize(deserializer).map(Self::from)
        } else {
            Deserialize::deserialize(deserializer).map(|(frame, ask)| Self { frame, ask })
        }
    }
}

/// Declares the fields that every step can have, and the kinds of steps with their own fields.
///
/// In `lesson.json`, both are in the same object, which [`Framed`] reads. The schema needs a struct with all fields for
/// each kind, so the macro generates those too.
macro_rules! steps {
    (
        frame $frame:tt
        $($(#[doc = $kind_doc:literal])* $kind:ident $name:literal $fields:tt)*
    ) => {
        steps! { @frame $frame }
        steps! { @ask $($(#[doc = $kind_doc])* $kind $name $fields)* }

        /// The steps as the schema describes them.
        #[cfg(feature = "schema")]
        #[allow(dead_code, clippy::large_enum_variant, reason = "no value of these types exists")]
        pub(super) mod described {
            use super::*;

            #[derive(schemars::JsonSchema)]
            pub enum Step {
                $($(#[doc = $kind_doc])* #[serde(rename = $name)] $kind($kind),)*
                /// Reach a goal with a few verbs on the board.
                #[serde(rename = "level")] Level(board::Level),
                /// The rules of a game. The learner fills in all of their blanks.
                #[serde(rename = "sheet")] Sheet(board::Sheet),
                /// Follow one run on the board, in the paper's words.
                #[serde(rename = "tour")] Tour(board::Tour),
                /// Say what can still happen in a position on the board.
                #[serde(rename = "exam")] Exam(board::Exam),
            }

            $(steps! { @described $(#[doc = $kind_doc])* $kind $frame $fields })*
        }
    };

    (@frame { $($(#[doc = $common_doc:literal])* $(#[serde($($serde:tt)*)])? $common:ident: $common_type:ty,)* }) => {
        /// The fields that every step can have.
        #[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
        pub struct Frame {
            $($(#[doc = $common_doc])* pub $common: $common_type,)*
        }

        impl SharedFields for Frame {
            const NAMES: &[&str] = &[$(stringify!($common)),*];

            fn read<'de, A: MapAccess<'de>>(&mut self, name: &str, map: &mut A) -> Result<(), A::Error> {
                $(if name == stringify!($common) {
                    self.$common = map.next_value()?;
                })*
                Ok(())
            }
        }
    };

    (@ask $(
        $(#[doc = $kind_doc:literal])* $kind:ident $name:literal
        { $($(#[doc = $field_doc:literal])* $field:ident: $type:ty,)* }
    )*) => {
        /// What the learner has to do in a step.
        #[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
        pub enum StepTask {
            $($(#[doc = $kind_doc])* $kind { $($(#[doc = $field_doc])* $field: $type,)* },)*
            /// A step that's played on the board.
            Board(Arc<BoardStep>),
        }

        impl StepTask {
            /// The name of this kind of step in `lesson.json`.
            pub fn word(&self) -> &'static str {
                match self {
                    $(StepTask::$kind { .. } => $name,)*
                    StepTask::Board(step) => step.word(),
                }
            }
        }

        /// The steps as they're read from `lesson.json`.
        mod written {
            use super::*;

            #[derive(Deserialize)]
            pub enum Step {
                $(#[serde(rename = $name)] $kind(Framed<Frame, $kind>),)*
                #[serde(rename = "level")] Level(Box<board::Level>),
                #[serde(rename = "sheet")] Sheet(board::Sheet),
                #[serde(rename = "tour")] Tour(board::Tour),
                #[serde(rename = "exam")] Exam(board::Exam),
            }

            $(
                #[derive(Deserialize)]
                #[serde(rename_all = "kebab-case")]
                pub struct $kind { $($field: $type,)* }
            )*

            impl From<Step> for super::Step {
                fn from(step: Step) -> Self {
                    match step {
                        $(Step::$kind(Framed(frame, $kind { $($field),* })) => Self { frame, ask: StepTask::$kind { $($field),* } },)*
                        Step::Level(level) => BoardStep::Level(level).into(),
                        Step::Sheet(sheet) => BoardStep::Sheet(sheet).into(),
                        Step::Tour(tour) => BoardStep::Tour(tour).into(),
                        Step::Exam(exam) => BoardStep::Exam(exam).into(),
                    }
                }
            }
        }
    };

    (@described
        $(#[doc = $kind_doc:literal])* $kind:ident
        { $($(#[doc = $common_doc:literal])* $(#[serde($($serde:tt)*)])? $common:ident: $common_type:ty,)* }
        { $($(#[doc = $field_doc:literal])* $field:ident: $type:ty,)* }
    ) => {
        $(#[doc = $kind_doc])*
        #[derive(schemars::JsonSchema)]
        #[serde(deny_unknown_fields, rename_all = "kebab-case")]
        pub struct $kind {
            $($(#[doc = $common_doc])* $(#[serde($($serde)*)])? $common: $common_type,)*
            $($(#[doc = $field_doc])* $field: $type,)*
        }
    };
}

steps! {
    frame {
        /// The step's ID. Its text is in the section with the same name.
        id: String,
        /// The moves that lead from the start of a new run to the start of this step. If left out, the learner's own
        /// run continues.
        start: Option<Vec<Move>>,
        /// How the cluster differs in this step. Requires `start`.
        cluster: Option<Cluster>,
        /// Whether the step works with any seed. If so, each student gets one of 100 seeds, and the lesson check plays all
        /// of them. Requires `start`.
        #[serde(default)]
        any_seed: bool,
        /// Other tasks with the same text. Each student's name chooses one of them, or the step itself. Requires `start`.
        #[serde(default)]
        variations: Vec<Variation>,
        /// The actions the learner can use: `["crash", "restart"]`. If left out, all of them.
        controls: Option<Vec<String>>,
        /// Whether the learner chooses each event, or events happen in order of time. If left out, the current mode
        /// stays.
        mode: Option<Mode>,
        /// The views that have a tab: `["ring", "moved"]`. The step starts in the first one. If left out, only the
        /// cluster is shown.
        #[serde(default)]
        views: Vec<String>,
        /// Whether time runs as fast as in reality, with charts of the load instead of captions.
        #[serde(default)]
        real_time: bool,
        /// The dials that the learner can turn: `["load"]`. `controls` has to allow `invoke`.
        #[serde(default)]
        dials: Vec<String>,
        /// Hints that appear when a condition becomes true.
        #[serde(default)]
        hints: Vec<Hint>,
        /// Notes that appear on the stage when something happens.
        #[serde(default)]
        notes: Vec<Note>,
        /// Makes a `reach` or `break` step a puzzle. Requires `start` and `controls`.
        puzzle: Option<Puzzle>,
        /// The stakes, if they differ from the lesson's.
        stakes: Option<Vec<Stake>>,
        /// The real bug or outage that the step is about.
        incident: Option<Incident>,
        /// The function that implements the step's `#### Rule`, after the end of its file's path: `redis/server.rs set`.
        code: Option<String>,
        /// Whether a new part of a long lesson begins with this step. The page offers a break before it.
        #[serde(default)]
        new_part: bool,
        /// What the cards leave out, because the lesson hasn't introduced it yet: fields and timers, such as `term`, and
        /// `details` for the small print next to entries.
        #[serde(default)]
        hides: Vec<String>,
        /// The kinds of routine messages that show their words in this step, because it's about them: `["Probe"]`.
        #[serde(default)]
        letters: Vec<String>,
    }

    /// Let the run continue until a condition is true.
    Watch "watch" {
        /// The condition that has to become true.
        until: Statement,
    }

    /// Press a button that does something, then let the run continue until a condition is true.
    Do "do" {
        /// What the button does.
        moves: Vec<Move>,
        /// The condition that has to become true. If left out, the step is done after the moves.
        until: Option<Statement>,
    }

    /// Predict what will happen, then let the run show it.
    Predict "predict" {
        /// The moves that run once the prediction is locked in.
        moves: Vec<Move>,
        /// The answers. Exactly one has to be true after the moves.
        answers: Vec<Outcome>,
    }

    /// Make a condition true, by any means.
    Reach "reach" {
        /// The condition that has to become true.
        until: Statement,
        /// One way to do it. The lesson check replays it.
        solution: Vec<Move>,
        /// In a puzzle: how many actions of each kind the learner can use. Faults that aren't listed can't be used.
        budget: Option<BTreeMap<BudgetItem, u32>>,
        /// In a puzzle: the smallest number of actions known to do it.
        par: Option<u32>,
    }

    /// Make a property false, within a budget of faults.
    Break "break" {
        /// The ID of a safety property.
        property: String,
        /// How many actions of each kind the learner can use. Faults that aren't listed can't be used.
        budget: BTreeMap<BudgetItem, u32>,
        /// One way to do it. The lesson check replays it.
        solution: Vec<Move>,
        /// The smallest number of actions known to do it.
        par: Option<u32>,
        /// A search for the shortest run, which is the score to match.
        search: Option<StepSearch>,
    }

    /// Choose a fix for the `break` or `reach` step before. The learner's own attack is repeated against it, and then a search.
    Fix "fix" {
        /// The fixes to choose from. At least one has to hold.
        fixes: Vec<FixChoice>,
        /// The search that attacks each fix.
        search: StepSearch,
        /// The moves between a fix's start and the start of the search.
        search_from: Option<Vec<Move>>,
        /// The IDs of the safety properties that a fix has to keep, besides the one that the learner has broken.
        keeps: Option<Vec<String>>,
        /// Runs in which a fix has to get something done. They also apply to all later `fix` steps.
        progress: Option<Vec<ProgressCheck>>,
        /// Whether the learner takes the protocol apart instead: each of the `fixes` then switches a rule off, and they
        /// combine. Requires `start` and `keeps`.
        take_apart: Option<bool>,
    }

    /// Let the checker search for a run that breaks a property.
    Search "hunt" {
        /// The ID of a safety property. If left out, every safety property is checked.
        property: Option<String>,
        /// What is searched, and the expected result. The lesson check runs the same search.
        search: StepSearch,
    }

    /// Write the servers' code, until it passes the tests. The lesson's protocol has to be `node`.
    Write "write" {
        /// The service that the servers have to offer.
        contract: Contract,
        /// The file with the code to start from: `starter.js`. If left out, the learner continues with the code from the
        /// `write` step before.
        starter: Option<String>,
        /// The IDs of the tests to pass. If left out, all tests for this contract and cluster.
        tests: Option<Vec<String>>,
        /// The IDs of the tests that have a hint below `#### Hint (id)`. It appears if that test is the first to fail.
        test_hints: Option<Vec<String>>,
        /// Gives a share of the point for each test that passes. Lists weights from 0 to 100 by test ID: `{"restart": 3}`.
        /// The default weight is 1. If left out, the point needs all tests.
        partial_credit: Option<BTreeMap<String, u32>>,
        /// The faults that Attack's search can use: `{"crashes": 1, "fires": 2}`. If left out, the contract decides.
        budget: Option<BTreeMap<Fault, u8>>,
        /// The file with code that passes the tests. Only a repair task or a copy for students can leave it out.
        solution: Option<String>,
        /// Typical mistakes. The lesson check confirms that the tests catch them.
        wrong: Option<Vec<WrongSolution>>,
        /// Makes the step a repair task, which has no `starter`, `solution`, `wrong` or `partial-credit`.
        repair: Option<Repair>,
    }

    /// Answer a question that doesn't depend on the run.
    Quiz "quiz" {
        /// The IDs of the answers, in the order shown.
        answers: Vec<String>,
        /// The ID of the correct answer.
        right: String,
    }

    /// Be a node, and choose what to save and send. The right answer is what the node's handler does.
    Turn "turn" {
        /// The event to react to: `deliver n3>n2 RequestVote` or `fire n1 election`. After `start`, the run continues until
        /// that comes next.
        on: String,
        /// The moves after the answer, which show the harm of a wrong one.
        moves: Option<Vec<Move>>,
        /// The answers, if the text has words for them: `right`, IDs of buggy variants, `sends-first` and `nothing`. If
        /// left out, the page finds answers and describes them.
        answers: Option<Vec<String>>,
        /// Whether the right answer earns a point. If so, only the grader judges it.
        graded: Option<bool>,
    }
}

/// A change that adds one bug to the solution of a `write` step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct WrongSolution {
    /// A piece of the solution. It's replaced wherever it appears.
    pub replace: String,
    /// What takes its place.
    pub with: String,
    /// The ID of the first test that fails.
    pub fails: String,
}

/// A search through every order of events, from the start of the step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct StepSearch {
    /// The faults allowed, and how often: `{"crashes": 1, "fires": 2}`.
    pub budget: BTreeMap<Fault, u8>,
    /// Client requests, in order, each at any time after the previous one: `c1 put x 1`.
    #[serde(default)]
    pub requests: Vec<String>,
    /// Whether a node can also crash in the middle of a step.
    #[serde(default = "yes")]
    pub within_steps: bool,
    /// The number of actions in the shortest run that breaks the property, or `null` if there is none.
    pub finds: Option<u32>,
    /// The number of reachable states, if nothing is found and the text mentions it.
    pub states: Option<u32>,
}

fn yes() -> bool {
    true
}

/// Whether the learner chooses each event, or events happen in order of time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum Mode {
    /// The learner chooses each event from everything that can happen next.
    Manual,
    /// Events happen in order of virtual time.
    Auto,
}

/// A note that appears on the stage when something happens. Its text is below `#### Note (id)`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Note {
    /// Its ID.
    pub id: String,
    /// The event that triggers the note, as a label such as `deliver n1>* RequestVote`. You can leave out its end and
    /// write `*` for nodes. Use either this or `when`.
    pub on: Option<String>,
    /// The condition that triggers the note. Use either this or `on`.
    pub when: Option<Statement>,
    /// Has no effect, but it has to be a node `n3`, a link `n1|n3`, or `message`.
    pub at: Option<String>,
    /// Has no effect on the screen: time stops at a note while the learner has a move left.
    #[serde(default)]
    pub pause: bool,
}

/// How manual actions are counted in a `break` step.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(rename_all = "kebab-case")]
pub enum BudgetItem {
    /// Crashing a node. A fault.
    Crashes,
    /// Wiping a node's disk. A fault.
    Wipes,
    /// Dropping a message. A fault.
    Drops,
    /// Duplicating a message. A fault.
    Duplicates,
    /// Cutting a link or isolating a node, which each count as one. A fault.
    Cuts,
    /// Pausing a node. A fault.
    Pauses,
    /// Changing a node's clock. A fault.
    Clocks,
    /// Delivering a message early. Free if not listed.
    Deliveries,
    /// Delaying a message. Free if not listed.
    Delays,
    /// Firing a timer early. Free if not listed.
    Fires,
    /// Sending a client's request. Free if not listed.
    Requests,
}

/// An answer that the run can confirm.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case")]
pub struct Outcome {
    /// The answer's ID. Its text is in the Markdown file.
    pub id: String,
    /// The condition that's true if the answer is correct.
    pub when: Statement,
}

/// Another task for the same step and the same text. Fields you leave out stay as in the step.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, rename_all = "kebab-case", default)]
pub struct Variation {
    /// Its `cluster`.
    pub cluster: Option<Cluster>,
    /// Its `start`.
    pub start: Option<Vec<Move>>,
    /// Its `controls`.
    pub controls: Option<Vec<String>>,
    /// In a `predict` or `turn` step: its `moves`.
    pub moves: Option<Vec<Move>>,
    /// In a `break` step: its `property`.
    pub property: Option<String>,
    /// In a `break` step: its `budget`.
    pub budget: Option<BTreeMap<BudgetItem, u32>>,
    /// In a `break` step: its `solution`.
    pub solution: Option<Vec<Move>>,
    /// In a puzzle: its `patience-ms`.
    pub patience_ms: Option<u32>,
    /// In a `quiz`: the ID of its right answer.
    pub right: Option<String>,
    /// In a `turn` step: its `on`.
    pub on: Option<String>,
}

impl Step {
    /// The step's ID.
    pub fn id(&self) -> &str {
        &self.frame.id
    }

    /// The name of this kind of step in `lesson.json`.
    pub fn kind(&self) -> &'static str {
        self.ask.word()
    }

    /// Whether grading replays the learner's run. The step needs a `start`, because otherwise any run could be handed in.
    pub fn is_replayed(&self) -> bool {
        self.frame.start.is_some() && matches!(self.ask, StepTask::Reach { .. } | StepTask::Break { .. })
    }

    /// Whether the step earns a point, because the grader can verify the learner's run, code or answer.
    pub fn is_graded(&self) -> bool {
        self.is_replayed()
            || self.level().is_some_and(|level| level.earns_point())
            || matches!(self.ask, StepTask::Write { .. } | StepTask::Turn { graded: Some(true), .. })
    }

    /// The weights that the step lists for its tests. `None` if it gives no partial credit.
    pub fn partial_credit(&self) -> Option<&BTreeMap<String, u32>> {
        if let StepTask::Write { partial_credit, .. } = &self.ask { partial_credit.as_ref() } else { None }
    }

    /// The step's moves or its solution, with the name of the field.
    pub fn script(&self) -> Option<(&'static str, &[Move])> {
        match &self.ask {
            StepTask::Do { moves, .. } | StepTask::Predict { moves, .. } => Some(("moves", moves)),
            StepTask::Reach { solution, .. } | StepTask::Break { solution, .. } => Some(("solution", solution)),
            StepTask::Fix { search_from, .. } => Some(("search-from", search_from.as_deref()?)),
            StepTask::Turn { moves, .. } => Some(("moves", moves.as_deref()?)),
            StepTask::Watch { .. }
            | StepTask::Quiz { .. }
            | StepTask::Search { .. }
            | StepTask::Write { .. }
            | StepTask::Board(_) => None,
        }
    }

    /// The smallest number of actions known to solve the step.
    pub fn par(&self) -> Option<u32> {
        if let StepTask::Reach { par, .. } | StepTask::Break { par, .. } = self.ask { par } else { self.level()?.par }
    }

    /// Whether the learner chooses one of several answers, and earns no point.
    pub fn is_question(&self) -> bool {
        use StepTask::{Fix, Predict, Quiz, Turn};
        matches!(self.ask, Quiz { .. } | Predict { .. } | Fix { .. } | Turn { .. })
            && !self.is_graded()
            && !self.takes_apart()
    }

    /// Whether the learner switches rules off.
    pub fn takes_apart(&self) -> bool {
        matches!(self.ask, StepTask::Fix { take_apart: Some(true), .. })
    }

    /// The checks of progress that this step adds.
    pub fn progress(&self) -> &[ProgressCheck] {
        if let StepTask::Fix { progress: Some(checks), .. } = &self.ask { checks } else { &[] }
    }

    /// What the section of this step in the Markdown file has to contain.
    pub fn words(&self) -> ExpectedSection {
        if let Some(step) = self.on_board() {
            return super::board_words::words(step);
        }
        let answers = match &self.ask {
            StepTask::Predict { answers, .. } => answers.iter().map(|answer| answer.id.clone()).collect(),
            StepTask::Quiz { answers, .. } | StepTask::Turn { answers: Some(answers), .. } => answers.clone(),
            StepTask::Fix { fixes, .. } => fixes.iter().map(|fix| fix.id.clone()).collect(),
            _ => Vec::new(),
        };
        let test_hints = if let StepTask::Write { test_hints: Some(ids), .. } = &self.ask { &ids[..] } else { &[] };
        let puzzle = || self.frame.puzzle.iter();
        let misses = puzzle().flat_map(|puzzle| &puzzle.misses).map(|miss| &miss.id);
        ExpectedSection {
            step: self.frame.id.clone(),
            misses: misses.chain(self.progress().iter().map(|check| &check.id)).cloned().collect(),
            names: puzzle().flat_map(|puzzle| &puzzle.buttons).map(|button| button.id.clone()).collect(),
            bugs: self.bugs().chain(self.planted_bugs().iter().map(|bug| &*bug.id)).map(str::to_owned).collect(),
            has_incident: self.frame.incident.is_some(),
            answers,
            hints: self.frame.hints.iter().map(|hint| &hint.id).chain(test_hints).cloned().collect(),
            notes: self.frame.notes.iter().map(|note| note.id.clone()).collect(),
            members: None,
        }
    }
}

impl BudgetItem {
    /// Whether this is a fault. Faults that aren't in a budget can't be used.
    pub fn is_fault(self) -> bool {
        !matches!(self, BudgetItem::Deliveries | BudgetItem::Delays | BudgetItem::Fires | BudgetItem::Requests)
    }

    /// The name in `lesson.json`.
    pub fn word(self) -> &'static str {
        match self {
            BudgetItem::Crashes => "crashes",
            BudgetItem::Wipes => "wipes",
            BudgetItem::Drops => "drops",
            BudgetItem::Duplicates => "duplicates",
            BudgetItem::Cuts => "cuts",
            BudgetItem::Pauses => "pauses",
            BudgetItem::Clocks => "clocks",
            BudgetItem::Deliveries => "deliveries",
            BudgetItem::Delays => "delays",
            BudgetItem::Fires => "fires",
            BudgetItem::Requests => "requests",
        }
    }
}
