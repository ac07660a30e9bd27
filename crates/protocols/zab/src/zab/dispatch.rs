//! Passes a server's inputs to their handlers, which are in `election`, `leader`, `follower` and `deliver`.

use core::mem;

use quorum_common::service::Service;
use quorum_kernel::NodeId;

use super::{
    deployment::Deployment,
    disk::Write,
    message::{AbandonReason, Message, Note, Timer},
    state::{Following, Leading, Looking, Role, Server},
};
use crate::Handler;

impl<S: Service, P: Deployment<S>> Handler<'_, '_, P, Server<S>> {
    /// Handles a timer that has expired.
    pub fn expired(&mut self, timer: Timer) {
        match timer {
            Timer::Decide => self.decide(),
            Timer::Patience => self.patience_ran_out(),
            Timer::Ping => self.ping(),
            Timer::Retry => unreachable!("a server never sets this timer"),
        }
    }

    /// Handles a message from another server.
    pub fn hear_server(&mut self, from: NodeId, message: Message<S>) {
        match self.config.bugs.draft {
            None => self.hear_peer(from, message),
            Some(draft) => self.hear_in_draft(draft, from, message),
        }
    }

    /// Passes a server's message to the handler for its kind.
    pub fn hear_peer(&mut self, from: NodeId, message: Message<S>) {
        match message {
            Message::Notification(notification) => self.notification(from, notification),
            Message::FollowerInfo { accepted_epoch } => self.follower_info(from, accepted_epoch),
            Message::AckEpoch { .. } | Message::Ack { .. } | Message::Pong => self.hear_follower(from, message),
            message => self.hear_leader(from, message),
        }
    }

    /// The connection to a peer is lost, because the peer has crashed, is cut off, or has closed it.
    pub fn lost_connection(&mut self, peer: NodeId) {
        self.fx.rule("watch");
        match &mut self.state.role {
            Role::Looking(looking) => looking.lost(peer),
            Role::Following(following) if following.leader == peer => self.abandon(AbandonReason::Disconnected),
            // A follower only depends on the connection to its leader.
            Role::Following(_) => {}
            Role::Leading(_) => self.lost_follower(peer),
        }
    }

    fn patience_ran_out(&mut self) {
        match &self.state.role {
            Role::Looking(_) => self.resend_vote(),
            Role::Following(_) => {
                self.fx.rule("watch");
                if !self.config.bugs.follower_waits_forever {
                    self.abandon(AbandonReason::Silence);
                }
            }
            Role::Leading(_) => self.check_quorum(),
        }
    }

    /// Stops leading or following, and starts an election. This closes the connections, so that no old messages arrive
    /// later.
    pub fn abandon(&mut self, why: AbandonReason) {
        self.fx.note(Note::Abandons { why });
        match mem::replace(&mut self.state.role, Role::Looking(Looking::default())) {
            Role::Looking(_) => unreachable!("a server that's looking has nothing to abandon"),
            // The connection is already closed. Closing it again would close the next one.
            Role::Following(_) if why == AbandonReason::Disconnected => {}
            Role::Following(Following { leader, .. }) => self.fx.close(leader),
            Role::Leading(Leading { learners, .. }) => {
                self.fx.cancel_timer(Timer::Ping);
                for learner in learners.keys() {
                    self.fx.close(*learner);
                }
            }
        }
        self.start_election();
    }

    /// Writes an epoch, and waits until it's on disk, because the server must not forget what it has accepted. After a
    /// crash, it could otherwise help a second leader get a quorum for the same epoch.
    #[track_caller]
    pub fn write_epoch(&mut self, write: Write<S>) {
        if self.config.bugs.epoch_not_forced { self.fx.write(write) } else { self.fx.force(write) }
    }
}

impl Looking {
    /// Handles a lost connection to a peer. What the peer said may be out of date, and it may not have received our
    /// vote.
    fn lost(&mut self, peer: NodeId) {
        self.settled.remove(&peer);
        self.waiting_followers.remove(&peer);
        self.missed_vote.insert(peer);
    }
}
