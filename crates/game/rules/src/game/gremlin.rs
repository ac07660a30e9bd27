//! The gremlin attacks a learner's rules: first with the learner's own attacks, and then with a search.

use std::{collections::BTreeMap, rc::Rc};

use quorum_kernel::NodeId;

use crate::{
    AnyBoard, Arena, Solution,
    arena::Setup,
    format::{Blocker, BoardStep, Challenge, Fault, Game, Level, SheetRule},
    frame::Verb,
    is_written,
    screen::{Report, Verdict},
};

/// A run that can be shown.
#[derive(Clone)]
pub struct Run {
    pub arena: Rc<dyn Arena>,
    /// The options that are in force.
    pub options: Vec<String>,
    pub moves: Vec<String>,
}

/// The run that a search has found, or else its verdict.
pub type Finding = Result<Run, Verdict>;

pub struct Gremlin<'a> {
    pub board: AnyBoard,
    pub game: &'a Game,
    /// The learner's winning moves, by the level's ID.
    pub attacks: &'a BTreeMap<String, Vec<String>>,
}

impl Game {
    /// The position with which a step begins.
    ///
    /// # Errors
    /// If it can't be set up.
    pub fn arena(&self, board: AnyBoard, index: usize) -> Result<Box<dyn Arena>, Fault> {
        let step = &self.steps[index];
        let challenge = match step {
            BoardStep::Level(level) => level.challenge(),
            BoardStep::Exam(exam) => exam.challenge(&Default::default()),
            BoardStep::Sheet(_) | BoardStep::Tour(_) => Challenge::default(),
        };
        (board.open)(&Setup {
            misses: step.level().map_or(&[], |level| &level.misses),
            holds_replies: matches!(step, BoardStep::Tour(_)),
            ..Setup::new(self.choice(&challenge.cluster, &self.options_at(index)), &challenge)
        })
    }

    /// A position under other rules than those that it was written for.
    pub(crate) fn open(
        &self,
        board: AnyBoard,
        challenge: &Challenge,
        options: &[String],
    ) -> Result<Box<dyn Arena>, Fault> {
        let choice = self.choice(&challenge.cluster, options);
        (board.open)(&Setup { is_strict: false, ..Setup::new(choice, challenge) })
    }

    /// The levels before a step that have led to a repair, with their indexes.
    fn repaired(&self, before: usize) -> impl DoubleEndedIterator<Item = (usize, &Level)> {
        let levels = self.steps[..before].iter().enumerate().filter_map(|(index, step)| Some((index, step.level()?)));
        levels.filter(|(_, level)| level.repair.is_some())
    }

    /// The levels before a step that have repaired an option's rule.
    fn repairs_of(&self, option: &str, before: usize) -> impl Iterator<Item = &Level> {
        let rule_of = |id: &str| self.option(id).map(|(rule, _)| &rule.id);
        let rule = rule_of(option);
        let levels = self.repaired(before).map(|(_, level)| level);
        levels.filter(move |level| level.repair.as_ref().is_some_and(|it| rule_of(&it.right) == rule))
    }

    /// The first wrong option of the whole sheet whose rule no level has repaired.
    pub(crate) fn never_broken(&self, index: usize) -> Option<&String> {
        let right = self.options_at(index);
        let offered = self.rules().iter().flat_map(|rule| &rule.options).filter(|it| !it.early).map(|it| &it.id);
        offered.filter(|id| !right.contains(id)).find(|id| self.repairs_of(id, index).next().is_none())
    }
}

impl Level {
    /// The positions in which its repair is tested.
    pub fn challenges(&self) -> Vec<Challenge> {
        let more = self.repair.iter().flat_map(|repair| repair.attacks.iter().cloned());
        self.table().is_none().then(|| self.challenge()).into_iter().chain(more).collect()
    }
}

impl Gremlin<'_> {
    pub fn search(&self, challenge: &Challenge, options: &[String]) -> Result<Finding, Fault> {
        let arena = self.game.open(self.board, challenge, options)?;
        Ok(match arena.solve(&[]) {
            Solution::Moves(moves) => Ok(Run { arena: arena.into(), options: options.to_vec(), moves }),
            Solution::Impossible(states) => Err(Verdict::Holds(states)),
            Solution::Unknown => Err(Verdict::Unknown),
        })
    }

    /// Searches a level in which one server can lose its disk, or restart. If that wins, it was this server that stopped
    /// the learner.
    pub fn what_if(&self, level: &Level, index: usize, server: NodeId) -> Result<Finding, Fault> {
        let mut challenge = level.challenge();
        let verb = if level.blocker == Blocker::IsDown { Verb::Restart } else { Verb::Wipe };
        challenge.verbs.insert(format!("{} {server}", verb.word()), Some(1));
        self.search(&challenge, &self.game.options_at(index))
    }

    /// Searches a level with one more option in force.
    pub fn what_if_rule(&self, level: &Level, index: usize, option: &str) -> Result<Finding, Fault> {
        self.search(&level.challenge(), &self.game.with_option(self.game.options_at(index), option))
    }

    /// Attacks one option of a level's repair.
    pub fn attack_option(&self, index: usize, option: &str) -> Result<(Report, Option<Run>), Fault> {
        let level = self.game.steps[index].level().expect("only levels have repairs");
        let options = self.game.with_option(self.game.options_at(index), option);
        let right = level.repair.iter().fold(options.clone(), |all, repair| self.game.with_option(all, &repair.right));
        let (report, run) = self.attack(index + 1, &options, &right, &level.challenges())?;
        Ok((Report { option: Some(option.to_owned()), ..report }, run))
    }

    /// The learner's attack on a level against an option that holds. It ends with *Let go*, so that they see how things
    /// turn out.
    pub fn failed_attack(&self, level: &Level, index: usize, option: &str) -> Option<Run> {
        let (attack, options) =
            (self.attacks.get(&level.id)?, self.game.with_option(self.game.options_at(index), option));
        let arena = self.game.open(self.board, &level.challenge(), &options).ok()?;
        let attempt = Some(arena.repeat(attack)).filter(|attempt| !attempt.is_won || level.table().is_none())?;
        let mut run = Run { moves: attempt.moves, arena: arena.into(), options };
        run.moves.retain(|label| label != Verb::LetGo.word());
        run.moves.push(Verb::LetGo.word().to_owned());
        Some(run)
    }

    /// Attacks a whole sheet in the positions of all repairs.
    pub fn attack_sheet(&self, index: usize, picks: &[String]) -> Result<(Report, Option<Run>), Fault> {
        let right = self.game.options_at(index);
        let more = || self.game.whole_sheet().into_iter().flat_map(|sheet| sheet.attacks.clone());
        let all: Vec<_> = self.game.repaired(index).flat_map(|(_, it)| it.challenges()).chain(more()).collect();
        // Bugs can hide each other, and a run with two of them shows the reason for neither. So it attacks one at a time.
        // It goes by the sheet's order, so the order in which the learner has filled in the blanks doesn't matter.
        let pick_for =
            |rule: &SheetRule| picks.iter().find(|id| self.game.option(id).is_some_and(|(own, _)| own.id == rule.id));
        let picks = Vec::from_iter(self.game.rules().iter().filter_map(pick_for));
        for option in picks.iter().copied().filter(|id| !right.contains(id)) {
            if let Some(level) = self.game.table_of(option).filter(|_| is_written(option)) {
                let (report, run) = self.attack_table(level, &self.game.with_option(right.clone(), option))?;
                if !matches!(report.verdict, Verdict::Holds(_)) {
                    return Ok((Report { option: Some(option.clone()), ..report }, run));
                }
                continue;
            }
            let own: Vec<_> = self.game.repairs_of(option, index).flat_map(Level::challenges).collect();
            let own = &if own.is_empty() { all.clone() } else { own.into_iter().chain(more()).collect() };
            let (report, run) = self.attack(index, &self.game.with_option(right.clone(), option), &right, own)?;
            if run.is_some() {
                return Ok((Report { option: Some(option.clone()), ..report }, run));
            }
        }
        // A table is only made for the positions of its own level.
        let sentences = picks.iter().filter(|id| !is_written(id));
        let options = sentences.fold(right.clone(), |all, id| self.game.with_option(all, id));
        let repaired = self.game.repaired(index).filter(|(_, level)| level.table().is_none());
        let positions = Vec::from_iter(repaired.flat_map(|(_, it)| it.challenges()).chain(more()));
        let has_tables = picks.iter().any(|id| is_written(id));
        self.attack(index, &options, &right, if has_tables { &positions } else { &all })
    }

    /// Searches the positions of the table of the level with this index.
    pub fn attack_table(&self, level: usize, options: &[String]) -> Result<(Report, Option<Run>), Fault> {
        let positions = self.game.table(level).map_or(&[][..], |(repair, _)| &repair.attacks);
        self.attack(0, options, options, positions)
    }

    /// Repeats the learner's attacks from the steps before `end`, the newest first. Then searches the positions.
    fn attack(
        &self,
        end: usize,
        options: &[String],
        right: &[String],
        positions: &[Challenge],
    ) -> Result<(Report, Option<Run>), Fault> {
        let mut survived = Vec::new();
        for (index, level) in self.game.repaired(end).rev() {
            let Some(moves) = self.attacks.get(&level.id) else { continue };
            let arena = self.game.open(self.board, &level.challenge(), options)?;
            let attempt = arena.repeat(moves);
            if !attempt.is_won {
                survived.insert(0, index);
            // An attack that beats the right rules too is the subject of a later level.
            } else if !self.game.open(self.board, &level.challenge(), right)?.repeat(moves).is_won {
                let run = Run { arena: arena.into(), options: options.to_vec(), moves: attempt.moves };
                return Ok((
                    Report { option: None, survived, position: None, verdict: Verdict::Repeated(index) },
                    Some(run),
                ));
            }
        }
        let mut verdict = Verdict::Holds(0);
        for challenge in positions {
            verdict = match (self.search(challenge, options)?, verdict) {
                (Ok(run), _) => {
                    let verdict = if challenge.stuck { Verdict::Stuck } else { Verdict::Found };
                    return Ok((Report { option: None, survived, position: challenge.id.clone(), verdict }, Some(run)));
                }
                (Err(Verdict::Holds(more)), Verdict::Holds(states)) => Verdict::Holds(states + more),
                (Err(_), _) => Verdict::Unknown,
            };
        }
        Ok((Report { option: None, survived, position: None, verdict }, None))
    }
}
