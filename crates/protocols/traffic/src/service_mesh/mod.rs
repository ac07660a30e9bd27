//! Services that call each other through sidecars. The users call n1, and each service does its own work, and then calls the
//! next ones. `lessons/chapters/service-mesh/en.md` explains it.
//!
//! # Files and sources
//!
//! - `service.rs` has a service's queue, and its deadline. The deadline is from chapter 22 of Google's *Site Reliability
//!   Engineering* and from gRPC's guide to deadlines.
//! - `sidecar.rs` makes the calls, with timeouts and retries. The same chapter says how retries multiply.
//! - `trace.rs` draws one request as a trace of spans.
//!
//! A service and its sidecar are one node here. The [users] are the load balancer's.
//!
//! # What it guarantees: `spec.rs`
//!
//! A retry is never retried further down, so the layers' retries add up instead of multiplying. With deadlines, each call
//! gets less time than its caller had, and no work starts after its deadline, unless the network duplicates a call.
//!
//! # What it leaves out
//!
//! Several replicas per service, backoff in the sidecars, cancellation, encryption, and the sampling of traces.

mod config;
mod service;
mod sidecar;
mod spec;
mod trace;
mod view;

use quorum_kernel::{Effects, Input, Kinds, LabelText, Members, NodeId, Protocol, text};
use serde::Serialize;

pub use config::{Config, FRONT};
pub use service::Service;
pub use view::Predicate;

use crate::{
    Handler,
    users::{self, Boot, Call, Control, Dials, Disk, Knob, Note, Site, SpanId, Users},
};

/// Layers of services with their users.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum ServiceMesh {}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(untagged)]
pub enum State {
    Service(Service),
    Users(Users<ServiceMesh>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Request {
    Visit = 0,
    /// Changes how long a service's own work takes.
    Work {
        service: NodeId,
        ms: u32,
    } = 1,
    /// Changes how often a service's sidecar tries each call.
    Attempts {
        service: NodeId,
        count: u32,
    } = 2,
    /// Makes a service's work end in an error.
    Break {
        service: NodeId,
    } = 3,
    #[label_text(inner)]
    Control(Control) = 4,
}

/// A change to a service, which lasts until it restarts.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Change {
    Work(u32),
    Attempts(u32),
    Break,
}

/// What travels along with a call.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Context {
    pub span: SpanId,
    /// How long the caller waits. `None` without deadlines.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub ms: Option<u32>,
    /// Whether the calls that it causes can be retried.
    pub has_budget: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
pub enum Message {
    #[look(PillRequest, Client)]
    Call(Context) = 0,
    #[look(DiscCheck, Grant)]
    Done { span: SpanId } = 1,
    /// If the error is final, no sidecar retries it.
    #[look(DiscBar, Refuse)]
    Failed { span: SpanId, is_final: bool } = 2,
    #[look(SquareLines, Calm)]
    Configure { change: Change } = 3,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    Work = 0,
    Deadline(SpanId) = 1,
    /// A sidecar stops waiting for the answer to its call.
    Attempt {
        span: SpanId,
        callee: NodeId,
    } = 2,
    #[label_text(inner)]
    Users(users::Timer) = 3,
}

impl Protocol for ServiceMesh {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Boot;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = ();
    type Note = Note;

    fn members(config: &Config) -> Members {
        config.members
    }

    fn write(disk: &mut Disk, Boot: &Boot) {
        disk.boots += 1;
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        if !id.is_client() {
            return State::Service(Service::new(config));
        }
        fx.rule("client");
        fx.force(Boot);
        State::Users(Users::boot(config, id, fx.disk().boots, fx))
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match state {
            State::Service(state) => Handler { config, id, state, fx }.step(input),
            State::Users(state) => Handler { config, id, state, fx }.step(input),
        }
    }
}

impl Handler<'_, '_, ServiceMesh, Users<ServiceMesh>> {
    fn step(&mut self, input: Input<ServiceMesh>) {
        match input {
            Input::Request(Request::Visit) => self.ask(()),
            Input::Request(Request::Work { service, ms }) => self.configure(service, Change::Work(ms)),
            Input::Request(Request::Attempts { service, count }) => self.configure(service, Change::Attempts(count)),
            Input::Request(Request::Break { service }) => self.configure(service, Change::Break),
            Input::Request(Request::Control(control)) => self.control(control),
            Input::Message { message: Message::Done { span }, .. } => self.serve(span.call),
            Input::Message { message: Message::Failed { span, .. }, .. } => self.fail(span.call),
            Input::Timer(Timer::Users(timer)) => self.timer(timer),
            _ => unreachable!("a client got {input:?}"),
        }
    }

    fn configure(&mut self, service: NodeId, change: Change) {
        self.fx.rule("configure");
        if self.config.members.server_ids().any(|id| id == service) {
            self.fx.send(service, Message::Configure { change });
        } else {
            self.say(text!("service-mesh-no-service", service));
        }
        self.acknowledge();
    }
}

impl Site for ServiceMesh {
    type Visit = ();
    const TIMER: fn(users::Timer) -> Timer = Timer::Users;
    const KNOBS: &'static [Knob] = &[Knob::Load, Knob::Timeout, Knob::Retries];

    fn users_config(config: &Config) -> &users::Config {
        &config.users
    }

    fn users(state: &State) -> Option<&Users<Self>> {
        if let State::Users(users) = state { Some(users) } else { None }
    }

    fn random_visit(_: &Config, _: u32) {}

    fn send(config: &Config, call: Call, (): &mut (), dials: Dials, fx: &mut Effects<'_, Self>) {
        let ms = config.has_deadlines.then_some(dials.timeout);
        fx.send(FRONT, Message::Call(Context { span: SpanId::root(call), ms, has_budget: call.attempt == 1 }));
    }

    fn waiting(state: &State) -> u32 {
        if let State::Service(service) = state { service.queue.waiting() } else { 0 }
    }
}
