//! A learner writes a rule as a table: they decide its cases, break it, and point at the case that's to blame.

use super::{Session, blame::Refutation, gremlin::Run};
use crate::{
    format::BoardStep,
    screen::{Advice, Press, Report, Stage, Verdict, Writing},
};

/// How many of their tables can fail before a learner loses the gold medal.
const FAILURES_FOR_GOLD: u8 = 2;

impl Session {
    /// Whether the learner has won the open level, and it has a table.
    pub(super) fn is_writing(&self) -> bool {
        self.assigned.is_none() && self.game.table(self.open.index).is_some() && self.is_won()
    }

    /// The table of the level with this index, once all of its cases are decided.
    pub(super) fn decided(&self, level: usize) -> Option<Vec<u8>> {
        self.open.saved.tables.get(level).filter(|cases| !cases.is_empty())?.iter().copied().collect()
    }

    /// Whether the open level needs nothing more.
    pub(super) fn has_written(&self) -> bool {
        let Writing { stage, failures, .. } = self.open.saved.writing;
        self.open.has_held() || stage == Stage::Passed || stage == Stage::Held && failures > 0
    }

    pub(super) fn decide(&mut self, level: usize, case: usize, choice: u8) -> Option<()> {
        let (repair, table) = self.game.table(level)?;
        let is_open_finale = matches!(self.step(), BoardStep::Sheet(_)) && !self.open.has_held();
        let is_finale = is_open_finale && self.game.table_of(&repair.right) == Some(level);
        let is_asked =
            level == self.open.index && self.is_writing() && self.open.saved.writing.stage == Stage::Deciding;
        ((is_finale || is_asked) && case < table.cases() && usize::from(choice) < table.choices.len()).then_some(())?;
        let tables = &mut self.open.saved.tables;
        tables.resize(self.game.steps.len(), Vec::new());
        tables[level].resize(table.cases(), None);
        tables[level][case] = Some(choice);
        let option = self.decided(level).map(|cases| repair.option_for(&cases));
        option.filter(|_| is_finale).and_then(|option| self.fill_in(&option))
    }

    /// Handles a press that's about the open level's table.
    pub(super) fn write(&mut self, press: Press) {
        let writing = &mut self.open.saved.writing;
        match (writing.stage, press) {
            (Stage::Deciding, Press::Attack) => self.submit(),
            (Stage::Held, Press::Attack) if writing.failures == 0 => self.go_to(Stage::Quiz),
            (Stage::Held | Stage::Passed, Press::Rewrite) => {
                *writing = Writing { failures: writing.failures, ..Writing::default() };
                (self.open.report, self.open.trial, self.open.shown) = (None, None, None);
            }
            (Stage::Breaking, Press::Move(label)) => {
                writing.moves.push(label);
                self.go_to(Stage::Breaking);
            }
            (Stage::Breaking, Press::Rewind(count)) => {
                writing.moves.truncate(count);
                self.open.advice = None;
            }
            (Stage::Breaking, Press::Watch) => {
                writing.moves.clear();
                self.go_to(Stage::Blaming);
            }
            (Stage::Breaking, Press::Hint) => {
                let Some((_, run)) = &self.open.trial else { return };
                let is_second = matches!(self.open.advice, Some(Advice::Winnable { .. }));
                self.open.advice = Some(Advice::on(&*run.arena, &writing.moves, is_second));
            }
            (Stage::Blaming | Stage::Quiz, Press::Blame(case)) => self.blame(case),
            (Stage::Blaming | Stage::Quiz, Press::Hint) => {
                self.open.saved.is_helped = true;
                self.note_answer(false);
                self.guilty().first().into_iter().for_each(|(case, _)| self.blame(*case));
            }
            (_, Press::Rewind(count)) => self.rewind(count),
            _ => {}
        }
    }

    fn submit(&mut self) {
        let Some(judged) = self.decided(self.open.index) else { return };
        let writing = &mut self.open.saved.writing;
        *writing = Writing { judged, failures: writing.failures, ..Writing::default() };
        let Some(report) = self.judge() else { return };
        let stage = match report.verdict {
            Verdict::Holds(_) => Stage::Held,
            Verdict::Found | Verdict::Repeated(_) => Stage::Breaking,
            Verdict::Stuck => Stage::Blaming,
            Verdict::Unknown => Stage::Deciding,
        };
        let failures = &mut self.open.saved.writing.failures;
        *failures = failures.saturating_add((stage != Stage::Held).into());
        if *failures > FAILURES_FOR_GOLD {
            self.note_answer(false);
        }
        self.go_to(stage);
    }

    /// The table that the run on the board follows.
    fn on_trial(&self) -> Option<Vec<u8>> {
        let ((_, table), writing) = (self.game.table(self.open.index)?, &self.open.saved.writing);
        if matches!(writing.stage, Stage::Quiz | Stage::Passed) {
            return table.read(&table.tempting);
        }
        table.fits(&writing.judged).then(|| writing.judged.clone())
    }

    /// Lets the gremlin attack that table.
    fn judge(&mut self) -> Option<Report> {
        let (index, cases) = (self.open.index, self.on_trial()?);
        let (repair, table) = self.game.table(index)?;
        let options = self.game.with_option(self.game.options_at(index), &repair.option_for(&cases));
        let (report, run) = self.gremlin().attack_table(index, &options).ok()?;
        self.open.trial = repair.attacks.iter().position(|it| it.id == report.position).zip(run);
        self.open.report = Some(Report { option: table.name_of(&cases).cloned(), ..report });
        self.open.report.clone()
    }

    /// Enters a stage, and puts its run on the board.
    fn go_to(&mut self, stage: Stage) {
        (self.open.saved.writing.stage, self.open.advice) = (stage, None);
        if stage == Stage::Quiz {
            self.judge();
        }
        let (index, writing) = (self.open.index, &mut self.open.saved.writing);
        self.open.shown = match &self.open.trial {
            Some((_, run)) => {
                let own = run.arena.attempt(&writing.moves);
                writing.moves.clone_from(&own.moves);
                if own.is_won && stage == Stage::Breaking {
                    writing.stage = Stage::Blaming;
                }
                let shown = if own.is_won { Run { moves: own.moves, ..run.clone() } } else { run.clone() };
                (writing.stage != Stage::Breaking).then_some((shown, writing.moves.len()))
            }
            None => {
                let option = self.game.table(index).map(|(repair, _)| repair.option_for(&writing.judged));
                let level = self.step().level().zip(option).filter(|_| stage == Stage::Held);
                level.and_then(|(level, option)| Some((self.gremlin().failed_attack(level, index, &option)?, 0)))
            }
        };
        if self.has_written() {
            self.note_answer(true);
            self.note_try("", true);
        }
    }

    fn with_refutation<T>(&self, read: impl FnOnce(Refutation<'_>) -> T) -> Option<T> {
        let (level, (position, _), (run, _)) = (self.open.index, self.open.trial.as_ref()?, self.open.shown.as_ref()?);
        let position = &self.game.table(level)?.0.attacks[*position];
        Some(read(Refutation { gremlin: self.gremlin(), level, position, cases: &self.on_trial()?, run }))
    }

    pub(crate) fn guilty(&self) -> Vec<(usize, u8)> {
        self.with_refutation(|refutation| refutation.guilty()).unwrap_or_default()
    }

    fn blame(&mut self, case: usize) {
        let (guilty, writing) = (self.guilty(), &mut self.open.saved.writing);
        writing.blamed.retain(|other| *other != case && *other < writing.judged.len());
        writing.blamed.push(case);
        // If the author's list of right rules is wrong, no case may be to blame.
        let correction = guilty.iter().find(|(own, _)| *own == case);
        if correction.is_none() && !guilty.is_empty() {
            return self.note_answer(false);
        }
        // With two choices, the other one is all that's left to try.
        let has_two_choices = self.game.table(self.open.index).is_some_and(|(_, table)| table.choices.len() == 2);
        if let Some(cases) = self.open.saved.tables.get_mut(self.open.index).filter(|cases| !cases.is_empty())
            && let Some((case, choice)) = correction.filter(|_| has_two_choices && writing.stage == Stage::Blaming)
        {
            cases[*case] = Some(*choice);
        }
        let next = if writing.stage == Stage::Quiz { Stage::Passed } else { Stage::Deciding };
        self.go_to(next);
        let turn = correction.and_then(|correction| self.with_refutation(|it| it.turning_point(*correction)));
        self.open.shown.iter_mut().zip(turn).for_each(|((_, at), turn)| *at = turn);
    }

    /// Continues with stored work, which can have been edited.
    pub(super) fn resume_writing(&mut self, writing: Writing) {
        let stage = writing.stage;
        self.open.saved.writing = writing;
        let holds = self.is_writing().then(|| self.judge()).flatten().map(|it| matches!(it.verdict, Verdict::Holds(_)));
        if holds == Some(stage == Stage::Held) {
            self.go_to(stage);
        } else {
            let failures = self.open.saved.writing.failures;
            (self.open.saved.writing, self.open.report) = (Writing { failures, ..Writing::default() }, None);
        }
    }

    /// A lecturer's next presses. The class sees the tempting rule fail before the right one holds.
    pub(super) fn next_in_writing(&self) -> Vec<Press> {
        let (level, writing) = (self.open.index, &self.open.saved.writing);
        let Some((repair, table)) = self.game.table(level) else { return Vec::new() };
        let wanted = if writing.failures == 0 { table.read(&table.tempting) } else { repair.right_cases() };
        match writing.stage {
            Stage::Deciding if self.decided(level) != wanted => decisions(level, &wanted.unwrap_or_default()),
            Stage::Breaking => vec![Press::Watch],
            Stage::Blaming | Stage::Quiz => vec![Press::Hint],
            _ => vec![Press::Attack],
        }
    }
}

/// The presses that fill in a table.
pub(crate) fn decisions(level: usize, cases: &[u8]) -> Vec<Press> {
    cases.iter().enumerate().map(|(case, choice)| Press::Decide { level, case, choice: *choice }).collect()
}
