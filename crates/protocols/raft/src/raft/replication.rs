//! Log replication (§5.3), and the rule for when entries are committed (§5.4.2).

use std::sync::Arc;

use quorum_common::{
    client::Reply,
    service::{Executed, Service},
    session::Call,
};
use quorum_kernel::NodeId;

use super::{
    AppendResponse, Appended, IfUsed, Index, Round, Term, Timer,
    dispatch::Handler,
    generic::{AppendEntries, Deployment, Entries, Entry, Message, Note, Role, Write},
};

impl<S: Service, P: Deployment<S>> Handler<'_, '_, P, S> {
    /// Appends a new entry after the first `keep` entries of the leader's log, and sends it to all followers. `call` is
    /// `None` for a no-op.
    pub fn create_entry(&mut self, keep: Index, call: Option<Arc<Call<S::Command>>>) {
        let Role::Leader(leader) = &mut self.state.role else { unreachable!("only a leader creates entries") };
        let log = &self.fx.disk().log;
        assert!(keep <= log.last_index(), "a log has no gaps");
        assert!(keep == log.last_index() || self.config.bugs.leader_overwrites, "a leader only appends");
        let index = keep + 1;
        let own = leader.progress_of(self.id);
        own.match_index = index;
        own.next_index = index + 1;
        // The write and all messages share this allocation.
        let entries = Entries::from(Entry { term: self.fx.disk().term, call });
        self.fx.force(Write::Log { keep, entries: entries.clone() });
        for peer in self.followers() {
            self.send_entries(peer, Some((index, &entries)));
        }
        // In a cluster of one, the leader alone is a majority.
        self.maybe_commit();
        if self.config.bugs.applies_uncommitted {
            self.commit_up_to(index);
        }
    }

    /// Sends a heartbeat to each follower, with the entries that it's still missing.
    pub fn heartbeat(&mut self) {
        self.fx.rule("replicate");
        self.reset_heartbeat_timer();
        self.ask_for_lease();
        for peer in self.followers() {
            self.send_entries(peer, None);
        }
    }

    /// The other servers that get the leader's entries.
    pub(super) fn followers(&self) -> impl Iterator<Item = NodeId> + use<P, S> {
        P::replicas(self.config, self.state, self.disk()).without(self.id).iter()
    }

    /// Starts the heartbeat timer, or restarts it.
    pub fn reset_heartbeat_timer(&mut self) {
        assert!(self.state.leads(), "only a leader sends heartbeats");
        self.fx.set_timer(Timer::Heartbeat, self.config.heartbeat..=self.config.heartbeat);
    }

    /// Sends a follower its next entries, or an empty heartbeat if there are none. `newest` can contain the end of the
    /// log, starting at an index. If that's what the follower needs, nothing is copied.
    pub fn send_entries(&mut self, peer: NodeId, newest: Option<(Index, &Entries<S>)>) {
        // Only a leader sends entries.
        let Role::Leader(leader) = &mut self.state.role else { return };
        self.fx.rule("replicate");
        let round = leader.progress_of(self.id).round;
        let progress = leader.progress_of(peer);
        let disk = self.fx.disk();
        let first = progress.next_index;
        assert!(first >= 1, "a log starts at index 1");
        assert!(progress.match_index <= disk.log.last_index(), "a follower can't match more than the leader has");
        let prev_log_index = first - 1;
        // If the previous entry was discarded, only a snapshot can help this follower.
        let Some(prev_log_term) = disk.log.term_at(prev_log_index) else { return P::needs_snapshot(self.fx, peer) };
        let entries = match newest {
            Some((index, entries)) if index == first => entries.clone(),
            _ => disk.log.after(prev_log_index).take(self.config.batch).cloned().collect(),
        };
        // Assume that these entries arrive, so that the next ones don't have to wait for an answer. If they're lost,
        // the follower notices because it checks the entry before the next ones, at the latest with the next heartbeat.
        if self.config.pipelining {
            progress.next_index += entries.len() as Index;
        }
        let append = AppendEntries {
            term: disk.term,
            prev_log_index,
            prev_log_term,
            entries,
            leader_commit: self.state.commit_index,
            round,
        };
        self.fx.send(peer, Message::AppendEntries(append));
    }

    /// Handles a leader's entries or heartbeat.
    pub fn append_entries(&mut self, from: NodeId, append: AppendEntries<S>) {
        let term = self.term();
        // "If a server receives a request with a stale term number, it rejects the request" (§5.1). Otherwise, a
        // replaced leader could still commit entries that its successor doesn't have and will overwrite.
        if append.term < term && !self.obeys_old_leader() {
            self.fx.rule("term");
            // This acknowledges no round. The sender could lead the newer term by now, where rounds start at 1 again.
            return self.respond(from, term, Appended::OldTerm, IfUsed(0));
        }
        assert!(append.term <= term, "a newer term is adopted first");
        assert!(
            append.entries.last().is_none_or(|entry| entry.term <= term),
            "no entry is newer than its leader's term"
        );
        if self.state.leads() {
            // There are two leaders in one term. Election Safety (§5.2) rules this out, but some buggy variants break
            // it. The property reports that, and both leaders carry on.
            return;
        }
        self.fx.rule("append");
        // "If the leader's term […] is at least as large as the candidate's current term, then the candidate
        // recognizes the leader as legitimate and returns to follower state" (§5.2).
        self.become_follower(term, (append.term == term).then_some(from));
        self.reset_election_timer();
        self.promise();
        // "If the follower does not find an entry in its log with the same index and term, then it refuses" (§5.3).
        // That includes heartbeats, whose commit index could otherwise commit another leader's leftovers.
        if !self.has_previous(&append) {
            if self.config.bugs.commits_unchecked {
                self.commit_up_to(append.leader_commit.min(self.disk().log.last_index()));
            }
            return self.respond(from, append.term, self.conflict(append.prev_log_index), append.round);
        }
        let log = &self.disk().log;
        // A late or repeated message starts with entries that this log already has.
        let with_indexes = append.entries.iter().zip(append.prev_log_index + 1..);
        let known = with_indexes.take_while(|(entry, index)| log.term_at(*index) == Some(entry.term)).count();
        let last_new = append.prev_log_index + append.entries.len() as Index;
        if known < append.entries.len() || self.config.bugs.deletes_later_entries && last_new < log.last_index() {
            // "If an existing entry conflicts with a new one […], delete the existing entry and all that follow it"
            // (figure 2). Without a conflict, nothing is deleted, because a late message can end before the log does.
            let keep = append.prev_log_index + known as Index;
            // Whether these entries were committed is a property, not an assertion: a lost disk can break it.
            assert!(keep <= log.last_index(), "a log has no gaps");
            let removes = keep < log.last_index();
            let outcome = Appended::Upto { match_index: last_new };
            let write = Write::Log { keep, entries: append.entries.skip(known) };
            let response = AppendResponse { term: append.term, outcome, round: append.round };
            self.write_and_answer(write, from, Message::AppendResponse(response));
            if removes {
                self.fx.note(Note::Removed { from: keep + 1 });
            }
        } else {
            self.respond(from, append.term, Appended::Upto { match_index: last_new }, append.round);
        }
        // "Set commitIndex = min(leaderCommit, index of last new entry)" (figure 2), because later entries in this log
        // could be from another leader.
        self.commit_up_to(append.leader_commit.min(last_new));
    }

    /// Whether this server accepts entries from an earlier term's leader. Only buggy variants do.
    fn obeys_old_leader(&self) -> bool {
        let bugs = &self.config.bugs;
        let knows_leader = self.state.leader(self.id).is_some();
        bugs.obeys_old_leader && !self.state.leads() || bugs.obeys_until_new_leader && !knows_leader
    }

    /// Whether this log has the entry that comes before the new ones in the leader's log: the same index and term. A
    /// term's leader creates one entry per index, so by induction, a match means that both logs are the same up to
    /// there.
    fn has_previous(&self, append: &AppendEntries<S>) -> bool {
        let log = &self.disk().log;
        let index = append.prev_log_index;
        if self.config.bugs.checks_index_only || self.config.bugs.trusts_heartbeats && append.entries.is_empty() {
            index <= log.last_index()
        } else if self.config.bugs.checks_length_only {
            // A leader that has gone back to the start replaces a log of any length.
            index == log.last_index() || index == 0
        } else {
            log.term_at(index) == Some(append.prev_log_term)
        }
    }

    pub(super) fn respond(&mut self, to: NodeId, term: Term, outcome: Appended, round: IfUsed<Round>) {
        self.fx.send(to, Message::AppendResponse(AppendResponse { term, outcome, round }));
    }

    /// Says why this log doesn't match the leader's at `prev_log_index`.
    pub(super) fn conflict(&self, prev_log_index: Index) -> Appended {
        let log = &self.disk().log;
        let (conflict_term, conflict_index) = match log.term_at(prev_log_index) {
            None => (None, log.last_index() + 1),
            Some(term) => (Some(term), log.first_at_or_after(term)),
        };
        Appended::Conflict { prev_log_index, conflict_term, conflict_index }
    }

    /// Handles a follower's answer, which can be late, repeated or out of order.
    pub fn append_response(&mut self, from: NodeId, response: AppendResponse) {
        if response.term < self.term() && !self.config.bugs.counts_old_confirmations {
            // Both logs can have changed since that term, so the answer says nothing about them now.
            return;
        }
        // A server that has stepped down or restarted no longer tracks its followers.
        let Role::Leader(leader) = &mut self.state.role else { return };
        self.fx.rule(if response.outcome.is_success() { "commit" } else { "go-back" });
        let disk = self.fx.disk();
        assert!(response.term <= disk.term, "a newer term is adopted first");
        let progress = leader.progress_of(from);
        match response.outcome {
            Appended::Upto { match_index } => {
                // Only confirmed entries count toward a majority, because those that were sent since can be lost.
                let confirmed =
                    if self.config.bugs.counts_sent_entries { progress.next_index - 1 } else { match_index };
                // If this server has lost its disk, the answer can be about entries that it no longer has.
                let index = confirmed.min(disk.log.last_index());
                // Within a term, a follower never loses entries that match its leader's. So the highest index it ever
                // reported is still true.
                progress.match_index = progress.match_index.max(index);
                progress.next_index = progress.next_index.max(index + 1);
                let has_more = progress.next_index <= disk.log.last_index();
                if index > self.state.commit_index {
                    self.maybe_commit();
                }
                if has_more {
                    self.send_entries(from, None);
                }
            }
            Appended::Conflict { prev_log_index, conflict_term, conflict_index } => {
                if prev_log_index >= progress.next_index {
                    return; // This answer is late: the leader has already gone further back.
                }
                if self.config.bugs.never_resends && disk.log.term_at(prev_log_index) == Some(disk.term) {
                    return; // It has sent each entry from its own term once.
                }
                // "The leader can decrement nextIndex to bypass all of the conflicting entries in that term" (end of
                // §5.3). If the leader has entries from that term, the logs can match up to the last of them. If not,
                // they can only match before the follower's first entry from that term.
                let next_index = match conflict_term.and_then(|term| disk.log.last_of(term)) {
                    Some(last) if last < prev_log_index => last + 1,
                    _ => conflict_index,
                };
                // Always go back by at least one entry, but not past the start of the log.
                progress.next_index = next_index.clamp(1, prev_log_index.max(1));
                self.send_entries(from, None);
            }
            // This refuses a message from one of this server's earlier terms, so it says nothing about the logs.
            Appended::OldTerm => {}
        }
    }

    /// "A log entry is committed once the leader that created the entry has replicated it on a majority of the
    /// servers. This also commits all preceding entries" (§5.3). Every later leader needs a vote from one of these
    /// servers, and can't get it without the entry.
    fn maybe_commit(&mut self) {
        // Only a leader counts copies. Followers learn the commit index from it.
        let Role::Leader(leader) = &self.state.role else { return };
        let voters = self.voters();
        let quorum = if self.config.wait_for_all { voters.needing(voters.all().len()) } else { voters };
        let disk = self.fx.disk();
        if self.config.cases.decide_commits() {
            let last =
                self.config.cases.last_to_commit(leader, (&disk.log, disk.term), quorum, self.state.commit_index);
            return last.into_iter().for_each(|index| self.commit_as_leader(index));
        }
        let index = leader.on_quorum(quorum, self.state.commit_index);
        if index <= self.state.commit_index {
            // No further entry has reached a majority.
            return;
        }
        // The term of an entry is only unknown if it's in a snapshot, and then it's already committed.
        let Some(created) = disk.log.term_at(index) else { return };
        // "Only log entries from the leader's current term are committed by counting replicas" (§5.4.2). An older entry
        // can be on a majority and still be overwritten, because a candidate that lacks it can win with a later last
        // term.
        let term = disk.term;
        assert!(created <= term, "no entry is newer than its leader's term");
        if created == term {
            self.commit_as_leader(index);
        }
    }

    fn commit_as_leader(&mut self, index: Index) {
        self.fx.rule("commit");
        self.fx.note(Note::Committed { term: self.term(), index });
        self.commit_up_to(index);
    }

    /// "If commitIndex > lastApplied: increment lastApplied, apply log[lastApplied] to state machine" (figure 2).
    /// Applying an entry can't be undone, and until the entry is committed, a new leader can replace it.
    pub(super) fn commit_up_to(&mut self, index: Index) {
        assert!(self.state.last_applied == self.state.commit_index, "entries are applied when they commit");
        self.state.commit_index = self.state.commit_index.max(index);
        while self.state.last_applied < self.state.commit_index {
            self.fx.rule("apply");
            let index = self.state.last_applied + 1;
            let entry = self.fx.disk().log.get(index).cloned().expect("a server only commits entries that it has");
            self.state.last_applied = index;
            let executed = entry.call.as_ref().and_then(|call| Executed::by(&mut self.state.machine, call));
            self.fx.note(Note::Applied { index, entry });
            if let Some(executed) = executed {
                P::executed(self.fx, self.state.leads(), executed);
            }
        }
    }

    /// Handles a client's command (§8).
    pub fn request(&mut self, call: Arc<Call<S::Command>>) {
        self.fx.rule("request");
        let Call { client, serial, .. } = *call;
        if !self.state.leads() {
            return self.fx.send(client, Message::Reply(Reply::not_leader(serial, self.state.leader(self.id))));
        }
        // "If it receives a command whose serial number has already been executed, it responds immediately without
        // re-executing the request" (§8). A client can't tell a lost request from a lost answer, so it also retries
        // commands that have taken effect.
        if let Some(answer) = self.state.machine.repeated(&call) {
            return self.fx.send(client, Message::Reply(Reply::done(serial, answer.clone())));
        }
        let last = self.disk().log.last_index();
        self.create_entry(last, Some(call));
    }
}
