//! Reads that bypass the log: from any server, by ReadIndex and by lease. Section numbers and quotations in this file
//! refer to Ongaro's dissertation.

use std::sync::Arc;

use quorum_common::{
    service::{Executed, Service},
    session::Call,
};
use quorum_kernel::NodeId;

use super::{
    AppendResponse, IfUsed, ReadCheck, Reads, Round, Timer,
    cases::Heard,
    dispatch::Handler,
    generic::{Deployment, Note, Role, WaitingRead},
};

impl<S: Service, P: Deployment<S>> Handler<'_, '_, P, S> {
    /// Handles a client's read. It needs no session, because reading twice does no harm.
    pub fn read(&mut self, call: Arc<Call<S::Command>>) {
        self.fx.rule("read");
        if self.config.reads == Reads::AnyServer {
            return self.answer_read(&call, ReadCheck::Unchecked);
        }
        let client = call.client;
        let knows_commit_index = self.knows_commit_index();
        let skips_round = self.skips_round();
        // A server that isn't the leader redirects the client, as it does for any other command.
        let Role::Leader(leader) = &mut self.state.role else { return self.request(call) };
        if leader.reads.0.waiting.iter().any(|read| read.call == call) {
            // The voters can have changed since, so that no more answers are needed.
            return self.answer_waiting_reads();
        }
        if leader.reads.0.lease || skips_round {
            leader.reads.0.waiting.push(WaitingRead { call, round: 0, heard: IfUsed::default() });
            if !knows_commit_index {
                self.fx.note(Note::ReadWaits { client });
            }
        } else {
            // "It issues a new round of heartbeats and waits for their acknowledgments from a majority of the cluster"
            // (§6.4, step 3). An earlier round won't do, because a newer leader could have been elected since.
            let round = leader.start_round(self.id);
            leader.reads.0.waiting.push(WaitingRead { call, round, heard: IfUsed::default() });
            self.fx.note(Note::Confirming { client });
            self.heartbeat();
        }
        self.answer_waiting_reads();
    }

    /// Counts a follower's answer for its round. Even a follower that rejects the entries accepts the leader.
    pub fn round_acknowledged(&mut self, from: NodeId, response: AppendResponse) {
        let is_current = response.term == self.term();
        let has_cases = self.case(Heard::Late).is_some();
        // Only a leader has reads to confirm, and only an answer from its own term confirms that it still leads.
        let Role::Leader(leader) = &mut self.state.role else { return };
        if is_current {
            self.fx.rule("read");
            // A late answer only shows that the follower accepted this leader in an earlier round. etcd has served stale
            // reads after it reused a read's ID for a retry (etcd-io/etcd#20418, #21399).
            let latest = leader.progress_of(self.id).round;
            let round = if self.config.bugs.counts_late_answers { latest } else { response.round };
            let progress = leader.progress_of(from);
            progress.round = progress.round.max(round);
            for read in leader.reads.0.waiting.iter_mut().filter(|_| has_cases) {
                read.heard.0 = read.heard.0.with(from);
            }
            self.maybe_extend_lease();
            self.answer_waiting_reads();
        }
    }

    /// "If the leader has not yet marked an entry from its current term committed, it waits until it has done so"
    /// (§6.4, step 1). Before that, it has all committed entries, but doesn't know which ones they are.
    fn knows_commit_index(&self) -> bool {
        self.disk().log.term_at(self.state.commit_index) == Some(self.term()) || self.config.bugs.reads_before_commit
    }

    /// Whether a learner's table answers a read in this case, if there's such a table.
    fn case(&self, heard: Heard) -> Option<bool> {
        if P::IS_TEXTBOOK { None } else { self.config.cases.read(self.knows_commit_index(), heard) }
    }

    fn skips_round(&self) -> bool {
        self.config.bugs.skips_confirmation || self.case(Heard::Before) == Some(true)
    }

    /// Answers the reads that have waited long enough. A server applies entries in the step that commits them, so its
    /// state machine has always reached the `readIndex` of steps 2 and 4 (§6.4).
    fn answer_waiting_reads(&mut self) {
        while let Some(at) = self.first_ready_read()
            && let Role::Leader(leader) = &mut self.state.role
        {
            let WaitingRead { call, round, .. } = leader.reads.0.waiting.remove(at);
            let check = match round {
                _ if self.skips_round() => ReadCheck::Unchecked,
                0 => ReadCheck::Lease,
                _ => ReadCheck::Round,
            };
            self.answer_read(&call, check);
        }
    }

    fn first_ready_read(&self) -> Option<usize> {
        let Role::Leader(leader) = &self.state.role else { return None };
        leader.reads.0.waiting.iter().position(|read| {
            let voters = self.voters();
            let is_confirmed = leader.is_confirmed_by(read.round, voters);
            let by_the_paper = is_confirmed && self.knows_commit_index();
            let heard = match () {
                () if read.round == 0 && self.skips_round() => Heard::Before,
                () if is_confirmed => Heard::After,
                () if voters.agree(|id| id == self.id || read.heard.0.contains(id)) => Heard::Late,
                () => Heard::Before,
            };
            self.case(heard).unwrap_or(by_the_paper)
        })
    }

    fn answer_read(&mut self, call: &Call<S::Command>, check: ReadCheck) {
        self.fx.rule("read");
        assert!(self.state.last_applied == self.state.commit_index, "entries are applied when they commit");
        let answer = self.state.machine.read(&call.command).expect("only reads bypass the log");
        self.fx.note(Note::Read { client: call.client, answer: answer.clone(), check });
        P::executed(self.fx, true, Executed { client: call.client, serial: call.serial, answer, events: Vec::new() });
    }

    /// Makes the next heartbeats ask for a lease, unless earlier ones still do. The lease counts from now, because a
    /// follower's promise starts before its answer arrives (§6.4.1).
    pub fn ask_for_lease(&mut self) {
        if self.config.reads == Reads::Lease
            && let Role::Leader(leader) = &mut self.state.role
            && leader.reads.0.renewal.is_none()
        {
            self.fx.rule("lease");
            leader.reads.0.renewal = Some(leader.start_round(self.id));
            self.fx.set_timer(Timer::Renewal, self.config.lease()..=self.config.lease());
            // In a cluster of one, the leader alone is a majority.
            self.maybe_extend_lease();
        }
    }

    /// Once a majority has acknowledged the round, the leader holds the lease for the time that's left of it.
    fn maybe_extend_lease(&mut self) {
        let voters = self.voters();
        // Only a leader can hold a lease.
        let Role::Leader(leader) = &mut self.state.role else { return };
        let is_confirmed = |round: Round| leader.is_confirmed_by(round, voters);
        if !leader.reads.0.renewal.is_some_and(is_confirmed) {
            // The leader hasn't asked for a lease, or a majority hasn't answered yet.
            return;
        }
        self.fx.rule("lease");
        leader.reads.0.renewal = None;
        assert!(self.config.reads == Reads::Lease, "a lease needs followers that make promises");
        let left = self.fx.ticks_left(&Timer::Renewal).unwrap_or(u32::MAX).min(self.config.lease());
        self.fx.cancel_timer(Timer::Renewal);
        self.fx.set_timer(Timer::Lease, left..=left);
        if !leader.reads.0.lease {
            leader.reads.0.lease = true;
            self.fx.note(Note::LeaseStarted);
        }
    }

    pub fn lease_expired(&mut self) {
        self.fx.rule("lease");
        let Role::Leader(leader) = &mut self.state.role else { unreachable!("only a leader has a lease") };
        assert!(leader.reads.0.lease, "the lease timer only runs during a lease");
        leader.reads.0.lease = false;
        self.fx.note(Note::LeaseExpired);
    }

    /// Answers to this round would come too late, so the next heartbeat starts a new one.
    pub fn renewal_expired(&mut self) {
        self.fx.rule("lease");
        let Role::Leader(leader) = &mut self.state.role else { unreachable!("only a leader asks for a lease") };
        assert!(leader.reads.0.renewal.is_some(), "the renewal timer only runs during a round");
        leader.reads.0.renewal = None;
    }

    /// A leader that steps down loses its lease with its role. So it can vote at once.
    pub fn give_up_lease(&mut self) {
        if self.config.reads == Reads::Lease {
            self.fx.cancel_timer(Timer::Lease);
            self.fx.cancel_timer(Timer::Renewal);
        }
    }

    /// Promises not to vote during the shortest election timeout. The server's own election can't start earlier either.
    pub fn promise(&mut self) {
        assert!(!self.state.leads(), "a leader makes no promise");
        if self.config.reads == Reads::Lease {
            let shortest = *self.config.election.start();
            self.fx.set_timer(Timer::Promise, shortest..=shortest);
        }
    }

    /// A server that gets a RequestVote "within the minimum election timeout of hearing from a current leader […] does
    /// not update its term or grant its vote" (§4.2.3). Otherwise, a new leader could commit writes while the old one
    /// still answers reads under its lease.
    pub fn has_promised(&self) -> bool {
        self.config.reads == Reads::Lease && self.fx.ticks_left(&Timer::Promise).is_some()
    }
}
