//! Leader election (§5.2), and the restriction on which candidates can win (§5.4.1).

use std::collections::BTreeSet;

use quorum_common::service::Service;
use quorum_kernel::NodeId;

use super::{
    Candidate, LogEnd, RequestVote, Term, Timer, Vote,
    dispatch::Handler,
    generic::{Deployment, Message, Note, Role, Write},
};

impl<S: Service, P: Deployment<S>> Handler<'_, '_, P, S> {
    /// "If a follower receives no communication over a period of time called the election timeout, then it assumes
    /// there is no viable leader and begins an election" (§5.2). A candidate that didn't win starts another one.
    pub fn election_timeout(&mut self) {
        self.fx.rule("timeout");
        assert!(!self.state.leads(), "a leader has no election timer");
        self.state.role = Role::Candidate(Candidate { votes: BTreeSet::from([self.id]), refused: BTreeSet::new() });
        let term = self.term() + 1;
        assert!(self.disk().log.end().term < term, "a term has no entries before its election");
        // "It increments its current term […] votes for itself and issues RequestVote RPCs" (§5.2). The vote has to be
        // on disk first, so that the server doesn't vote again in this term after a crash.
        self.fx.force(Write::Ballot { term, voted_for: Some(self.id) });
        self.fx.note(Note::StartedElection { term });
        if !self.config.bugs.times_out_once {
            self.reset_election_timer();
        }
        let request = Message::RequestVote(RequestVote { term, last: self.disk().log.end() });
        for peer in self.voters().all().without(self.id).iter() {
            self.fx.send(peer, request.clone());
        }
        self.maybe_lead();
    }

    /// Handles a candidate's request for a vote.
    pub fn request_vote(&mut self, from: NodeId, request: RequestVote) {
        assert!(request.last.term < request.term, "a term has no entries before its election");
        // The election is over: "Reply false if term < currentTerm" (figure 2).
        if request.term < self.term() {
            self.fx.rule("term");
            return self.refuse_vote(from, self.term());
        }
        let term = request.term;
        let mut voted_for = self.disk().voted_for;
        // The server adopts a newer term (§5.1), and hasn't voted in it yet.
        if term > self.term() {
            self.fx.rule("term");
            self.become_follower(term, None);
            voted_for = None;
        }
        self.fx.rule("vote");
        // "Each server will vote for at most one candidate in a given term, on a first-come-first-served basis" (§5.2).
        // Any two majorities share a server, so two candidates can't both win a term unless a server votes twice.
        let votes_again = self.config.bugs.votes_twice && !self.state.leads();
        if voted_for.is_some_and(|candidate| candidate != from) && !votes_again {
            return self.refuse_vote(from, term);
        }
        // "The voter denies its vote if its own log is more up-to-date than that of the candidate" (§5.4.1). A
        // committed entry is on a majority, which includes one of the winner's voters, so the winner has that entry
        // too.
        if !self.is_up_to_date(request.last) {
            self.refuse_vote(from, term);
            return self.note_outdated_log(from, request.last);
        }
        let follows = matches!(self.state.role, Role::Follower(_));
        assert!(follows || votes_again, "candidates and leaders have voted for themselves");
        // "Granting vote to candidate" restarts the election timer (figure 2, “Followers”).
        self.reset_election_timer();
        let vote = Message::Vote(Vote { term, granted: true });
        // The candidate asks again, and our vote is already on disk.
        if voted_for.is_some() {
            return self.fx.send(from, vote);
        }
        self.write_and_answer(Write::Ballot { term, voted_for: Some(from) }, from, vote);
        self.fx.note(Note::Voted { term, candidate: from });
    }

    /// Says no. If `term` is new to this server, it's saved first.
    #[track_caller]
    fn refuse_vote(&mut self, candidate: NodeId, term: Term) {
        let refusal = Message::Vote(Vote { term, granted: false });
        if term > self.term() {
            self.write_and_answer(Write::Ballot { term, voted_for: None }, candidate, refusal);
        } else {
            self.fx.send(candidate, refusal);
        }
    }

    /// Tells the reader whether the candidate's log has lost by its last term or by its length.
    fn note_outdated_log(&mut self, candidate: NodeId, theirs: LogEnd) {
        if P::IS_TEXTBOOK {
            let own = self.disk().log.end().term;
            let later_term = (own > theirs.term && !self.config.cases.ignores_last_term()).then_some(own);
            self.fx.note(Note::RefusedVote { candidate, later_term });
        }
    }

    /// Whether a candidate's log is at least as up to date as this server's. The later last term wins, and if the last
    /// terms are the same, the longer log wins (§5.4.1). Length alone isn't enough, because a long log can end in
    /// leftovers from an old term, and lack entries that were committed since.
    fn is_up_to_date(&self, theirs: LogEnd) -> bool {
        let own = self.disk().log.end();
        let by_the_paper = (theirs.term, theirs.index) >= (own.term, own.index);
        self.config.cases.vote(theirs, own).unwrap_or(by_the_paper)
    }

    /// Counts a server's vote, unless it's from an earlier term.
    pub fn vote(&mut self, from: NodeId, vote: Vote) {
        if vote.term < self.term() && !self.config.bugs.counts_old_votes {
            // The voter is free to vote for another candidate in this term, so its old vote can't count.
            return;
        }
        assert!(vote.term <= self.term(), "a newer term is adopted first");
        // A server that's no longer a candidate has already won, given up or restarted.
        let Role::Candidate(candidate) = &mut self.state.role else { return };
        self.fx.rule("win");
        // Each voter counts once, or a duplicate could let a minority elect a second leader.
        if !vote.granted {
            candidate.refused.insert(from);
        } else if candidate.votes.insert(from) || !self.config.bugs.counts_repeated_votes {
            self.maybe_lead();
        } else if candidate.votes.len() + 1 >= self.config.majority() {
            let candidate = candidate.clone();
            self.lead(candidate);
        }
    }

    /// Becomes leader if it has enough votes: "A candidate wins an election if it receives votes from a majority of the
    /// servers in the full cluster for the same term" (§5.2). With fewer votes, two groups that share no server could
    /// each elect a leader.
    fn maybe_lead(&mut self) {
        // Only a candidate has votes to count.
        let Role::Candidate(candidate) = &self.state.role else { return };
        if self.voters().agree(|id| candidate.votes.contains(&id)) {
            self.lead(candidate.clone());
        }
    }

    /// Becomes the leader of its term.
    pub(super) fn lead(&mut self, candidate: Candidate) {
        self.fx.rule("win");
        assert!(self.disk().voted_for == Some(self.id), "a leader's own vote is on disk");
        let term = self.term();
        let last = self.disk().log.last_index();
        // A leader keeps its whole log, because an earlier leader may have committed more of it than this one knows.
        let kept = if self.config.bugs.leader_overwrites { self.state.commit_index.min(last) } else { last };
        let leader = candidate.win(self.id, self.config.members.servers, kept);
        self.state.role = Role::Leader(leader);
        self.fx.note(Note::BecameLeader { term, log: last });
        self.fx.cancel_timer(Timer::Election);
        // "It then sends heartbeat messages to all of the other servers to establish its authority and prevent new
        // elections" (§5.2). Here, these messages carry a "blank no-op entry", which commits the entries from earlier
        // terms (§8).
        self.reset_heartbeat_timer();
        self.ask_for_lease();
        self.fx.rule("win");
        if self.config.no_op { self.create_entry(kept, None) } else { self.heartbeat() }
    }
}
