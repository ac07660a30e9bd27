//! Counts manual actions, and compares them with a budget.

use std::collections::BTreeMap;

use quorum_lesson::BudgetItem;

/// One line of a budget.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BudgetLine {
    /// The kind of action.
    pub item: BudgetItem,
    /// How many were used.
    pub used: u32,
    /// How many are allowed.
    pub of: u32,
}

/// The lines of a budget, with the number of actions used. Faults that were used but aren't in the budget get a line
/// that allows none.
pub(crate) fn budget_lines(
    budget: &BTreeMap<BudgetItem, u32>,
    spent: impl Iterator<Item = BudgetItem>,
) -> Vec<BudgetLine> {
    let mut lines = budget.clone().into_iter().map(|(item, of)| BudgetLine { item, used: 0, of }).collect::<Vec<_>>();
    for item in spent {
        match lines.iter_mut().find(|line| line.item == item) {
            Some(line) => line.used += 1,
            None if item.is_fault() => lines.push(BudgetLine { item, used: 1, of: 0 }),
            None => {}
        }
    }
    lines
}
