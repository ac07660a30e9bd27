//! A web server reads through the cache, and writes to the database.

use std::collections::VecDeque;

use quorum_kernel::{Effects, Input, NodeId, text};
use serde::Serialize;

use super::{CACHE, Cache, Config, DATABASE, Message, Request, Row, State, Timer, Token, Word, config};
use crate::{
    Handler,
    users::{self, Call, Dials, Knob, Site, Users},
};

/// How long a visit waits for another one's fill before it asks again.
const POLL_MS: u32 = 50;

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct WebServer {
    #[serde(flatten)]
    pub users: Users<Cache>,
    /// With the bug `trusts-reply-order`: the cache's answers that no visit has read yet.
    #[serde(skip_serializing_if = "VecDeque::is_empty")]
    pub(super) unread: VecDeque<Message>,
    /// Whether the connection to the cache has broken since its last answer.
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub(super) suspects_cache: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Visit {
    pub key: Word,
    #[serde(flatten)]
    pub phase: Phase,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Phase {
    Asking,
    Waiting,
    Reading(Token),
    Got(Row),
    Writing(Word),
    /// It reads the database without a lease, because it has lost the cache.
    Bypassing,
}

impl WebServer {
    pub fn new(users: Users<Cache>) -> Self {
        Self { users, unread: VecDeque::new(), suspects_cache: false }
    }

    pub(super) fn step(&mut self, config: &Config, id: NodeId, input: Input<Cache>, fx: &mut Effects<'_, Cache>) {
        let mut handler = Handler { config, id, state: &mut self.users, fx };
        self.suspects_cache &= !matches!(input, Input::Message { from: CACHE, .. });
        match input {
            Input::Message { from: CACHE, message } if config.bugs.trusts_reply_order => {
                handler.fx.rule("client");
                self.unread.push_back(message);
            }
            Input::Disconnected(_) => {
                handler.fx.rule("bypass");
                self.unread.clear();
                if core::mem::replace(&mut self.suspects_cache, true) && !config.bugs.never_bypasses {
                    handler.bypass_cache();
                }
            }
            input => handler.step(input),
        }
        // As in redis-py's issue 2624, an answer that its visit left behind goes to the next one.
        while !self.unread.is_empty()
            && let Some(reader) = handler.next_reader()
            && let Some(answer) = self.unread.pop_front()
        {
            handler.hear_cache(reader, answer);
        }
        if config.bugs.drops_unread {
            self.unread.clear();
        }
    }
}

impl Handler<'_, '_, Cache, Users<Cache>> {
    fn step(&mut self, input: Input<Cache>) {
        match input {
            Input::Request(Request::Get { key }) => self.ask(Visit { key, phase: Phase::Asking }),
            Input::Request(Request::Put { key, value }) => self.ask(Visit { key, phase: Phase::Writing(value) }),
            Input::Request(Request::Control(control)) => self.control(control),
            Input::Message { message, .. } => match message {
                Message::Hit { call, .. } | Message::Miss { call, .. } | Message::Wait { call } => {
                    self.hear_cache(call, message)
                }
                Message::Row { call, row } => match self.state.visit(call).map(|visit| &visit.phase) {
                    Some(Phase::Reading(token)) => {
                        self.fx.rule("fill");
                        self.fx.send(CACHE, Message::Set { token: *token, row: row.clone() });
                        self.show(call, row);
                    }
                    Some(Phase::Bypassing) => {
                        self.fx.rule("bypass");
                        self.show(call, row);
                    }
                    _ => {}
                },
                Message::Written { call } => {
                    self.fx.rule("write");
                    // The deletion is ahead of this server's next read on the same connection, so it reads its own write.
                    if let Some(Visit { key, .. }) = self.state.visit(call).filter(|_| self.config.writer_deletes) {
                        self.fx.send(CACHE, Message::Delete { key: key.clone(), version: 0 });
                    }
                    self.serve(call);
                }
                Message::Busy { call } => self.fail(call),
                _ => unreachable!("a web server got {message:?}"),
            },
            Input::Timer(Timer::Poll(number)) => {
                let (call, dials) = (self.state.open.get(&number).map(|open| open.call), self.state.dials);
                if let Some(call) = call
                    && let Some(visit) = self.state.visit(call).filter(|visit| visit.phase == Phase::Waiting)
                {
                    Cache::send(self.config, call, visit, dials, self.fx);
                }
            }
            Input::Timer(Timer::Users(timer)) => {
                if let users::Timer::Timeout(number) = timer
                    && let Visit { key, phase: Phase::Reading(_) } = &self.state.open[&number].visit
                    && self.config.bugs.deletes_on_error
                {
                    self.fx.rule("retry");
                    self.fx.send(CACHE, Message::Delete { key: key.clone(), version: 0 });
                }
                self.timer(timer);
            }
            _ => unreachable!("a web server got {input:?}"),
        }
    }

    /// The oldest attempt that waits for the cache.
    fn next_reader(&self) -> Option<Call> {
        let asking = self.state.open.values().filter(|open| open.visit.phase == Phase::Asking);
        asking.map(|open| open.call).find(|call| self.state.awaits(*call))
    }

    /// The cache's answers will never come, so the attempts that wait for them ask the database.
    fn bypass_cache(&mut self) {
        while let Some(call) = self.next_reader() {
            let visit = self.state.visit(call).expect("it waits for the cache");
            visit.phase = Phase::Bypassing;
            let key = visit.key.clone();
            self.say(text!("cache-bypasses", key = &*key));
            self.fx.send(DATABASE, Message::Read { call, key });
        }
    }

    fn hear_cache(&mut self, call: Call, answer: Message) {
        let Some(visit) = self.state.visit(call) else {
            self.fx.rule("client");
            return self.say(text!("cache-ignores-answer", number = call.number));
        };
        match answer {
            Message::Hit { row, .. } => {
                self.fx.rule("read");
                self.show(call, row);
            }
            Message::Miss { token, .. } => {
                self.fx.rule("fill");
                visit.phase = Phase::Reading(token);
                self.fx.send(DATABASE, Message::Read { call, key: visit.key.clone() });
            }
            _ => {
                self.fx.rule("read");
                visit.phase = Phase::Waiting;
                self.fx.set_timer(Timer::Poll(call.number), POLL_MS..=POLL_MS);
            }
        }
    }

    fn show(&mut self, call: Call, row: Row) {
        self.say(text!("cache-shows", key = &*row.key, value = &*row.value));
        self.state.visit(call).expect("it waits for this").phase = Phase::Got(row);
        self.serve(call);
    }
}

impl Site for Cache {
    type Visit = Visit;
    const TIMER: fn(users::Timer) -> Timer = Timer::Users;
    const KNOBS: &'static [Knob] = &[Knob::Load, Knob::Timeout, Knob::Retries];

    fn users_config(config: &Config) -> &users::Config {
        &config.users
    }

    fn users(state: &State) -> Option<&Users<Self>> {
        if let State::Web(server) = state { Some(&server.users) } else { None }
    }

    fn random_visit(config: &Config, number: u32) -> Visit {
        Visit { key: config::key(config.users.dice.below(("key", number), config.keys)), phase: Phase::Asking }
    }

    fn send(_: &Config, call: Call, visit: &mut Visit, _: Dials, fx: &mut Effects<'_, Self>) {
        let key = visit.key.clone();
        if let Phase::Writing(value) = &visit.phase {
            fx.rule("write");
            return fx.send(DATABASE, Message::Write { call, key, value: value.clone() });
        }
        fx.rule("read");
        visit.phase = Phase::Asking;
        fx.send(CACHE, Message::Get { call, key });
    }

    fn waiting(state: &State) -> u32 {
        if let State::Database(database) = state { database.queue.waiting() } else { 0 }
    }
}
