//! A request's way from its client through the servers and back.

use std::sync::Arc;

use quorum_common::{
    log::Index,
    machine::{Answer, Command},
};
use quorum_kernel::{NodeId, text};

use super::{Entry, Handler, Message, Replication, Timer, View, Write, config::RESEND, server::Server};

impl Handler<'_, '_, Server> {
    pub(super) fn on_request(&mut self, call: Entry) {
        self.fx.rule("request");
        let (view, client) = (self.disk().view.clone(), call.client);
        let server = view.server_for(self.config, &call.command);
        if server != self.id {
            self.fx.note(text!("primary-backup-redirects", client, server));
            return self.fx.send(client, Message::Reject { view });
        }
        if self.state.restarted || !self.disk().has_data(self.id) {
            return self.fx.note(text!("primary-backup-not-ready", client));
        }
        let reads_locally = self.config.replication != Replication::Synchronous || self.config.bugs.reads_locally;
        match &call.command {
            Command::Get { key } if reads_locally => {
                self.fx.rule("read");
                self.fx.note(text!("primary-backup-reads-locally", client));
                self.reply(&call, Answer::Value(self.disk().store.machine().get(key).cloned()));
            }
            _ if self.disk().store.answer(&call).is_some() => self.on_repeated_request(&call),
            // The client has sent a later request, so it no longer waits for this one.
            _ if self.disk().store.latest().any(|(other, serial)| other == client && serial > call.serial) => {
                self.fx.note(text!("primary-backup-old-serial", client));
            }
            _ => self.append(&call),
        }
    }

    /// The primary "imposes a sequencing on client requests" and distributes them to the backups (§4).
    fn append(&mut self, call: &Entry) {
        assert!(self.disk().view.is_primary(self.id), "only the primary orders requests");
        assert!(self.disk().has_data(self.id), "a primary needs its copy of the log");
        if call.command.is_read() {
            self.fx.rule("read");
        }
        let (keep, client) = (self.disk().log.last_index(), call.client);
        self.fx.force(Write::Log { keep, entries: call.clone().into() });
        let id = match self.config.replication {
            _ if self.disk().view.servers.len() == 1 => "primary-backup-stores-alone",
            Replication::Synchronous if call.command.is_read() => "primary-backup-checks-read",
            Replication::Synchronous => "primary-backup-stores-and-waits",
            Replication::Asynchronous => "primary-backup-stores-and-answers",
            Replication::Chain => "primary-backup-passes-on",
        };
        self.fx.note(text!(id, client, request = call.command.to_string()));
        match self.config.replication {
            Replication::Synchronous => drop(self.state.waiting.insert(client, keep + 1)),
            Replication::Asynchronous => {
                self.fx.rule("answer");
                self.answer(keep + 1);
            }
            Replication::Chain => {}
        }
        self.replicate();
        self.advance();
    }

    /// Answers a request that's already in the log, without executing it again.
    fn on_repeated_request(&mut self, call: &Entry) {
        self.fx.rule("repeat");
        let Some(position) = self.disk().position_of(call) else {
            // Another request had this serial number, so the client has lost its disk.
            return self.fx.note(text!("primary-backup-old-serial", client = call.client));
        };
        let at_once = self.config.replication == Replication::Asynchronous || self.config.bugs.answers_retries_early;
        if position <= self.state.stable || at_once {
            self.fx.note(text!("primary-backup-repeats-answer", client = call.client));
            self.answer(position);
        } else {
            self.fx.note(text!("primary-backup-still-waits", client = call.client));
            self.state.waiting.insert(call.client, position);
        }
    }

    /// Whether a receiver still has to acknowledge something in this view.
    fn is_behind(&self, receiver: NodeId) -> bool {
        self.state.acked.get(&receiver).is_none_or(|acked| *acked < self.disk().log.last_index())
    }

    /// Sends each receiver the entries that it may lack.
    pub(super) fn replicate(&mut self) {
        let (view, stable) = (self.disk().view.clone(), self.state.stable);
        for receiver in view.receivers(self.config, self.id) {
            if self.disk().has_data(self.id) && self.is_behind(*receiver) {
                self.fx.rule("replicate");
                let (view, log) = (view.clone(), &self.disk().log);
                let message = if self.state.needs_transfer.contains(receiver) {
                    Message::Transfer { view, stable, log: log.clone() }
                } else {
                    Message::Update { view, stable, entries: log.after(stable).cloned().collect() }
                };
                self.fx.send(*receiver, message);
            }
        }
        if self.awaits_acks() {
            self.fx.set_timer(Timer::Resend, RESEND);
        } else {
            self.fx.cancel_timer(Timer::Resend);
        }
    }

    fn awaits_acks(&self) -> bool {
        let receivers = self.disk().view.receivers(self.config, self.id);
        self.disk().has_data(self.id) && receivers.iter().any(|receiver| self.is_behind(*receiver))
    }

    /// Handles an update or a transfer. `entries` is the sender's whole log after position `after`.
    pub(super) fn on_entries(&mut self, from: NodeId, view: Arc<View>, stable: Index, after: Index, entries: &[Entry]) {
        self.learn(&view);
        let own = self.disk().view.clone();
        if view < own && !self.config.bugs.accepts_old_views {
            self.fx.rule("reject");
            self.fx.note(text!("primary-backup-rejects-old-view", server = from, old = view.number));
            return self.fx.send(from, Message::Reject { view: own });
        }
        self.fx.rule("copy");
        let had_data = self.disk().has_data(self.id);
        if after > if had_data { self.disk().log.last_index() } else { 0 } {
            // The entries in between are missing, for example because the disk was lost.
            return self.fx.send(from, Message::Reject { view: own });
        }
        let grew = self.store(after, entries);
        let last = self.disk().log.last_index();
        self.state.stable = self.state.stable.max(stable).min(last);
        if !had_data {
            self.fx.note(text!("primary-backup-gets-copy", server = from));
            self.send_heartbeat();
        } else if let Some(call) = entries.last().filter(|_| grew) {
            let id = match own.receivers(self.config, self.id) {
                _ if own.is_tail(self.config, self.id) => "primary-backup-reaches-tail",
                [] if call.command.is_read() => "primary-backup-confirms-read",
                [] => "primary-backup-copies",
                _ => "primary-backup-passes-on",
            };
            self.fx.note(text!(id, server = from, request = call.command.to_string()));
        }
        if self.config.is_chain() && (grew || !had_data) {
            self.replicate();
        }
        self.advance();
        // In a chain, acknowledgements start at the tail and travel back to the head (§3).
        if !self.config.is_chain() || self.state.stable == last {
            self.fx.rule("copy");
            let position = if self.config.is_chain() { last } else { after + entries.len() as Index };
            self.fx.send(from, Message::Ack { view, position });
        }
    }

    /// Writes the entries that the log lacks, and returns whether there were any. The first message in a view also
    /// removes entries that its sender doesn't have. Later ones can't, because they can arrive out of order.
    fn store(&mut self, after: Index, entries: &[Entry]) -> bool {
        assert!(after <= self.disk().log.last_index(), "a log has no gaps");
        let (log, synced) = (&self.disk().log, self.disk().synced);
        let known = log.after(after).zip(entries).take_while(|(own, other)| synced || own == other).count();
        let (keep, new) = (after + known as Index, &entries[known..]);
        if !synced || !new.is_empty() {
            let lost = log.after(keep).find(|call| !call.command.is_read() && !new.contains(call));
            let note = lost.map(|call| text!("primary-backup-discards", request = call.command.to_string()));
            self.fx.force(Write::Log { keep, entries: new.iter().cloned().collect() });
            note.into_iter().for_each(|note| self.fx.note(note));
        }
        !new.is_empty()
    }

    pub(super) fn on_ack(&mut self, from: NodeId, position: Index) {
        self.fx.rule("answer");
        self.state.needs_transfer.remove(&from);
        let acked = self.state.acked.entry(from).or_default();
        *acked = position.max(*acked);
        self.advance();
        if !self.awaits_acks() {
            self.fx.cancel_timer(Timer::Resend);
        }
        let view = self.disk().view.clone();
        if let Some(sender) = view.sender(self.config, self.id) {
            self.fx.send(sender, Message::Ack { view, position: self.state.stable });
        }
    }

    /// Advances `stable`, and answers the clients that were waiting for that. The primary "awaits acknowledgements from
    /// all non-faulty backups" (§4). The tail of a chain doesn't have to wait, because all other servers come before
    /// it.
    pub(super) fn advance(&mut self) {
        let (view, last) = (self.disk().view.clone(), self.disk().log.last_index());
        assert!(self.state.stable <= last, "only entries in the log are stable");
        if !self.disk().has_data(self.id) || !(self.config.is_chain() || view.is_primary(self.id)) {
            return;
        }
        let receivers = view.receivers(self.config, self.id);
        let acked = receivers.iter().map(|receiver| self.state.acked.get(receiver).copied().unwrap_or(0));
        let acked = if self.config.bugs.waits_for_one_backup { acked.max() } else { acked.min() };
        let (before, stable) = (self.state.stable, acked.unwrap_or(last).min(last));
        self.state.stable = stable.max(before);
        if stable > before {
            self.fx.rule("answer");
        }
        if view.is_tail(self.config, self.id) {
            self.state.waiting.clear();
            (before + 1..=stable).for_each(|position| self.answer(position));
        }
        while let Some((&client, &position)) = self.state.waiting.iter().find(|(_, position)| **position <= stable) {
            self.fx.rule("answer");
            self.state.waiting.remove(&client);
            if !receivers.is_empty() {
                self.fx.note(text!("primary-backup-confirmed", client));
            }
            self.answer(position);
        }
    }

    /// Answers all waiting clients, whether the backups have their requests or not.
    pub(super) fn answer_all(&mut self) {
        while let Some((_, position)) = self.state.waiting.pop_first() {
            self.fx.rule("answer");
            self.answer(position);
        }
    }

    /// Answers the request at this position, unless its client has sent a later one.
    fn answer(&mut self, position: Index) {
        let Some(call) = self.disk().log.get(position).cloned() else { return };
        if let Some(answer) = self.disk().store.answer(&call).cloned() {
            self.reply(&call, answer);
        }
    }

    fn reply(&mut self, call: &Entry, answer: Answer) {
        self.fx.send(call.client, Message::Reply { serial: call.serial, answer, view: self.disk().view.clone() });
    }
}
