//! A load balancer in front of workers that each do one job at a time. n1 is the balancer, and the other servers are workers.
//! `lessons/chapters/load-balancer/en.md` explains it.
//!
//! # Files and sources
//!
//! - `policy.rs` chooses a worker. The weighted order is nginx's. With the policy “by hand”, you name the worker with `route n2`.
//! - `balancer.rs` has the probes, and Envoy's panic threshold and outlier detection.
//! - `worker.rs` has the queue, load shedding, and the setting `deadlines`. The broken worker is from chapter 20 of Google's
//!   *Site Reliability Engineering*.
//! - The [users] do the retrying.
//!
//! A job's length only depends on the seed and its number, so every policy gets the same jobs.
//!
//! # What it guarantees: `spec.rs`
//!
//! Under all faults except the loss of a disk, the balancer's counts are right, it never runs out of workers, it avoids
//! failing ones, no expired job starts, retries stay within their budget, and only finished jobs count as served. A job can
//! run several times. Well below capacity, the queues drain once the faults are over.
//!
//! # What it leaves out
//!
//! Connection setup, sticky users, threads, [autoscaling](crate::autoscaler), and several balancers.

mod balancer;
mod config;
mod policy;
mod spec;
mod view;
mod worker;

use quorum_kernel::{Effects, Input, Kinds, LabelText, Members, NodeId, Protocol, text};
use serde::Serialize;

pub use balancer::Balancer;
pub use config::Policy;
pub use config::{BALANCER, Config};
pub use view::Predicate;
pub use worker::Worker;

use crate::{
    Handler,
    users::{self, Boot, Call, Control, Dials, Disk, Knob, Note, Site, Users},
};

/// A load balancer with its workers and users.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LoadBalancer {}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(untagged)]
pub enum State {
    Balancer(Balancer),
    Worker(Worker),
    Users(Users<LoadBalancer>),
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Request {
    Job = 0,
    /// A job that takes ten times the mean.
    SlowJob = 1,
    /// Chooses the worker for the oldest job that has none.
    Route {
        worker: NodeId,
    } = 2,
    #[label_text(inner)]
    Control(Control) = 3,
    /// Makes a worker fail every job until it restarts.
    Break {
        worker: NodeId,
    } = 4,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Visit {
    /// How long the job takes.
    pub work: u32,
    /// The worker that somebody has chosen by hand.
    pub via: Option<NodeId>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Job {
    pub call: Call,
    pub timeout: u32,
    pub visit: Visit,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
pub enum Message {
    #[look(PillRequest, Client)]
    Job(Job) = 0,
    #[look(DiscCheck, Grant)]
    Done { call: Call } = 1,
    /// The queue is full.
    #[look(DiscBar, Refuse)]
    Busy { call: Call } = 2,
    /// The balancer has no healthy worker.
    #[look(SquareBar, Refuse)]
    NoWorker { call: Call } = 3,
    #[look(DiamondRing, Calm)]
    Probe { round: u32 } = 4,
    #[look(SquareCheck, Calm)]
    Alive { round: u32 } = 5,
    /// The worker is broken.
    #[look(PillReply, Refuse)]
    Failed { call: Call } = 6,
    #[look(PillRequest, Refuse)]
    Break { worker: NodeId } = 7,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    Work = 0,
    Probe = 1,
    /// The balancer stops waiting for a worker's answer.
    Forget(Call) = 2,
    #[label_text(inner)]
    Users(users::Timer) = 3,
    /// The balancer gives a failing worker another chance.
    Pardon(NodeId) = 4,
    /// It's too late for a worker to start this job.
    Expiry(Call) = 5,
}

impl Protocol for LoadBalancer {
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
        match id {
            BALANCER => State::Balancer(Balancer::boot(config, fx)),
            _ if id.is_client() => {
                fx.rule("client");
                fx.force(Boot);
                State::Users(Users::boot(config, id, fx.disk().boots, fx))
            }
            _ => State::Worker(Worker::default()),
        }
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match state {
            State::Balancer(state) => Handler { config, id, state, fx }.step(input),
            State::Worker(state) => Handler { config, id, state, fx }.step(input),
            State::Users(state) => Handler { config, id, state, fx }.step(input),
        }
    }
}

impl Handler<'_, '_, LoadBalancer, Users<LoadBalancer>> {
    fn step(&mut self, input: Input<LoadBalancer>) {
        match input {
            Input::Request(Request::Job) => self.ask(LoadBalancer::random_visit(self.config, self.state.visits + 1)),
            Input::Request(Request::SlowJob) => {
                self.ask(Visit { work: self.config.work * config::SLOW_FACTOR, via: None })
            }
            Input::Request(Request::Route { worker }) => self.route(worker),
            Input::Request(Request::Break { worker }) => {
                self.fx.rule("broken");
                if self.config.workers().any(|id| id == worker) {
                    self.fx.send(BALANCER, Message::Break { worker });
                } else {
                    self.say(text!("load-balancer-cannot-break", worker));
                }
                self.acknowledge();
            }
            Input::Request(Request::Control(control)) => self.control(control),
            Input::Message { message: Message::Done { call }, .. } => self.serve(call),
            Input::Message {
                message: Message::Busy { call } | Message::NoWorker { call } | Message::Failed { call },
                ..
            } => self.fail(call),
            Input::Timer(Timer::Users(timer)) => self.timer(timer),
            _ => unreachable!("a client got {input:?}"),
        }
    }

    fn route(&mut self, worker: NodeId) {
        self.fx.rule("choose");
        let call = unrouted(self.config, self.state).filter(|_| self.config.workers().any(|id| id == worker));
        let dials = self.state.dials;
        match call.and_then(|call| Some((call, self.state.visit(call)?))) {
            Some((call, visit)) => {
                visit.via = Some(worker);
                LoadBalancer::send(self.config, call, visit, dials, self.fx);
                self.say(text!("load-balancer-routes", number = call.number, worker));
            }
            None => self.say(text!("load-balancer-cannot-route", worker)),
        }
        self.acknowledge();
    }
}

/// The oldest attempt that waits for somebody to choose its worker.
fn unrouted(config: &Config, users: &Users<LoadBalancer>) -> Option<Call> {
    let calls = users.open.values().filter(|open| open.visit.via.is_none()).map(|open| open.call);
    calls.take_while(|_| config.policy == Policy::ByHand).find(|call| users.awaits(*call))
}

impl Site for LoadBalancer {
    type Visit = Visit;
    const TIMER: fn(users::Timer) -> Timer = Timer::Users;
    const KNOBS: &'static [Knob] = &[Knob::Load, Knob::Timeout, Knob::Retries];

    fn users_config(config: &Config) -> &users::Config {
        &config.users
    }

    fn users(state: &State) -> Option<&Users<Self>> {
        if let State::Users(users) = state { Some(users) } else { None }
    }

    fn random_visit(config: &Config, number: u32) -> Visit {
        Visit { work: config.length_of(number), via: None }
    }

    fn send(config: &Config, call: Call, visit: &mut Visit, dials: Dials, fx: &mut Effects<'_, Self>) {
        if config.policy != Policy::ByHand || visit.via.is_some() {
            fx.send(BALANCER, Message::Job(Job { call, timeout: dials.timeout, visit: *visit }));
        }
    }

    fn waiting(state: &State) -> u32 {
        match state {
            State::Balancer(balancer) => balancer.waiting(),
            State::Worker(worker) => worker.queue.waiting(),
            State::Users(_) => 0,
        }
    }
}
