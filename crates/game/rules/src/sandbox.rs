//! The board without a goal, and what the checker says about a level that somebody makes there.
//!
//! Both take a level that isn't one of the game's steps. Its `rules` are all the options in force, and the moves in its `start`
//! that aren't possible under those are left out. So the same moves can be shown under other rules.

use quorum_kernel::{Text, joined_ids};
use serde::{Deserialize, Serialize};

use crate::{
    AnyBoard, Screen, Script, Solution,
    arena::DROP_ALL,
    format::{Challenge, Fault, Game, Level, RuleOption, SheetRule},
    frame::{Offer, Place, Verb},
    screen::{RuleView, Saved, Task},
};

/// What the checker says about a level.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Appraisal {
    /// The moves of its start that are possible.
    pub start: Vec<String>,
    /// Its shortest win, which has no moves if the goal is already true.
    pub solution: Solution,
    /// How many of [`Appraisal::RANDOM_GAMES`] are won with random moves.
    pub random_wins: u32,
}

impl Appraisal {
    /// How often the level is played at random.
    pub const RANDOM_GAMES: u32 = 400;
}

impl Game {
    /// Shows the last move of a level's start, and offers the level's verbs.
    ///
    /// # Errors
    /// If the level can't be set up.
    pub fn sandbox(&self, board: AnyBoard, level: &Level) -> Result<Screen, Fault> {
        let mut challenge = Challenge { goal: Vec::new(), ..level.challenge() };
        let last = challenge.start.pop().map(|label| label.strip_suffix('?').unwrap_or(&label).to_owned());
        let arena = self.open(board, &challenge, &level.rules)?;
        let (mut frames, mut traces) = match arena.frames(last.as_slice()) {
            Some(frames) => (frames, arena.traces(last.as_slice())),
            None => {
                let mut frames = arena.frames(&[]).unwrap_or_default();
                frames.iter_mut().for_each(|frame| frame.last_move = Some(Text::new("board-did-nothing")));
                (frames, arena.traces(&[]))
            }
        };
        // Here, all moves are the reader's own.
        for trace in &mut traces {
            trace.start = 0;
            trace.steps.iter_mut().fold(0, |moves, step| {
                step.move_number = moves + usize::from(step.is_move);
                step.move_number
            });
        }
        if let Some(frame) = frames.last_mut().filter(|_| level.verbs.contains_key(Verb::Drop.word())) {
            frame.moves.push(Offer {
                label: DROP_ALL.to_owned(),
                verb: Verb::Drop,
                place: Place::Network,
                words: Text::new("board-verb-drop-all"),
                after: None,
                left: None,
                is_possible: !frame.letters.is_empty(),
            });
        }
        Ok(Screen {
            step: 0,
            frames,
            traces,
            peaks: arena.peaks().clone(),
            task: Task::Play { miss: None, is_over: false, advice: None },
            par: None,
            rules: self.running_rules(board, level),
            replay: None,
            is_done: false,
            first_answer: None,
            saved: Saved::default(),
        })
    }

    /// Each rule with the option that's in force. If a level names none, as in a run that's older than the rule, it's the one
    /// that describes the level's cluster.
    fn running_rules(&self, board: AnyBoard, level: &Level) -> Vec<RuleView> {
        let (cluster, right) = (self.choice(&level.cluster, &level.rules), self.options_at(self.steps.len()));
        let value_of = |id: &str| {
            let default = || board.settings.iter().find(|setting| setting.id == id).map(|setting| setting.default);
            cluster.options.get(id).copied().or_else(default)
        };
        let is_on = |variant: &str| joined_ids(cluster.mutant.as_deref()).any(|own| own == variant);
        let fits = |option: &&RuleOption| {
            joined_ids(option.mutant.as_deref()).all(is_on)
                && option.options.iter().all(|(id, value)| value_of(id) == Some(*value))
        };
        // An option without variants or settings always fits, so the one that says the most wins.
        let weight = |option: &&RuleOption| {
            (joined_ids(option.mutant.as_deref()).count(), option.options.len(), right.contains(&option.id))
        };
        let view = |rule: &SheetRule| {
            let named = rule.options.iter().find(|option| level.rules.contains(&option.id));
            let option = named.or_else(|| rule.options.iter().filter(fits).max_by_key(weight));
            RuleView { id: rule.id.clone(), option: option.map(|option| option.id.clone()), ..RuleView::default() }
        };
        self.rules().iter().map(view).collect()
    }

    /// The actions behind the moves of a level's start.
    ///
    /// # Errors
    /// If the level can't be set up.
    pub fn script(&self, board: AnyBoard, level: &Level) -> Result<Script, Fault> {
        Ok(self.open(board, &level.challenge(), &level.rules)?.script())
    }

    /// Searches a level, and plays it at random if it can be won.
    ///
    /// # Errors
    /// If the level can't be set up.
    pub fn appraise(&self, board: AnyBoard, level: &Level) -> Result<Appraisal, Fault> {
        let empty =
            self.open(board, &Challenge { start: Vec::new(), goal: Vec::new(), ..level.challenge() }, &level.rules)?;
        let mut start = Vec::new();
        for label in &level.start {
            start.push(label.strip_suffix('?').unwrap_or(label).to_owned());
            if empty.frames(&start).is_none() {
                start.pop();
            }
        }
        let arena = self.open(board, &Challenge { start: start.clone(), ..level.challenge() }, &level.rules)?;
        let solution = arena.solve(&[]);
        let is_winnable = matches!(&solution, Solution::Moves(way) if !way.is_empty());
        let random_wins = if is_winnable { arena.random_wins(Appraisal::RANDOM_GAMES) } else { 0 };
        Ok(Appraisal { start, solution, random_wins })
    }
}
