//! The lab's clients. Each sends one request at a time, and repeats it with the same ID until it gets a reply.

use std::{
    collections::{BTreeMap, VecDeque},
    hash::{Hash, Hasher},
    sync::Arc,
};

use quorum_kernel::{After, Contract, Effects, Input, LabelText, NodeId, text};
use serde::Serialize;
use serde_json::{Value, json};

use crate::{
    Config, JavaScript,
    client_name::{Alias, ClientName},
    job::{Task, says_done},
    message::{Json, Message, Purpose, Timer},
    shop::catalog::{Item, order_name},
    word,
};

/// How long a client waits for a reply, in milliseconds. It varies, so that clients don't keep colliding.
const RETRY_AFTER: After = 150..=200;
/// How long a client holds the lock or works on a task, in milliseconds.
const HOLD_FOR: After = 40..=80;

/// What people can ask a client to do.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[allow(missing_docs, reason = "the names are those in the contracts")]
#[repr(isize)]
pub enum Request {
    Read = 0,
    Write {
        value: Arc<str>,
    } = 1,
    Get {
        key: Arc<str>,
    } = 2,
    Put {
        key: Arc<str>,
        value: Arc<str>,
    } = 3,
    Append {
        key: Arc<str>,
        value: Arc<str>,
    } = 4,
    /// Acquires the lock, holds it for a while, and releases it.
    Lock = 5,
    Propose {
        value: Arc<str>,
    } = 6,
    FindLeader = 7,
    /// Asks for tasks and does them, until the job is done.
    Work = 8,
    /// Buys one item in the shop.
    Order {
        item: Arc<str>,
    } = 9,
    /// Pauses the client, and plays the one with this name instead. If that one has a request, it continues with it.
    Become {
        name: ClientName,
    } = 10,
}

impl Request {
    fn contract(&self) -> Option<Contract> {
        Some(match self {
            Self::Read | Self::Write { .. } => Contract::Register,
            Self::Get { .. } | Self::Put { .. } | Self::Append { .. } => Contract::Kv,
            Self::Lock => Contract::Lock,
            Self::Propose { .. } => Contract::Consensus,
            Self::FindLeader => Contract::Election,
            Self::Work => Contract::MapReduce,
            Self::Order { .. } => Contract::Checkout,
            Self::Become { .. } => return None,
        })
    }

    /// A request that changes something. Each `nth` gives another value, up to 26.
    pub(crate) fn writing(contract: Contract, nth: u8) -> Self {
        let value = char::from(b'a' + nth % 26).to_string().into();
        match contract {
            Contract::Register => Self::Write { value },
            Contract::Kv => Self::Append { key: "x".into(), value },
            Contract::Lock => Self::Lock,
            Contract::Consensus => Self::Propose { value },
            Contract::Election => Self::FindLeader,
            Contract::MapReduce => Self::Work,
            Contract::Checkout => Self::Order { item: "book".into() },
        }
    }

    /// A request that shows what earlier ones did.
    pub(crate) fn reading(contract: Contract, nth: u8) -> Self {
        match contract {
            Contract::Register => Self::Read,
            Contract::Kv => Self::Get { key: "x".into() },
            _ => Self::writing(contract, nth),
        }
    }

    /// What the server's handler gets as `op`, without the ID.
    fn op(&self, stage: Stage, task: Option<Task>) -> Value {
        match self {
            Self::Read => json!({ "kind": "read" }),
            Self::Write { value } => json!({ "kind": "write", "value": word::text(value) }),
            Self::Get { key } => json!({ "kind": "get", "key": word::text(key) }),
            Self::Put { key, value } => json!({ "kind": "put", "key": word::text(key), "value": word::text(value) }),
            Self::Append { key, value } => {
                json!({ "kind": "append", "key": word::text(key), "value": word::text(value) })
            }
            Self::Lock => json!({ "kind": if stage == Stage::Releasing { "release" } else { "acquire" } }),
            Self::Propose { value } => json!({ "kind": "propose", "value": word::text(value) }),
            Self::FindLeader => json!({ "kind": "find-leader" }),
            Self::Work => match task {
                Some(Task(kind, index)) => json!({ "kind": "finished", "type": kind, "index": index }),
                None => json!({ "kind": "get-task" }),
            },
            Self::Order { item } => {
                json!({ "kind": "order", "item": word::text(item), "amount": Item::named(item).price })
            }
            Self::Become { .. } => unreachable!("no contract has it, so it's never sent"),
        }
    }
}

/// What a client makes of a reply.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Answer {
    /// The request is done.
    Done,
    /// The value that was read or chosen, if there is one.
    Value(Option<Arc<str>>),
    /// The server that replied, and its term.
    Leader(NodeId, Option<u64>),
    /// The request belongs to another contract, so the client didn't send it.
    Ignored,
    /// The client has made way for another one. If it continues, the answer goes to that `become`.
    Paused,
}

/// How far a client is with its current request.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Stage {
    Idle,
    Waiting,
    Holding,
    Releasing,
    Working(Task),
    Reporting(Task),
}

/// A client's memory.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Client {
    pub(crate) stage: Stage,
    /// The ID of its latest request to the servers.
    pub(crate) id: u32,
    /// The server to ask.
    pub(crate) server: NodeId,
    /// What it still has to do, starting with the current request.
    pub(crate) requests: VecDeque<Request>,
    #[serde(skip)]
    pub(crate) answers: u32,
    /// Which of its names it uses now.
    #[serde(skip)]
    pub(crate) alias: Alias,
    #[serde(skip)]
    others: Others,
}

/// The clients that it has played earlier.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
struct Others(BTreeMap<Alias, PausedClient>);

/// The length is left out, because stored runs have digests without this field.
impl Hash for Others {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.0.iter().for_each(|other| other.hash(state));
    }
}

/// Where a client continues.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
struct PausedClient {
    stage: Stage,
    id: u32,
    request: Option<Request>,
}

impl Client {
    /// Each client starts with another server, as far as there are enough.
    pub(crate) fn new(config: &Config, id: NodeId) -> Self {
        let server = NodeId::server((id.number() - 1) % config.own_servers() + 1);
        let (alias, others) = Default::default();
        Self { stage: Stage::Idle, id: 0, server, requests: VecDeque::new(), answers: 0, alias, others }
    }

    /// The name under which servers know it now.
    pub(crate) fn name(&self, node: NodeId) -> ClientName {
        ClientName { node, alias: self.alias }
    }

    /// The clients that it has played earlier, each with the stage in which it has paused.
    pub(crate) fn others(&self, node: NodeId) -> impl Iterator<Item = (ClientName, Stage)> {
        self.others.0.iter().map(move |(alias, other)| (ClientName { node, alias: *alias }, other.stage))
    }

    /// The task that it's working on or reporting.
    pub(crate) fn task(&self) -> Option<Task> {
        if let Stage::Working(task) | Stage::Reporting(task) = self.stage { Some(task) } else { None }
    }

    pub(crate) fn step(
        &mut self,
        config: &Config,
        me: NodeId,
        input: Input<JavaScript>,
        fx: &mut Effects<'_, JavaScript>,
    ) {
        match input {
            Input::Request(Request::Become { name }) if name.node == me && name.is_in(config.members) => {
                self.switch_to(name, config, fx);
            }
            Input::Request(request) => {
                self.requests.push_back(request);
                if self.stage == Stage::Idle {
                    self.next_request(config, me, fx);
                }
            }
            Input::Timer(_) if self.stage == Stage::Holding => {
                fx.note(text!("node-releases"));
                self.begin(Stage::Releasing, config, me, fx);
            }
            Input::Timer(_) if let Stage::Working(task) = self.stage => {
                fx.note(text!("node-has-finished", task = task.to_string()));
                self.begin(Stage::Reporting(task), config, me, fx);
            }
            Input::Timer(_) => {
                self.server = NodeId::server(self.server.number() % config.own_servers() + 1);
                fx.note(text!("node-retries", id = self.id));
                self.send(config, me, fx);
            }
            Input::Message { from, message } => {
                let is_waiting = matches!(self.stage, Stage::Waiting | Stage::Releasing | Stage::Reporting(_));
                let reply = message.body.parse();
                if !is_waiting || message.purpose != Purpose::Reply(self.id) || message.alias != self.alias {
                    // In an election, a second reply to the same request is normal.
                    if config.contract != Contract::Election {
                        fx.note(text!("node-ignores"));
                    }
                } else if is_refusal(&reply) {
                    fx.note(text!("node-refused"));
                } else {
                    self.server = from;
                    fx.cancel_timer(self.timer());
                    self.accept(&reply, config, me, fx);
                }
            }
            Input::Disconnected(_) => unreachable!("only FIFO channels disconnect"),
        }
    }

    fn switch_to(&mut self, name: ClientName, config: &Config, fx: &mut Effects<'_, JavaScript>) {
        let current = PausedClient { stage: self.stage, id: self.id, request: self.requests.front().cloned() };
        if current.request.is_some() {
            fx.cancel_timer(self.timer());
        }
        while !self.requests.is_empty() {
            self.finish(Answer::Paused, fx);
        }
        self.others.0.insert(self.alias, current);
        let next =
            self.others.0.remove(&name.alias).unwrap_or(PausedClient { stage: Stage::Idle, id: 0, request: None });
        (self.alias, self.stage, self.id) = (name.alias, next.stage, next.id);
        fx.note(text!("node-becomes", name = name.to_string()));
        self.requests.extend(next.request);
        match self.stage {
            Stage::Idle => self.finish(Answer::Done, fx),
            Stage::Holding | Stage::Working(_) => fx.set_timer(self.timer(), HOLD_FOR),
            Stage::Waiting | Stage::Releasing | Stage::Reporting(_) => self.send(config, name.node, fx),
        }
    }

    /// The timer that runs in its stage, unless it's idle.
    fn timer(&self) -> Timer {
        let name = match self.stage {
            Stage::Holding => "release",
            Stage::Working(_) => "work",
            _ => "retry",
        };
        Timer(name.into())
    }

    fn accept(&mut self, reply: &Value, config: &Config, me: NodeId, fx: &mut Effects<'_, JavaScript>) {
        let request = &self.requests[0];
        let (answer, note) = match request {
            Request::Lock if self.stage == Stage::Waiting => {
                self.stage = Stage::Holding;
                fx.note(text!("node-acquired"));
                return fx.set_timer(self.timer(), HOLD_FOR);
            }
            Request::Lock => (Answer::Done, text!("node-released")),
            Request::Work if self.task().is_some() => return self.begin(Stage::Waiting, config, me, fx),
            Request::Work if let Some(task) = Task::in_reply(reply) => {
                self.stage = Stage::Working(task);
                fx.note(text!("node-starts-task", task = task.to_string()));
                return fx.set_timer(self.timer(), HOLD_FOR);
            }
            Request::Work if says_done(reply) => (Answer::Done, text!("node-job-done")),
            Request::Work => (Answer::Ignored, text!("node-got-no-task")),
            Request::Write { .. } | Request::Put { .. } | Request::Append { .. } => {
                (Answer::Done, text!("node-done", request))
            }
            Request::Read | Request::Get { .. } | Request::Propose { .. } | Request::Order { .. } => {
                match value_in(reply) {
                    Some(value) => {
                        (Answer::Value(Some(value.as_str().into())), text!("node-got", request, value).shortened())
                    }
                    None => (Answer::Value(None), text!("node-got-nothing", request)),
                }
            }
            Request::FindLeader => {
                let term = reply["term"].as_u64();
                (Answer::Leader(self.server, term), text!("node-found", leader = self.server, term = term.unwrap_or(0)))
            }
            Request::Become { .. } => unreachable!("no contract has it, so it's never sent"),
        };
        fx.note(note);
        self.finish(answer, fx);
        self.next_request(config, me, fx);
    }

    fn finish(&mut self, answer: Answer, fx: &mut Effects<'_, JavaScript>) {
        self.requests.pop_front();
        (self.stage, self.answers) = (Stage::Idle, self.answers + 1);
        fx.reply(answer);
    }

    fn next_request(&mut self, config: &Config, me: NodeId, fx: &mut Effects<'_, JavaScript>) {
        while let Some(request) = self.requests.front() {
            if request.contract() == Some(config.contract) {
                return self.begin(Stage::Waiting, config, me, fx);
            }
            fx.note(text!("node-other-contract", request));
            self.finish(Answer::Ignored, fx);
        }
    }

    fn begin(&mut self, stage: Stage, config: &Config, me: NodeId, fx: &mut Effects<'_, JavaScript>) {
        (self.stage, self.id) = (stage, self.id + 1);
        self.send(config, me, fx);
    }

    fn send(&self, config: &Config, me: NodeId, fx: &mut Effects<'_, JavaScript>) {
        let mut op = self.requests[0].op(self.stage, self.task());
        op["id"] = self.id.into();
        if config.contract == Contract::Checkout {
            op["order"] = order_name(self.name(me), self.id).into();
        }
        let message = Message { purpose: Purpose::Request, body: Json(op.to_string().into()), alias: self.alias };
        // Looking for a leader, it asks all servers. Otherwise it would hardly ever meet a second leader.
        for server in config.members.server_ids() {
            if server == self.server || config.contract == Contract::Election {
                fx.send(server, message.clone());
            }
        }
        fx.set_timer(self.timer(), RETRY_AFTER);
    }
}

/// Whether a reply means “not now”. The client then keeps trying.
pub fn is_refusal(reply: &Value) -> bool {
    reply["ok"] == false
}

/// A reply's value. An empty string counts as none.
fn value_in(reply: &Value) -> Option<String> {
    match &reply["value"] {
        Value::Null => None,
        Value::String(text) => Some(text.clone()).filter(|text| !text.is_empty()),
        other => Some(other.to_string()),
    }
}
