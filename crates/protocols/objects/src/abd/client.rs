//! A client's two phases.

use quorum_common::{requests::Requests, voters::Servers};
use quorum_kernel::{After, Input, NodeId, operation::KeyValueAnswer, text};
use serde::Serialize;

use super::{Abd, Message, Request, Retry, Version, Write};
use crate::Handler;

const RETRY_MS: After = 300..=300;

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Client {
    #[serde(flatten)]
    pub requests: Requests<Request>,
    /// Whether it's in the second phase.
    pub is_storing: bool,
    /// The servers that have answered in this phase.
    pub answered: Servers,
    /// The newest version so far, or the one to store.
    version: Option<Version>,
    /// Its last read's result.
    #[serde(skip)]
    pub read: Option<KeyValueAnswer>,
}

impl Handler<'_, '_, Abd, Client> {
    pub(super) fn step(&mut self, input: Input<Abd>) {
        let is_current = |call| call == self.fx.disk().calls && self.state.requests.current().is_some();
        match input {
            Input::Message { from, message: Message::Value { call, version } }
                if is_current(call) && !self.state.is_storing =>
            {
                self.fx.rule("query");
                self.state.version = self.state.version.take().max(version);
                self.count(from);
            }
            Input::Message { from, message: Message::Ack { call } } if is_current(call) => {
                self.fx.rule("finish");
                self.count(from);
            }
            Input::Request(request) => {
                self.fx.rule("query");
                if self.state.requests.push(request) {
                    self.begin();
                }
            }
            Input::Timer(Retry) => {
                self.fx.rule("retry");
                self.send();
            }
            _ => {}
        }
    }

    fn begin(&mut self) {
        self.fx.force(Write::NextCall);
        (self.state.is_storing, self.state.answered, self.state.version) = (false, Servers::NONE, None);
        if self.config.bugs.no_query && matches!(self.state.requests.current(), Some(Request::Put { .. })) {
            return self.store();
        }
        self.send();
    }

    fn count(&mut self, server: NodeId) {
        self.state.answered = self.state.answered.with(server);
        if 2 * self.state.answered.len() > usize::from(self.config.members.servers) {
            if self.state.is_storing { self.finish() } else { self.store() }
        }
    }

    fn store(&mut self) {
        assert!(!self.state.is_storing, "a request has one second phase");
        let call = self.disk().calls;
        let is_read = matches!(self.state.requests.current(), Some(Request::Get { .. }));
        self.fx.rule(if is_read { "write-back" } else { "write" });
        match self.state.requests.current() {
            Some(Request::Put { value, .. }) => {
                let newest = self.state.version.as_ref().map_or(0, |version| version.number);
                let number = if self.config.bugs.no_query { call } else { newest + 1 };
                self.fx.note(text!("abd-tags", value = &**value, number));
                self.state.version = Some(Version { number, writer: (self.id, call), value: value.clone() });
            }
            _ if self.config.bugs.no_write_back || self.state.version.is_none() => return self.finish(),
            Some(Request::Get { key }) if self.config.bugs.returns_early => {
                let version = self.state.version.clone().expect("a read without a version has finished");
                let message = Message::Store { call, key: key.clone(), version };
                self.peers().for_each(|server| self.fx.send(server, message.clone()));
                return self.finish();
            }
            _ => self.fx.note(text!("abd-writes-back")),
        }
        (self.state.is_storing, self.state.answered) = (true, Servers::NONE);
        self.send();
    }

    fn send(&mut self) {
        let (Some(key), call) = (self.state.requests.current().map(Request::key).cloned(), self.disk().calls) else {
            return;
        };
        let message = match self.state.version.clone().filter(|_| self.state.is_storing) {
            Some(version) => Message::Store { call, key, version },
            None => Message::Query { call, key },
        };
        let answered = self.state.answered;
        self.peers()
            .filter(|server| !answered.contains(*server))
            .for_each(|server| self.fx.send(server, message.clone()));
        self.fx.set_timer(Retry, RETRY_MS);
    }

    fn finish(&mut self) {
        assert!(2 * self.state.answered.len() > usize::from(self.config.members.servers), "an answer needs a majority");
        self.fx.rule("finish");
        let mut answer = KeyValueAnswer::Done;
        if let Some(Request::Get { .. }) = self.state.requests.current() {
            answer = KeyValueAnswer::Value(self.state.version.take().map(|version| version.value));
            self.state.read = Some(answer.clone());
        }
        self.fx.note(text!("abd-finishes", answer));
        self.fx.cancel_timer(Retry);
        if self.state.requests.answer_with(answer, self.fx) {
            self.fx.rule("query");
            self.begin();
        }
    }
}
