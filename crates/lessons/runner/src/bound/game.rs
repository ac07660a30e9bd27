//! Parses puzzles and stakes for their protocol.

use quorum_kernel::{Arg, Text};
use quorum_lesson::{Button, Hint, Lesson, LessonFault, Puzzle, Stake, quoted};
use quorum_sim::{Label, Micros};

use super::BoundCluster;
use crate::{
    any_protocol::AnyCondition,
    facts,
    pattern::{Pattern, parse_node},
    stakes::BoundStake,
};

/// A parsed [`Puzzle`].
#[derive(Clone, Debug)]
pub struct BoundPuzzle {
    /// The messages that wait in the middle of their way.
    pub hold: Vec<Pattern>,
    /// Time waits whenever one of these becomes true.
    pub waits: Vec<AnyCondition>,
    /// The ID and the actions of each button.
    pub buttons: Vec<(String, Vec<Label>)>,
    /// The ID and the condition of each miss.
    pub misses: Vec<(String, AnyCondition)>,
    /// How long one move delays a message, in milliseconds.
    pub delay_ms: u32,
    /// How long time runs without a move.
    pub patience: Micros,
    /// How long the run plays on after the win.
    pub aftermath: Micros,
}

impl BoundCluster<'_> {
    pub(super) fn bind_puzzle(&self, place: &str, puzzle: &Puzzle) -> Result<BoundPuzzle, LessonFault> {
        let hold = |(index, text): (usize, &String)| self.bind_messages(&format!("{place}.hold[{index}]"), text);
        let wait = |(index, when)| self.parse_condition(&format!("{place}.waits[{index}]"), when);
        let button = |(index, button): (usize, &Button)| {
            let fault =
                |error: quorum_sim::NotALabel| LessonFault::new(format!("{place}.buttons[{index}].acts"), error.text());
            let actions = button.acts.iter().map(|label| self.history.parse(label).map_err(fault));
            Ok((button.id.clone(), actions.collect::<Result<_, _>>()?))
        };
        Ok(BoundPuzzle {
            hold: puzzle.hold.iter().enumerate().map(hold).collect::<Result<_, _>>()?,
            waits: puzzle.waits.iter().enumerate().map(wait).collect::<Result<_, _>>()?,
            buttons: puzzle.buttons.iter().enumerate().map(button).collect::<Result<_, LessonFault>>()?,
            misses: self.bind_cases(&format!("{place}.misses"), &puzzle.misses)?,
            delay_ms: puzzle.delay_ms.unwrap_or(50),
            patience: Micros::from(puzzle.patience_ms.unwrap_or(1_000)) * 1_000,
            aftermath: Micros::from(puzzle.aftermath_ms.unwrap_or(0)) * 1_000,
        })
    }

    pub(super) fn bind_messages(&self, place: &str, text: &str) -> Result<Pattern, LessonFault> {
        Pattern::of_messages(text, self.protocol, self.members()).map_err(|why| LessonFault::new(place, why))
    }

    pub(super) fn bind_cases(&self, place: &str, cases: &[Hint]) -> Result<Vec<(String, AnyCondition)>, LessonFault> {
        let bind = |(index, case): (usize, &Hint)| {
            Ok((case.id.clone(), self.parse_condition(&format!("{place}[{index}].when"), &case.when)?))
        };
        cases.iter().enumerate().map(bind).collect()
    }

    pub(super) fn bind_stakes(&self, lesson: &Lesson, step: usize) -> Result<Vec<BoundStake>, LessonFault> {
        let stakes = lesson.stakes_of(step);
        let is_lessons = core::ptr::eq(stakes, lesson.stakes.as_slice());
        let place = if is_lessons { "stakes".to_owned() } else { format!("{}.stakes", lesson.place_of(step)) };
        stakes.iter().enumerate().map(|(index, stake)| self.bind_stake(&format!("{place}[{index}]"), stake)).collect()
    }

    fn bind_stake(&self, place: &str, stake: &Stake) -> Result<BoundStake, LessonFault> {
        let at = |name: &str| format!("{place}.{name}");
        let node =
            |field: &str, name: &str| parse_node(name, self.members()).map_err(|why| LessonFault::new(at(field), why));
        let fact = |shows: &String| {
            let (id, fact) = shows.split_once(' ').unwrap_or((shows, ""));
            let (name, key) = fact.split_once(' ').unwrap_or((fact, ""));
            let form = if key.is_empty() { name.to_owned() } else { format!("{name} KEY") };
            let known = self.protocol.info.facts.iter().chain(&facts::OF_CLIENTS).map(|(name, _)| *name);
            if !known.clone().any(|name| name == form) {
                let known: Arg = known.collect();
                let problem = Text::new("json-fact").with("fact", quoted(shows)).with("known", known);
                return Err(LessonFault::new(at("shows"), problem));
            }
            Ok((node("shows", id)?, name.to_owned(), key.to_owned()))
        };
        let broken_when = stake.broken_when.as_ref().map(|when| self.parse_condition(&at("broken-when"), when));
        Ok(BoundStake {
            source: stake.clone(),
            owner: stake.owner.as_ref().map(|id| node("owner", id)).transpose()?,
            fact: stake.shows.as_ref().map(fact).transpose()?,
            cases: self.bind_cases(&at("cases"), &stake.cases)?,
            broken_by: stake.broken_by.as_ref().map(|id| self.bind_property(&at("broken-by"), id)).transpose()?,
            broken_when: broken_when.transpose()?,
        })
    }
}
