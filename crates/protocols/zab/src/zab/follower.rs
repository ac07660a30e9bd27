//! The follower's part of the three phases.

use quorum_common::service::Service;
use quorum_kernel::NodeId;

use super::{
    deployment::Deployment,
    disk::Write,
    history::{Epoch, Txn, Zxid},
    message::{AbandonReason, Message, Note, Sync, Timer},
    state::{FollowerPhase, Following, Role, Server},
};
use crate::Handler;

impl<S: Service, P: Deployment<S>> Handler<'_, '_, P, Server<S>> {
    /// Phase 1, step f.1.1: introduces this server to its leader, with the latest epoch that it has accepted.
    pub fn follow(&mut self, leader: NodeId) {
        assert!(matches!(self.state.role, Role::Looking(_)), "a server only chooses a leader in an election");
        assert!(leader != self.id, "a server doesn't follow itself");
        self.fx.note(Note::Follows { leader });
        self.state.role = Role::Following(Following { leader, phase: FollowerPhase::Discovery });
        let accepted_epoch = self.disk().accepted_epoch;
        self.fx.send(leader, Message::FollowerInfo { accepted_epoch });
    }

    /// Handles a message from this server's leader. A former leader can't reach it, because that connection is closed.
    pub fn hear_leader(&mut self, from: NodeId, message: Message<S>) {
        let Role::Following(following) = &mut self.state.role else {
            unreachable!("{} has no leader, and {from} sent {message:?}", self.id)
        };
        assert!(following.leader == from, "{} follows {}, and {from} sent {message:?}", self.id, following.leader);
        let init = matches!(following.phase, FollowerPhase::Discovery | FollowerPhase::Synchronization { .. });
        let patience = if init { &self.config.init } else { &self.config.sync };
        self.fx.set_timer(Timer::Patience, patience.clone());
        match (&mut following.phase, message) {
            (FollowerPhase::Discovery, Message::LeaderInfo { epoch }) => self.accept_epoch(from, epoch),
            (FollowerPhase::Synchronization { sync }, Message::Sync(received)) => {
                self.fx.rule("take-over");
                // The changes stay in memory until NewLeader arrives.
                *sync = Some(received);
            }
            (FollowerPhase::Synchronization { sync }, Message::NewLeader { epoch }) => {
                let sync = sync.take();
                following.phase = FollowerPhase::Synchronized;
                self.take_over(from, sync, epoch);
            }
            (FollowerPhase::Synchronized, Message::UpToDate { committed }) => {
                self.fx.rule("establish");
                following.phase = FollowerPhase::Broadcast;
                let epoch = self.disk().current_epoch;
                self.fx.note(Note::Serves { epoch });
                self.deliver_upto(committed);
            }
            (FollowerPhase::Synchronized | FollowerPhase::Broadcast, Message::Proposal(txn)) => self.accept(from, txn),
            (FollowerPhase::Broadcast, Message::Commit { zxid }) => self.deliver_upto(zxid),
            (FollowerPhase::Synchronized | FollowerPhase::Broadcast, Message::Ping) => {
                self.fx.rule("watch");
                self.fx.send(from, Message::Pong);
            }
            (phase, message) => unreachable!("{from} sent {message:?} to {} in {phase:?}", self.id),
        }
    }

    /// Step f.1.2: accepts the proposed epoch, unless it's older than the one accepted before, and tells the leader how
    /// recent its own history is.
    fn accept_epoch(&mut self, leader: NodeId, epoch: Epoch) {
        self.fx.rule("promise");
        let disk = self.disk();
        let accepted = disk.accepted_epoch;
        let current = disk.current_epoch;
        let last = disk.history.last();
        assert!(current <= accepted, "a server accepts an epoch before it takes over its history");
        assert!(last.epoch <= accepted, "no transaction is newer than the accepted epoch");
        // The later epoch's leader relies on the history that this server has reported, so an earlier leader must not
        // commit more with its help.
        if epoch < accepted {
            return self.abandon(AbandonReason::OldEpoch);
        }
        if epoch > accepted {
            self.write_epoch(Write::AcceptedEpoch(epoch));
        }
        // If it has already accepted this epoch from another leader, it doesn't count toward this one's quorum.
        // Otherwise, two leaders could each get a quorum for the same epoch.
        let current_epoch = (epoch > accepted || self.config.bugs.counts_repeated_promise).then_some(current);
        self.fx.send(leader, Message::AckEpoch { current_epoch, last });
        if let Role::Following(following) = &mut self.state.role {
            following.phase = FollowerPhase::Synchronization { sync: None };
        }
    }

    /// Phase 2, step f.2.1: takes over the leader's history. The history is forced to disk first, then the epoch, which
    /// says how recent the history is, and only then is the acknowledgement sent. In any other order, a crash could
    /// leave an old history that looks recent, or erase a copy that the leader has counted.
    fn take_over(&mut self, leader: NodeId, sync: Option<Sync<S>>, epoch: Epoch) {
        self.fx.rule("take-over");
        assert!(epoch == self.disk().accepted_epoch, "a server accepts an epoch before it takes over its history");
        assert!(epoch >= self.disk().current_epoch, "epochs never decrease");
        let history = &self.fx.disk().history;
        let length = history.length();
        let write = match sync {
            None => None,
            Some(Sync::Diff { txns }) if txns.is_empty() => None,
            Some(Sync::Diff { txns }) => Some(Write::History { keep: length, txns }),
            Some(Sync::Trunc { to, txns }) => {
                // A leader that has lost committed transactions, through a bug or a lost disk, can ask for a point inside
                // the snapshot. A snapshot can't be undone, so it stays, and the properties report the damage.
                let keep = history.upto(to).unwrap_or(history.begins_at());
                if keep < length {
                    self.fx.note(Note::Truncated { keep });
                }
                Some(Write::History { keep, txns })
            }
            Some(Sync::Snap { snapshot, txns }) => {
                if snapshot.length > self.state.delivered {
                    self.state.delivered = snapshot.length;
                    self.state.last_delivered = snapshot.upto;
                    self.state.machine = snapshot.machine.clone();
                }
                Some(Write::Snapshot { snapshot, txns })
            }
        };
        self.fx.note(Note::TookOver { epoch });
        if self.config.bugs.epoch_before_history {
            self.write_epoch(Write::CurrentEpoch(epoch));
        }
        if self.config.bugs.acks_before_saving {
            write.into_iter().chain([Write::CurrentEpoch(epoch)]).for_each(|write| self.fx.write(write));
        } else {
            if let Some(write) = write {
                self.fx.force(write);
            }
            if !self.config.bugs.epoch_before_history {
                self.write_epoch(Write::CurrentEpoch(epoch));
            }
        }
        self.fx.send(leader, Message::Ack { zxid: Zxid { epoch, counter: 0 } });
    }

    /// Phase 3: accepts a proposed transaction, and acknowledges it once it's on disk. The leader can commit because of
    /// this copy, so the copy has to survive a crash.
    fn accept(&mut self, leader: NodeId, txn: Txn<S>) {
        self.fx.rule("acknowledge");
        let keep = self.disk().history.length();
        let zxid = txn.zxid;
        assert!(zxid.epoch == self.disk().current_epoch, "proposals come after their epoch's history");
        assert!(zxid.counter > 0, "the number 0 is reserved for acknowledging a new leader");
        let write = Write::History { keep, txns: txn.into() };
        if self.config.bugs.acks_unsaved_proposals {
            self.fx.write(write);
        } else {
            self.fx.force(write);
        }
        self.fx.send(leader, Message::Ack { zxid });
        if self.config.bugs.delivers_proposals {
            self.deliver_upto(zxid);
        }
    }
}
