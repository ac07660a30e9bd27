//! The steps of a game, as their author writes them in `lesson.json`. `docs/teaching/levels.md` is the guide.

use std::collections::BTreeMap;

use quorum_kernel::{Choice, Text};
use serde::{Deserialize, Serialize};
use serde_json::Value;

/// Declares types that are read from `lesson.json`.
macro_rules! written {
    ($($item:item)*) => {$(
        #[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
        #[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
        #[serde(deny_unknown_fields, rename_all = "kebab-case")]
        $item
    )*};
}

/// The page sends games in a binary format, which can only hold JSON as a string.
mod condition {
    use serde::{Deserialize, Deserializer, Serialize, Serializer, de, ser};

    pub fn serialize<T: Serialize, S: Serializer>(value: &T, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            return value.serialize(serializer);
        }
        serde_json::to_string(value).map_err(ser::Error::custom)?.serialize(serializer)
    }

    pub fn deserialize<'de, T: de::DeserializeOwned, D: Deserializer<'de>>(deserializer: D) -> Result<T, D::Error> {
        if deserializer.is_human_readable() {
            return T::deserialize(deserializer);
        }
        serde_json::from_str(&String::deserialize(deserializer)?).map_err(de::Error::custom)
    }
}

/// The verbs that can be used, each with its budget.
pub type Verbs = BTreeMap<String, Option<u8>>;

written! {
    /// A position, the verbs, and a goal. Any route to the goal wins.
    pub struct Level {
        /// The step's ID. Its text is in the section with the same name.
        pub id: String,
        /// How the cluster differs from the lesson's.
        #[serde(default)]
        pub cluster: LevelCluster,
        /// The IDs of the sheet's options that only this level uses, instead of those that the learner has earned.
        #[serde(default)]
        pub rules: Vec<String>,
        /// The moves that lead to the position: `["request c1 propose pizza", "deliver c1>n3 ask"]`. One that ends
        /// with `?` is only made under rules that allow it.
        #[serde(default)]
        pub start: Vec<String>,
        /// The moves that lead to a second world. Each move is then made in both, and the goal has to be reached in both.
        #[serde(default)]
        pub twin: Vec<String>,
        /// The verbs, each with its budget or `null` for no limit: `{"deliver": null, "crash n3": 1}`.
        pub verbs: Verbs,
        /// The kinds of replies that wait for a move, instead of traveling back by themselves.
        #[serde(default)]
        pub waits: Vec<String>,
        /// What has to become true, one after the other.
        pub goal: Vec<Milestone>,
        /// Conditions that end an attempt. Their text is below `#### Miss (id)`.
        #[serde(default)]
        pub misses: Vec<DeadEnd>,
        /// The fewest moves that win, or `null` if the level can't be won. The check proves it. A copy for students has 0.
        pub par: Option<u32>,
        /// If the level can't be won: how to tell the server that stops the learner.
        #[serde(default)]
        pub blocker: Blocker,
        /// The blank that the learner fills in after winning.
        pub repair: Option<RuleRepair>,
        /// The IDs of the options among which a learner who says “It can't be done” has to find the one that would let
        /// them win. It replaces `blocker`, and a level that can be won has them too.
        #[serde(default)]
        pub reasons: Vec<String>,
        /// How a search finds other positions for this level's verbs and goal.
        pub generator: Option<Generator>,
        /// Other positions. A student's name picks the level's own, or one of these.
        #[serde(default)]
        pub variations: Vec<LevelVariation>,
    }

    /// A position is `start`, some random moves, and `then`, with one of the `bugs` in force.
    pub struct Generator {
        /// The IDs of the sheet's options that a position can have in force.
        pub bugs: Vec<String>,
        /// The moves before the random ones.
        #[serde(default)]
        pub start: Vec<String>,
        /// The verbs of the random moves, each with its budget or `null` for no limit.
        pub verbs: Verbs,
        /// The most random moves.
        pub moves: u8,
        /// The moves after the random ones.
        #[serde(default)]
        pub then: Vec<String>,
    }

    /// Another position for a level. Each field replaces the level's.
    pub struct LevelVariation {
        /// The IDs of the options that are in force.
        #[serde(default)]
        pub rules: Vec<String>,
        /// The moves that lead to the position.
        pub start: Vec<String>,
        /// The fewest moves that win, or `null` if the position can't be won.
        pub par: Option<u32>,
        /// The IDs of the options among which the reason for that is.
        #[serde(default)]
        pub reasons: Vec<String>,
    }

    /// Why a level can't be won.
    #[derive(Copy)]
    pub enum Blocker {
        /// A server remembers something. The level could be won if it lost its disk.
        #[default]
        Remembers,
        /// A server is down. The level could be won if it restarted.
        IsDown,
        /// No single server is the reason, so the learner points at none.
        NoServer,
    }

    /// How a position's cluster differs from the lesson's.
    pub struct LevelCluster {
        /// The number of servers.
        pub servers: Option<u8>,
        /// The number of clients.
        pub clients: Option<u8>,
        /// More buggy variants, joined with `+`.
        pub mutant: Option<String>,
        /// More protocol settings, by ID.
        #[serde(default)]
        pub options: BTreeMap<String, u32>,
    }

    /// One part of a goal. Everything that it names has to be true at once.
    pub struct Milestone {
        /// The ID of a safety property that has to be false.
        pub breaks: Option<String>,
        /// A condition that has to be true.
        #[serde(default, with = "condition")]
        #[cfg_attr(feature = "schema", schemars(with = "Option<Value>"))]
        pub when: Option<Value>,
        /// Whether every letter that can arrive has to be gone.
        #[serde(default)]
        pub quiet: bool,
    }

    /// A condition that ends an attempt.
    pub struct DeadEnd {
        /// Its ID.
        pub id: String,
        /// The condition.
        #[serde(with = "condition")]
        #[cfg_attr(feature = "schema", schemars(with = "Value"))]
        pub when: Value,
    }

    /// A new version of one of the sheet's rules: a choice between its options, or a table that the learner fills in.
    pub struct RuleRepair {
        /// The ID of the option that holds. Later levels use it.
        pub right: String,
        /// The IDs of the options that fail, with the most tempting one first. A repair with a table has none.
        #[serde(default)]
        pub wrong: Vec<String>,
        /// More positions in which the gremlin attacks, besides the level's own. A table is only attacked in these, in order.
        #[serde(default)]
        pub attacks: Vec<Challenge>,
        /// The cases that the learner decides.
        pub table: Option<RuleTable>,
    }

    /// A rule as a table of cases. Its words are the level's question, with an answer for each row, column and choice.
    pub struct RuleTable {
        /// How the IDs of the protocol's settings begin. Each case is one: `{setting}-{row}-{column}`.
        pub setting: String,
        /// The IDs of the rows.
        pub rows: Vec<String>,
        /// The IDs of the columns. Without any, each row is one case.
        #[serde(default)]
        pub columns: Vec<String>,
        /// The IDs of the choices in each case, in the order of their values. A number stands for itself.
        pub choices: Vec<String>,
        /// The tables that hold, by the ID of the option that says them in words. A table lists its choices row by
        /// row: `"refuse vote, vote vote"`.
        pub holds: BTreeMap<String, Vec<String>>,
        /// A table that fails. A learner whose first table holds has to find its mistake.
        pub tempting: String,
        /// The number of servers in the sweeps of the tables that hold, if it isn't the protocol's default.
        pub servers: Option<u8>,
    }

    /// A position with verbs and a goal, which only the gremlin plays.
    pub struct Challenge {
        /// For a table: the ID of its `#### Note`, with a paragraph each for the goal, the story and the explanation.
        pub id: Option<String>,
        /// Whether reaching the goal shows that a rule is too strict, rather than broken.
        #[serde(default)]
        pub stuck: bool,
        /// How the cluster differs from the lesson's.
        #[serde(default)]
        pub cluster: LevelCluster,
        /// The moves that lead to the position. Those that an option makes impossible are left out.
        #[serde(default)]
        pub start: Vec<String>,
        /// The moves that lead to a second world.
        #[serde(default)]
        pub twin: Vec<String>,
        /// The verbs, each with its budget or `null` for no limit.
        pub verbs: Verbs,
        /// The kinds of replies that wait for a move.
        #[serde(default)]
        pub waits: Vec<String>,
        /// What has to become true, one after the other.
        pub goal: Vec<Milestone>,
    }

    /// The game's rules. In this step, the learner fills in all of their blanks, against the gremlin.
    pub struct Sheet {
        /// The step's ID. Its section has a `#### Note (id)` for each rule, and an answer for each option.
        pub id: String,
        /// The rules, in the order in which they're read.
        pub rules: Vec<SheetRule>,
        /// The IDs of the rules that the whole protocol needs besides these. Each has a `#### Note (id)` too.
        #[serde(default)]
        pub left_out: Vec<String>,
        /// More positions in which the gremlin attacks, besides those of the repairs.
        #[serde(default)]
        pub attacks: Vec<Challenge>,
    }

    /// One sentence of the sheet.
    pub struct SheetRule {
        /// Its ID. The rule lights up when the protocol names this ID.
        pub id: String,
        /// The ID of the first step that shows it. If left out, all steps do.
        pub since: Option<String>,
        /// Whether it's from an earlier game. The list then only shows it while it's lit, unless the learner asks for it.
        #[serde(default)]
        pub inherited: bool,
        /// What can be in its blank. The first one is in force until a repair replaces it.
        #[serde(default)]
        pub options: Vec<RuleOption>,
    }

    /// What can be in a rule's blank.
    pub struct RuleOption {
        /// Its ID, which no other option of the sheet has.
        pub id: String,
        /// The buggy variants that make the protocol follow it, joined with `+`.
        pub mutant: Option<String>,
        /// The protocol settings that do, by ID.
        #[serde(default)]
        pub options: BTreeMap<String, u32>,
        /// Whether it only fits an early draft, so that the whole sheet doesn't offer it.
        #[serde(default)]
        pub early: bool,
    }

    /// One run in the paper's words, in which replies are letters too.
    pub struct Tour {
        /// The step's ID. Its text is in the section with the same name.
        pub id: String,
        /// The parts of the run, in order.
        pub stops: Vec<TourStop>,
    }

    /// A part of a tour. Its text is below `#### Note (id)`.
    pub struct TourStop {
        /// Its ID.
        pub id: String,
        /// Its moves.
        pub moves: Vec<String>,
    }

    /// A position, and the question which of several things can still happen.
    pub struct Exam {
        /// The step's ID. Its text is in the section with the same name.
        pub id: String,
        /// How the cluster differs from the lesson's.
        #[serde(default)]
        pub cluster: LevelCluster,
        /// The moves that lead to the position.
        pub start: Vec<String>,
        /// The verbs that the check tries, each with its budget or `null` for no limit.
        pub verbs: Verbs,
        /// The kinds of replies that wait for a move.
        #[serde(default)]
        pub waits: Vec<String>,
        /// The answers.
        pub answers: Vec<ExamAnswer>,
        /// The ID of the only answer that can happen. The check proves it.
        pub right: String,
    }

    /// Something that can or can't happen.
    pub struct ExamAnswer {
        /// The answer's ID. Its text is in the Markdown file.
        pub id: String,
        /// What would have to become true, one after the other.
        pub goal: Vec<Milestone>,
    }
}

/// A step that's played on the board.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[expect(missing_docs, reason = "their types say it")]
pub enum BoardStep {
    Level(Box<Level>),
    Sheet(Sheet),
    Tour(Tour),
    Exam(Exam),
}

/// A lesson that's played on the board, without its text.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Game {
    /// The lesson's cluster.
    pub cluster: LevelCluster,
    /// Its steps, in order.
    pub steps: Vec<BoardStep>,
    /// Its rules, if they aren't one of its steps.
    #[serde(default)]
    pub sheet: Option<Sheet>,
}

/// Something wrong with a step.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Fault {
    /// The field in the step: `start[3]`.
    pub field: String,
    /// What's wrong, and how to fix it.
    pub problem: Text,
}

impl Fault {
    pub(crate) fn new(field: impl Into<String>, problem: Text) -> Self {
        Self { field: field.into(), problem: problem.shortened() }
    }
}

impl BoardStep {
    /// The step's ID.
    pub fn id(&self) -> &str {
        match self {
            Self::Level(level) => &level.id,
            Self::Sheet(Sheet { id, .. }) | Self::Tour(Tour { id, .. }) | Self::Exam(Exam { id, .. }) => id,
        }
    }

    /// The name of this kind of step in `lesson.json`.
    pub fn word(&self) -> &'static str {
        match self {
            Self::Level(_) => "level",
            Self::Sheet(_) => "sheet",
            Self::Tour(_) => "tour",
            Self::Exam(_) => "exam",
        }
    }

    /// How the step's cluster differs from the lesson's, if it can.
    pub fn cluster(&self) -> Option<&LevelCluster> {
        match self {
            Self::Level(level) => Some(&level.cluster),
            Self::Exam(exam) => Some(&exam.cluster),
            Self::Sheet(_) | Self::Tour(_) => None,
        }
    }

    /// The step, if it's a level.
    pub fn level(&self) -> Option<&Level> {
        if let Self::Level(level) = self { Some(level) } else { None }
    }
}

impl Level {
    /// The `par` of every level in a copy for students, which doesn't say whether a level can be won.
    pub const HIDDEN_PAR: u32 = 0;

    /// Its position, its verbs and its goal.
    pub fn challenge(&self) -> Challenge {
        let Self { cluster, start, twin, verbs, waits, goal, .. } = self.clone();
        Challenge { cluster, start, twin, verbs, waits, goal, ..Challenge::default() }
    }

    /// The level with another position, and without its variations.
    #[must_use]
    pub fn with(&self, LevelVariation { rules, start, par, reasons }: LevelVariation) -> Self {
        Self { rules, start, par, reasons, variations: Vec::new(), ..self.clone() }
    }

    /// Whether the grader can verify an answer: a win, or the reason why there's none.
    pub fn earns_point(&self) -> bool {
        self.par.is_some() || !self.reasons.is_empty()
    }
}

impl Exam {
    /// Its position and its verbs, with an answer as the goal.
    pub fn challenge(&self, answer: &ExamAnswer) -> Challenge {
        let Self { cluster, start, verbs, waits, .. } = self.clone();
        Challenge { cluster, start, verbs, waits, goal: answer.goal.clone(), ..Challenge::default() }
    }
}

impl Game {
    /// The rules of its sheet. A game without a sheet has none.
    pub fn rules(&self) -> &[SheetRule] {
        self.whole_sheet().map_or(&[], |sheet| &sheet.rules)
    }

    /// The IDs of the rules that its sheet leaves out.
    pub fn left_out(&self) -> &[String] {
        self.whole_sheet().map_or(&[], |sheet| &sheet.left_out)
    }

    /// Its sheet, whether or not that's a step.
    pub fn whole_sheet(&self) -> Option<&Sheet> {
        let sheet =
            self.steps.iter().find_map(|step| if let BoardStep::Sheet(sheet) = step { Some(sheet) } else { None });
        sheet.or(self.sheet.as_ref())
    }

    /// An option, with its rule. A learner's table counts as the option that it has to replace.
    pub fn option(&self, id: &str) -> Option<(&SheetRule, &RuleOption)> {
        let id = id.split(':').next()?;
        self.rules().iter().find_map(|rule| Some((rule, rule.options.iter().find(|option| option.id == id)?)))
    }

    /// The options that are in force when a step begins: one per rule that has a blank.
    pub fn options_at(&self, step: usize) -> Vec<String> {
        let own = self.steps.get(step).and_then(BoardStep::level).into_iter().flat_map(|level| &level.rules);
        own.fold(self.earned_options(step), |options, id| self.with_option(options, id))
    }

    /// The same without a level's own `rules`.
    pub fn earned_options(&self, step: usize) -> Vec<String> {
        let first = self.rules().iter().filter_map(|rule| Some(rule.options.first()?.id.clone())).collect();
        let repairs = self.steps[..step].iter().filter_map(|step| Some(&step.level()?.repair.as_ref()?.right));
        repairs.fold(first, |options, id| self.with_option(options, id))
    }

    /// Puts an option into its rule's blank.
    pub fn with_option(&self, mut options: Vec<String>, id: &str) -> Vec<String> {
        if let Some((rule, _)) = self.option(id) {
            options.retain(|other| self.option(other).is_none_or(|(own, _)| own.id != rule.id));
            options.push(id.to_owned());
        }
        options
    }

    /// The cluster of a position, with these options in force.
    pub fn choice(&self, own: &LevelCluster, options: &[String]) -> Choice {
        let cases = options.iter().filter_map(|id| self.written(id)).flat_map(|(table, cases)| table.settings(&cases));
        let options: Vec<_> = options.iter().filter_map(|id| Some(self.option(id)?.1)).collect();
        let mut variants: Vec<&str> = Vec::new();
        let listed = [&self.cluster.mutant, &own.mutant].into_iter().chain(options.iter().map(|option| &option.mutant));
        for id in listed.flat_map(|mutant| quorum_kernel::joined_ids(mutant.as_deref())) {
            if !variants.contains(&id) {
                variants.push(id);
            }
        }
        let mut settings = self.cluster.options.clone();
        for (id, value) in options.iter().flat_map(|option| &option.options).chain(&own.options) {
            settings.insert(id.clone(), *value);
        }
        for (id, value) in cases {
            settings.insert(id, value);
        }
        Choice {
            servers: own.servers.or(self.cluster.servers).unwrap_or(3),
            clients: own.clients.or(self.cluster.clients).unwrap_or(0),
            mutant: (!variants.is_empty()).then(|| variants.join("+")),
            options: settings,
            program: None,
        }
    }
}
