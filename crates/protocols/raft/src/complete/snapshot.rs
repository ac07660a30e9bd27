//! Snapshots and log compaction (§5.1).

use std::sync::Arc;

use quorum_common::{log::Entries, service::Service, terms::Term};
use quorum_kernel::NodeId;

use super::{Configured, Message, Note, Snapshot, Write, base::Handler};
use crate::raft::{
    IfUsed,
    generic::{self, AppendEntries, Role},
};

impl<S: Service> Handler<'_, '_, S> {
    /// Saves the state machine if it's time, and only then discards entries.
    pub(super) fn maybe_take_snapshot(&mut self) {
        let (disk, index) = (self.disk(), self.state.raft.last_applied);
        let is_due = index >= disk.snapshot_index() + self.config.snapshot_every;
        let Some(last) = disk.raft.log.get(index).filter(|_| is_due).cloned() else { return };
        self.fx.rule("snapshot");
        let snapshot = Snapshot { index, last, machine: self.state.raft.machine.clone() };
        if self.config.bugs.index_before_apply {
            let service = self.disk().snapshot.as_ref().map(|old| old.machine.service.clone()).unwrap_or_default();
            let machine = Configured { service, ..snapshot.machine.clone() };
            let only_index = Write::Snapshot(Arc::new(Snapshot { machine, ..snapshot.clone() }));
            if self.config.bugs.flushes_together { self.fx.write(only_index) } else { self.fx.force(only_index) }
        }
        self.fx.force(Write::Snapshot(Arc::new(snapshot)));
        // Discarding entries one by one would copy the rest of the log too often.
        let (before, kept) = (index.saturating_sub(self.config.kept_entries), self.config.kept_entries);
        if before > self.disk().raft.log.compacted() + kept.max(1) {
            self.fx.force(Write::Compact(before));
            self.fx.note(Note::Compacted { before });
        }
    }

    /// Replaces the state machine with the snapshot on disk, if there is one.
    pub(super) fn restore_snapshot(&mut self) {
        if let Some(snapshot) = &self.fx.disk().snapshot {
            let raft = &mut self.state.raft;
            (raft.commit_index, raft.last_applied) = (snapshot.index, snapshot.index);
            raft.machine = snapshot.machine.clone();
        }
    }

    /// Like entries, the snapshot is assumed to arrive. If it doesn't, the follower rejects the next heartbeat.
    pub(super) fn send_snapshot(&mut self, follower: NodeId) {
        let term = self.own_term();
        if let (Role::Leader(leader), Some(snapshot)) = (&mut self.state.raft.role, self.fx.disk().snapshot.clone()) {
            self.fx.rule("install");
            leader.progress_of(follower).next_index = snapshot.index + 1;
            self.fx.send(follower, Message::InstallSnapshot { term, snapshot });
        }
    }

    /// Installs the leader's snapshot if it has anything new, and answers as if to a heartbeat after its last entry.
    pub(super) fn install_snapshot(&mut self, leader: NodeId, term: Term, snapshot: Arc<Snapshot<S>>) {
        let (index, prev_log_term) = (snapshot.index, snapshot.last.term);
        self.base(|base| base.update_term(term));
        if term == self.own_term() && !self.state.raft.leads() && index > self.state.raft.commit_index {
            self.fx.rule("install");
            self.fx.force(Write::Install(snapshot));
            self.restore_snapshot();
            self.fx.note(Note::Installed { index });
        }
        let (entries, round) = (Entries::NONE, IfUsed(0));
        self.append(
            leader,
            AppendEntries { term, prev_log_index: index, prev_log_term, entries, leader_commit: index, round },
        );
    }

    /// Handles a leader's entries. Those that this server has discarded were committed, so they match the leader's.
    pub(super) fn append(&mut self, leader: NodeId, mut append: AppendEntries<Configured<S>>) {
        let log = &self.disk().raft.log;
        let first = log.compacted() + 1;
        if let Some(entry) = log.get(first).filter(|_| first > 1 && append.prev_log_index < first) {
            let discarded =
                usize::try_from(first - append.prev_log_index).unwrap_or(usize::MAX).min(append.entries.len());
            (append.prev_log_index, append.prev_log_term) = (first, entry.term);
            append.entries = append.entries.skip(discarded);
        }
        self.pass_on(leader, generic::Message::AppendEntries(append));
        if self.state.raft.leader(self.id) == Some(leader) {
            self.stay_loyal();
        }
    }
}
