//! What the solver says about a puzzle.

use quorum_kernel::{Arg, Text};
use quorum_sim::Micros;
use serde::{Deserialize, Serialize};

/// How many ways to win a report lists.
const WAYS_SHOWN: usize = 6;

/// What the solver found out about a puzzle.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PuzzleReport {
    /// The step's ID.
    pub step: String,
    /// The different ways to win, the shortest first. None of them contains all moves of another one.
    pub ways: Vec<Vec<TimedMove>>,
    /// The solver has tried every way to play with up to this many moves.
    pub tried_moves: u32,
    /// How many attempts with random moves won.
    pub blind_wins: u32,
    /// How many were made.
    pub blind_tries: u32,
    /// What the author should change. A lesson works in spite of its warnings.
    pub warnings: Vec<Text>,
}

/// A move in a way to win.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimedMove {
    /// The ID of a button, or an action's label.
    pub name: String,
    /// The time since the start of the run.
    pub at: Micros,
}

impl PuzzleReport {
    /// How often blind play wins, in percent.
    pub fn blind_percent(&self) -> u32 {
        100 * self.blind_wins / self.blind_tries.max(1)
    }

    /// The figures in one sentence.
    pub fn summary(&self) -> Text {
        let text = match self.ways.first() {
            Some(way) => Text::new("solver-summary").with("moves", way.len()).with("ways", self.ways.len()),
            None => Text::new("solver-summary-no-win"),
        };
        text.with("step", self.step.as_str())
            .with("tried", self.tried_moves)
            .with("percent", self.blind_percent())
            .with("tries", self.blind_tries)
    }

    /// The shortest ways to win, in words.
    pub fn ways_in_words(&self) -> impl Iterator<Item = Text> {
        self.ways.iter().take(WAYS_SHOWN).map(|way| in_words(way))
    }
}

/// A way to win, as a list of its moves.
pub fn in_words(way: &[TimedMove]) -> Text {
    let one = |TimedMove { name, at }: &TimedMove| Text::new("solver-move").with("move", name.as_str()).with("us", *at);
    Text::new("solver-way").with("moves", way.iter().map(one).collect::<Arg>())
}
