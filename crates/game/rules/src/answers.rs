//! Works out a level's answers by searching: its par, its reason and its repair. The grader and the editor need them.

use std::collections::BTreeMap;

use quorum_kernel::{NodeId, Text};

use crate::{
    AnyBoard, Arena, Solution,
    check::too_large,
    format::{BoardStep, Fault, Game, Level, RuleRepair},
    game::gremlin::Gremlin,
    screen::Verdict,
};

impl Level {
    /// Goes by its `par`, unless that's hidden. `arena` has its position.
    pub fn can_be_won(&self, arena: &dyn Arena) -> bool {
        self.par.is_some_and(|par| par != Self::HIDDEN_PAR || !matches!(arena.solve(&[]), Solution::Impossible(_)))
    }
}

impl Game {
    /// Whether a level that passes the check can't be won, and this option is the reason.
    ///
    /// # Errors
    /// If the level can't be set up.
    pub fn is_reason(&self, board: AnyBoard, index: usize, option: &str) -> Result<bool, Fault> {
        let is_asked = |level: &&Level| level.reasons.iter().any(|id| id == option);
        let Some(level) = self.steps[index].level().filter(is_asked) else { return Ok(false) };
        let gremlin = Gremlin { board, game: self, attacks: &BTreeMap::new() };
        Ok(!level.can_be_won(&*self.arena(board, index)?) && gremlin.what_if_rule(level, index, option)?.is_ok())
    }

    /// Attacks the rule that a student has handed in for a level's repair: an option's ID, or a table in words. Returns
    /// `None` if the repair doesn't offer it.
    ///
    /// # Errors
    /// If the gremlin's positions can't be set up.
    pub fn rule_holds(&self, board: AnyBoard, index: usize, rule: &str) -> Result<Option<bool>, Fault> {
        let Some(repair) = self.steps[index].level().and_then(|level| level.repair.as_ref()) else { return Ok(None) };
        let Some(table) = &repair.table else {
            // The check has proved that each wrong option falls.
            return Ok(repair.options().iter().any(|id| *id == rule).then(|| repair.right == rule));
        };
        let Some(cases) = table.read(rule) else { return Ok(None) };
        let options = self.with_option(self.options_at(index), &repair.option_for(&cases));
        let (report, _) = Gremlin { board, game: self, attacks: &BTreeMap::new() }.attack_table(index, &options)?;
        Ok(Some(matches!(report.verdict, Verdict::Holds(_))))
    }

    /// Whether this server stops the learner in a level that can't be won.
    ///
    /// # Errors
    /// If the level can't be set up.
    pub fn is_blocker(&self, board: AnyBoard, index: usize, server: NodeId) -> Result<bool, Fault> {
        let Some(level) = self.steps[index].level() else { return Ok(false) };
        Ok(Gremlin { board, game: self, attacks: &BTreeMap::new() }.what_if(level, index, server)?.is_ok())
    }

    /// The `par` that the step with this index has if it's this level.
    ///
    /// # Errors
    /// If the level can't be set up, or is too large to search.
    pub fn find_par(&self, board: AnyBoard, index: usize, level: Level) -> Result<Option<u32>, Fault> {
        let mut game = self.clone();
        game.steps[index] = BoardStep::Level(Box::new(level));
        match game.arena(board, index)?.solve(&[]) {
            Solution::Moves(way) => Ok(Some(way.len() as u32)),
            Solution::Impossible(_) => Ok(None),
            Solution::Unknown => Err(too_large("verbs")),
        }
    }

    /// The repair of the level with this index in which `right` holds. It offers the options of that rule that fall.
    ///
    /// # Errors
    /// If `right` doesn't hold, or if no option falls.
    pub fn find_repair(&self, board: AnyBoard, index: usize, right: &str) -> Result<RuleRepair, Fault> {
        let fault = |problem| Fault::new("repair", problem);
        let rule = self.option(right).filter(|_| self.steps[index].level().is_some());
        let (rule, _) = rule.ok_or_else(|| fault(Text::new("level-no-options").with("id", right)))?;
        let mut game = self.clone();
        if let BoardStep::Level(level) = &mut game.steps[index] {
            level.repair = None;
        }
        let (gremlin, in_force) = (Gremlin { board, game: &game, attacks: &BTreeMap::new() }, self.options_at(index));
        let mut wrong = Vec::new();
        for option in rule.options.iter().filter(|it| !it.early || it.id == right || in_force.contains(&it.id)) {
            match (gremlin.attack_option(index, &option.id)?.0.verdict, option.id == right) {
                (Verdict::Unknown, true) => return Err(too_large("verbs")),
                (Verdict::Found, true) => return Err(fault(Text::new("level-repair-not-enough"))),
                (Verdict::Found, false) => wrong.push(option.id.clone()),
                _ => {}
            }
        }
        if wrong.is_empty() {
            return Err(fault(Text::new("level-nothing-to-repair")));
        }
        // The first one is for a learner who has guessed right, and they have just broken the one that's in force.
        let (broken, others): (Vec<_>, _) = wrong.into_iter().partition(|id| in_force.contains(id));
        Ok(RuleRepair { right: right.to_owned(), wrong: [others, broken].concat(), ..RuleRepair::default() })
    }
}
