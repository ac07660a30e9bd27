//! A client's requests: single calls, and the recipes for locks and elections (§2.4, and “Locks” in the documentation).

use std::sync::Arc;

use quorum_common::coordination::counter::{self, Increment, Token};
use quorum_kernel::text;

use super::{Client, Step};
use crate::{
    Handler,
    zookeeper::{
        ZooKeeper,
        api::{Failure, Op, Outcome, Path, Queue, Request},
        cases::{Await, CatchUp, Recovery, Refresh},
        config::Config,
        message::{Note, Timer},
    },
};

impl Client {
    /// The queue that its current request uses.
    fn queue(&self) -> Queue {
        if matches!(self.requests.front(), Some(Request::Lead | Request::Resign)) {
            Queue::Election
        } else {
            Queue::Lock
        }
    }

    /// The start of its znodes' names, which the documentation calls a GUID.
    fn prefix(&self) -> Option<String> {
        Some(format!("{}-", self.connection?.session))
    }

    /// The rule that its current step follows.
    pub(super) fn rule(&self) -> &'static str {
        match self.step {
            None | Some(Step::Call | Step::CatchUp(_) | Step::Refresh(_)) => "client",
            Some(Step::List { znode: None }) => "look",
            Some(_) => "lock",
        }
    }

    /// The call that its current step makes.
    pub(super) fn op(&self, config: &Config) -> Option<Op> {
        Some(match (self.step.as_ref()?, self.requests.front()) {
            (Step::Call, Some(Request::Op(op))) | (Step::CatchUp(op) | Step::Refresh(op), _) => op.clone(),
            (Step::Create, _) => {
                let (path, data) = (self.queue().child(&self.prefix()?), self.connection?.session.client.to_string());
                Op::CreateEphemeralSequential { path, data: data.into() }
            }
            (Step::List { .. }, _) if config.cases.awaits == Some(Await::Queue) => {
                Op::ChildrenWatch { path: self.queue().path() }
            }
            (Step::List { .. }, _) => Op::Children { path: self.queue().path() },
            // The recipe calls `exists`. If the znode is already gone, that would leave a watch that never fires.
            (Step::Watch { before, .. }, _) => Op::GetWatch { path: before.clone() },
            (Step::Release { znode, .. }, _) => Op::Delete { path: znode.clone() },
            _ => return None,
        })
    }
}

/// Sequence numbers start at 0, and tokens at 1.
pub fn token(znode: &Path) -> Token {
    Token::from(znode.number().expect("a queue's znodes are sequential")) + 1
}

impl Handler<'_, '_, ZooKeeper, Client> {
    /// Starts the next request, after answering those that need no call.
    pub(super) fn start_requests(&mut self) {
        while self.state.step.is_none()
            && let Some(request) = self.state.requests.front()
        {
            self.fx.rule(if matches!(request, Request::Op(_)) { "client" } else { "lock" });
            let queue = self.state.queue();
            let is_reserved = |path: &Path| Queue::ALL.iter().any(|queue| queue.contains(path));
            match (request, self.state.held.get(&queue)) {
                (Request::Op(op), _) if op.written().is_some_and(is_reserved) => self.reply(Failure::Reserved.into()),
                (Request::Op(Op::Get { path }), _) if let Some(how) = self.config.cases.before_get => {
                    self.state.step = Some(Step::CatchUp(match how {
                        CatchUp::Read => Op::Get { path: path.clone() },
                        CatchUp::Watch => Op::GetWatch { path: path.clone() },
                        CatchUp::Sync => Op::Sync,
                        CatchUp::Write => Op::Set { path: Path::root(), data: "".into() },
                    }));
                }
                (Request::Op(_), _) => self.state.step = Some(Step::Call),
                (Request::Increment, _) if !self.config.counter.is_present => self.reply(Failure::NoCounter.into()),
                (Request::Increment | Request::Lock | Request::Lead, None) => self.state.step = Some(Step::Create),
                (Request::Increment, Some(_)) => self.reply(Failure::AlreadyHeld.into()),
                (Request::Lock | Request::Lead, Some(znode)) => self.reply(Outcome::Granted { token: token(znode) }),
                (Request::Unlock | Request::Resign, _) => self.release(Outcome::Done),
            }
        }
    }

    /// A watch only fires once (§2.1), so an idle client reads again whatever it no longer watches.
    pub(super) fn refresh(&mut self) {
        let Client { step, read, watches, .. } = &mut *self.state;
        let read_again = match self.config.cases.refresh {
            Some(Refresh::Together) => |path| Op::GetWatch { path },
            Some(Refresh::ReadThenWatch) => |path| Op::Get { path },
            Some(Refresh::Read) | None => return,
        };
        if let Some(path) = read.keys().find(|path| watches.iter().all(|watch| watch.path != **path)) {
            step.get_or_insert(Step::Refresh(read_again(path.clone())));
        }
    }

    fn reply(&mut self, outcome: Outcome) {
        self.state.requests.pop_front();
        self.state.answers += 1;
        self.state.last_answer = Some(outcome.clone());
        self.fx.reply(outcome);
    }

    /// Answers the request that's in progress, if there is one.
    pub(super) fn finish(&mut self, outcome: Outcome) {
        match self.state.step.take() {
            None | Some(Step::Refresh(_)) => {}
            // However this step ends, the znode is gone.
            Some(Step::Release { outcome, .. }) => self.reply(outcome),
            Some(Step::Work(_)) => {
                self.fx.cancel_timer(Timer::Work);
                self.reply(outcome);
            }
            Some(_) => self.reply(outcome),
        }
    }

    /// Takes the next step after the answer to a call.
    pub(super) fn continue_with(&mut self, op: Op, outcome: Outcome) {
        match (self.state.step.clone(), outcome) {
            (Some(Step::Create), Outcome::Created { path }) => self.state.step = Some(Step::List { znode: Some(path) }),
            (Some(Step::List { znode }), Outcome::Children { names }) => self.take_place(znode, &names),
            (Some(Step::Watch { znode, before }), Outcome::Data { .. }) => {
                self.fx.note(Note::Text(text!("zookeeper-waits", before = before.name())));
                self.state.step = Some(Step::Wait { znode, before });
            }
            (Some(Step::Watch { znode, .. }), _) => self.state.step = Some(Step::List { znode: Some(znode) }),
            (Some(Step::CatchUp(_)), _) => self.state.step = Some(Step::Call),
            (step, outcome) => {
                match (op, &outcome) {
                    (Op::Get { path } | Op::GetWatch { path }, Outcome::Data { data, .. }) => {
                        self.state.read.insert(path, data.clone());
                    }
                    (Op::Get { path } | Op::GetWatch { path }, _) => drop(self.state.read.remove(&path)),
                    _ => {}
                }
                self.finish(outcome);
                if let (Some(Step::Refresh(Op::Get { path })), Some(Refresh::ReadThenWatch)) =
                    (step, self.config.cases.refresh)
                {
                    self.state.step = Some(Step::Refresh(Op::ExistsWatch { path }));
                }
            }
        }
    }

    /// The connection was lost during a call. The recipes can repeat all of their calls, except for `create`.
    pub(super) fn lose_answer(&mut self) {
        match self.state.step {
            Some(Step::Call) => self.finish(Failure::ConnectionLoss.into()),
            Some(Step::Create) => {
                self.fx.rule("look");
                if !self.config.bugs.retries_create {
                    self.state.step = Some(Step::List { znode: None });
                }
            }
            _ => {}
        }
    }

    /// Finds the client's place in the queue. The first client has the lock, and each other one only watches its
    /// predecessor, so that a release wakes one client and not the whole herd (§2.4).
    fn take_place(&mut self, known: Option<Path>, names: &[Arc<str>]) {
        let (queue, prefix) = (self.state.queue(), self.state.prefix().unwrap_or_default());
        let mut znodes: Vec<Path> = names.iter().map(|name| queue.child(name)).collect();
        if !self.config.bugs.sorts_whole_name {
            znodes.sort_by_key(Path::number);
        }
        let is_own = |znode: &Path| known.as_ref().map_or(znode.name().starts_with(&prefix), |known| known == znode);
        let (own, last) = (znodes.iter().position(is_own), znodes.len().checked_sub(1));
        let case = own.map_or(0, |_| if own == last { 1 } else { 2 });
        let place = match self.config.cases.lost[case].filter(|_| known.is_none()) {
            Some(Recovery::New) => None,
            Some(Recovery::Newest) => last,
            Some(Recovery::Own) if own.is_none() => return self.finish(Failure::NoNode.into()),
            Some(Recovery::Own) | None => own,
        };
        let Some(place) = place else {
            self.state.step = Some(Step::Create);
            return;
        };
        let znode = znodes[place].clone();
        if known.is_none() {
            self.fx.note(Note::Text(text!("zookeeper-finds", znode = znode.name())));
        }
        self.fx.rule("lock");
        self.state.step = Some(match self.config.cases.awaits {
            _ if place == 0 => return self.take_lock(znode),
            None => Step::Watch { znode, before: znodes[place - 1].clone() },
            Some(Await::Holder) => Step::Watch { znode, before: znodes[0].clone() },
            Some(Await::Queue) => Step::Wait { znode, before: queue.path() },
        });
    }

    fn take_lock(&mut self, znode: Path) {
        let (queue, token) = (self.state.queue(), token(&znode));
        self.state.held.insert(queue, znode);
        self.fx.note(Note::Text(text!("zookeeper-is-first", queue = queue.path(), token)));
        if self.state.requests.front() == Some(&Request::Increment) {
            self.fx.rule("fence");
            self.state.step = Some(Step::Work(Increment::start(self.config, token, self.fx)));
        } else {
            self.finish(Outcome::Granted { token });
        }
    }

    /// A watch has fired. The predecessor may have left without getting the lock, so the client lists the queue again.
    pub(super) fn wake(&mut self, path: &Path) {
        let rereads = self.config.cases.refresh == Some(Refresh::Read) && self.state.read.contains_key(path);
        match self.state.step.clone() {
            Some(Step::Wait { before, .. }) if before != *path => {}
            Some(Step::Wait { znode, .. }) if self.config.bugs.trusts_event => self.take_lock(znode),
            Some(Step::Wait { znode, .. }) => self.state.step = Some(Step::List { znode: Some(znode) }),
            None if rereads => self.state.step = Some(Step::Refresh(Op::Get { path: path.clone() })),
            _ => {}
        }
    }

    /// Leaves the queue, and then answers with this outcome.
    fn release(&mut self, outcome: Outcome) {
        self.fx.rule("lock");
        let queue = self.state.queue();
        match self.state.held.remove(&queue) {
            Some(znode) => self.state.step = Some(Step::Release { znode, outcome }),
            None => self.reply(outcome),
        }
    }

    pub(super) fn work(&mut self) {
        self.fx.rule("fence");
        let Some(Step::Work(increment)) = &mut self.state.step else { unreachable!("the timer ends with the work") };
        increment.timer(self.config, self.fx);
    }

    pub(super) fn hear_counter(&mut self, message: counter::Message) {
        self.fx.rule("fence");
        if let Some(Step::Work(increment)) = &mut self.state.step
            && let Some(is_written) = increment.answer(self.config, message, self.fx)
        {
            self.state.step = None;
            self.release(if is_written { Outcome::Done } else { Failure::Fenced.into() });
        }
    }
}
