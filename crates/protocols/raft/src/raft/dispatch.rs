//! Passes each input of a server to its handler in `election.rs`, `replication.rs` or `reads.rs`, and keeps its term
//! up to date.

use quorum_common::{service::Service, voters::Voters, with_clients::Serve};
use quorum_kernel::NodeId;

use super::{
    Follower, Reads, Term, Timer,
    generic::{Deployment, Disk, Message, Note, Role, Server, Write},
};

/// A server while it handles one input.
pub type Handler<'a, 'fx, P, S> = crate::Handler<'a, 'fx, P, Server<S>>;

impl<S: Service, P: Deployment<S>> Serve<P, Server<S>> for Handler<'_, '_, P, S> {
    fn memory(_: NodeId, _: &Disk<S>) -> Server<S> {
        Server::new(S::default())
    }

    fn boot(&mut self) {
        self.fx.rule("restart");
        if self.config.bugs.forgets_vote {
            self.fx.force(Write::Ballot { term: self.term(), voted_for: None });
        }
        if self.config.bugs.no_leader.is_none() {
            self.reset_election_timer();
        }
        // The server could have made a promise right before it crashed, unless it has never seen a term.
        if self.term() > 0 {
            self.promise();
        }
    }

    fn timer(&mut self, timer: Timer) {
        match timer {
            Timer::Election if P::IS_TEXTBOOK && self.config.bugs.no_election => self.take_over(),
            Timer::Election => self.election_timeout(),
            Timer::Heartbeat => self.heartbeat(),
            Timer::Lease => self.lease_expired(),
            Timer::Renewal => self.renewal_expired(),
            // A promise lasts as long as its timer runs, so there's nothing to undo.
            Timer::Promise => {}
            Timer::Retry => unreachable!("a server never sets this timer"),
        }
    }

    fn message(&mut self, from: NodeId, message: Message<S>) {
        if P::IS_TEXTBOOK
            && let Some(placement) = self.config.bugs.no_leader
        {
            return self.without_leader(from, message, placement);
        }
        match message {
            Message::RequestVote(_) if self.has_promised() => {
                self.fx.rule("lease");
                self.fx.note(Note::Ignored { candidate: from });
            }
            // This handler adopts a newer term itself, so that it can write the term and the vote together.
            Message::RequestVote(request) => self.request_vote(from, request),
            Message::Vote(vote) => {
                self.update_term(vote.term);
                self.vote(from, vote);
            }
            Message::AppendEntries(append) => {
                self.update_term(append.term);
                self.append_entries(from, append);
            }
            Message::AppendResponse(response) => {
                self.update_term(response.term);
                self.append_response(from, response);
                if self.config.reads != Reads::Log {
                    self.round_acknowledged(from, response);
                }
            }
            Message::Request(call)
                if self.config.reads != Reads::Log && self.state.machine.read(&call.command).is_some() =>
            {
                self.read(call)
            }
            Message::Request(call) => self.request(call),
            Message::Reply(_) => unreachable!("replies go to clients"),
        }
    }
}

impl<S: Service, P: Deployment<S>> Handler<'_, '_, P, S> {
    pub fn term(&self) -> Term {
        self.disk().term
    }

    pub fn voters(&self) -> Voters {
        P::voters(self.config, self.state, self.disk())
    }

    /// Adopts the term of a message if it's newer: "If one server's current term is smaller than the other's, then it
    /// updates its current term to the larger value. If a candidate or leader discovers that its term is out of date,
    /// it immediately reverts to follower state" (§5.1). A server that stayed in the old term could help the old leader
    /// commit entries that the new one doesn't have.
    pub fn update_term(&mut self, term: Term) {
        if term > self.term() {
            self.fx.rule("term");
            self.fx.force(Write::Ballot { term, voted_for: None });
            self.become_follower(term, None);
        }
    }

    /// Becomes a follower in `term`. `leader` is the term's leader, or `None` if the server doesn't know it yet.
    pub fn become_follower(&mut self, term: Term, leader: Option<NodeId>) {
        assert!(term >= self.term(), "terms never decrease");
        assert!(leader != Some(self.id), "a server doesn't follow itself");
        assert!(leader.is_none() || !self.state.leads(), "only a newer term deposes a leader");
        let follower = Role::Follower(Follower { leader });
        match core::mem::replace(&mut self.state.role, follower) {
            // A follower has nothing to step down from.
            Role::Follower(_) => {}
            Role::Candidate(_) => self.fx.note(Note::SteppedDown { term }),
            Role::Leader(_) => {
                self.fx.note(Note::SteppedDown { term });
                self.fx.cancel_timer(Timer::Heartbeat);
                self.give_up_lease();
                // A leader has no election timer, so it starts one. A candidate's timer keeps running, because this
                // isn't one of the events that reset it (§5.2).
                self.reset_election_timer();
            }
        }
    }

    /// Starts the election timer, or restarts it, with a new random timeout (§5.2).
    pub fn reset_election_timer(&mut self) {
        assert!(!self.state.leads(), "a leader has no election timer");
        self.fx.set_timer(Timer::Election, self.config.election.clone());
    }

    /// Writes to disk, and then sends an answer that depends on this write: "updated on stable storage before
    /// responding to RPCs" (figure 2). Otherwise, a crash could erase a vote or an entry that another server has
    /// already counted toward a majority.
    pub fn write_and_answer(&mut self, write: Write<S>, to: NodeId, answer: Message<S>) {
        if self.config.bugs.sends_before_write {
            self.fx.send(to, answer);
            self.fx.force(write);
        } else {
            self.fx.force(write);
            self.fx.send(to, answer);
        }
    }
}
