//! Counts manual actions, and compares them with a budget.

use std::collections::BTreeMap;

use quorum_sim::Label;

use crate::format::BudgetItem;

impl BudgetItem {
    /// What an action counts as. `None` for repairs: restart, resume, heal and rejoin.
    pub fn of(action: &Label) -> Option<Self> {
        Some(match action.verb() {
            "crash" => BudgetItem::Crashes,
            "wipe" => BudgetItem::Wipes,
            "drop" | "lost" => BudgetItem::Drops,
            "duplicate" => BudgetItem::Duplicates,
            "cut" | "isolate" => BudgetItem::Cuts,
            "pause" => BudgetItem::Pauses,
            "clock" => BudgetItem::Clocks,
            "deliver" => BudgetItem::Deliveries,
            "delay" => BudgetItem::Delays,
            "fire" => BudgetItem::Fires,
            "invoke" => BudgetItem::Requests,
            "disconnect" | "restart" | "resume" | "heal" | "rejoin" => return None,
            verb => unreachable!("no action has the verb {verb}"),
        })
    }
}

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

#[cfg(test)]
mod tests {
    use quorum_protocols::raft::Raft;
    use quorum_sim::{LabeledAction, VERBS};

    use super::*;

    #[test]
    fn everything_but_a_repair_counts() {
        let endings = ["n1", "n1>n2", "n1>n2 Vote#1", "n1>n2 Vote#1 5ms", "n1 election", "c1 get x", "n1 +5ms"];
        let is_free = |verb: &&str| {
            let action = endings.iter().find_map(|rest| format!("{verb} {rest}").parse::<LabeledAction<Raft>>().ok());
            BudgetItem::of(&action.expect("one of the endings fits").label()).is_none()
        };
        let free: Vec<&str> = VERBS.iter().copied().chain(["lost"]).filter(is_free).collect();
        assert_eq!(free, ["disconnect", "restart", "resume", "heal", "rejoin"]);
    }
}
