//! Measures how much of a game is play, by making the presses of the shortest way through it.

use crate::{
    AnyBoard, Opening, Press, Session, Solution,
    format::{Blocker, BoardStep, Fault, Game, Level, RuleRepair, TourStop},
    game::writing::decisions,
    screen::{Saved, Task},
    trace::Cost,
};

/// Figures about a lesson.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Stats {
    /// The presses on the shortest way through it.
    pub presses: u32,
    /// Those of them that had at least two different outcomes to choose from.
    pub decisions: u32,
    /// Its levels, in order.
    pub levels: Vec<LevelStats>,
    /// Its repairs, in order.
    pub repairs: Vec<RepairStats>,
    /// The ID of each run whose cost it compares, with that cost.
    pub costs: Vec<(String, Cost)>,
}

/// Figures about a repair.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RepairStats {
    /// The ID of its level.
    pub id: String,
    /// How many rules the learner can choose or write.
    pub rules: usize,
    /// How many of those hold.
    pub hold: usize,
}

/// Figures about a level.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LevelStats {
    /// Its ID.
    pub id: String,
    /// The fewest moves that win, or `None` if it can't be won.
    pub par: Option<u32>,
    /// How many of [`Stats::RANDOM_GAMES`] are won with random moves.
    pub random_wins: u32,
}

impl Stats {
    /// How often each level is played at random.
    pub const RANDOM_GAMES: u32 = 2_000;

    /// Counts a press that had this many outcomes.
    pub fn count(&mut self, outcomes: usize) {
        self.presses += 1;
        self.decisions += u32::from(outcomes >= 2);
    }
}

impl Game {
    /// The presses that finish a step soonest, each with the number of outcomes that there were to choose from. Undo,
    /// hints and “It can't be done” aren't counted as outcomes of a move.
    ///
    /// # Errors
    /// If the step can't be set up.
    pub fn shortest_way(&self, board: AnyBoard, index: usize) -> Result<Vec<(Press, usize)>, (usize, Fault)> {
        let saved = Saved { step: self.steps[index].id().to_owned(), ..Saved::default() };
        let opening = Opening::new(self.clone(), saved);
        Ok(match &self.steps[index] {
            BoardStep::Level(level) => self.way_through(board, index, level, opening)?,
            BoardStep::Sheet(sheet) => {
                let right = self.options_at(index);
                let mut way = Vec::new();
                for rule in &sheet.rules {
                    let offered = rule.options.iter().filter(|option| !option.early).count();
                    let own = rule.options.iter().filter(|option| right.contains(&option.id));
                    for option in own {
                        way.extend(
                            self.fill_in(&option.id).unwrap_or(vec![(Press::Choose(option.id.clone()), offered)]),
                        );
                    }
                }
                way.push((Press::Attack, 1));
                way.extend(self.never_broken(index).map(|id| (Press::Choose(id.clone()), 1)));
                way
            }
            BoardStep::Tour(tour) => {
                let mut at = 0;
                let play = |stop: &TourStop| {
                    at += stop.moves.len();
                    (Press::Seek(at), 1)
                };
                tour.stops.iter().map(play).collect()
            }
            BoardStep::Exam(exam) => vec![(Press::Choose(exam.right.clone()), exam.answers.len())],
        })
    }

    /// The presses that write an option's rule, if it has a table.
    fn fill_in(&self, option: &str) -> Option<Vec<(Press, usize)>> {
        let (level, cases) = self.right_table(option)?;
        let choices = self.table(level)?.1.choices.len();
        Some(decisions(level, &cases).into_iter().map(|press| (press, choices)).collect())
    }

    fn way_through(
        &self,
        board: AnyBoard,
        index: usize,
        level: &Level,
        opening: Opening,
    ) -> Result<Vec<(Press, usize)>, (usize, Fault)> {
        let arena = self.arena(board, index).map_err(|fault| (index, fault))?;
        let Solution::Moves(moves) = arena.solve(&[]) else {
            let (mut session, servers) = (Session::open(board, opening)?, arena.servers());
            session.press(Press::GiveUp);
            let call = (Press::GiveUp, 1 + arena.attempt(&[]).outcomes);
            if let Some(reason) = level.reasons.iter().find(|id| self.is_reason(board, index, id) == Ok(true)) {
                return Ok(vec![call, (Press::Choose(reason.clone()), level.reasons.len())]);
            }
            let blocker = servers.iter().filter(|_| level.blocker != Blocker::NoServer).find(|server| {
                session.press(Press::Point(**server));
                matches!(session.screen().task, Task::Won { .. })
            });
            return Ok([call].into_iter().chain(blocker.map(|it| (Press::Point(*it), servers.len()))).collect());
        };
        let press =
            |(count, label): (usize, &String)| (Press::Move(label.clone()), arena.attempt(&moves[..count]).outcomes);
        let mut way: Vec<_> = moves.iter().enumerate().map(press).collect();
        if let Some((repair, table)) = level.table() {
            way.extend(
                self.fill_in(&repair.right).into_iter().flatten().chain([(Press::Attack, 1), (Press::Attack, 1)]),
            );
            let mut session = Session::open(board, opening)?;
            way.iter().for_each(|(press, _)| session.press(press.clone()));
            way.extend(session.guilty().first().map(|(case, _)| (Press::Blame(*case), table.cases())));
        } else if let Some(repair) = &level.repair {
            way.push((Press::Choose(repair.right.clone()), 1 + repair.wrong.len()));
            way.extend(repair.wrong.first().map(|id| (Press::Choose(id.clone()), repair.wrong.len())));
        }
        Ok(way)
    }

    /// Measures a game that passes the check.
    ///
    /// # Errors
    /// Returns the index of a step that can't be set up, and why.
    pub fn stats(&self, board: AnyBoard) -> Result<Stats, (usize, Fault)> {
        let mut stats = Stats::default();
        for (index, step) in self.steps.iter().enumerate() {
            self.shortest_way(board, index)?.into_iter().for_each(|(_, outcomes)| stats.count(outcomes));
            // The press that leaves the step.
            stats.count(1);
            if let Some(level) = step.level() {
                let arena = self.arena(board, index).map_err(|fault| (index, fault))?;
                let random_wins = arena.random_wins(Stats::RANDOM_GAMES);
                stats.levels.push(LevelStats { id: level.id.clone(), par: level.par, random_wins });
                let (rules, hold) = match &level.repair {
                    Some(RuleRepair { table: Some(table), .. }) => {
                        (table.rules(), table.all().filter(|cases| table.name_of(cases).is_some()).count())
                    }
                    Some(repair) => (1 + repair.wrong.len(), 1),
                    None => continue,
                };
                stats.repairs.push(RepairStats { id: level.id.clone(), rules, hold });
            }
        }
        Ok(stats)
    }
}
