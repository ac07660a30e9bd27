//! Acceptors: phases 1b and 2b (§2.2). An acceptor's whole state is on disk.

use quorum_kernel::NodeId;

use super::{
    Message, Note,
    ballot::{Ballot, Proposal},
    cases::Reaction,
    disk::Write,
    dispatch::Handler,
    message::{Nack, Promise},
};

impl Handler<'_, '_> {
    /// "If an acceptor receives a prepare request with number n greater than that of any prepare request to which it
    /// has already responded, then it responds to the request with a promise not to accept any more proposals numbered
    /// less than n and with the highest-numbered proposal (if any) that it has accepted" (§2.2). Here, it also answers
    /// if the number is equal, because only the same proposer can have sent it. Without the promise, a lower ballot
    /// could choose a value after the report, and the proposer would miss that value.
    pub fn prepare(&mut self, from: NodeId, ballot: Ballot) {
        self.assert_invariants(from, ballot);
        self.remember_ballot(ballot);
        let disk = self.fx.disk();
        if let Some(promised) = disk.promised.filter(|promised| *promised > ballot) {
            return self.refuse(from, ballot, promised);
        }
        if self.config.bugs.promises_once && disk.promised.is_some_and(|promised| promised.proposer != from) {
            return self.fx.rule("refuse");
        }
        // A repeated Prepare needs no write, because its promise is already on disk.
        let is_new = match self.config.cases.prepare.unwrap_or(Reaction::Promise) {
            Reaction::Refuse => return self.fx.rule("refuse"),
            Reaction::Serve => false,
            Reaction::Promise => disk.promised < Some(ballot),
        };
        // The report names the ballot that the value was accepted in, or an old value could outrank the chosen one.
        let wrong_ballot = disk.promised.filter(|_| self.config.bugs.one_ballot_variable);
        let report = |proposal: Proposal| Proposal { ballot: wrong_ballot.unwrap_or(proposal.ballot), ..proposal };
        let answer = Message::Promise(Promise { ballot, accepted: disk.accepted.clone().map(report) });
        self.fx.rule("promise");
        if is_new {
            self.fx.note(Note::Promised { ballot });
            self.write_and_answer("promise", Write::Promised(Some(ballot)), from, answer);
        } else {
            self.send(from, answer);
        }
    }

    /// "If an acceptor receives an accept request for a proposal numbered n, it accepts the proposal unless it has
    /// already responded to a prepare request having a number greater than n" (§2.2). The higher ballot's proposer
    /// relies on this acceptor's report, so it could miss a value that a lower ballot chooses now.
    pub fn accept(&mut self, from: NodeId, proposal: Proposal) {
        let ballot = proposal.ballot;
        self.assert_invariants(from, ballot);
        self.remember_ballot(ballot);
        let disk = self.fx.disk();
        let higher = disk.promised.filter(|promised| *promised > ballot);
        let by_the_paper = if higher.is_some() { Reaction::Refuse } else { Reaction::Promise };
        let reaction = self.config.cases.accept(Some(ballot).cmp(&disk.promised)).unwrap_or(by_the_paper);
        if let (Reaction::Refuse, Some(promised)) = (reaction, higher) {
            return self.refuse(from, ballot, promised);
        }
        let has_other_value = disk.accepted.as_ref().is_some_and(|old| old.value != proposal.value);
        if reaction == Reaction::Refuse || self.config.bugs.keeps_first_value && has_other_value {
            return self.fx.rule("refuse");
        }
        // Accepting a ballot also promises it. Otherwise, the acceptor could accept a lower one afterwards.
        let promised = if reaction == Reaction::Promise { disk.promised.max(Some(ballot)) } else { disk.promised };
        // The new proposal always replaces the old one, because later proposers only find a chosen value in reports.
        let kept = match &disk.accepted {
            Some(old) if self.config.bugs.prefers_larger_value && old.value > proposal.value => old.clone(),
            _ => proposal.clone(),
        };
        self.fx.rule("accept");
        self.fx.note(Note::Accepted { proposal });
        self.write_and_answer("accept", Write::Accepted { proposal: kept, promised }, from, Message::Accepted(ballot));
    }

    /// "An acceptor records its intended response in stable storage before actually sending the response" (§2.5).
    /// Otherwise, a crash could erase a promise or an accepted value that a proposer has already counted.
    pub(super) fn write_and_answer(&mut self, rule: &'static str, write: Write, to: NodeId, answer: Message) {
        if self.config.bugs.sends_before_write {
            self.send(to, answer);
            // If it has answered itself, it has followed other rules since.
            self.fx.rule(rule);
            self.fx.force(write);
        } else {
            self.fx.force(write);
            self.send(to, answer);
        }
    }

    /// What's true whenever a proposer's request arrives.
    fn assert_invariants(&self, from: NodeId, ballot: Ballot) {
        let bugs = &self.config.bugs;
        let disk = self.disk();
        assert!(self.config.accepts(self.id), "only acceptors are asked");
        assert!(ballot.proposer == from || bugs.shares_ballots, "a proposer only uses its own ballots");
        let accepted = disk.accepted.as_ref().map(|proposal| proposal.ballot);
        assert!(
            accepted <= disk.promised || self.config.can_accept_above_promise(),
            "accepting a ballot also promises it"
        );
    }

    /// Safety only needs the request to be ignored. The Nack saves a timeout, and names the ballot to beat.
    fn refuse(&mut self, from: NodeId, ballot: Ballot, promised: Ballot) {
        self.fx.rule("refuse");
        self.send(from, Message::Nack(Nack { ballot, promised }));
    }
}
