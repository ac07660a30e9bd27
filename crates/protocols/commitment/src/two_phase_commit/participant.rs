//! A participant. It stores one account, votes, and carries out the decision.

use core::hash::{Hash, Hasher};
use std::collections::BTreeSet;

use quorum_common::SmallMap;
use quorum_kernel::{Input, NodeId};
use serde::Serialize;

use super::{
    COORDINATOR, Decision, Message, Note, Prepared, Record, Timer, TransactionState, TwoPhaseCommit, TxId, Vote,
};
use crate::Handler;

/// A participant's memory. There's little in it, because the transactions that it's in doubt about, and so their locks,
/// are on its disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Participant {
    /// Transactions whose outcome it has asked for since it started, each with the servers that answered that they're
    /// in doubt too.
    pub asked: SmallMap<TxId, BTreeSet<NodeId>>,
    /// The audits that hold a read lock on the account.
    pub readers: BTreeSet<TxId>,
    /// The requests that wait for the lock.
    #[serde(skip_serializing_if = "SmallMap::is_empty")]
    pub waiting: SmallMap<TxId, Message>,
}

/// An empty line doesn't count, so that runs without waiting keep their digests.
impl Hash for Participant {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (&self.asked, &self.readers).hash(hasher);
        self.waiting.values().for_each(|request| request.hash(hasher));
    }
}

impl Handler<'_, '_, TwoPhaseCommit, Participant> {
    /// Starts from the log. A yes vote still counts after a crash, so the account stays locked. Another server has to
    /// know the outcome, so the participant asks (R* §2.2).
    pub fn boot(&mut self) {
        self.fx.rule("restart");
        if !self.disk().in_doubt.is_empty() && !self.config.bugs.forgets_locks {
            self.ask_for_outcomes();
        }
    }

    /// Handles one input.
    pub fn step(&mut self, input: Input<TwoPhaseCommit>) {
        match input {
            Input::Message { from, message } => self.message(from, message),
            Input::Timer(Timer::Inquire) => {
                self.fx.rule("ask");
                if self.config.three_phases {
                    self.time_out_alone();
                }
                self.ask_for_outcomes();
            }
            Input::Timer(_) | Input::Request(_) => unreachable!("only for other nodes"),
            Input::Disconnected(_) => unreachable!("only clients have connections"),
        }
        self.retry_waiting();
    }

    pub(super) fn message(&mut self, from: NodeId, message: Message) {
        match message {
            Message::Prepare { tx, delta, .. } if self.waits_for_lock(tx, delta) => {
                self.state.waiting.insert(tx, message);
            }
            Message::Read(tx) if self.waits_for_lock(tx, 0) => drop(self.state.waiting.insert(tx, message)),
            Message::Prepare { tx, delta, peer } => self.prepare(tx, Prepared { delta, peer }),
            Message::Commit(tx) => self.commit(tx),
            Message::Abort(tx) => {
                self.fx.rule("finish");
                self.abort(tx);
                if self.config.presumption().acks_aborts {
                    self.fx.send(COORDINATOR, Message::Ack(tx));
                }
            }
            Message::PreCommit(tx) => self.pre_commit(from, tx),
            Message::Inquiry(tx) => self.inquiry(from, tx),
            Message::Uncertain(tx) => self.uncertain(from, tx),
            Message::Read(tx) => self.read(tx),
            Message::Release(tx) => self.release(tx),
            _ => unreachable!("only for other nodes"),
        }
    }

    /// The coordinator asks for our vote. If we've voted before, we repeat our answer.
    fn prepare(&mut self, tx: TxId, prepared: Prepared) {
        self.fx.rule("vote");
        match self.disk().state_of(tx) {
            None => self.vote(tx, prepared),
            Some(TransactionState::InDoubt(_)) => self.fx.send(COORDINATOR, Message::Yes(tx)),
            Some(TransactionState::Ended(Decision::Abort)) => {
                self.fx.note(Note::Voted { tx, vote: Vote::Late });
                self.fx.send(COORDINATOR, Message::No(tx));
            }
            // A late duplicate. The transaction has committed, so the coordinator already has our vote.
            Some(TransactionState::Ended(Decision::Commit)) => {}
        }
    }

    /// Votes. A participant that can commit forces a prepare record and then votes yes. One that can't writes an abort
    /// record, votes no, and has nothing more to do (R* §2.1, §3). A yes can lead to a commit at any time, so the
    /// participant has to be able to commit even after a crash.
    fn vote(&mut self, tx: TxId, prepared: Prepared) {
        let vote = self.choose_vote(prepared.delta);
        self.fx.note(Note::Voted { tx, vote });
        if vote == Vote::Yes {
            let is_free = !self.is_locked() || prepared.delta == 0;
            assert!(is_free || self.config.bugs.shares_accounts(), "one transfer at a time locks an account");
            self.write(Record::Prepared { tx, prepared }, !self.config.bugs.forgets_yes);
            self.fx.send(COORDINATOR, Message::Yes(tx));
            self.start_inquire_timer();
            // The money doesn't move yet, because the other participant can still vote no.
            if self.config.bugs.commits_own_half {
                self.carry_out(tx);
            }
        } else {
            self.write(Record::Aborted(tx), self.config.forces_no || self.config.presumption().acks_aborts);
            self.fx.note(Note::Decided { tx, decision: Decision::Abort });
            self.fx.send(COORDINATOR, Message::No(tx));
        }
    }

    #[track_caller]
    pub(super) fn write(&mut self, record: Record, forced: bool) {
        if forced { self.fx.force(record) } else { self.fx.write(record) }
    }

    /// Chooses a vote: yes, if the account is free and its balance is high enough. A yes locks the account until the
    /// transaction ends, because the reason for the yes must stay true. Any transfer that comes meanwhile gets a no,
    /// unless it can wait (`locks.rs`).
    pub(super) fn choose_vote(&self, delta: i64) -> Vote {
        // An audit can't read past a transfer's lock, because the other account can already show that transfer.
        if self.config.bugs.reads_past_locks && delta == 0 {
            return Vote::Yes;
        }
        let disk = self.disk();
        // A read lock only keeps out transfers. Audits have a delta of 0, and share their locks.
        let reader = self.state.readers.first().filter(|_| delta != 0);
        if self.config.bugs.counts_promises && delta != 0 && reader.is_none() {
            return self.vote_by_promises(delta);
        }
        // The timer runs for as long as the participant knows that it's in doubt.
        let has_forgotten = self.config.bugs.forgets_locks && self.fx.ticks_left(&Timer::Inquire).is_none();
        let lock_holder = disk.in_doubt.keys().next().filter(|_| !has_forgotten).or(reader);
        if let Some(&by) = lock_holder
            && !self.config.bugs.no_locks
        {
            return Vote::Locked { by };
        }
        if disk.balance() + delta < 0 { Vote::InsufficientFunds } else { Vote::Yes }
    }

    /// An audit reads the account and locks it against transfers. Otherwise, a transfer could commit between two reads,
    /// and the total would miss its money or count it twice.
    fn read(&mut self, tx: TxId) {
        self.fx.rule("audit");
        let vote = if self.disk().state_of(tx).is_some() { Vote::Late } else { self.choose_vote(0) };
        if vote != Vote::Yes {
            self.fx.note(Note::Voted { tx, vote });
            self.fx.send(COORDINATOR, Message::No(tx));
            return;
        }
        if !self.config.bugs.releases_read_locks {
            self.state.readers.insert(tx);
            self.start_inquire_timer();
        }
        let promised = self.disk().in_doubt.values().filter(|_| self.config.bugs.reads_promises);
        let balance = self.disk().balance() + promised.map(|prepared| prepared.delta).sum::<i64>();
        self.fx.send(COORDINATOR, Message::Balance { tx, balance });
    }

    /// An audit has read all accounts. What it read here only counts if we've held the lock until now. A crash loses
    /// the lock.
    fn release(&mut self, tx: TxId) {
        self.fx.rule("audit");
        let bugs = self.config.bugs;
        let held = self.state.readers.remove(&tx) || bugs.releases_read_locks || bugs.trusts_read_locks;
        self.fx.send(COORDINATOR, if held { Message::Yes(tx) } else { Message::No(tx) });
        self.stop_timer_if_unlocked();
    }

    fn start_inquire_timer(&mut self) {
        self.fx.set_timer(Timer::Inquire, self.config.inquire.clone());
    }

    /// All voted yes. The record is forced before the acknowledgement, because the coordinator may forget the
    /// transaction afterwards (R* §2.1).
    fn commit(&mut self, tx: TxId) {
        self.fx.rule("finish");
        match self.disk().state_of(tx) {
            Some(TransactionState::InDoubt(prepared)) => {
                // The balance isn't checked again, because the other participant may already have committed its half.
                if self.config.bugs.rechecks_at_commit {
                    self.commit_if_covered(tx, prepared.delta);
                } else {
                    self.carry_out(tx);
                }
            }
            // That's the presumed outcome of an audit that has left its lock behind.
            None if self.config.presumption().presumed == Decision::Commit => {
                self.state.readers.remove(&tx);
                self.stop_timer_if_unlocked();
            }
            // Our acknowledgement was lost. (Or our log has no record of the transaction, or a different outcome. That's
            // only possible after a lost disk or in a buggy variant, and all we can do is let the coordinator forget
            // it.)
            Some(TransactionState::Ended(_)) | None => {}
        }
        if self.config.presumption().acks_commits {
            self.fx.send(COORDINATOR, Message::Ack(tx));
        }
    }

    #[track_caller]
    pub(super) fn carry_out(&mut self, tx: TxId) {
        let is_forced = self.config.presumption().acks_commits && !self.config.bugs.acks_before_saving;
        self.write(Record::Committed(tx), is_forced);
        self.finished(tx, Decision::Commit);
    }

    /// The transaction was aborted, or is presumed to be. With presumed abort, nothing is forced (R* §3).
    pub(super) fn abort(&mut self, tx: TxId) {
        let bugs = self.config.bugs;
        match self.disk().state_of(tx) {
            Some(TransactionState::Ended(Decision::Abort)) => {}
            // A late answer to an old inquiry: we've committed in the meantime, and the coordinator had already
            // forgotten the transaction when the inquiry arrived.
            Some(TransactionState::Ended(Decision::Commit)) if !bugs.obeys_late_abort => {}
            None if bugs.forgets_early_abort && !self.state.readers.contains(&tx) => {}
            // Even if we were never asked to vote, we record the abort, so that we vote no if the question still comes.
            // With presumed commit, a yes would otherwise end in a commit, once the coordinator has forgotten the abort.
            _ => {
                self.write(Record::Aborted(tx), self.config.presumption().acks_aborts);
                self.finished(tx, Decision::Abort);
            }
        }
    }

    pub(super) fn finished(&mut self, tx: TxId, decision: Decision) {
        assert!(!self.disk().in_doubt.contains_key(&tx), "an outcome is logged before the lock is released");
        self.state.asked.remove(&tx);
        self.state.readers.remove(&tx);
        self.fx.note(Note::Decided { tx, decision });
        self.stop_timer_if_unlocked();
    }

    /// Whether the account is locked by an unfinished transaction.
    fn is_locked(&self) -> bool {
        !self.disk().in_doubt.is_empty() || !self.state.readers.is_empty()
    }

    fn stop_timer_if_unlocked(&mut self) {
        if !self.is_locked() {
            self.fx.cancel_timer(Timer::Inquire);
        }
    }

    /// Asks for the outcome of every transaction that's in doubt. The participant can't decide on its own, because the
    /// other one may have been told either outcome. It asks the coordinator (R* §2.2), and also the other participant
    /// (the cooperative termination protocol, BHG §7.4).
    fn ask_for_outcomes(&mut self) {
        let bugs = self.config.bugs;
        if let Some(guess) = self.config.cases.silence {
            self.guess_outcomes(guess);
        }
        if bugs.never_asks && !self.disk().in_doubt.is_empty() {
            return;
        }
        let in_doubt: Vec<_> = self.disk().in_doubt.iter().map(|(tx, prepared)| (*tx, prepared.peer)).collect();
        for (tx, peer) in in_doubt {
            self.fx.note(Note::Asks { tx });
            self.state.asked.entry(tx).or_default();
            self.fx.send(COORDINATOR, Message::Inquiry(tx));
            if self.config.cooperative || self.config.three_phases {
                self.fx.send(peer, Message::Inquiry(tx));
            }
        }
        // An aborted audit may have left its lock behind.
        for tx in &self.state.readers {
            self.fx.send(COORDINATOR, Message::Inquiry(*tx));
        }
        if self.is_locked() {
            self.start_inquire_timer();
        }
    }

    /// Answers the other participant. If we know the outcome, we tell it. If we haven't voted, we can still abort, and
    /// do. If we're in doubt too, we can't help (BHG §7.4).
    fn inquiry(&mut self, from: NodeId, tx: TxId) {
        self.fx.rule("help");
        let state = self.disk().state_of(tx);
        let by_the_book = match state {
            Some(TransactionState::Ended(decision)) => Some(decision),
            Some(TransactionState::InDoubt(_)) if self.config.three_phases => return self.report_phase(from, tx),
            Some(TransactionState::InDoubt(_)) => None,
            None => Some(Decision::Abort),
        };
        let verdict = self.config.cases.help(state).unwrap_or(by_the_book);
        if state.is_none() && verdict == Some(Decision::Abort) {
            // This has to be forced. The question for our vote may still be on its way, and has to find this record.
            self.write(Record::Aborted(tx), !self.config.bugs.helps_without_saving);
            self.fx.note(Note::Decided { tx, decision: Decision::Abort });
        }
        self.fx.send(from, verdict.map_or(Message::Uncertain(tx), |decision| Message::decided(tx, decision)));
    }

    /// The other participant is in doubt too. We keep waiting although both votes are yes, because the coordinator may
    /// have timed out and aborted.
    fn uncertain(&mut self, from: NodeId, tx: TxId) {
        self.fx.rule("ask");
        // The answer no longer matters if we've learned the outcome since we asked.
        if let Some(uncertain) = self.state.asked.get_mut(&tx) {
            uncertain.insert(from);
            if self.config.bugs.commits_if_both_voted {
                self.carry_out(tx);
            } else if self.config.three_phases {
                self.peer_is_uncertain(from, tx);
            }
        }
    }
}
