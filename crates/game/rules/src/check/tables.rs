//! Tries every rule that a table allows, so that the gremlin never says “it holds” of one that the author hasn't listed.

use quorum_kernel::{Arg, text};

use super::{Check, must_hold, too_large};
use crate::{
    format::{Challenge, Fault, RuleRepair, RuleTable},
    screen::Verdict,
};

impl Check<'_> {
    /// Checks the table of the level's repair, which replaces the rule with this ID.
    pub(super) fn table(&self, repair: &RuleRepair, table: &RuleTable, rule: &str) -> Result<(), Fault> {
        for id in table.holds.keys() {
            if self.known_option("repair.table.holds", id)? != rule {
                return Err(Fault::new("repair.table.holds", text!("level-other-rule", id = id.as_str(), rule)));
            }
        }
        let listed = table.holds.values().flatten().map(|text| ("repair.table.holds", text));
        for (field, text) in listed.chain([("repair.table.tempting", &table.tempting)]) {
            let choices: Arg = table.choices.iter().map(String::as_str).collect();
            let problem = || text!("table-unreadable", text = text.as_str(), count = table.cases(), choices);
            table.read(text).ok_or_else(problem).map_err(|problem| Fault::new(field, problem))?;
        }
        let listed = Vec::from_iter(table.right_rules().map(|(_, cases)| cases));
        if let Some(index) = (0..listed.len()).find(|index| listed[..*index].contains(&listed[*index])) {
            return Err(Fault::new("repair.table.holds", text!("table-twice", rule = table.spell(&listed[index]))));
        }
        let Some(right) = repair.right_cases() else {
            return Err(Fault::new("repair.table.holds", text!("table-lacks-right", id = repair.right.as_str())));
        };
        if table.read(&table.tempting).is_some_and(|cases| table.name_of(&cases).is_some()) {
            return Err(Fault::new("repair.table.tempting", text!("table-tempting-holds")));
        }
        let options = self.game.with_option(self.game.options_at(self.index), &repair.option_for(&right));
        self.game
            .open(self.gremlin.board, &Challenge::default(), &options)
            .map_err(|it| Fault::new("repair.table", it.problem))?;
        self.try_every_rule(self.index, "repair.table")?;
        // A table that holds becomes its option's sentence, and later levels use the right option instead of the table.
        table.holds.keys().try_for_each(|id| {
            let (report, run) = self.gremlin.attack_table(self.index, &self.game.with_option(options.clone(), id))?;
            let field =
                if *id == repair.right { "repair.right".to_owned() } else { format!("repair.table.holds.{id}") };
            must_hold(&field, report.verdict, run.map(|run| run.moves))
        })
    }

    /// Puts each rule of a level's table next to the other rules of the step that's checked.
    pub(super) fn try_every_rule(&self, level: usize, field: &str) -> Result<(), Fault> {
        let Some((repair, table)) = self.game.table(level) else { return Ok(()) };
        // Most rules fall to a run that has refuted an earlier one, and repeating a run is far cheaper than a search.
        let mut runs: Vec<(&Challenge, Vec<String>)> = Vec::new();
        for cases in table.all() {
            let options = self.game.with_option(self.game.options_at(self.index), &repair.option_for(&cases));
            let (is_listed, rule) = (table.name_of(&cases).is_some(), table.spell(&cases));
            let refutes = |(position, moves): &(&Challenge, Vec<String>)| {
                self.game.open(self.gremlin.board, position, &options).is_ok_and(|it| it.repeat(moves).is_won)
            };
            if !is_listed && runs.iter().any(refutes) {
                continue;
            }
            let (report, run) = self.gremlin.attack_table(level, &options)?;
            match (run, is_listed) {
                (None, _) if report.verdict == Verdict::Unknown => return Err(too_large(field)),
                (None, true) => {}
                (None, false) => {
                    let cases = differences(table, &cases, &repair.right_cases().unwrap_or_default());
                    return Err(Fault::new(field, text!("table-survives", rule, cases)));
                }
                (Some(run), true) => {
                    let (id, way) = (report.position.unwrap_or_default(), run.moves.into_iter().collect::<Arg>());
                    return Err(Fault::new(field, text!("table-falls", rule, id, way)));
                }
                (Some(run), false) => {
                    runs.extend(repair.attacks.iter().find(|it| it.id == report.position).zip(Some(run.moves)))
                }
            }
        }
        Ok(())
    }
}

/// The cases that two rules decide differently, by the IDs of their settings.
fn differences(table: &RuleTable, one: &[u8], other: &[u8]) -> Arg {
    let pairs = table.settings(one).into_iter().zip(table.settings(other));
    pairs.filter(|(one, other)| one != other).map(|((id, _), _)| id).collect()
}
