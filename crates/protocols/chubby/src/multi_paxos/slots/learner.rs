//! The learner: it stores chosen entries in any order, and executes them in the order of their slots (§3).

use std::collections::BTreeMap;

use quorum_common::{
    log::Index,
    service::{Executed, Service},
};
use quorum_kernel::text;

use super::{Entry, Handler, Proposal, Role, Write};

impl<S: Service> Handler<'_, '_, S> {
    /// Learns chosen entries. They never change, so their sender and its ballot don't matter.
    pub(super) fn on_chosen(&mut self, chosen: BTreeMap<Index, Entry<S::Command>>) {
        if !chosen.is_empty() {
            self.fx.rule("execute");
        }
        for (slot, entry) in chosen {
            if let Role::Leader(leader) = &mut self.state.role {
                leader.open.remove(&slot);
            }
            // The same entry can arrive several times: in a promise, from the leader, or while catching up.
            if self.disk().chosen_in(slot).is_none() {
                let (bugs, disk) = (self.config.bugs, self.disk());
                let is_trusted = |vote: &&Proposal<_>| {
                    bugs.keeps_own_vote || bugs.keeps_promised_vote && Some(vote.ballot) == disk.promised
                };
                let vote = disk.accepted.get(&slot).filter(is_trusted);
                self.learn(slot, vote.map_or(entry, |vote| vote.entry.clone()));
            }
        }
    }

    /// Saves a chosen entry, and executes every slot that no longer has a gap before it.
    fn learn(&mut self, slot: Index, entry: Entry<S::Command>) {
        self.fx.force(Write::Learn(slot, entry));
        if self.config.bugs.skips_gaps {
            self.state.executed = self.state.executed.max(slot - 1);
        }
        if slot > self.state.executed + 1 && !self.execute_early(slot) {
            self.fx.note(text!("multi-paxos-waits-for-gap", slot, gap = self.state.executed + 1));
        }
        while let Some(entry) = self.disk().chosen_in(self.state.executed + 1).cloned() {
            if self.config.cases.executes(self.disk(), self.state.executed + 1) == Some(false) {
                return;
            }
            self.state.executed += 1;
            self.execute(self.state.executed, entry);
        }
        let is_at_gap = self.state.executed + 1 == self.disk().first_open();
        assert!(is_at_gap || self.config.bugs.skips_gaps, "a server executes exactly the slots before its first gap");
    }

    /// Executes a slot before its turn if a table of cases says so. When its turn comes, the call counts as a repetition.
    pub(super) fn execute_early(&mut self, slot: Index) -> bool {
        let is_due = self.config.cases.executes(self.disk(), slot) == Some(true);
        if is_due && let Some(entry) = self.disk().entry_in(slot).cloned() {
            self.execute(slot, entry);
        }
        is_due
    }

    fn execute(&mut self, slot: Index, entry: Entry<S::Command>) {
        self.fx.note(text!("multi-paxos-executes", slot, entry = entry.to_string()));
        // A no-op has no call, and a call has no answer if its client has already sent a later one.
        if let Some(call) = entry.0
            && let Some(executed) = Executed::by(&mut self.state.service, &call)
        {
            self.fx.reply(executed);
        }
    }
}
