//! Proposers: phases 1a and 2a (§2.2), and what they do when a ballot fails (§2.4).

use quorum_common::session::Call;
use quorum_kernel::NodeId;

use super::{
    Message, Note, Phase, Propose, Timer,
    ballot::{Ballot, Proposal, Value},
    disk::Write,
    dispatch::Handler,
    message::Reply,
    state::Preparing,
};

impl Handler<'_, '_> {
    /// Handles a client's request to propose a value.
    pub fn request(&mut self, call: &Call<Propose>) {
        self.fx.rule("request");
        if let Some(value) = self.state.chosen.clone() {
            return self.fx.send(call.client, Message::Reply(Reply { serial: call.serial, value }));
        }
        self.state.waiting.insert(call.client, call.serial);
        // If the server is already busy with a ballot, the client gets the result of that one.
        if self.state.phase == Phase::Idle {
            self.state.own = Some(call.command.value.clone());
            if self.config.bugs.no_ballots { self.start_draft() } else { self.start_ballot() }
        }
    }

    /// "A proposer selects a proposal number n and sends a prepare request with number n to a majority of acceptors"
    /// (§2.2). It "begins phase 1 with a higher proposal number than any it has already used" (§2.5), even before a
    /// crash. A reused ballot could get a second value, and a later proposer couldn't tell which one to adopt.
    pub fn start_ballot(&mut self) {
        self.fx.rule("prepare");
        assert!(self.config.proposes(self.id), "only proposers start ballots");
        assert!(self.state.chosen.is_none(), "a server that knows the chosen value starts no ballot");
        assert!(self.state.own.is_some(), "a proposer has a value of its own");
        let proposer = if self.config.bugs.shares_ballots { NodeId::server(1) } else { self.id };
        let ballot = Ballot::next(proposer, self.disk().tried, self.state.heard);
        assert!(ballot.round > self.disk().tried, "a proposer never uses a round twice");
        assert!(Some(ballot) > self.state.heard, "a new ballot is higher than any that the proposer knows");
        self.fx.force(Write::Tried(ballot.round));
        self.fx.note(Note::Began { ballot });
        self.state.phase = Phase::Preparing(Preparing::new(ballot));
        self.reset_patience_timer();
        self.send_to_acceptors(&Message::Prepare(ballot));
    }

    /// Counts an acceptor's promise, unless it's for a ballot that this proposer has given up.
    pub fn promise(&mut self, from: NodeId, ballot: Ballot, accepted: Option<Proposal>) {
        assert!(self.config.accepts(from), "only acceptors make promises");
        let reported = accepted.as_ref().map(|proposal| proposal.ballot);
        let is_excused = self.config.can_accept_above_promise();
        assert!(reported <= Some(ballot) || is_excused, "a promise reports no higher ballot");
        let quorum = self.config.promises_needed();
        // Phase 1 has ended: the ballot was given up, or already has its value, which a late report must not change.
        // Acceptors only answer with the ballot, so answers for two values would add up to a false majority.
        let Phase::Preparing(preparing) = &mut self.state.phase else {
            if let Some(Proposal { value, .. }) = accepted.filter(|_| self.config.bugs.proposes_twice) {
                self.propose_again(Proposal { ballot, value });
            }
            return;
        };
        // A promise for an earlier ballot doesn't report what the acceptor has accepted since then.
        if preparing.ballot != ballot && !self.config.bugs.counts_old_promises {
            return;
        }
        self.fx.rule("propose");
        preparing.promises.insert(from, accepted);
        if preparing.promises.len() >= quorum {
            let preparing = preparing.clone();
            self.propose(preparing);
        }
    }

    /// "If the proposer receives a response to its prepare requests (numbered n) from a majority of acceptors, then it
    /// sends an accept request […] for a proposal numbered n with a value v, where v is the value of the
    /// highest-numbered proposal among the responses, or is any value if the responses reported no proposals" (§2.2).
    /// If a lower ballot has chosen a value, one of these acceptors has accepted it, and by induction every ballot
    /// since has proposed it, so the highest report has that value.
    fn propose(&mut self, preparing: Preparing) {
        assert!(preparing.promises.len() >= self.config.promises_needed(), "phase 2 needs promises from a quorum");
        assert!(preparing.ballot.round == self.disk().tried, "the ballot's round is on disk");
        let accepted = preparing.promises.values().flatten().filter(|_| !self.config.bugs.ignores_accepted);
        let reported = if self.config.bugs.adopts_lowest {
            accepted.min_by_key(|proposal| proposal.ballot).cloned()
        } else {
            accepted.max_by_key(|proposal| proposal.ballot).cloned()
        };
        let adopted = reported.as_ref().map(|proposal| proposal.ballot);
        let value = match reported {
            // This is the only value that could already be chosen.
            Some(proposal) => proposal.value,
            None => self.state.own.clone().expect("a proposer in phase 1 has a value of its own"),
        };
        let accepting = preparing.into_accepting(value);
        let proposal = accepting.proposal.clone();
        self.state.phase = Phase::Accepting(accepting);
        self.fx.note(Note::Proposed { proposal: proposal.clone(), adopted });
        self.reset_patience_timer();
        self.send_to_acceptors(&Message::Accept(proposal));
    }

    /// A bug: replaces the value of the ballot that's in phase 2.
    fn propose_again(&mut self, proposal: Proposal) {
        if let Phase::Accepting(accepting) = &mut self.state.phase
            && accepting.proposal.ballot == proposal.ballot
        {
            self.fx.rule("propose");
            accepting.proposal = proposal.clone();
            self.send_to_acceptors(&Message::Accept(proposal));
        }
    }

    /// Counts an acceptor that accepted the proposal, unless it's from a ballot that this proposer has given up. Once a
    /// majority has accepted it, its value is chosen.
    pub fn accepted(&mut self, from: NodeId, ballot: Ballot) {
        assert!(self.config.accepts(from), "only acceptors accept");
        let quorum = self.config.quorum();
        // Phase 2 has ended: the server already knows the chosen value, or has given up the ballot.
        let Phase::Accepting(accepting) = &mut self.state.phase else { return };
        // A majority has to accept the same ballot, so an answer for an earlier one doesn't count. The earlier ballot
        // may have had another value.
        if accepting.proposal.ballot != ballot && !self.config.bugs.counts_old_votes {
            return;
        }
        self.fx.rule("choose");
        // Each acceptor counts once, or the value could be on a minority, which a later ballot's phase 1 can miss.
        let is_duplicate = !accepting.accepted.insert(from);
        if is_duplicate && self.config.bugs.counts_duplicates {
            // To this variant, the duplicate is as good as another acceptor's answer.
            let other = self.config.acceptor_ids().find(|id| !accepting.accepted.contains(id));
            accepting.accepted.extend(other);
        }
        if accepting.accepted.len() >= quorum {
            let value = accepting.proposal.value.clone();
            self.choose(value);
        }
    }

    /// The proposer is the first to know that a value is chosen, and tells the learners (§2.3).
    pub(super) fn choose(&mut self, value: Value) {
        self.learn(value.clone());
        // Without the announcement, each of the other servers needs a ballot of its own to learn the value.
        if !self.config.announces {
            return;
        }
        self.fx.rule("choose");
        for learner in self.peers() {
            self.fx.send(learner, Message::Chosen(value.clone()));
        }
    }

    /// Gives up the ballot that an acceptor rejected, unless that has already happened.
    pub fn nack(&mut self, ballot: Ballot, promised: Ballot) {
        self.fx.rule("retry");
        assert!(promised > ballot, "an acceptor only rejects a ballot for a higher one");
        self.remember_ballot(promised);
        // A Nack for an earlier ballot says nothing about the current one.
        if self.state.phase.ballot() == Some(ballot) {
            self.fx.cancel_timer(Timer::Patience);
            self.give_up(ballot, Some(promised));
        }
    }

    /// Gives up a ballot because no majority answered in time: messages were lost, or acceptors are down.
    pub fn phase_timeout(&mut self) {
        self.fx.rule("retry");
        let ballot = self.state.phase.ballot().expect("a proposer that waits for a majority has a ballot");
        self.give_up(ballot, None);
    }

    /// A proposer "can abandon a proposal in the middle of the protocol at any time" (§2.2). Then it tries again. If
    /// all proposers did so at once, they could stop each other forever (§2.4), so each one first waits for a random
    /// time.
    fn give_up(&mut self, ballot: Ballot, promised: Option<Ballot>) {
        assert!(self.state.phase.ballot() == Some(ballot), "a proposer only gives up its active ballot");
        self.fx.note(Note::GaveUp { ballot, promised });
        self.state.failures = self.state.failures.saturating_add(1);
        match self.config.backoff(self.state.failures) {
            Some(after) => {
                self.state.phase = Phase::BackingOff;
                self.fx.set_timer(Timer::Backoff, after);
            }
            None => self.start_ballot(),
        }
    }

    /// Starts the timer for the current phase, or restarts it.
    pub(super) fn reset_patience_timer(&mut self) {
        if !self.config.bugs.never_times_out {
            self.fx.set_timer(Timer::Patience, self.config.phase_timeout..=self.config.phase_timeout);
        }
    }
}
