//! A run that was played by hand on a game's board. The browser keeps it, and it travels as a link or a file.

use std::collections::BTreeMap;

use quorum_game::{
    Game, MOVES_MAX, Script,
    format::{Blocker, Level, LevelCluster, Verbs},
};
use quorum_kernel::CompactCollect;
use quorum_kernel::{NodeId, Text};
use quorum_sim::{RecordedAction, Recording, Scenario, TICK_US};
use serde::{Deserialize, Serialize};

use crate::format::{Lesson, is_id, unreadable};

const FORMAT: u32 = 1;
const BYTES_MAX: usize = 256 * 1024;
/// The most verbs, options or kinds of letters in a run.
const LIST_MAX: usize = 60;
/// The verbs that every run starts with.
const FIRST_VERBS: [&str; 5] = ["deliver", "drop", "crash", "restart", "timeout"];

/// A run on the board.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub struct BoardRun {
    /// The version of the format. The field's name tells these runs from other files.
    #[serde(rename = "board-run")]
    pub format: u32,
    /// The ID of the game that supplies the protocol, the rules and the names.
    pub lesson: String,
    /// The number of that game's edition.
    pub edition: u8,
    /// The ID of the level whose own names apply too.
    pub step: String,
    /// The run's title.
    pub name: String,
    /// How the cluster differs from the game's.
    pub cluster: LevelCluster,
    /// The kinds of replies that wait for a move.
    pub waits: Vec<String>,
    /// The IDs of the sheet's options that are in force.
    pub rules: Vec<String>,
    /// The verbs that have buttons.
    pub verbs: Vec<String>,
    /// The labels of the moves. Those that the rules make impossible have no effect.
    pub moves: Vec<String>,
    /// How many of them the board shows.
    pub at: usize,
    /// How many of them were there before the reader's first own move, once they have made one.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub given: Option<usize>,
    /// The captions, by the number of moves before them.
    pub captions: BTreeMap<usize, String>,
    /// What the checker was last asked.
    pub question: Question,
}

/// The goal and the verbs of a level that starts at a run's position.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "kebab-case")]
pub struct Question {
    /// The IDs of the game's levels whose goals have to be reached, one after the other.
    pub goals: Vec<String>,
    /// The verbs, each with its budget.
    pub verbs: Verbs,
    /// The goal as a sentence.
    pub goal: String,
    /// The level's story.
    pub story: String,
}

impl Question {
    /// Allows fewer moves, so that a search ends sooner. Returns false if no budget can be lowered.
    pub fn lower_budgets(&mut self) -> bool {
        let is_fault = |verb: &str| !verb.starts_with("deliver") && !["let-go", "wait"].contains(&verb);
        let faults = self.verbs.iter().filter(|(verb, _)| is_fault(verb));
        let has_many_faults = faults.map(|(_, budget)| budget).any(|budget| budget.is_none_or(|count| count > 1));
        let before = self.verbs.clone();
        for (verb, budget) in self.verbs.iter_mut().filter(|(verb, _)| is_fault(verb) == has_many_faults) {
            let first = if is_fault(verb) { 2 } else { 8 };
            *budget = Some(budget.map_or(first, |count| count.saturating_sub(1 + count / 4).max(1)));
        }
        self.verbs != before
    }
}

/// A run that the site offers, from `lessons/runs.json`.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize)]
pub struct PreparedRun {
    /// Its ID. Each protocol that has a board has a run with the protocol's ID.
    pub id: String,
    /// The run, in English. One with captions is a classic, and the others are places to start.
    pub run: BoardRun,
    /// Its name, and then its captions, in other languages.
    pub translations: BTreeMap<String, Vec<String>>,
}

impl PreparedRun {
    /// The run in a language, or else in English.
    pub fn in_language(&self, code: &str) -> BoardRun {
        let mut run = self.run.clone();
        let texts = [&mut run.name].into_iter().chain(run.captions.values_mut());
        texts.zip(self.translations.get(code).into_iter().flatten()).for_each(|(text, other)| text.clone_from(other));
        run
    }
}

impl BoardRun {
    /// The most characters in a name, a caption or a story.
    pub const TEXT_MAX: usize = 300;

    /// Whether a text is meant as such a run, even if it's damaged.
    pub fn is_in(text: &str) -> bool {
        text.split("\"board-run\"").skip(1).any(|rest| rest.trim_start().starts_with(':'))
    }

    /// The position of a game's level. `None` if the step isn't one.
    pub fn of_level(lesson: &Lesson, step: &str) -> Option<Self> {
        let (game, index) = (lesson.game()?, lesson.steps.iter().position(|it| it.id() == step)?);
        let level = lesson.steps[index].level()?;
        let more = level.verbs.keys().map(String::as_str).filter(|verb| !FIRST_VERBS.contains(verb));
        Some(Self {
            format: FORMAT,
            lesson: lesson.id.clone(),
            edition: u8::try_from(lesson.edition()).ok()?,
            step: step.to_owned(),
            cluster: level.cluster.clone(),
            waits: level.waits.clone(),
            rules: game.options_at(index),
            verbs: FIRST_VERBS.into_iter().chain(more).map(str::to_owned).collect(),
            moves: level.start.clone(),
            at: level.start.len(),
            ..Self::default()
        })
    }

    /// Reads a run, without playing it.
    ///
    /// # Errors
    /// Returns what is wrong with the text.
    pub fn parse(json: &str) -> Result<Self, Text> {
        let too_large = || Text::new("board-run-too-large").with("max", MOVES_MAX);
        if json.len() > BYTES_MAX {
            return Err(too_large());
        }
        let damaged = |why: Text| Text::new("board-run-damaged").with("why", why);
        let mut run: Self = serde_json::from_str(&quorum_sim::saved::strict_json(json))
            .map_err(|error| damaged(unreadable(error).text()))?;
        if run.format != FORMAT {
            return Err(Text::new("board-run-format").with("format", run.format));
        }
        if !is_id(&run.lesson) {
            return Err(damaged(Text::new("json-no-id").with("id", run.lesson).shortened()));
        }
        let Question { goals, verbs, goal, story } = &mut run.question;
        let lists = [run.waits.len(), run.rules.len(), run.verbs.len(), goals.len(), verbs.len()];
        if run.moves.len() > MOVES_MAX || lists.into_iter().any(|count| count > LIST_MAX) {
            return Err(too_large());
        }
        run.at = run.at.min(run.moves.len());
        run.captions.retain(|at, _| *at <= run.moves.len());
        for text in [&mut run.name, goal, story].into_iter().chain(run.captions.values_mut()) {
            *text = text.chars().take(Self::TEXT_MAX).collect();
        }
        Ok(run)
    }

    /// Returns the JSON.
    pub fn write(&self) -> String {
        serde_json::to_string(self).unwrap_or_else(|bug| panic!("a run is plain data: {bug}"))
    }

    /// Makes a move at the position that's shown. It replaces the later moves, and their captions.
    pub fn play(&mut self, label: String) {
        self.given = Some(self.given.map_or(self.at, |given| given.min(self.at)));
        self.moves.truncate(self.at);
        self.captions.retain(|at, _| *at <= self.at);
        self.moves.push(label);
        self.at += 1;
    }

    /// Where the run's story begins: at its first caption or the reader's first move, whichever is earlier. At least one move
    /// follows, if the run has any.
    pub fn beginning(&self) -> usize {
        let starts = self.captions.keys().next().copied().into_iter().chain(self.given);
        starts.min().filter(|first| *first < self.moves.len()).unwrap_or(0)
    }

    /// The position that's shown, with the run's verbs. See [`Game::sandbox`].
    pub fn position(&self) -> Level {
        Level {
            cluster: self.cluster.clone(),
            rules: self.rules.clone(),
            start: self.moves[..self.at].to_vec(),
            verbs: self.verbs.iter().map(|verb| (verb.clone(), None)).compact_collect(),
            waits: self.waits.clone(),
            blocker: Blocker::NoServer,
            ..Level::default()
        }
    }

    /// The same with the question's goal and verbs. See [`Game::appraise`].
    pub fn level(&self, game: &Game) -> Level {
        let level_of = |id: &String| game.steps.iter().find(|step| step.id() == id)?.level();
        let goal = self.question.goals.iter().filter_map(level_of).flat_map(|level| level.goal.clone()).collect();
        Level { goal, verbs: self.question.verbs.clone(), ..self.position() }
    }

    /// Adds the verbs with which one of the game's levels reaches its goal to the question, and those that a position
    /// without letters needs.
    pub fn allow_moves_for(&mut self, level: &Level, game: &Game) {
        // A broken guarantee shows at once. Other goals can be about how things end.
        let needs_end = level.goal.last().is_some_and(|it| it.breaks.is_none()) && level.verbs.contains_key("let-go");
        let is_useful =
            |verb: &str| self.has_nodes_in(game, verb) && (needs_end || !["let-go", "cut", "drop"].contains(&verb));
        let mut verbs: Verbs = level.verbs.clone().into_iter().filter(|(verb, _)| is_useful(verb)).compact_collect();
        let has_timeout = verbs.keys().any(|verb| verb.starts_with("timeout"));
        // A plain `timeout` is for servers, and those of some games have no timers.
        let mut in_game = game.steps.iter().filter_map(|step| step.level()).flat_map(|level| level.verbs.keys());
        let needs_timeout = !has_timeout && in_game.any(|verb| verb == "timeout" || verb.starts_with("timeout n"));
        for (verb, budget) in [("deliver", None), ("timeout", Some(2))] {
            if !needs_end && self.verbs.iter().any(|own| own == verb) && (verb != "timeout" || needs_timeout) {
                verbs.entry(verb.to_owned()).or_insert(budget);
            }
        }
        self.question.verbs.remove("let-go");
        verbs.extend(self.question.verbs.clone());
        self.question.verbs = verbs;
    }

    /// The position that's shown as a run with a clock. `script` is [`Game::script`] of that position.
    ///
    /// Time only passes with the board's own clock. Otherwise, a node could notice that one of its timers is overdue.
    pub fn recording(&self, lesson: &Lesson, game: &Game, script: Script) -> Recording {
        let (mut actions, mut at_us) = (Vec::new(), 0);
        for action in script.labels {
            if action.is_empty() {
                at_us += TICK_US;
            } else {
                actions.push(RecordedAction { event: actions.len() as u32 + 1, at_us, action });
            }
        }
        let scenario = Scenario::with_id(&lesson.scenario.protocol, &game.choice(&self.cluster, &self.rules), 1);
        let start = Recording::empty(script.version, scenario);
        Recording { automatic: false, events: actions.len() as u32, actions, at_us, ..start }
    }

    /// Whether the run's cluster has all nodes that a verb or a condition names.
    pub fn has_nodes_in(&self, game: &Game, text: &str) -> bool {
        let cluster = game.choice(&self.cluster, &self.rules);
        let mut nodes = text.split(|c: char| !c.is_alphanumeric()).filter_map(|word| word.parse::<NodeId>().ok());
        nodes.all(|node| node.number() <= if node.is_client() { cluster.clients } else { cluster.servers })
    }
}
