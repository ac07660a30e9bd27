//! Proves what a game claims: each par, each level that can't be won, each repair and each answer.

mod goal_words;
mod tables;
mod verbs;

use std::collections::BTreeMap;

use quorum_kernel::{Arg, Text, text};

use crate::{
    AnyBoard, MOVES_MAX, STATES_MAX, Solution,
    arena::Setup,
    format::{Blocker, BoardStep, Challenge, DeadEnd, Exam, Fault, Game, Level, RuleRepair, Sheet, Tour},
    game::gremlin::Gremlin,
    generator::Positions,
    screen::Verdict,
};

pub(crate) fn too_large(field: &str) -> Fault {
    Fault::new(field, text!("level-too-large", max = STATES_MAX))
}

impl Game {
    /// Checks one step.
    ///
    /// # Errors
    /// Returns its first fault.
    pub fn check(&self, board: AnyBoard, index: usize) -> Result<(), Fault> {
        let check = Check { gremlin: Gremlin { board, game: self, attacks: &BTreeMap::new() }, game: self, index };
        match &self.steps[index] {
            BoardStep::Level(level) => check.level(level).and_then(|()| check.variations(level)),
            BoardStep::Sheet(sheet) => check.sheet(sheet),
            BoardStep::Tour(tour) => check.tour(tour),
            BoardStep::Exam(exam) => check.exam(exam),
        }
    }
}

struct Check<'a> {
    gremlin: Gremlin<'a>,
    game: &'a Game,
    index: usize,
}

impl Check<'_> {
    fn known_option(&self, field: &str, id: &str) -> Result<&str, Fault> {
        let known: Arg = self.game.rules().iter().flat_map(|rule| &rule.options).map(|it| it.id.as_str()).collect();
        let found = self.game.option(id).map(|(rule, _)| rule.id.as_str());
        let has_options = !self.game.options_at(self.index).is_empty();
        let problem = if has_options { text!("level-no-option", id, known) } else { text!("level-no-options", id) };
        found.ok_or_else(|| Fault::new(field, problem))
    }

    /// Checks that a position can be set up, and that it has everything that its goal names. A fault's field starts
    /// with `prefix`.
    fn position(&self, prefix: &str, challenge: &Challenge) -> Result<(), Fault> {
        goal_words::check(self.game, self.gremlin.board, challenge, &self.game.options_at(self.index))
            .map_err(|fault| Fault { field: format!("{prefix}{}", fault.field), ..fault })
    }

    /// Checks that a position that can't be won allows all that its verbs seem to.
    fn impossible(&self, challenge: &Challenge, misses: &[DeadEnd]) -> Result<(), Fault> {
        let choice = self.game.choice(&challenge.cluster, &self.game.options_at(self.index));
        verbs::check(self.gremlin.board, Setup { misses, ..Setup::new(choice, challenge) })
    }

    fn level(&self, level: &Level) -> Result<(), Fault> {
        level.rules.iter().try_for_each(|id| self.known_option("rules", id).map(drop))?;
        level.reasons.iter().try_for_each(|id| self.known_option("reasons", id).map(drop))?;
        let arena = self.game.arena(self.gremlin.board, self.index)?;
        self.position("", &level.challenge())?;
        let solution = arena.solve(&[]);
        if let Solution::Impossible(_) = solution {
            self.impossible(&level.challenge(), &level.misses)?;
        }
        match (solution, level.par) {
            (Solution::Unknown, _) => Err(too_large("verbs")),
            (Solution::Moves(way), _) if way.is_empty() => Err(Fault::new("goal", Text::new("level-already-won"))),
            (Solution::Moves(way), _) if way.len() > MOVES_MAX => {
                Err(Fault::new("start", text!("level-too-long", count = way.len(), max = MOVES_MAX)))
            }
            (Solution::Moves(way), par) if par != u32::try_from(way.len()).ok() => Err(Fault::new(
                "par",
                text!("level-other-par", par = way.len(), way = way.into_iter().collect::<Arg>()),
            )),
            (Solution::Moves(_), _) => level.repair.iter().try_for_each(|repair| self.repair(repair)),
            (Solution::Impossible(states), Some(_)) => Err(Fault::new("par", text!("level-impossible", states))),
            (Solution::Impossible(_), None) if level.repair.is_some() => {
                Err(Fault::new("repair", Text::new("level-nothing-to-repair")))
            }
            (Solution::Impossible(_), None) if !level.reasons.is_empty() => self.reasons(level),
            (Solution::Impossible(_), None) if level.blocker == Blocker::NoServer => Ok(()),
            (Solution::Impossible(_), None) => {
                let mut has_blocker = false;
                for server in arena.servers() {
                    match self.gremlin.what_if(level, self.index, server)? {
                        Err(Verdict::Unknown) => return Err(too_large("verbs")),
                        finding => has_blocker |= finding.is_ok(),
                    }
                }
                if has_blocker { Ok(()) } else { Err(Fault::new("par", Text::new("level-no-blocker"))) }
            }
        }
    }

    fn reasons(&self, level: &Level) -> Result<(), Fault> {
        let mut count = 0_usize;
        for id in &level.reasons {
            match self.gremlin.what_if_rule(level, self.index, id)? {
                Err(Verdict::Unknown) => return Err(too_large("reasons")),
                finding => count += usize::from(finding.is_ok()),
            }
        }
        if count == 1 { Ok(()) } else { Err(Fault::new("reasons", text!("level-other-reasons", count))) }
    }

    /// Checks a level's variations, and that its generator can begin with each bug.
    fn variations(&self, level: &Level) -> Result<(), Fault> {
        let below = |field: String| move |fault: Fault| Fault { field: format!("{field}.{}", fault.field), ..fault };
        if let Some(generator) = &level.generator {
            for bug in &generator.bugs {
                self.known_option("generator.bugs", bug)?;
                let positions = Positions::new(self.game, self.gremlin.board, self.index);
                positions.walk(generator, core::slice::from_ref(bug)).map_err(below("generator".to_owned()))?;
            }
        }
        let (mut game, bare) = (self.game.clone(), Level { variations: Vec::new(), ..level.clone() });
        for (at, variation) in level.variations.iter().enumerate() {
            let variation = Level { generator: None, ..bare.with(variation.clone()) };
            if variation.earns_point() != level.earns_point() {
                return Err(Fault::new(format!("variations[{at}]"), text!("level-other-points")));
            }
            game.steps[self.index] = BoardStep::Level(Box::new(variation));
            game.check(self.gremlin.board, self.index).map_err(below(format!("variations[{at}]")))?;
        }
        Ok(())
    }

    fn repair(&self, repair: &RuleRepair) -> Result<(), Fault> {
        let rule = self.known_option("repair.right", &repair.right)?;
        for (index, challenge) in repair.attacks.iter().enumerate() {
            self.position(&format!("repair.attacks[{index}]."), challenge)?;
        }
        if let Some(table) = &repair.table {
            return self.table(repair, table, rule);
        }
        for id in &repair.wrong {
            if self.known_option("repair.wrong", id)? != rule {
                return Err(Fault::new("repair.wrong", text!("level-other-rule", id = id.as_str(), rule)));
            }
            must_fall("repair.wrong", id, self.gremlin.attack_option(self.index, id)?.0.verdict)?;
        }
        let (report, run) = self.gremlin.attack_option(self.index, &repair.right)?;
        must_hold("repair.right", report.verdict, run.map(|run| run.moves))
    }

    fn sheet(&self, sheet: &Sheet) -> Result<(), Fault> {
        let right = self.game.options_at(self.index);
        for (index, rule) in sheet.rules.iter().enumerate() {
            if let Some(id) = rule.since.as_deref().filter(|id| self.game.steps.iter().all(|step| step.id() != *id)) {
                return Err(Fault::new(format!("rules[{index}].since"), text!("level-no-step", id)));
            }
            for (at, option) in rule.options.iter().enumerate() {
                let field = format!("rules[{index}].options[{at}]");
                let picks = self.game.with_option(right.clone(), &option.id);
                self.game
                    .open(self.gremlin.board, &Default::default(), &picks)
                    .map_err(|it| Fault::new(&field, it.problem))?;
                match (right.contains(&option.id), option.early) {
                    (true, true) => {
                        return Err(Fault::new(field, text!("level-early-option", id = option.id.as_str())));
                    }
                    (false, false) => {
                        must_fall(&field, &option.id, self.gremlin.attack_sheet(self.index, &picks)?.0.verdict)?;
                    }
                    (true, false) | (false, true) => {}
                }
            }
        }
        for (index, challenge) in sheet.attacks.iter().enumerate() {
            self.position(&format!("attacks[{index}]."), challenge)?;
        }
        for level in right.iter().filter_map(|id| self.game.table_of(id)) {
            self.try_every_rule(level, "rules")?;
        }
        let (report, run) = self.gremlin.attack_sheet(self.index, &right)?;
        must_hold("rules", report.verdict, run.map(|run| run.moves))
    }

    fn tour(&self, tour: &Tour) -> Result<(), Fault> {
        let arena = self.game.arena(self.gremlin.board, self.index)?;
        let mut moves = Vec::new();
        for (index, stop) in tour.stops.iter().enumerate() {
            for (at, label) in stop.moves.iter().enumerate() {
                let waiting =
                    arena.frames(&moves).and_then(|mut frames| frames.pop()).map(|it| it.letters).unwrap_or_default();
                moves.push(label.clone());
                if arena.frames(&moves).is_none() {
                    let letters: Arg = waiting.iter().map(|letter| letter.name.as_str()).collect();
                    let problem = text!("level-no-move", label = label.as_str(), count = waiting.len(), letters);
                    return Err(Fault::new(format!("stops[{index}].moves[{at}]"), problem));
                }
            }
        }
        Ok(())
    }

    fn exam(&self, exam: &Exam) -> Result<(), Fault> {
        self.game.arena(self.gremlin.board, self.index)?;
        let mut possible = Vec::new();
        for (index, answer) in exam.answers.iter().enumerate() {
            self.position(&format!("answers[{index}]."), &exam.challenge(answer))?;
            match self.gremlin.search(&exam.challenge(answer), &self.game.options_at(self.index))? {
                Ok(_) => possible.push(answer.id.as_str()),
                Err(Verdict::Unknown) => return Err(too_large("verbs")),
                Err(_) => self.impossible(&exam.challenge(answer), &[])?,
            }
        }
        if possible == [exam.right.as_str()] {
            return Ok(());
        }
        let answers: Arg = possible.iter().copied().collect();
        Err(Fault::new("right", text!("level-other-answers", count = possible.len(), answers)))
    }
}

fn must_fall(field: &str, id: &str, verdict: Verdict) -> Result<(), Fault> {
    match verdict {
        Verdict::Found | Verdict::Stuck | Verdict::Repeated(_) => Ok(()),
        Verdict::Holds(_) => Err(Fault::new(field, text!("level-option-survives", id))),
        Verdict::Unknown => Err(too_large(field)),
    }
}

fn must_hold(field: &str, verdict: Verdict, attack: Option<Vec<String>>) -> Result<(), Fault> {
    match attack {
        Some(way) => Err(Fault::new(field, text!("level-option-falls", way = way.into_iter().collect::<Arg>()))),
        None if verdict == Verdict::Unknown => Err(too_large(field)),
        None => Ok(()),
    }
}
