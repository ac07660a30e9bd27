//! The coordinator. It collects votes, decides, and makes sure that every participant learns of a commit.

use core::hash::{Hash, Hasher};
use std::collections::BTreeSet;

use quorum_common::{
    SmallMap,
    session::{Call, Serial},
};
use quorum_kernel::{Input, NodeId};
use serde::Serialize;

use super::{Decision, Message, Note, Outcome, Record, Request, Timer, TwoPhaseCommit, TxId, bank::Account};
use crate::Handler;

/// The coordinator's memory. Whatever must survive a crash is in the log.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Coordinator {
    /// How many transactions it has started since it booted, not counting retries.
    pub begun: u32,
    /// Transactions in their first phase: it's still collecting votes.
    pub collecting: SmallMap<TxId, Collecting>,
    /// Committed transactions, each with the participants that haven't acknowledged the commit.
    pub committing: SmallMap<TxId, BTreeSet<NodeId>>,
    /// Each client's newest finished request, and its answer. After a restart, only commits are known.
    pub answered: SmallMap<NodeId, (Serial, Outcome)>,
    /// Like `committing`, if aborts are acknowledged.
    #[serde(skip_serializing_if = "SmallMap::is_empty")]
    pub aborting: SmallMap<TxId, BTreeSet<NodeId>>,
}

/// An empty `aborting` doesn't count, so that runs with presumed abort keep their digests.
impl Hash for Coordinator {
    fn hash<H: Hasher>(&self, hasher: &mut H) {
        (self.begun, &self.collecting, &self.committing, &self.answered).hash(hasher);
        self.aborting.iter().for_each(|abort| abort.hash(hasher));
    }
}

/// A transaction in its first phase.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Collecting {
    pub call: Call<Request>,
    /// The participants that have voted yes. After a pre-commit, those that have confirmed it.
    pub yes: BTreeSet<NodeId>,
    /// In an audit: the balances read so far.
    pub read: SmallMap<NodeId, i64>,
    /// Whether it started, or made progress, after the vote timer was set. It then gets another round before it times
    /// out.
    #[serde(skip)]
    pub is_new: bool,
}

impl Collecting {
    fn new(call: Call<Request>, is_new: bool) -> Self {
        Self { call, yes: BTreeSet::new(), read: SmallMap::new(), is_new }
    }
}

impl Handler<'_, '_, TwoPhaseCommit, Coordinator> {
    /// Starts from the log. A commit without an end record is announced again, because a participant may not know about
    /// it (R* §2.2). A transaction without any record needs no work: if a participant asks about it, the answer is that
    /// it was aborted (§3).
    pub fn boot(&mut self) {
        self.fx.rule("restart");
        self.fx.force(Record::Boot);
        for (client, serial) in self.disk().commits().collect::<Vec<_>>() {
            self.remember(client, serial, Outcome::Committed);
        }
        if self.config.bugs.reuses_ids {
            self.state.begun = self.disk().newest_records().last().map_or(0, |(tx, _)| tx.number);
        }
        for record in Vec::from_iter(self.disk().newest_records().values().copied().cloned()) {
            match record {
                Record::Commit { tx, call } if !self.config.bugs.forgets_commits => {
                    self.fx.note(Note::Decided { tx, decision: Decision::Commit });
                    self.state.committing.insert(tx, call.command.participants().into());
                    if !self.config.presumption().acks_commits {
                        self.forget(tx);
                    }
                }
                Record::Collecting { tx, transfer } | Record::Abort { tx, transfer } => {
                    self.fx.note(Note::Decided { tx, decision: Decision::Abort });
                    self.state.aborting.insert(tx, transfer.participants().into());
                }
                Record::PreCommit { tx, call: Call { client, serial, command } } => {
                    let call = Call { client, serial, command: Request::Transfer(command) };
                    self.state.collecting.insert(tx, Collecting::new(call, false));
                    self.fx.set_timer(Timer::Votes, self.config.votes.clone());
                    self.commit_or_repeat(tx);
                }
                _ => {}
            }
        }
        self.resend_commits();
    }

    /// Handles one input.
    pub fn step(&mut self, input: Input<TwoPhaseCommit>) {
        match input {
            Input::Message { from, message } => self.message(from, message),
            Input::Timer(Timer::Votes) => self.votes_timed_out(),
            Input::Timer(Timer::Resend) => {
                self.fx.rule("forget");
                self.resend_commits();
            }
            Input::Timer(_) | Input::Request(_) => unreachable!("only for other nodes"),
            // A client lost its connection. It will ask again, and its transaction goes on.
            Input::Disconnected(_) => {}
        }
    }

    fn message(&mut self, from: NodeId, message: Message) {
        match message {
            Message::Request { serial, request } => self.request(from, serial, request),
            // A duplicate of a vote doesn't confirm the pre-commit.
            Message::Yes(tx) if self.is_pre_committed(tx) => {}
            Message::Yes(tx) | Message::PreCommitted(tx) => self.yes(from, tx),
            Message::No(tx) => self.abort(tx, Some(from)),
            Message::Ack(tx) => self.acknowledged(from, tx),
            Message::Inquiry(tx) => self.inquiry(from, tx),
            Message::Balance { tx, balance } => self.balance(from, tx, balance),
            _ => unreachable!("only for other nodes"),
        }
    }

    /// Handles a client's request. A repeated request gets the same answer as before. If there's no record of a commit
    /// and the request isn't in progress, all earlier attempts were aborted and can never commit (R* §3), so it's safe
    /// to try again.
    fn request(&mut self, client: NodeId, serial: Serial, request: Request) {
        self.fx.rule("request");
        let known = |account: Account| self.config.members.index(account.participant()).is_some();
        let possible = match request {
            Request::Transfer(transfer) => known(transfer.from) && known(transfer.to),
            Request::Audit => true,
            Request::Resolve(_) => unreachable!("only for participants"),
        };
        if !possible {
            self.fx.send(client, Message::Reply { serial, outcome: Outcome::NoAccount });
            return;
        }
        if let Some(outcome) = self.earlier_answer(client, serial) {
            self.fx.send(client, Message::Reply { serial, outcome });
            return;
        }
        let call = Call { client, serial, command: request };
        // A retry of a request in progress needs no work, because the client is answered once there's a decision.
        let is_in_progress = self.state.collecting.values().any(|collecting| collecting.call == call);
        if !is_in_progress {
            let tx = self.new_id();
            self.begin(tx, call);
        }
    }

    /// How a request has ended, if the coordinator remembers that.
    fn earlier_answer(&self, client: NodeId, serial: Serial) -> Option<Outcome> {
        let last_commit = || self.disk().commits().filter(|(other, _)| *other == client).last();
        if self.config.bugs.remembers_last_outcomes && last_commit() == Some((client, serial)) {
            return Some(Outcome::Committed);
        }
        self.state.answered.get(&client).filter(|(answered, _)| *answered == serial).map(|(_, outcome)| *outcome)
    }

    /// Remembers a request's answer, in case the client asks again. Clients only repeat their newest request. But if a
    /// client crashes and then asks for something else, its older request can finish later. The older answer must not
    /// replace the newer one, or the newer request could be carried out twice.
    fn remember(&mut self, client: NodeId, serial: Serial, outcome: Outcome) {
        let newest = self.state.answered.get(&client).map(|(answered, _)| *answered);
        let replaces = if self.config.bugs.remembers_last_outcomes {
            // That version looks up commits in its log.
            outcome != Outcome::Committed
        } else {
            newest <= Some(serial) || self.config.bugs.forgets_answer
        };
        if replaces {
            self.state.answered.insert(client, (serial, outcome));
        }
    }

    pub(super) fn new_id(&mut self) -> TxId {
        self.state.begun += 1;
        // The ID includes the boot count, because a participant would mistake a reused ID for the old transaction.
        let boot = if self.config.bugs.reuses_ids { 1 } else { self.disk().boots };
        let tx = TxId { boot, number: self.state.begun, retry: 0 };
        assert!(self.state.committing.last().is_none_or(|(last, _)| *last < tx), "transaction IDs increase");
        tx
    }

    /// Phase one: asks all participants at once (R* §2.1). With presumed abort, nothing is logged, because a
    /// missing record already means “aborted”.
    fn begin(&mut self, tx: TxId, call: Call<Request>) {
        // All transactions share one vote timer. If it's already running, this transaction gets another round.
        let is_new = !self.state.collecting.is_empty();
        if !is_new && !self.config.bugs.never_times_out {
            self.fx.set_timer(Timer::Votes, self.config.votes.clone());
        }
        let Call { client, serial, command } = call;
        self.state.collecting.insert(tx, Collecting::new(call, is_new));
        let Request::Transfer(transfer) = command else {
            self.fx.rule("audit");
            self.fx.note(Note::Audits { tx, client });
            self.audit(tx);
            return;
        };
        self.fx.rule("prepare");
        self.fx.note(Note::Began { tx, call: Call { client, serial, command: transfer } });
        if self.config.presumption().logs_start {
            self.fx.force(Record::Collecting { tx, transfer });
        }
        let [payer, payee] = transfer.legs();
        for ((node, delta), (peer, _)) in [(payer, payee), (payee, payer)] {
            self.fx.send(node, Message::Prepare { tx, delta, peer });
        }
    }

    /// Continues an audit. It reads the accounts one after the other, and locks each. No lock is released before the
    /// last one is taken (two-phase locking). So at one moment all of them are locked, and the audit's total is correct
    /// for that moment.
    fn audit(&mut self, tx: TxId) {
        self.fx.rule("audit");
        // An audit that has ended has nothing left to read.
        let Some(audit) = self.state.collecting.get(&tx) else { return };
        let participants = audit.call.command.participants(self.config.members);
        match participants.iter().find(|node| !audit.read.contains_key(node)) {
            Some(_) if self.config.bugs.reads_at_once && !audit.read.is_empty() => {}
            Some(_) if self.config.bugs.reads_at_once => self.send_all(participants, &Message::Read(tx)),
            Some(next) => self.fx.send(*next, Message::Read(tx)),
            None => self.send_all(participants, &Message::Release(tx)),
        }
    }

    fn balance(&mut self, from: NodeId, tx: TxId, balance: i64) {
        self.fx.rule("audit");
        // This balance is too late if the audit has ended. A participant that still has its lock will ask about it.
        let Some(audit) = self.state.collecting.get_mut(&tx) else { return };
        audit.read.insert(from, balance);
        // The audit is making progress, so it gets another round before it times out.
        audit.is_new = true;
        self.audit(tx);
    }

    /// Counts a yes vote, and commits once all participants have voted yes. A participant that hasn't voted yes can
    /// still abort, and then only half of the transfer would happen.
    fn yes(&mut self, from: NodeId, tx: TxId) {
        // A vote can't change a decision. If the voter misses that decision, it will ask for it.
        let Some(collecting) = self.state.collecting.get_mut(&tx) else { return };
        self.fx.rule("commit");
        collecting.yes.insert(from);
        let participants = collecting.call.command.participants(self.config.members);
        if participants.iter().all(|node| collecting.yes.contains(node)) || self.config.bugs.one_yes_commits {
            if self.config.three_phases && !self.is_pre_committed(tx) { self.pre_commit(tx) } else { self.commit(tx) }
        }
    }

    /// Phase two, if all voted yes: forces the commit record, and then tells all participants (R* §2.1). The record is
    /// the commit. If a message left first, a crash could erase the decision after one participant has committed, and
    /// the other would be told to abort.
    pub(super) fn commit(&mut self, tx: TxId) {
        // A transaction is only decided once.
        let Some(collecting) = self.stop_collecting(tx) else { return };
        let Call { client, serial, command } = collecting.call;
        // An audit changes nothing, so there's nothing to record and no decision to announce (R* §3).
        let Request::Transfer(transfer) = command else {
            self.fx.rule("audit");
            self.answer(client, serial, Outcome::Total(collecting.read.values().sum()));
            return;
        };
        let record = Record::Commit { tx, call: Call { client, serial, command: transfer } };
        if self.config.bugs.commit_before_record {
            self.send_all(transfer.participants(), &Message::Commit(tx));
            self.fx.force(record);
        } else {
            self.fx.force(record);
            self.send_all(transfer.participants(), &Message::Commit(tx));
        }
        self.fx.note(Note::Decided { tx, decision: Decision::Commit });
        self.answer(client, serial, Outcome::Committed);
        self.state.committing.insert(tx, transfer.participants().into());
        if self.config.bugs.forgets_early || !self.config.presumption().acks_commits {
            self.forget(tx);
        } else {
            self.fx.set_timer(Timer::Resend, self.config.resend.clone());
        }
    }

    #[track_caller]
    pub(super) fn send_all(&mut self, participants: impl IntoIterator<Item = NodeId>, message: &Message) {
        for node in participants {
            self.fx.send(node, message.clone());
        }
    }

    /// Phase two, if a participant voted no or didn't answer in time. With presumed abort, the coordinator forces no
    /// record, waits for no acknowledgement, and forgets the transaction (R* §3). The participant that voted no already
    /// knows.
    fn abort(&mut self, tx: TxId, refused_by: Option<NodeId>) {
        // A transaction is only decided once, so a second no, or a no after the timeout, changes nothing.
        let Some(Collecting { call, .. }) = self.stop_collecting(tx) else { return };
        assert!(!self.state.committing.contains_key(&tx), "a committed transaction is never aborted");
        self.fx.rule("abort");
        let mut participants = call.command.participants(self.config.members);
        participants.retain(|node| Some(*node) != refused_by);
        let presumption = self.config.presumption();
        match call.command {
            Request::Transfer(transfer) if presumption.acks_aborts => {
                let record = Record::Abort { tx, transfer };
                if presumption.logs_start {
                    self.fx.write(record)
                } else {
                    self.fx.force(record)
                }
                self.state.aborting.insert(tx, participants.iter().copied().collect());
                self.fx.set_timer(Timer::Resend, self.config.resend.clone());
            }
            _ => self.fx.write(Record::Aborted(tx)),
        }
        self.fx.note(Note::Decided { tx, decision: Decision::Abort });
        self.send_all(participants, &Message::Abort(tx));
        if refused_by.is_some() && self.can_retry(tx, &call) {
            let retry = self.retry_id(tx);
            self.begin(retry, call);
        } else {
            self.answer(call.client, call.serial, Outcome::Aborted);
        }
    }

    fn answer(&mut self, client: NodeId, serial: Serial, outcome: Outcome) {
        self.remember(client, serial, outcome);
        self.fx.send(client, Message::Reply { serial, outcome });
    }

    fn stop_collecting(&mut self, tx: TxId) -> Option<Collecting> {
        let collecting = self.state.collecting.remove(&tx)?;
        if self.state.collecting.is_empty() {
            self.fx.cancel_timer(Timer::Votes);
        }
        Some(collecting)
    }

    /// Votes didn't arrive in time. A coordinator that hasn't decided can abort on its own (BHG §7.4, timeout actions).
    /// Silence can't count as a yes, because the missing vote can be a no.
    fn votes_timed_out(&mut self) {
        self.fx.rule("abort");
        let overdue = self.state.collecting.iter().filter(|(_, collecting)| !collecting.is_new);
        let overdue: Vec<TxId> = overdue.map(|(tx, _)| *tx).collect();
        for tx in overdue {
            // After a pre-commit, it's too late to abort, because the participants may have committed on their own.
            if self.is_pre_committed(tx) && !self.config.bugs.aborts_after_pre_commit {
                self.commit_or_repeat(tx);
            } else if self.config.bugs.silence_is_yes {
                self.commit(tx);
            } else {
                self.abort(tx, None);
            }
        }
        for collecting in self.state.collecting.values_mut() {
            collecting.is_new = false;
        }
        if !self.state.collecting.is_empty() {
            self.fx.set_timer(Timer::Votes, self.config.votes.clone());
        }
    }

    /// Counts an acknowledgement. Once all participants have acknowledged, none of them will ask again, so the
    /// coordinator writes an end record and forgets the transaction (R* §2.1). If it forgot earlier, a participant in
    /// doubt would get the presumed outcome, which can be the wrong one.
    fn acknowledged(&mut self, from: NodeId, tx: TxId) {
        // A resent commit is acknowledged again, possibly after we've forgotten the transaction.
        let Some(missing) = self.state.committing.get_mut(&tx).or(self.state.aborting.get_mut(&tx)) else { return };
        self.fx.rule("forget");
        missing.remove(&from);
        if missing.is_empty() {
            self.forget(tx);
            if self.state.committing.is_empty() && self.state.aborting.is_empty() {
                self.fx.cancel_timer(Timer::Resend);
            }
        }
    }

    fn forget(&mut self, tx: TxId) {
        self.fx.rule("forget");
        let is_abort = self.state.aborting.remove(&tx).is_some();
        assert!(is_abort || self.disk().committing.contains_key(&tx), "an end record comes after a decision");
        self.state.committing.remove(&tx);
        self.fx.write(Record::End(tx));
        self.fx.note(Note::Forgot { tx });
    }

    /// Announces commits again to every participant that hasn't acknowledged them, and aborts too if it keeps those.
    fn resend_commits(&mut self) {
        for (open, decision) in [(&self.state.committing, Decision::Commit), (&self.state.aborting, Decision::Abort)] {
            for (tx, missing) in open.iter() {
                missing.iter().for_each(|node| self.fx.send(*node, Message::decided(*tx, decision)));
            }
        }
        if !self.state.committing.is_empty() || !self.state.aborting.is_empty() {
            self.fx.set_timer(Timer::Resend, self.config.resend.clone());
        }
    }

    /// Answers a participant in doubt. If the coordinator knows nothing about a transaction, it presumes the outcome
    /// (R* §3). That's safe, because it remembers the other outcome for as long as a participant can be in doubt.
    fn inquiry(&mut self, from: NodeId, tx: TxId) {
        let cases = self.config.cases;
        // An open transaction has no presumed outcome, because the missing votes can still decide it either way.
        if self.state.collecting.contains_key(&tx) && !self.config.bugs.answers_before_deciding {
            return match cases.collecting.flatten() {
                // There's no decision yet. The participant will be told, or its next inquiry will be answered.
                None => {}
                Some(Decision::Commit) => self.commit(tx),
                Some(Decision::Abort) => self.abort(tx, None),
            };
        }
        let verdict = if self.state.committing.contains_key(&tx) {
            self.fx.rule("forget");
            cases.recorded.unwrap_or(Some(Decision::Commit))
        } else if self.state.aborting.contains_key(&tx) {
            self.fx.rule("forget");
            Some(Decision::Abort)
        } else {
            self.fx.rule("presume");
            cases.unknown.unwrap_or(Some(self.config.presumption().presumed))
        };
        if let Some(decision) = verdict {
            self.fx.send(from, Message::decided(tx, decision));
        }
    }
}
