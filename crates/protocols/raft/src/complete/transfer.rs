//! Leadership transfer (§3.10).

use quorum_common::{service::Service, terms::Term};
use quorum_kernel::NodeId;

use super::{Message, Note, Timer, base::Handler};
use crate::raft::{Reads, generic::Role};

impl<S: Service> Handler<'_, '_, S> {
    /// Step 1: stops taking commands. Returns `false` if the target isn't a voter, or if there are leases, which its
    /// early election would break (§6.4.1).
    pub(super) fn start_transfer(&mut self, target: NodeId) -> bool {
        self.fx.rule("transfer");
        if self.config.raft.reads == Reads::Lease {
            return false;
        }
        let is_voter = self.configuration().voters.incoming().contains(target);
        if is_voter
            && target != self.id
            && let Some(leading) = &mut self.state.leading
        {
            leading.successor = Some(target);
            leading.has_handed_over = false;
            let longest = *self.config.raft.election.end();
            self.fx.set_timer(Timer::Transfer, longest..=longest);
        }
        is_voter
    }

    /// Steps 2 and 3: once normal replication has given the target the whole log, tells it to start an election.
    pub(super) fn advance_transfer(&mut self) {
        let term = self.own_term();
        let last = self.disk().raft.log.last_index();
        if let Role::Leader(leader) = &mut self.state.raft.role
            && let Some(leading) = &mut self.state.leading
            && let Some(target) = leading.successor
            && !leading.has_handed_over
            && leader.progress_of(target).match_index == last
        {
            self.fx.rule("transfer");
            leading.has_handed_over = true;
            self.fx.note(Note::HandsOver { target });
            self.fx.send(target, Message::TimeoutNow { term });
        }
    }

    /// "If leadership transfer does not complete after about an election timeout, the prior leader aborts the transfer and
    /// resumes accepting client requests" (§3.10).
    pub(super) fn abort_transfer(&mut self) {
        self.fx.rule("transfer");
        self.state.leading.as_mut().expect("only a leader transfers").successor = None;
        self.fx.note(Note::TransferFailed);
    }

    /// The election skips PreVote, because the other servers still have a leader.
    pub(super) fn timeout_now(&mut self, term: Term) {
        // A late or repeated TimeoutNow from an earlier term would only depose the current leader.
        if term == self.own_term() && !self.state.raft.leads() {
            self.start_transfer_election();
        }
    }
}
