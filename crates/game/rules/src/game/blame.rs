//! Finds the cases of a table that are to blame for a run.

use super::gremlin::{Gremlin, Run};
use crate::{Arena, format::Challenge};

/// A run that has refuted a table.
pub struct Refutation<'a> {
    pub gremlin: Gremlin<'a>,
    /// The index of the table's level.
    pub level: usize,
    pub position: &'a Challenge,
    pub cases: &'a [u8],
    pub run: &'a Run,
}

impl Refutation<'_> {
    fn under(&self, cases: &[u8]) -> Option<Box<dyn Arena>> {
        let Gremlin { board, game, .. } = self.gremlin;
        let options = game.with_option(self.run.options.clone(), &game.table(self.level)?.0.option_for(cases));
        game.open(board, self.position, &options).ok()
    }

    /// The cases that the run needs, each with its right choice. It corrects one case after the other, and keeps those
    /// corrections that leave the run as good as before. Any of the right rules can be the aim.
    pub fn guilty(&self) -> Vec<(usize, u8)> {
        let mut guilty = Vec::new();
        for (_, right) in self.gremlin.game.table(self.level).into_iter().flat_map(|(_, table)| table.right_rules()) {
            let mut cases = self.cases.to_vec();
            for case in (0..cases.len()).filter(|case| self.cases[*case] != right[*case]) {
                cases[case] = right[case];
                if self.under(&cases).is_none_or(|arena| !arena.repeat(&self.run.moves).is_won) {
                    cases[case] = self.cases[case];
                    guilty.push((case, right[case]));
                }
            }
        }
        guilty
    }

    /// How many moves are made when a correction first makes a difference.
    pub fn turning_point(&self, (case, choice): (usize, u8)) -> usize {
        let (mut cases, moves) = (self.cases.to_vec(), &self.run.moves);
        cases[case] = choice;
        let look = |arena: &dyn Arena, count| Some(arena.frames(&moves[..count])?.pop()?.table);
        let differs =
            |other: &dyn Arena| (0..moves.len()).find(|count| look(other, *count) != look(&*self.run.arena, *count));
        self.under(&cases).and_then(|other| differs(&*other)).unwrap_or(moves.len())
    }
}
