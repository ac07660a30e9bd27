//! How a server times and renews leases. etcd calls this part the lessor.
//!
//! A renewal isn't in the log, so a leader handles it alone, and it could have been replaced. In etcd's issue 15247, a stalled
//! leader ended leases that its successor was still renewing.

use quorum_common::coordination::SessionId;
use quorum_kernel::{NodeId, text};

use super::{
    Etcd,
    message::{Api, Note, Timer},
    state::Server,
};
use crate::Handler;

impl Handler<'_, '_, Etcd, Server> {
    /// A new leader starts timing once it has all committed entries. It adds the time for which the old one can still have
    /// renewed leases: a leader that's cut off steps down at its second check for a quorum.
    pub(super) fn follow_leadership(&mut self) {
        let (replica, disk) = (&self.state.replica, &self.disk().log.raft);
        let is_lessor = replica.leads() && disk.log.term_at(replica.applied()) == Some(disk.term);
        if !std::mem::replace(&mut self.state.is_lessor, is_lessor) && is_lessor && !self.config.bugs.stale_lessor {
            self.fx.rule("lease");
            let grace = 2 * self.config.raft.raft.election.end();
            for (lease, ttl) in self.state.replica.service().leases.iter() {
                self.fx.set_timer(Timer::Lease(*lease), ttl + grace..=ttl + grace);
            }
        }
    }

    pub(super) fn on_lease_timer(&mut self, lease: SessionId) {
        self.fx.rule("lease");
        if self.state.is_lessor || self.config.bugs.stale_lessor {
            self.fx.note(Note::Text(text!("etcd-lease-expires", client = lease.client)));
            self.state.replica.expire(self.config, &lease, self.fx);
        }
    }

    /// Only a committed revocation makes a lease end. Until then, a client whose lease has expired here gets no answer.
    pub(super) fn on_keep_alive(&mut self, from: NodeId, lease: SessionId) {
        let has_bug = self.config.bugs.stale_lessor;
        if self.state.replica.leads() {
            // After a pause, the timer can be overdue.
            let is_timely = self.state.is_lessor && self.fx.ticks_left(&Timer::Lease(lease)) != Some(0);
            let alive = (is_timely || has_bug) && self.state.replica.renew(&lease, self.fx);
            if alive || has_bug || self.state.replica.service().has_revoked(lease) {
                self.send(from, Api::LeaseStatus { lease, alive });
            }
        } else if let Some(leader) = self.state.replica.leader().filter(|_| from.is_client()) {
            self.send(leader, Api::KeepAlive { lease });
        }
    }
}
