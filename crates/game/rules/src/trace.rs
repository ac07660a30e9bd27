//! A run on the board, one action after the other, as plain data. Diagrams and costs are made from it.

use quorum_kernel::{NodeId, Text};
use serde::{Deserialize, Serialize};

use crate::{
    frame::{Place, Verb},
    table::{Remark, Table, Wording},
};

/// Everything that has happened in one world, including the moves that lead to a level's position.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Trace {
    /// The letters, in the order in which they were sent.
    pub letters: Vec<SentLetter>,
    /// The actions.
    pub steps: Vec<TraceStep>,
    /// How many of the steps lead to the level's position.
    pub start: usize,
    /// The board before the first step.
    pub first: Table,
    /// Whether the moves reach the level's goal.
    pub is_won: bool,
}

/// A message. As in a frame, a node that acts for a client has that client's ID.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SentLetter {
    /// Its sender.
    pub from: NodeId,
    /// Its receiver.
    pub to: NodeId,
    /// Its word in [`Playable::LETTERS`](crate::Playable::LETTERS).
    pub kind: String,
    /// What's written on it.
    pub wording: Wording,
    /// The index of the step that sent it. `None` if its sender did that while it started.
    pub cause: Option<usize>,
    /// The index of the step in which it has arrived, or was lost.
    pub end: Option<usize>,
    /// Whether it waits for a move.
    pub waits: bool,
}

/// One of the kernel's actions.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TraceStep {
    /// The verb that does this.
    pub verb: Verb,
    /// Whether a move begins with it. Otherwise, it has followed by itself.
    pub is_move: bool,
    /// The number of the move that it belongs to, from 1. It's 0 on the way to the level's position.
    pub move_number: usize,
    /// Where it happens. A letter arrives, or is lost, at its receiver.
    pub place: Place,
    /// The index of that letter.
    pub letter: Option<usize>,
    /// For a request: the sentence that says which button was pressed.
    pub request: Option<Text>,
    /// Whether a person gets their answer.
    pub is_answer: bool,
    /// How often the node waits for its disk.
    pub forced_writes: u32,
    /// What the nodes say.
    pub remarks: Vec<Remark>,
    /// The board afterwards, if the step has changed it.
    pub table: Option<Table>,
}

/// What a run's moves cost. A person's own request to a server, and its reply, aren't counted.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Cost {
    /// Half of the letters that follow each other until the last answer, rounded up. Without an answer, it's the longest such chain.
    pub round_trips: u32,
    /// All letters.
    pub letters: u32,
    /// The forced writes on all nodes.
    pub forced_writes: u32,
}

impl SentLetter {
    /// Whether it's between a person and the node that acts for them.
    pub fn is_private(&self) -> bool {
        self.from == self.to
    }

    fn has_cost(&self) -> bool {
        !self.is_private() && !["request", "reply"].contains(&self.kind.as_str())
    }
}

impl Trace {
    /// The board after this many steps.
    pub fn table_after(&self, steps: usize) -> &Table {
        self.steps[..steps].iter().rev().find_map(|step| step.table.as_ref()).unwrap_or(&self.first)
    }

    /// Whether another run from the same position has all of this one's events, in the same order.
    pub(crate) fn is_part_of(&self, whole: &Self) -> bool {
        let mut others = whole.steps[whole.start..].iter();
        self.steps[self.start..].iter().all(|step| others.any(|other| whole.event(other) == self.event(step)))
    }

    /// What a diagram can say about a step.
    fn event<'a>(&'a self, step: &'a TraceStep) -> impl PartialEq + use<'a> {
        let letter = step.letter.map(|index| &self.letters[index]).map(|letter| (letter.from, &letter.wording));
        (step.verb, &step.place, letter, &step.request, &step.remarks)
    }

    /// Counts what the moves cost.
    pub fn cost(&self) -> Cost {
        let is_new = |letter: &&SentLetter| letter.cause.is_some_and(|cause| cause >= self.start);
        // For each step, how many letters in a row have led to it.
        let mut chains = vec![0_u32; self.steps.len()];
        for (index, step) in self.steps.iter().enumerate().skip(self.start) {
            chains[index] = match step.letter.map(|letter| &self.letters[letter]) {
                Some(_) if step.verb == Verb::Drop => 0,
                Some(letter) => letter.cause.map_or(0, |cause| chains[cause]) + u32::from(letter.has_cost()),
                // A node whose timer expires goes on from its last step.
                None => self.steps[..index].iter().rposition(|it| it.place == step.place).map_or(0, |it| chains[it]),
            };
        }
        let moves = &self.steps[self.start..];
        let answer = moves.iter().rposition(|step| step.is_answer).map(|index| chains[self.start + index]);
        Cost {
            round_trips: answer.or(chains.iter().copied().max()).unwrap_or(0).div_ceil(2),
            letters: self.letters.iter().filter(is_new).filter(|letter| letter.has_cost()).count() as u32,
            forced_writes: moves.iter().map(|step| step.forced_writes).sum(),
        }
    }
}
