//! What the checker says about a learner's position.

use crate::{Arena, Solution, screen::Advice};

/// How many remarks a hint quotes. They are the last ones of the move that has lost.
const REASONS_MAX: usize = 2;

impl Advice {
    /// The hint after these moves in a position that can be won. Only the second one names a move.
    pub(super) fn on(arena: &dyn Arena, moves: &[String], is_second: bool) -> Self {
        match arena.solve(moves) {
            Solution::Moves(way) => {
                Self::Winnable { moves: way.len(), next: way.into_iter().next().filter(|_| is_second) }
            }
            Solution::Impossible(_) => why_lost(arena, moves).unwrap_or(Self::Unknown),
            Solution::Unknown => Self::Unknown,
        }
    }
}

fn why_lost(arena: &dyn Arena, moves: &[String]) -> Option<Advice> {
    let at = arena.last_chance(moves)? + 1;
    let frame = arena.frames(&moves[..at])?.pop()?;
    let earlier = frame.remarks.len().saturating_sub(REASONS_MAX);
    let remarks = frame.remarks.into_iter().skip(earlier).map(|remark| (Some(remark.node), remark.words));
    Some(Advice::Lost { at, why: frame.last_move.map(|words| (None, words)).into_iter().chain(remarks).collect() })
}
