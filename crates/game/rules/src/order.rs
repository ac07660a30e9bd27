//! What a learner asks the generator for.

use core::ops::RangeInclusive;

use serde::{Deserialize, Serialize};

use crate::MOVES_MAX;

/// How long a practice level is.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Difficulty {
    /// Two or three moves.
    Easy,
    /// Four or five moves.
    Medium,
    /// At least six moves.
    Hard,
    /// Any number, for a step that the learner got wrong. The position has no reasons, and keeps the level's own rules.
    Review,
}

/// One practice level. The same order always gives the same level.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Order {
    /// It decides the level, its bug and its position.
    pub seed: u32,
    /// For a position that can't be won, this is about the win that its reason allows.
    pub difficulty: Difficulty,
}

impl Difficulty {
    /// The pars of such levels.
    pub fn pars(self) -> RangeInclusive<usize> {
        match self {
            Self::Easy => 2..=3,
            Self::Medium => 4..=5,
            Self::Hard => 6..=MOVES_MAX,
            Self::Review => 1..=MOVES_MAX,
        }
    }

    /// The most positions in one search. Most searches are wasted, and the learner waits for all of them.
    pub(crate) fn states_max(self) -> usize {
        match self {
            Self::Easy => 200,
            Self::Medium => 500,
            Self::Hard => 1_000,
            Self::Review => crate::STATES_MAX,
        }
    }
}
