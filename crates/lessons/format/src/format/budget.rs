//! The budgets of learners and of searches.

use quorum_kernel::Budget;
use quorum_sim::Label;

use super::{BudgetItem, StepSearch};

impl BudgetItem {
    /// What an action counts as. `None` for repairs: restart, resume, heal and rejoin.
    pub fn of(action: &Label) -> Option<Self> {
        Self::of_verb(action.verb())
    }

    /// The same for the first word of an action.
    pub fn of_verb(verb: &str) -> Option<Self> {
        Some(match verb {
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

impl StepSearch {
    /// The faults that the search allows, and how often.
    pub fn budget(&self) -> Budget {
        self.budget.iter().fold(Budget::NONE, |budget, (fault, times)| budget.with(*fault, *times))
    }
}
