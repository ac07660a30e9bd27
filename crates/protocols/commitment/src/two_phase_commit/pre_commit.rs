//! A third phase between the votes and the commit, with which two participants can finish without their coordinator.
//!
//! Unlike in [`crate::three_phase_commit`], no server trusts a timeout. As in Dale Skeen's quorum-based protocol, either
//! outcome needs two of a transfer's three servers. A commit needs two that are pre-committed. An abort without the
//! coordinator needs both participants, and neither can pre-commit afterward.

use quorum_common::session::Call;
use quorum_kernel::NodeId;

use super::{
    COORDINATOR, Coordinator, Decision, Message, Participant, Record, Request, TransactionState, TwoPhaseCommit, TxId,
};
use crate::Handler;

impl Handler<'_, '_, TwoPhaseCommit, Coordinator> {
    pub(super) fn is_pre_committed(&self, tx: TxId) -> bool {
        self.config.three_phases && self.disk().leaning(tx).is_some()
    }

    /// All have voted yes. From this record on, the coordinator can't abort by itself.
    pub(super) fn pre_commit(&mut self, tx: TxId) {
        let Some(collecting) = self.state.collecting.get_mut(&tx) else { return };
        let Call { client, serial, command: Request::Transfer(command) } = collecting.call else {
            // An audit has no outcome to agree on.
            return self.commit(tx);
        };
        collecting.yes.clear();
        self.fx.force(Record::PreCommit { tx, call: Call { client, serial, command } });
        self.commit_or_repeat(tx);
    }

    /// Commits without a silent participant if the other one is pre-committed. Otherwise, sends the pre-commit to both.
    pub(super) fn commit_or_repeat(&mut self, tx: TxId) {
        let Some(collecting) = self.state.collecting.get(&tx) else { return };
        if !collecting.yes.is_empty() {
            return self.commit(tx);
        }
        self.send_all(collecting.call.command.participants(self.config.members), &Message::PreCommit(tx));
    }
}

impl Handler<'_, '_, TwoPhaseCommit, Participant> {
    /// A pre-commit from the other participant means that it's pre-committed, and the coordinator too.
    pub(super) fn pre_commit(&mut self, from: NodeId, tx: TxId) {
        self.fx.rule("finish");
        if from != COORDINATOR {
            return self.terminate(tx, self.config.cases.termination.one_pre_committed);
        }
        match (self.disk().state_of(tx), self.disk().leaning(tx)) {
            (Some(TransactionState::Ended(Decision::Abort)) | None, _) => self.fx.send(from, Message::No(tx)),
            // The other participant may have aborted, because we've promised not to pre-commit.
            (Some(TransactionState::InDoubt(_)), Some(Decision::Abort)) if !self.config.bugs.ignores_pre_abort => {}
            (Some(TransactionState::InDoubt(_)), None | Some(Decision::Abort)) => {
                self.fx.force(Record::Leans(tx, Decision::Commit));
                self.fx.send(from, Message::PreCommitted(tx));
            }
            _ => self.fx.send(from, Message::PreCommitted(tx)),
        }
    }

    /// Tells the other participant how far we are. Without a pre-commit, we first promise never to accept the coordinator's.
    pub(super) fn report_phase(&mut self, to: NodeId, tx: TxId) {
        match self.disk().leaning(tx) {
            Some(Decision::Commit) => return self.fx.send(to, Message::PreCommit(tx)),
            Some(Decision::Abort) => {}
            None => self.fx.force(Record::Leans(tx, Decision::Abort)),
        }
        self.fx.send(to, Message::Uncertain(tx));
    }

    /// The other participant has no pre-commit. If we have one, we pass it on, so that it survives our crash.
    pub(super) fn peer_is_uncertain(&mut self, peer: NodeId, tx: TxId) {
        if self.disk().leaning(tx) == Some(Decision::Commit) {
            self.fx.send(peer, Message::PreCommit(tx));
        } else {
            self.terminate(tx, self.config.cases.termination.both_uncertain);
        }
    }

    /// The timer has expired, and no server has answered our last inquiry. Silence isn't a reason to abort, because the
    /// other two servers may have committed.
    pub(super) fn time_out_alone(&mut self) {
        let rule = self.config.cases.termination;
        for tx in Vec::from_iter(self.disk().in_doubt.keys().copied()) {
            if self.state.asked.contains_key(&tx) || self.config.bugs.decides_by_own_phase {
                let is_pre_committed = self.disk().leaning(tx) == Some(Decision::Commit);
                self.terminate(tx, if is_pre_committed { rule.alone_pre_committed } else { rule.alone_uncertain });
            }
        }
    }

    /// Ends a transaction in doubt without the coordinator. An abort is forced too, because the coordinator can't repeat it.
    fn terminate(&mut self, tx: TxId, verdict: Option<Decision>) {
        let (Some(TransactionState::InDoubt(prepared)), Some(decision)) = (self.disk().state_of(tx), verdict) else {
            return;
        };
        match decision {
            Decision::Commit => self.fx.force(Record::Committed(tx)),
            Decision::Abort => self.write(Record::Aborted(tx), !self.config.bugs.forgets_own_abort),
        }
        self.finished(tx, decision);
        if !self.config.bugs.decides_by_own_phase {
            self.fx.send(prepared.peer, Message::decided(tx, decision));
        }
    }
}
