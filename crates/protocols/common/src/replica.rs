//! One server of a replicated [`Service`], inside the protocol that talks to the service's clients.
//!
//! That protocol passes the consensus protocol's inputs to [`Replica::step`]. Before its own step ends, it takes everything
//! from [`Replica::next_executed`], answers its clients and sends them their events.

use std::{collections::VecDeque, sync::Arc};

use quorum_kernel::{Effects, Embedding, Input, NodeId, Output, Protocol};
use serde::Serialize;

use crate::{
    SmallMap,
    log::Index,
    service::{Consensus, Executed, Service},
    session::{Call, Serial},
};

/// The service that a host replicates.
pub type ServiceOf<H> = <<H as Host>::Log as Consensus>::Service;
type DeadlineOf<H> = <ServiceOf<H> as Service>::Deadline;
type CommandOf<H> = <ServiceOf<H> as Service>::Command;

/// A protocol whose servers have a [`Replica`].
pub trait Host: Protocol {
    /// Its consensus protocol.
    type Log: Consensus;
    const EMBEDDING: Embedding<Self, Self::Log>;
    /// The one rule on its sheet that stands for the whole consensus protocol. `None` if the sheet has that protocol's rules.
    const LOG_RULE: Option<&'static str> = Some("log");

    fn log_config(config: &Self::Config) -> &<Self::Log as Protocol>::Config;

    /// One server's configuration of the consensus protocol. Override this if the cluster has several groups.
    fn log_config_of(config: &Self::Config, _id: NodeId) -> &<Self::Log as Protocol>::Config {
        Self::log_config(config)
    }

    /// The host's note for one of the consensus protocol's, or `None` to leave it out.
    fn log_note(note: <Self::Log as Protocol>::Note) -> Option<Self::Note>;

    /// The timer for a deadline. When it expires, call [`Replica::expire`].
    fn deadline_timer(deadline: DeadlineOf<Self>) -> Self::Timer;
}

/// A server's copy of a service, with its consensus protocol and the leader's timers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(bound = "")]
pub struct Replica<H: Host> {
    #[serde(skip)]
    id: NodeId,
    /// The consensus protocol's memory.
    #[serde(flatten)]
    pub log: <H::Log as Protocol>::State,
    /// The deadlines that this leader is timing, and whether each one has expired.
    #[serde(skip)]
    timed: SmallMap<DeadlineOf<H>, bool>,
    /// Empty between two steps.
    #[serde(skip)]
    executed: VecDeque<Executed<ServiceOf<H>>>,
}

impl<H: Host> Replica<H> {
    /// Starts a server. `empty` is the service before its first command.
    pub fn boot(config: &H::Config, id: NodeId, empty: ServiceOf<H>, fx: &mut Effects<'_, H>) -> Self {
        let mut executed = VecDeque::new();
        let log = embed(fx, &mut executed, |fx| H::Log::start(H::log_config_of(config, id), id, empty, fx));
        let mut replica = Self { id, log, timed: SmallMap::new(), executed };
        replica.time_deadlines(fx);
        replica
    }

    /// Runs a handler of the consensus protocol.
    pub fn run(
        &mut self,
        fx: &mut Effects<'_, H>,
        handler: impl FnOnce(&mut <H::Log as Protocol>::State, &mut Effects<'_, H::Log>),
    ) {
        embed(fx, &mut self.executed, |fx| handler(&mut self.log, fx));
        self.time_deadlines(fx);
    }

    /// Handles an input of the consensus protocol.
    pub fn step(&mut self, config: &H::Config, input: Input<H::Log>, fx: &mut Effects<'_, H>) {
        let id = self.id;
        self.run(fx, |log, fx| H::Log::step(H::log_config_of(config, id), id, log, input, fx));
    }

    /// Proposes a call. Nothing happens unless this server leads.
    pub fn propose(&mut self, config: &H::Config, call: Arc<Call<CommandOf<H>>>, fx: &mut Effects<'_, H>) {
        let id = self.id;
        if self.leads() {
            self.run(fx, |log, fx| H::Log::propose(H::log_config_of(config, id), id, log, call, fx));
        }
    }

    /// Proposes a command that no client has asked for.
    pub fn propose_own(&mut self, config: &H::Config, command: CommandOf<H>, fx: &mut Effects<'_, H>) {
        self.propose(config, Arc::new(Call { client: self.id, serial: Serial::default(), command }), fx);
    }

    /// The next call that this server has executed in this step.
    pub fn next_executed(&mut self) -> Option<Executed<ServiceOf<H>>> {
        self.executed.pop_front()
    }

    /// The server that takes proposals, as far as this one knows.
    pub fn leader(&self) -> Option<NodeId> {
        H::Log::leader(self.id, &self.log)
    }

    pub fn leads(&self) -> bool {
        self.leader() == Some(self.id)
    }

    pub fn service(&self) -> &ServiceOf<H> {
        H::Log::service(&self.log)
    }

    /// How far this server has got in the log.
    pub fn applied(&self) -> Index {
        H::Log::applied(&self.log)
    }

    /// Starts a deadline from the beginning. Returns `false` if this server isn't timing it, or if it's too late.
    pub fn renew(&mut self, name: &DeadlineOf<H>, fx: &mut Effects<'_, H>) -> bool {
        let is_running = self.timed.get(name) == Some(&false);
        if is_running {
            self.timed.remove(name);
            self.time_deadlines(fx);
        }
        is_running
    }

    /// Starts all deadlines from the beginning, even those that have expired.
    pub fn renew_all(&mut self, fx: &mut Effects<'_, H>) {
        self.timed.clear();
        self.time_deadlines(fx);
    }

    /// Proposes the command of a deadline whose timer has expired.
    pub fn expire(&mut self, config: &H::Config, name: &DeadlineOf<H>, fx: &mut Effects<'_, H>) {
        if let Some(deadline) = self.service().deadlines().into_iter().find(|deadline| deadline.name == *name) {
            self.timed.insert(deadline.name, true);
            self.propose_own(config, deadline.command, fx);
        }
    }

    /// Makes the timers match the service's deadlines. A server that doesn't lead has none.
    fn time_deadlines(&mut self, fx: &mut Effects<'_, H>) {
        let deadlines = if self.leads() { self.service().deadlines() } else { Vec::new() };
        self.timed.retain(|name, _| {
            let exists = deadlines.iter().any(|deadline| deadline.name == *name);
            if !exists {
                fx.cancel_timer(H::deadline_timer(name.clone()));
            }
            exists
        });
        for deadline in deadlines {
            if !self.timed.contains_key(&deadline.name) {
                self.timed.insert(deadline.name.clone(), false);
                fx.set_timer(H::deadline_timer(deadline.name), deadline.ticks..=deadline.ticks);
            }
        }
    }
}

fn embed<H: Host, R>(
    fx: &mut Effects<'_, H>,
    executed: &mut VecDeque<Executed<ServiceOf<H>>>,
    handler: impl FnOnce(&mut Effects<'_, H::Log>) -> R,
) -> R {
    let run = |fx: &mut Effects<'_, H>| {
        fx.embed(&H::EMBEDDING, handler, |output, fx| match output {
            Output::Reply(call) => executed.push_back(call),
            Output::Note(note) => H::log_note(note).into_iter().for_each(|note| fx.note(note)),
        })
    };
    match H::LOG_RULE {
        Some(rule) => fx.as_one_rule(rule, run),
        None => run(fx),
    }
}
