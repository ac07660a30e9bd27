//! A server that stores data: its heartbeats, and how it moves from view to view.

use std::{
    collections::{BTreeMap, BTreeSet},
    iter,
    sync::Arc,
};

use quorum_common::log::Index;
use quorum_kernel::{Input, NodeId, text};
use serde::Serialize;

use super::{
    Handler, Message, PrimaryBackup, Timer, View, Write,
    config::{HEARTBEAT, SILENCE},
};

/// A server's memory.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Server {
    /// All servers with data have the log up to here. The entries after it are the paper's *Sent* list (§3).
    pub(super) stable: Index,
    /// The position that each receiver has acknowledged in this view.
    pub(super) acked: BTreeMap<NodeId, Index>,
    /// The receivers that need the whole log.
    pub(super) needs_transfer: BTreeSet<NodeId>,
    /// The clients that get an answer once the log is stable up to their request.
    pub(super) waiting: BTreeMap<NodeId, Index>,
    /// Whether it has restarted, and the service hasn't told it the current view yet.
    pub(super) restarted: bool,
    /// Without a view service: the servers whose heartbeats have stopped.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    silent: BTreeSet<NodeId>,
}

impl Handler<'_, '_, Server> {
    pub(super) fn boot(&mut self) {
        self.fx.rule("restart");
        if self.disk().view.number == 0 {
            let view = View::first(self.config);
            self.state.acked = view.receivers(self.config, self.id).iter().map(|server| (*server, 0)).collect();
            self.fx.force(Write::View(view));
            self.fx.set_timer(Timer::Heartbeat, HEARTBEAT);
        } else {
            self.state.restarted = self.config.has_service;
            if self.disk().view.is_tail(self.config, self.id) && self.disk().has_data(self.id) {
                self.state.stable = self.disk().log.last_index();
            }
            self.send_heartbeat();
            self.start_replicating();
        }
        if !self.config.has_service {
            self.peers().for_each(|peer| self.fx.set_timer(Timer::Silence(peer), SILENCE));
        }
    }

    pub(super) fn step(&mut self, input: Input<PrimaryBackup>) {
        match input {
            Input::Message { from, message } => self.receive(from, message),
            Input::Timer(Timer::Heartbeat) => self.send_heartbeat(),
            Input::Timer(Timer::Resend) => {
                self.fx.rule("replicate");
                self.fx.note(text!("primary-backup-resends"));
                self.replicate();
                if self.config.bugs.gives_up_waiting {
                    self.answer_all();
                }
            }
            Input::Timer(Timer::Silence(server)) => {
                self.fx.rule("alone");
                self.state.silent.insert(server);
                self.fx.note(text!("primary-backup-suspects", server));
                self.change_view_alone(None);
            }
            _ => unreachable!("a server only gets messages and its own timers"),
        }
    }

    fn receive(&mut self, from: NodeId, message: Message) {
        match message {
            Message::Request(call) => self.on_request(call),
            Message::Update { view, stable, entries } => self.on_entries(from, view, stable, stable, &entries),
            Message::Transfer { view, stable, log } => {
                self.on_entries(from, view, stable, 0, &log.iter().cloned().collect::<Vec<_>>());
            }
            Message::Ack { view, position } if view == self.disk().view => self.on_ack(from, position),
            Message::Reject { view } if view == self.disk().view => {
                self.fx.rule("replicate");
                self.state.needs_transfer.insert(from);
            }
            Message::Reject { view } => self.learn(&view),
            Message::View { view, after_restart } => {
                self.fx.rule("enter-view");
                self.state.restarted &= !after_restart;
                self.learn(&view);
            }
            Message::Heartbeat { view, .. } => {
                self.fx.rule("alone");
                self.fx.set_timer(Timer::Silence(from), SILENCE);
                self.state.silent.remove(&from);
                self.learn(&view);
                self.change_view_alone(Some(from));
            }
            Message::Ack { .. } | Message::Reply { .. } => {}
        }
    }

    pub(super) fn send_heartbeat(&mut self) {
        self.fx.rule("heartbeat");
        let (view, has_data) = (self.disk().view.clone(), self.disk().has_data(self.id));
        let heartbeat = Message::Heartbeat { view, has_data, restarted: self.state.restarted };
        match self.config.service() {
            Some(service) => self.fx.send(service, heartbeat),
            None => self.peers().for_each(|peer| self.fx.send(peer, heartbeat.clone())),
        }
        self.fx.set_timer(Timer::Heartbeat, HEARTBEAT);
    }

    /// Moves to a view if it's newer than the server's own.
    pub(super) fn learn(&mut self, view: &Arc<View>) {
        if *view <= self.disk().view {
            return;
        }
        self.fx.rule("enter-view");
        let id = match (view.is_primary(self.id), view.is_tail(self.config, self.id)) {
            _ if !view.servers.contains(&self.id) => "primary-backup-is-out",
            _ if view.joining.contains(&self.id) => "primary-backup-is-joining",
            (true, true) => "primary-backup-is-whole-chain",
            (true, false) if self.config.is_chain() => "primary-backup-is-head",
            (true, false) => "primary-backup-is-primary",
            (false, true) => "primary-backup-is-tail",
            (false, false) if self.config.is_chain() => "primary-backup-is-middle",
            (false, false) => "primary-backup-is-backup",
        };
        self.fx.note(text!(id, number = view.number));
        self.enter(view.clone());
    }

    fn enter(&mut self, view: Arc<View>) {
        assert!(view.number >= self.disk().view.number, "view numbers never decrease");
        // The view has to be on disk first. After a restart, the server must still reject updates from older views.
        self.fx.force(Write::View(view.clone()));
        self.state.acked.clear();
        if !view.is_primary(self.id) {
            self.state.waiting.clear();
        }
        if !self.disk().has_data(self.id) {
            self.state.stable = 0;
        } else if self.config.bugs.skips_resending && !view.is_tail(self.config, self.id) {
            let last = self.disk().log.last_index();
            let receivers = view.receivers(self.config, self.id).iter().filter(|id| !view.joining.contains(id));
            self.state.acked.extend(receivers.map(|receiver| (*receiver, last)));
        }
        self.start_replicating();
    }

    /// Brings the receivers up to date. This is how a chain is repaired: a server sends its new successor the requests
    /// that may not have reached it (§3).
    fn start_replicating(&mut self) {
        self.state.needs_transfer = self.disk().view.joining.iter().copied().collect();
        self.replicate();
        self.advance();
    }

    /// Without a view service: if all servers ahead of this one are silent, it makes itself the primary of the servers
    /// that it hears from. Nothing keeps another server from doing the same.
    fn change_view_alone(&mut self, heard: Option<NodeId>) {
        let (old, silent) = (self.disk().view.clone(), &self.state.silent);
        if !old.servers.iter().take_while(|server| **server != self.id).all(|server| silent.contains(server)) {
            return;
        }
        let newcomer = heard.filter(|server| !old.servers.contains(server));
        let others = old.servers.iter().copied().filter(|server| *server != self.id && !silent.contains(server));
        // The server can't know what the others have done in the meantime, so they all get its whole log.
        let joining: Vec<_> = others.chain(newcomer).collect();
        let servers: Vec<_> = iter::once(self.id).chain(joining.iter().copied()).collect();
        if servers != old.servers {
            self.fx.rule("alone");
            let number = old.number + 1;
            self.fx.note(match newcomer {
                _ if !old.is_primary(self.id) => text!("primary-backup-takes-over", number),
                Some(server) => text!("primary-backup-adds", number, server),
                None => text!("primary-backup-drops", number),
            });
            self.enter(Arc::new(View { number, servers, joining }));
        }
    }
}
