//! What ZooKeeper's client library does: it keeps a session alive, moves it between servers, and remembers its watches (§4.4).

use std::mem;

use quorum_common::{coordination::SessionId, log::Index};
use quorum_kernel::{After, text};

use super::{Client, Link};
use crate::{
    Handler,
    zookeeper::{
        ZooKeeper,
        api::{Event, Failure, Op, Outcome},
        message::{ConnectionId, Message, Note, Timer},
    },
};

/// How long a client waits before it tries the next server.
const BACKOFF: After = 20..=60;

impl Handler<'_, '_, ZooKeeper, Client> {
    /// Sets a timer for some thirds of the session timeout.
    fn wait_thirds(&mut self, timer: Timer, thirds: u32) {
        let ticks = self.config.ttl * thirds / 3;
        if self.config.cases.heartbeats {
            self.fx.set_timer(timer, ticks..=ticks);
        }
    }

    /// Makes the current step's call, as soon as there's a connection.
    pub(super) fn call(&mut self) {
        match self.state.link {
            Link::Unused if self.state.step.is_some() => self.connect(),
            Link::Connected if !self.state.is_calling => {
                let Some(op) = self.state.op(self.config) else { return };
                self.fx.rule(self.state.rule());
                (self.state.calls, self.state.is_calling) = (self.state.calls + 1, true);
                self.fx.send(self.state.server, Message::Call { number: self.state.calls, op });
            }
            _ => {}
        }
    }

    /// Continues the session. Until there is one, each attempt has a new ID, so that no session is opened twice.
    pub(super) fn connect(&mut self) {
        self.fx.rule(if self.state.link == Link::Unused { "client" } else { "reconnect" });
        let connection = match &mut self.state.connection {
            Some(connection) => {
                connection.attempt += 1;
                *connection
            }
            None => ConnectionId { session: SessionId::next(self.id, self.fx), attempt: 0 },
        };
        self.state.link = Link::Connecting(connection);
        let (seen, watches) = (self.state.seen, self.state.watches.clone());
        self.fx.send(self.state.server, Message::Connect { connection, seen, watches });
        self.wait_thirds(Timer::Silence, 2);
    }

    /// §4.4: a client pings after a third of the timeout, and changes servers after two thirds without a message.
    pub(super) fn heartbeat(&mut self) {
        self.fx.rule("client");
        self.fx.send(self.state.server, Message::Heartbeat);
        self.wait_thirds(Timer::Heartbeat, 1);
    }

    pub(super) fn hear_server(&mut self, message: Message) {
        match (self.state.link, message) {
            (Link::Connecting(ours), Message::Connected { connection, missed }) if connection == ours => {
                self.fx.rule("client");
                (self.state.link, self.state.connection) = (Link::Connected, Some(connection));
                let (server, session) = (self.state.server, connection.session);
                self.fx.note(Note::Text(text!("zookeeper-connects", server, session)));
                self.wait_thirds(Timer::Heartbeat, 1);
                missed.into_iter().for_each(|event| self.event(event));
            }
            (Link::Connecting(ours), Message::Expired(connection)) if connection == ours => {
                self.fx.rule("reconnect");
                self.end_session(connection.session);
                self.finish(Failure::SessionExpired.into());
            }
            (Link::Connected, Message::Alive { position }) => {
                self.fx.rule("client");
                self.state.seen = self.state.seen.max(position);
            }
            (Link::Connected, Message::Event(event)) => self.event(event),
            (Link::Connected, Message::Answer { outcome, position }) => self.answer(outcome, position),
            _ => return,
        }
        if self.state.link == Link::Connected {
            self.wait_thirds(Timer::Silence, 2);
        }
    }

    fn event(&mut self, event: Event) {
        self.fx.rule("watch");
        self.state.watches.retain(|watch| !watch.is_fired_by(&event));
        self.state.events += 1;
        self.fx.note(Note::Notified(event.clone()));
        self.wake(&event.path);
    }

    fn answer(&mut self, outcome: Outcome, position: Index) {
        self.fx.rule(self.state.rule());
        assert!(mem::take(&mut self.state.is_calling), "a server answers each call once");
        let (Some(op), Some(connection)) = (self.state.op(self.config), self.state.connection) else {
            unreachable!("a client keeps its step and its session until its call is answered")
        };
        self.state.seen = self.state.seen.max(position);
        self.state.watches.extend(op.watch(&outcome));
        self.fx.note(Note::Answered { op: op.clone(), outcome: outcome.clone(), position });
        if op == Op::Close || outcome == Failure::SessionExpired.into() {
            self.end_session(connection.session);
            self.finish(outcome);
        } else {
            self.continue_with(op, outcome);
        }
    }

    /// The session can still be open, so the client tries to continue it on the next server.
    pub(super) fn lose_connection(&mut self) {
        self.fx.rule("reconnect");
        self.fx.note(Note::Text(text!("zookeeper-disconnects", server = self.state.server)));
        self.unlink(Link::Backoff);
        if !self.config.bugs.keeps_server {
            self.state.server = self.config.server_after(self.state.server.number());
        }
        self.fx.set_timer(Timer::Reconnect, if self.config.has_few_ticks() { 0..=0 } else { BACKOFF });
        if mem::take(&mut self.state.is_calling) {
            self.lose_answer();
        }
    }

    /// Forgets a session that has ended, and everything that belonged to it.
    fn end_session(&mut self, session: SessionId) {
        self.fx.note(Note::Ended { session });
        self.unlink(Link::Unused);
        (self.state.connection, self.state.calls) = (None, 0);
        self.state.watches.clear();
        self.state.held.clear();
    }

    fn unlink(&mut self, link: Link) {
        self.state.link = link;
        self.fx.cancel_timer(Timer::Heartbeat);
        self.fx.cancel_timer(Timer::Silence);
    }
}
