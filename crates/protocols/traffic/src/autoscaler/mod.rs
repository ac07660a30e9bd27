//! A load balancer whose workers are started and stopped to match the load. n1 is the balancer with its autoscaler, and the
//! other servers are machines that can each run a worker. `lessons/chapters/autoscaler/en.md` explains it.
//!
//! # Files and sources
//!
//! - `formula.rs` computes the number of workers, as in "Algorithm details" in Kubernetes's *Horizontal Pod Autoscaling*.
//! - `controller.rs` polls the machines, applies the stabilization window, replaces silent workers, and passes jobs on.
//! - `worker.rs` has the boot time, the queue and the measurement.
//!
//! The [users] are the load balancer's. Times are far shorter than Kubernetes's 15 seconds per decision and its window of
//! five minutes.
//!
//! # What it guarantees: `spec.rs`
//!
//! Under all faults except the loss of a disk, it never asks for more workers than the measured work needs, it keeps enough
//! for that work and for each silent worker, and it stops none right after starting one. It doesn't guarantee that workers
//! come in time.
//!
//! # What it leaves out
//!
//! Several metrics, limits on the rate of scaling, scaling to zero, and adding machines. Workers measure time in rounds, and a
//! restarted controller counts those from 1. So its first reports can be old, or too high.

mod config;
mod controller;
pub mod formula;
mod spec;
mod view;
mod worker;

use std::collections::BTreeSet;

use quorum_common::session::is_zero;
use quorum_kernel::{Effects, Input, Kinds, LabelText, Members, NodeId, Protocol};
use serde::Serialize;

pub use config::{CONTROLLER, Config};
pub use controller::Controller;
pub use view::Predicate;
pub use worker::{Phase, Worker};

use crate::{
    Handler,
    users::{self, Call, Control, Dials, Knob, Note, Site, Users},
};

/// An autoscaler with its workers and users.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Autoscaler {}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(untagged)]
pub enum State {
    Controller(Controller),
    Worker(Worker),
    Users(Users<Autoscaler>),
}

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Disk {
    /// On a client: how often it has started, so that its IDs never repeat.
    #[serde(skip_serializing_if = "is_zero")]
    pub boots: u32,
    /// On the controller: the machines that should run a worker. It's empty until the first change.
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub wanted: BTreeSet<NodeId>,
    /// On a machine: its worker was already running when the run began, and the machine hasn't restarted.
    #[serde(skip)]
    is_warm: bool,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Write {
    Boot,
    Want(BTreeSet<NodeId>),
    CoolDown,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Request {
    Job = 0,
    #[label_text(inner)]
    Control(Control) = 1,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
pub enum Message {
    #[look(PillRequest, Client)]
    Job { call: Call } = 0,
    #[look(DiscCheck, Grant)]
    Done { call: Call } = 1,
    /// The queue is full, or no worker is ready.
    #[look(DiscBar, Refuse)]
    Busy { call: Call } = 2,
    /// It also repeats the last `Start` or `Stop`, which could have been lost.
    #[look(DiamondRing, Calm)]
    Poll { round: u32, is_wanted: bool } = 3,
    /// `usage` is the percentage of its time that the worker was busy. There's none until it has been ready for a whole round.
    #[look(SquareCheck, Calm)]
    Report { round: u32, is_ready: bool, usage: Option<u32> } = 4,
    #[look(SquareLines, Lead)]
    Start = 5,
    #[look(SquareBar, Refuse)]
    Stop = 6,
    #[look(PillReply, Grant)]
    Ready = 7,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    Work = 0,
    Poll = 1,
    Boot = 2,
    #[label_text(inner)]
    Users(users::Timer) = 3,
}

impl Protocol for Autoscaler {
    type Config = Config;
    type State = State;
    type Disk = Disk;
    type Write = Write;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = ();
    type Note = Note;

    fn members(config: &Config) -> Members {
        config.members
    }

    fn first_disk(config: &Config, id: NodeId) -> Option<Disk> {
        config.wanted(&Disk::default()).contains(&id).then(|| Disk { is_warm: true, ..Disk::default() })
    }

    fn write(disk: &mut Disk, write: &Write) {
        match write {
            Write::Boot => disk.boots += 1,
            Write::Want(wanted) => disk.wanted.clone_from(wanted),
            Write::CoolDown => disk.is_warm = false,
        }
    }

    fn boot(config: &Config, id: NodeId, fx: &mut Effects<'_, Self>) -> State {
        match id {
            CONTROLLER => State::Controller(Controller::boot(config, fx)),
            _ if id.is_client() => {
                fx.rule("client");
                fx.force(Write::Boot);
                State::Users(Users::boot(config, id, fx.disk().boots, fx))
            }
            _ => State::Worker(Worker::boot(fx)),
        }
    }

    fn step(config: &Config, id: NodeId, state: &mut State, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        match state {
            State::Controller(state) => Handler { config, id, state, fx }.step(input),
            State::Worker(state) => Handler { config, id, state, fx }.step(input),
            State::Users(state) => Handler { config, id, state, fx }.step(input),
        }
    }
}

impl Handler<'_, '_, Autoscaler, Users<Autoscaler>> {
    fn step(&mut self, input: Input<Autoscaler>) {
        match input {
            Input::Request(Request::Job) => self.ask(()),
            Input::Request(Request::Control(control)) => self.control(control),
            Input::Message { message: Message::Done { call }, .. } => self.serve(call),
            Input::Message { message: Message::Busy { call }, .. } => self.fail(call),
            Input::Timer(Timer::Users(timer)) => self.timer(timer),
            _ => unreachable!("a client got {input:?}"),
        }
    }
}

impl Site for Autoscaler {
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

    fn send(_: &Config, call: Call, (): &mut (), _: Dials, fx: &mut Effects<'_, Self>) {
        fx.send(CONTROLLER, Message::Job { call });
    }

    fn waiting(state: &State) -> u32 {
        if let State::Worker(worker) = state { worker.queue.waiting() } else { 0 }
    }
}
