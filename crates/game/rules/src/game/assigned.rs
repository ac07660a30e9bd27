//! A level's repair in an assignment. The student hands in their rule, and only the grader attacks it.

use serde::{Deserialize, Serialize};

use super::Session;
use crate::{
    format::RuleRepair,
    screen::{Press, Task},
};

/// The terms of an assignment.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Assigned {
    /// Whether the checker gives hints.
    pub has_hints: bool,
}

impl RuleRepair {
    /// The IDs of the options to choose from, in an order that doesn't say which one holds.
    pub fn options(&self) -> Vec<&String> {
        let mut options = Vec::from_iter(self.wrong.iter().chain([&self.right]));
        quorum_kernel::CompactSort::compact_sort_by_key(&mut options[..], |id| quorum_kernel::digest(id.as_str()));
        options
    }

    /// How many cases a student decides, and how many choices each has. A choice between options is one case.
    fn size(&self) -> (usize, usize) {
        self.table.as_ref().map_or((1, self.options().len()), |table| (table.cases(), table.choices.len()))
    }
}

impl Session {
    fn assigned_repair(&self) -> Option<&RuleRepair> {
        self.step().level()?.repair.as_ref().filter(|_| self.assigned.is_some())
    }

    pub(super) fn is_asked_for_rule(&self) -> bool {
        self.assigned_repair().is_some() && self.is_won()
    }

    pub(super) fn answer_rule(&mut self, press: &Press) -> Option<()> {
        let repair = self.assigned_repair()?;
        match (press, &repair.table) {
            (Press::Choose(id), None) => self.set_case(0, repair.options().iter().position(|it| *it == id)?),
            (Press::Decide { level, case, choice }, Some(_)) if *level == self.open.index => {
                self.set_case(*case, usize::from(*choice))
            }
            _ => None,
        }
    }

    fn set_case(&mut self, case: usize, choice: usize) -> Option<()> {
        let (cases, _) =
            self.assigned_repair().map(RuleRepair::size).filter(|size| case < size.0 && choice < size.1)?;
        let tables = &mut self.open.saved.tables;
        tables.resize(self.game.steps.len(), Vec::new());
        tables[self.open.index].resize(cases, None);
        tables[self.open.index][case] = Some(choice as u8);
        Some(())
    }

    /// Takes over the rule from earlier work in the open level. It's still handed in while the student plays again.
    pub(super) fn keep_rule(&mut self, tables: &[Vec<Option<u8>>]) {
        for (case, choice) in tables.get(self.open.index).into_iter().flatten().enumerate() {
            choice.and_then(|choice| self.set_case(case, choice.into()));
        }
    }

    /// What a student is asked after a win, if the level has a repair.
    pub(super) fn rule_task(&self) -> Option<Task> {
        let (repair, cases) = (self.assigned_repair()?, self.decided(self.open.index));
        let options = Vec::from_iter(repair.options().into_iter().filter(|_| repair.table.is_none()).cloned());
        let answer = match &repair.table {
            Some(table) => cases.map(|cases| table.spell(&cases)),
            None => cases.map(|cases| options[usize::from(cases[0])].clone()),
        };
        Some(Task::Rule { rule: self.game.option(&repair.right)?.0.id.clone(), options, answer })
    }
}
