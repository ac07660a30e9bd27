//! Drives one run of a scripted test. It only uses what it can see from outside, such as which server replied last.

use quorum_kernel::{Choice, Contract, Effect, Kind, NodeId, Status, Text, TraceEvent, World, text};
use quorum_sim::{
    Erased, ErasedValue, Flight, FlightName, History, LabeledAction, LinkEnds, Micros, ProtocolInfo, Recording,
    Scenario,
};
use serde_json::Value;

use super::stuck;
use crate::{
    Answer, JavaScript, Message, Request,
    client::{Stage, is_refusal},
    shop::orders::Orders,
    spec,
};

/// The number of clients in most tests.
pub const CLIENTS: u8 = 3;
/// How long a client waits for its reply before the test fails, in milliseconds.
pub const PATIENCE_MS: u64 = 5_000;
/// After many failures, three servers in a row can back off for as long as a timer can run.
const BACKOFF_MS: u64 = 200_000;
/// For how long the network usually keeps a copy.
const KEPT_US: Micros = 3_000_000;
/// A run with more events is too busy to be correct.
const EVENTS_MAX: u32 = 20_000;

/// The error says why the test fails.
pub type Outcome<T = ()> = Result<T, Text>;
type Action = LabeledAction;

pub struct Trial {
    history: History,
    events_max: u32,
    pub contract: Contract,
    pub seed: u64,
    /// How many values have been written.
    values: u8,
    /// The server whose reply a client got last.
    pub responder: NodeId,
    /// The last answer that a client got.
    pub answer: Option<Answer>,
    /// Whether the network keeps a copy of every request.
    pub keeps_copies: bool,
    /// For how long it keeps a copy, unless the test delivers it.
    pub kept_us: Micros,
    /// The number of events that people can skip when they watch the run.
    pub watch_from: Option<u32>,
}

impl Trial {
    /// Runs a script. If it fails, returns why, and the run.
    pub fn run(
        choice: &Choice,
        contract: Contract,
        seed: u64,
        script: fn(&mut Self) -> Outcome,
    ) -> Option<(Text, Recording)> {
        let history = History::of(ProtocolInfo::of::<JavaScript>(), Scenario::with::<JavaScript>(choice, seed))
            .expect("the cluster was checked");
        Self::resume(history, contract, seed, script)
    }

    /// Runs a script at the end of a history.
    pub fn resume(
        history: History,
        contract: Contract,
        seed: u64,
        script: fn(&mut Self) -> Outcome,
    ) -> Option<(Text, Recording)> {
        let mut trial = Self {
            events_max: history.len() + EVENTS_MAX,
            history,
            contract,
            seed,
            values: 0,
            responder: NodeId::server(1),
            answer: None,
            keeps_copies: false,
            kept_us: KEPT_US,
            watch_from: None,
        };
        let why = trial.check().and_then(|()| script(&mut trial)).err()?;
        Some((why, Recording { step_from: trial.watch_from, ..Recording::of(&trial.history) }))
    }

    pub fn world(&self) -> &World<JavaScript> {
        self.history.run().downcast().expect("it runs a learner's code").0
    }

    /// A shop's orders so far. Other contracts have none.
    pub fn orders(&self) -> &Orders {
        spec::orders(self.history.run().downcast().expect("it runs a learner's code").1)
    }

    pub fn servers(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.world().members().server_ids()
    }

    pub fn events(&self) -> u32 {
        self.history.len()
    }

    pub fn now_ms(&self) -> u64 {
        self.history.at() / 1_000
    }

    /// Raises the limit on events, for a script that's meant to be long.
    pub fn allow_events(&mut self, more: u32) {
        self.events_max += more;
    }

    /// Performs an action, if it's possible.
    pub fn act(&mut self, action: Action) -> Outcome {
        if self.history.act(action).is_ok() { self.check() } else { Ok(()) }
    }

    fn check(&mut self) -> Outcome {
        let (world, monitor) = self.history.run().downcast::<JavaScript>().expect("it runs a learner's code");
        for event in &self.history.trace().happened {
            if let TraceEvent::Replied { client, reply } = event {
                self.responder =
                    spec::clients(world).find(|(id, _)| id == client).map_or(self.responder, |(_, it)| it.server);
                self.answer = reply.downcast().cloned();
            }
        }
        match monitor.violation(world) {
            Some((_, why)) => Err(why),
            None if self.history.len() > self.events_max => Err(text!("node-too-busy", max = EVENTS_MAX)),
            None => Ok(()),
        }
    }

    /// Gives a client a request, written as people type it.
    pub fn ask(&mut self, client: u8, request: &str) -> Outcome {
        let request = self.history.protocol().parse_request(request).expect("the tests use valid requests");
        self.act(Action::Invoke { client: NodeId::client(client), request })
    }

    /// Gives a client a request that changes something. Each has a new value.
    pub fn write(&mut self, client: u8) -> Outcome {
        let request = Request::writing(self.contract, self.values);
        self.values = self.values.wrapping_add(1);
        self.ask(client, &request.to_string())
    }

    /// Gives a client a request that shows what earlier ones did, and waits for all replies.
    pub fn read(&mut self, client: u8) -> Outcome {
        self.ask_to_read(client)?;
        self.settle()
    }

    /// The same, without waiting.
    pub fn ask_to_read(&mut self, client: u8) -> Outcome {
        match self.contract {
            Contract::Register => self.ask(client, "read"),
            Contract::Kv => self.ask(client, "get x"),
            _ => self.write(client),
        }
    }

    /// Waits for these clients' replies. It isn't a failure if they don't come.
    pub fn wait_for(&mut self, clients: &[u8]) -> Outcome {
        self.run_for(PATIENCE_MS, |trial| clients.iter().all(|client| trial.is_idle(*client)))
    }

    pub fn is_idle(&self, client: u8) -> bool {
        self.stage(client) == Stage::Idle
    }

    /// Whether a reply other than a refusal is on its way, or waits for a paused client.
    pub fn has_reply_in_flight(&self) -> bool {
        self.world().in_flight().any(|flight| flight.to.is_client() && !is_refusal(&flight.message.body.parse()))
    }

    /// Waits until every request has its reply.
    pub fn settle(&mut self) -> Outcome {
        self.run_until(PATIENCE_MS, |trial, _| trial.is_settled())?;
        if self.is_settled() { Ok(()) } else { Err(self.why_stuck()) }
    }

    /// Waits until `is_done`, even if the servers back off for minutes. A run that fails only shows the usual wait.
    pub fn outlast_backoff(&mut self, is_done: impl Fn(&Self) -> bool) -> Outcome {
        self.run_for(PATIENCE_MS, &is_done)?;
        if is_done(self) {
            return Ok(());
        }
        // Servers that are this busy aren't backing off.
        let (bookmark, end) = (self.history.bookmark(), self.events() + EVENTS_MAX);
        self.run_for(BACKOFF_MS, |trial| is_done(trial) || trial.events() > end)?;
        if is_done(self) {
            return Ok(());
        }
        self.history.rewind(&bookmark);
        Err(self.why_stuck())
    }

    /// Whether every request has its reply, and every order is finished. Paused clients don't count.
    pub fn is_settled(&self) -> bool {
        let world = self.world();
        spec::clients(world).all(|(id, state)| world.node(id).status != Status::Up || state.requests.is_empty())
            && self.unfinished_order().is_none()
    }

    /// What a shop still has to do, apart from replying.
    fn unfinished_order(&self) -> Option<Text> {
        self.orders().unfinished(|_| false).next()
    }

    fn why_stuck(&mut self) -> Text {
        if let Some(why) = self.unfinished_order() {
            return text!("node-shop-stays", why);
        }
        stuck::describe(&mut self.history).unwrap_or_else(|| text!("node-silent"))
    }

    pub fn stage(&self, client: u8) -> Stage {
        let mut clients = spec::clients(self.world());
        clients.find(|(id, _)| id.number() == client).map_or(Stage::Idle, |(_, state)| state.stage)
    }

    /// Lets the run continue until a client's stage is one of those that are wanted, and returns that stage.
    pub fn until_stage(&mut self, client: u8, is_wanted: impl Fn(Stage) -> bool) -> Outcome<Stage> {
        self.run_until(PATIENCE_MS, |trial, _| is_wanted(trial.stage(client)))?;
        Some(self.stage(client)).filter(|stage| is_wanted(*stage)).ok_or_else(|| self.why_stuck())
    }

    pub fn sleep(&mut self, ms: u64) -> Outcome {
        self.run_for(ms, |_| false)
    }

    /// Lets this much time pass, or less if `stop` becomes true.
    pub fn run_for(&mut self, ms: u64, stop: impl Fn(&Self) -> bool) -> Outcome {
        let end = self.history.at() + ms * 1_000;
        if self.run_until(ms, |trial, _| stop(trial))?.is_none() && !stop(self) {
            self.history.set_time(end);
        }
        Ok(())
    }

    /// Lets the run continue until one of a server's messages is about to reach another server, if that happens.
    pub fn next_message_of(&mut self, server: NodeId, except: Option<Kind>) -> Outcome<Option<FlightName>> {
        let is_wanted = |name: &FlightName| name.from == server && !name.to.is_client() && Some(name.kind) != except;
        let next = self.run_until(PATIENCE_MS, |_, next| matches!(next, Action::Deliver(name) if is_wanted(name)))?;
        Ok(if let Some(Action::Deliver(name)) = next { Some(name) } else { None })
    }

    /// Lets the run continue until a message is about to be delivered, and returns it.
    pub fn before_delivery(&mut self, is_wanted: impl Fn(FlightName) -> bool) -> Outcome<FlightName> {
        let next = self.run_until(PATIENCE_MS, |_, next| matches!(next, Action::Deliver(name) if is_wanted(*name)))?;
        let Some(Action::Deliver(name)) = next else { return Err(self.why_stuck()) };
        self.approach();
        Ok(name)
    }

    /// Crashes a server in the middle of its next step that writes or replies, after skipping some of them.
    pub fn crash_midway(&mut self, skipped: u64, after: u32) -> Outcome {
        let effects = |trial: &Self, step: &Action| {
            let run = trial.history.run();
            run.preview_effects(trial.history.due_at().unwrap_or(run.now()), step).unwrap_or_default()
        };
        let matters = |effect: &Effect<Erased>| match effect {
            Effect::Send { to, .. } => to.is_client(),
            effect => matches!(effect, Effect::Write { .. }),
        };
        for nth in 0..=skipped {
            let is_next = |trial: &Self, step: &Action| trial.is_settled() || effects(trial, step).iter().any(matters);
            let Some(step) = self.run_until(PATIENCE_MS, is_next)?.filter(|_| !self.is_settled()) else {
                break;
            };
            if nth < skipped {
                self.forward()?;
            } else {
                let after = after.min(effects(self, &step).len() as u32);
                self.approach();
                self.act(Action::CrashDuring { step: Box::new(step), after, keep: 0 })?;
            }
        }
        self.restart_all()
    }

    /// Lets a server's first timer expire now, if it has one.
    pub fn fire_timer(&mut self, node: NodeId) -> Outcome {
        let first = self.history.run().timers(node).into_iter().min_by_key(|(.., due)| *due);
        first.map_or(Ok(()), |(timer, ..)| self.act(Action::Fire { node, timer }))
    }

    pub fn crash(&mut self, node: NodeId) -> Outcome {
        self.act(Action::Crash { node, keep: 0 })
    }

    pub fn restart_all(&mut self) -> Outcome {
        let is_down = |server: &NodeId| self.world().node(*server).status == Status::Down;
        let down: Vec<_> = self.servers().filter(is_down).collect();
        down.into_iter().try_for_each(|server| self.act(Action::Restart(server)))
    }

    /// Cuts a server off from the other servers. Clients can still reach it.
    pub fn cut_off(&mut self, server: NodeId) -> Outcome {
        self.servers().try_for_each(|other| self.act(Action::Cut(LinkEnds { a: server, b: other, both: true })))
    }

    pub fn heal_all(&mut self) -> Outcome {
        self.servers().try_for_each(|server| self.act(Action::Rejoin(server)))
    }

    /// Lets the run continue until `stop` is true for the next event, and returns that event. Returns `None` if that takes
    /// longer than `ms`.
    fn run_until(&mut self, ms: u64, stop: impl Fn(&Self, &Action) -> bool) -> Outcome<Option<Action>> {
        let end: Micros = self.history.at() + ms * 1_000;
        while let Some((_, next, _)) = self.history.run().next_due().filter(|(at, ..)| *at <= end) {
            if stop(self, &next) {
                return Ok(Some(next));
            }
            self.keep_copy(&next)?;
            self.forward()?;
        }
        Ok(None)
    }

    /// Lets time pass until the next event is due, so that a fault happens where people expect it.
    fn approach(&mut self) {
        self.history.set_time(self.history.due_at().unwrap_or(0));
    }

    fn keep_copy(&mut self, next: &Action) -> Outcome {
        let Action::Deliver(name) = *next else { return Ok(()) };
        if self.keeps_copies && name.from.is_client() && name.copy == 0 {
            self.act(Action::Duplicate(name))?;
            self.act(Action::Delay(FlightName { copy: 1, ..name }, self.kept_us))?;
        }
        Ok(())
    }

    /// Delivers the copies of the requests with this ID.
    pub fn deliver_copies(&mut self, id: u64) -> Outcome {
        self.deliver_copies_if(|_, op| op["id"] == id)
    }

    /// Delivers the copies of requests whose sender and `op` are wanted.
    pub fn deliver_copies_if(&mut self, is_wanted: impl Fn(NodeId, &Value) -> bool) -> Outcome {
        let fits = |flight: &&Flight<ErasedValue>| {
            flight.message.downcast::<Message>().is_some_and(|it| is_wanted(flight.name.from, &it.body.parse()))
        };
        let copies = self.history.run().flights().filter(|flight| flight.name.copy > 0).filter(fits);
        let names: Vec<_> = copies.map(|flight| flight.name).collect();
        names.into_iter().try_for_each(|name| self.act(Action::Deliver(name)))
    }

    pub fn forward(&mut self) -> Outcome {
        self.history.forward().map_err(|why| why.text())?;
        self.check()
    }
}
