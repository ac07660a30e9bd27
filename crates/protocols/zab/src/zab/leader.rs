//! The leader's part of the three phases: it gets a quorum to accept an epoch, brings the followers' histories in line
//! with its own, and broadcasts.

use std::sync::Arc;

use quorum_common::{service::Service, session::Call};
use quorum_kernel::NodeId;

use super::{
    deployment::Deployment,
    disk::Write,
    history::{Epoch, Snapshot, Txn, Txns, Zxid},
    message::{AbandonReason, Message, Note, Sync, Timer},
    state::{LeaderPhase, Leading, Learner, Role, Server},
};
use crate::Handler;

impl<S: Service, P: Deployment<S>> Handler<'_, '_, P, Server<S>> {
    /// The server's memory as a leader, if it is one. The steps below are only for leaders, so each of them returns if
    /// this is `None`.
    pub fn leading(&mut self) -> Option<&mut Leading> {
        match &mut self.state.role {
            Role::Leading(leading) => Some(leading),
            _ => None,
        }
    }

    /// A server wants to follow this one.
    pub fn follower_info(&mut self, from: NodeId, accepted_epoch: Epoch) {
        self.fx.rule("epoch");
        match &mut self.state.role {
            // It may have decided earlier than this server.
            Role::Looking(looking) => {
                looking.waiting_followers.insert(from, accepted_epoch);
            }
            Role::Following(following) if following.leader == from => self.abandon(AbandonReason::LeaderFollows),
            // It has chosen the wrong server. Closing the connection makes it look again.
            Role::Following(_) => self.fx.close(from),
            Role::Leading(leading) => {
                leading.learners.insert(from, Learner::Informed { accepted_epoch });
                match leading.phase {
                    LeaderPhase::Discovery => self.maybe_propose_epoch(),
                    _ => self.propose_epoch_to(from),
                }
            }
        }
    }

    /// Phase 1, step l.1.1: once it has a quorum, the leader proposes an epoch later than any that these servers have
    /// accepted. With a reused epoch, two primaries could give the same ID to different transactions.
    pub fn maybe_propose_epoch(&mut self) {
        let ours = self.disk().accepted_epoch;
        let quorum = self.config.quorum();
        let draft = self.config.bugs.draft;
        let Some(leading) = self.leading() else { return };
        if leading.learners.len() + 1 < quorum {
            // Fewer servers might not know the latest epoch. The next FollowerInfo tries again.
            return;
        }
        assert!(leading.phase == LeaderPhase::Discovery, "a leader proposes only one epoch");
        if let Some(draft) = draft {
            return self.ask_for_histories(draft);
        }
        let informed = leading.learners.values().filter_map(|learner| match learner {
            Learner::Informed { accepted_epoch } => Some(*accepted_epoch),
            _ => None,
        });
        let epoch = informed.fold(ours, Epoch::max) + 1;
        leading.phase = LeaderPhase::NewEpoch;
        let present = leading.followers_where(|_| true);
        assert!(epoch > self.disk().history.last().epoch, "a new epoch has no transactions yet");
        self.fx.rule("epoch");
        // The leader accepts the epoch itself before it announces it. That way, it can't propose the same epoch again
        // after a crash.
        self.write_epoch(Write::AcceptedEpoch(epoch));
        self.fx.note(Note::NewEpoch { epoch });
        for learner in present {
            self.propose_epoch_to(learner);
        }
        self.maybe_synchronize();
    }

    fn propose_epoch_to(&mut self, learner: NodeId) {
        let epoch = self.disk().accepted_epoch;
        self.fx.send(learner, Message::LeaderInfo { epoch });
        if let Some(leading) = self.leading() {
            assert!(leading.phase != LeaderPhase::Discovery, "a leader chooses its epoch before it proposes it");
            leading.learners.insert(learner, Learner::Invited);
        }
    }

    /// Handles a message from a follower.
    pub fn hear_follower(&mut self, from: NodeId, message: Message<S>) {
        let id = self.id;
        let Some(leading) = self.leading().filter(|leading| leading.learners.contains_key(&from)) else {
            unreachable!("{from} does not follow {id}, and sent {message:?}")
        };
        if leading.phase == LeaderPhase::Broadcast {
            leading.heard.insert(from);
        }
        match message {
            Message::AckEpoch { current_epoch, last } => self.ack_epoch(from, current_epoch, last),
            Message::Ack { zxid: Zxid { counter: 0, .. } } => self.ack_new_leader(from),
            Message::Ack { zxid } => {
                leading.learners.insert(from, Learner::Synchronized { acked: zxid });
                self.fx.rule("commit");
                self.maybe_commit();
            }
            // A Pong only shows that the follower is alive, which was recorded above.
            _ => self.fx.rule("watch"),
        }
    }

    /// A follower has accepted the epoch.
    fn ack_epoch(&mut self, from: NodeId, current_epoch: Option<Epoch>, last: Zxid) {
        self.fx.rule("synchronize");
        let config = self.config;
        let disk = self.disk();
        let ours = config.recency(config.history_epoch(disk), disk.history.last());
        let Some(leading) = self.leading() else { return };
        leading.learners.insert(from, Learner::Promised { counts: current_epoch.is_some(), last });
        if leading.phase != LeaderPhase::NewEpoch {
            // This follower is late. A quorum has already promised, so the epoch's history is fixed.
            return self.synchronize(from);
        }
        // In the paper, the leader now takes over the most recent history of its quorum (step l.1.2). This leader was
        // elected because its own history was the most recent. If that turns out to be wrong, it steps down. The more
        // recent history may contain committed transactions, which synchronizing would erase.
        let is_behind = current_epoch.is_some_and(|epoch| config.compare(config.recency(epoch, last), ours).is_gt());
        if is_behind && !config.bugs.never_steps_down {
            return self.abandon(AbandonReason::Behind);
        }
        self.maybe_synchronize();
    }

    /// Phase 2, step l.2.1: once a quorum has accepted the epoch, the leader's history becomes the epoch's history.
    fn maybe_synchronize(&mut self) {
        let quorum = self.config.quorum();
        let Some(leading) = self.leading() else { return };
        if leading.count(Learner::counts) < quorum {
            // Until a quorum has promised, an earlier primary can still commit transactions.
            return;
        }
        assert!(leading.phase == LeaderPhase::NewEpoch, "synchronization comes right after discovery");
        leading.phase = LeaderPhase::Synchronization;
        let promised = leading.followers_where(|learner| matches!(learner, Learner::Promised { .. }));
        let epoch = self.disk().accepted_epoch;
        assert!(epoch > self.disk().current_epoch, "a leader's epoch is newer than its history");
        self.fx.rule("synchronize");
        self.fx.note(Note::Synchronizes { epoch });
        self.write_epoch(Write::CurrentEpoch(epoch));
        self.fx.note(Note::TookOver { epoch });
        for learner in promised {
            self.synchronize(learner);
        }
        self.maybe_establish();
    }

    /// Sends a follower the changes that it needs to get the leader's history, and tells it to take that history over.
    /// A follower that kept its own history could deliver a dropped transaction, or miss a committed one.
    fn synchronize(&mut self, learner: NodeId) {
        let epoch = self.disk().accepted_epoch;
        let upto = self.disk().history.last();
        let Some(Learner::Promised { last, .. }) = self.leading().and_then(|it| it.learners.get(&learner).copied())
        else {
            // Only a follower that has promised has said where its history ends.
            return;
        };
        assert!(epoch == self.disk().current_epoch, "a leader takes over its own history first");
        let sync = self.changes_after(last);
        self.fx.send(learner, Message::Sync(sync));
        self.fx.send(learner, Message::NewLeader { epoch });
        if let Some(leading) = self.leading() {
            leading.learners.insert(learner, Learner::Synchronizing { upto });
        }
    }

    /// The changes that turn a follower's history into the leader's. `last` is the follower's last transaction.
    fn changes_after(&self, last: Zxid) -> Sync<S> {
        if self.config.bugs.skips_synchronization {
            return Sync::Diff { txns: Txns::NONE };
        }
        let history = &self.disk().history;
        // Up to this point, the leader and the follower have the same transactions, because primaries broadcast in
        // order.
        let shared = history.upto(last).filter(|shared| history.length() - shared <= self.config.window);
        match shared.and_then(|shared| Some((history.zxid(shared)?, history.after(shared)))) {
            Some((to, txns)) if to == last => Sync::Diff { txns },
            Some((to, txns)) => Sync::Trunc { to, txns },
            None => {
                // Delivered transactions can't be undone, so they can be replaced by the state they've produced.
                let Server { delivered: length, last_delivered: upto, ref machine, .. } = *self.state;
                let snapshot = Arc::new(Snapshot { upto, length, machine: machine.clone() });
                Sync::Snap { snapshot, txns: history.after(length) }
            }
        }
    }

    /// A follower has taken over the leader's history.
    fn ack_new_leader(&mut self, from: NodeId) {
        self.fx.rule("establish");
        let committed = self.state.last_delivered;
        let Some(leading) = self.leading() else { return };
        // The Ack only counts if this follower was sent the history.
        let Some(Learner::Synchronizing { upto }) = leading.learners.get(&from).copied() else { return };
        leading.learners.insert(from, Learner::Synchronized { acked: upto });
        if leading.phase == LeaderPhase::Broadcast {
            // Step l.3.4: a follower that arrives later.
            self.fx.send(from, Message::UpToDate { committed });
            self.maybe_commit();
        } else {
            self.maybe_establish();
        }
    }

    /// Step l.2.2: once a quorum has taken over the history, all of it is committed.
    pub fn maybe_establish(&mut self) {
        let config = self.config;
        let Some(leading) = self.leading() else { return };
        if leading.count(Learner::is_synchronized) < config.copies_needed(LeaderPhase::Synchronization)
            && !config.bugs.active_too_early
        {
            // Until a quorum has saved the history, a later leader could still drop its end.
            return;
        }
        assert!(leading.phase == LeaderPhase::Synchronization, "broadcast comes right after synchronization");
        leading.phase = LeaderPhase::Broadcast;
        leading.heard.clear();
        let synchronized = leading.followers_where(Learner::is_synchronized);
        let disk = self.fx.disk();
        let epoch = disk.current_epoch;
        let committed = disk.history.last();
        assert!(
            committed.epoch < epoch || config.bugs.draft.is_some(),
            "an epoch has no transactions before it is established"
        );
        self.fx.rule("establish");
        self.fx.note(Note::Established { epoch });
        self.fx.set_timer(Timer::Patience, self.config.sync.clone());
        self.fx.set_timer(Timer::Ping, self.config.ping..=self.config.ping);
        self.deliver_upto(committed);
        for learner in synchronized {
            self.fx.rule("establish");
            self.fx.send(learner, Message::UpToDate { committed });
        }
    }

    /// Phase 3, step l.3.1: the primary proposes transactions in the order of their IDs. It's also its own follower, so
    /// it has to write the transaction to disk before it counts itself.
    pub fn broadcast(&mut self, call: Arc<Call<S::Command>>) {
        self.fx.rule("broadcast");
        let disk = self.fx.disk();
        let zxid = disk.history.last().next_in(disk.current_epoch);
        assert!(disk.current_epoch == disk.accepted_epoch, "a primary has accepted no later epoch");
        assert!(zxid > disk.history.last(), "IDs increase along a history");
        let keep = disk.history.length();
        let txn = Txn { zxid, call };
        let Some(leading) = self.leading() else { return };
        assert!(leading.phase == LeaderPhase::Broadcast, "only an established leader broadcasts");
        let receivers = leading.followers_where(Learner::is_sent_proposals);
        self.fx.note(Note::Broadcast { txn: txn.clone(), delivered: self.state.delivered });
        for learner in receivers {
            self.fx.send(learner, Message::Proposal(txn.clone()));
        }
        self.fx.force(Write::History { keep, txns: txn.into() });
        self.maybe_commit();
    }

    /// Step l.3.2: a transaction is committed once a quorum has it. This happens in order. Every later leader's quorum
    /// includes one of these servers, so no later epoch starts without the transaction.
    fn maybe_commit(&mut self) {
        let is_alone_enough = self.config.cases.minority[0] == Some(true);
        self.commit_with(if is_alone_enough { 1 } else { self.config.copies_needed(LeaderPhase::Broadcast) });
    }

    /// Commits the transactions that this many servers have, including the primary.
    fn commit_with(&mut self, copies: usize) {
        loop {
            // Stop once the whole history is delivered.
            let Some(txn) = self.fx.disk().history.get(self.state.delivered + 1) else { return };
            let zxid = txn.zxid;
            let Role::Leading(leading) = &self.state.role else { return };
            let has = |learner: &Learner| matches!(learner, Learner::Synchronized { acked } if *acked >= zxid);
            if leading.phase != LeaderPhase::Broadcast || leading.count(has) < copies {
                // This transaction isn't committed yet, and later ones must not overtake it.
                return;
            }
            let synchronized = leading.followers_where(Learner::is_synchronized);
            self.deliver_upto(zxid);
            for learner in synchronized {
                self.fx.rule("commit");
                self.fx.send(learner, Message::Commit { zxid });
            }
        }
    }

    /// Pings the followers, to show that the leader is alive.
    pub fn ping(&mut self) {
        self.fx.rule("watch");
        assert!(self.state.leader(self.id) == Some(self.id), "only an established leader pings");
        self.fx.set_timer(Timer::Ping, self.config.ping..=self.config.ping);
        let Some(leading) = self.leading() else { return };
        for learner in leading.followers_where(Learner::is_synchronized) {
            self.fx.send(learner, Message::Ping);
        }
        if self.config.cases.minority[1] == Some(true) {
            self.commit_with(1);
        } else if self.config.cases.majority[1] == Some(true) {
            self.commit_with(self.config.quorum());
        }
    }

    /// Makes the leader step down if it hasn't heard from a quorum for a while, or if it couldn't establish its epoch
    /// in time.
    pub fn check_quorum(&mut self) {
        self.fx.rule("watch");
        let quorum = self.config.quorum();
        let Some(leading) = self.leading() else { return };
        if leading.phase != LeaderPhase::Broadcast {
            if self.config.bugs.winner_waits_forever {
                return self.fx.set_timer(Timer::Patience, self.config.init.clone());
            }
            return self.abandon(AbandonReason::Silence);
        }
        if leading.heard.len() + 1 < quorum {
            return self.abandon(AbandonReason::NoQuorum);
        }
        leading.heard.clear();
        self.fx.set_timer(Timer::Patience, self.config.sync.clone());
    }

    /// Handles a lost connection to a server that may be a follower.
    pub fn lost_follower(&mut self, peer: NodeId) {
        let quorum = self.config.quorum();
        let Some(leading) = self.leading() else { return };
        leading.learners.remove(&peer);
        leading.heard.remove(&peer);
        if leading.phase == LeaderPhase::Broadcast && leading.learners.len() + 1 < quorum {
            self.abandon(AbandonReason::NoQuorum);
        }
    }
}
