//! Who belongs to the cluster, and how that gets into the log.

use std::fmt;

use quorum_common::{
    SmallMap,
    service::{Never, Service},
    session::{Call, Serial},
    voters::{Servers, Voters},
};
use quorum_kernel::{LabelText, NodeId};
use serde::Serialize;

use crate::raft::generic::{Log, Server};

/// The cluster's members.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Configuration {
    pub voters: Voters,
    /// They get the log, but don't count (§4.2.1).
    pub learners: Servers,
}

/// What an operator can ask for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Change {
    /// Makes a spare server or a learner a voter.
    Add {
        server: NodeId,
    } = 0,
    AddLearner {
        server: NodeId,
    } = 1,
    Remove {
        server: NodeId,
    } = 2,
    /// Swaps one voter for another, by joint consensus.
    Replace {
        old: NodeId,
        new: NodeId,
    } = 3,
    /// Makes another voter the leader.
    Transfer {
        server: NodeId,
    } = 4,
}

impl Configuration {
    pub fn members(self) -> Servers {
        self.voters.all().union(self.learners)
    }

    /// The next configuration on the way to a change. `None` if the change names a server that isn't in `pool`, or leaves
    /// no voter.
    pub(super) fn after(self, change: Change, pool: Servers) -> Option<Self> {
        let (before, learners) = (self.voters.incoming(), self.learners);
        let (named, voters, learners) = match change {
            Change::Add { server } => (server, before.with(server), learners.without(server)),
            Change::AddLearner { server } => (server, before.without(server), learners.with(server)),
            Change::Remove { server } => (server, before.without(server), learners.without(server)),
            Change::Replace { old, new } => (new, before.without(old).with(new), learners.without(old).without(new)),
            Change::Transfer { .. } => return None,
        };
        // If only one voter differs, every new majority overlaps every old one (§4.1).
        let is_single = before.union(voters) == before || before.union(voters) == voters;
        let next = if is_single { Voters::of(voters) } else { Voters::joint(before, voters) };
        (pool.contains(named) && !voters.is_empty()).then_some(Self { voters: next, learners })
    }
}

/// What an entry contains, unless it's a no-op.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Payload<C> {
    Command(C),
    Configuration(Configuration),
}

/// A configuration is written as `voters n1 n2, learners n3`.
impl<C: fmt::Display> fmt::Display for Payload<C> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Payload::Command(command) => command.fmt(f),
            Payload::Configuration(Configuration { voters, learners: Servers::NONE }) => write!(f, "voters {voters}"),
            Payload::Configuration(Configuration { voters, learners }) => {
                write!(f, "voters {voters}, learners {learners}")
            }
        }
    }
}

impl<C: fmt::Display> Serialize for Payload<C> {
    fn serialize<S: serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

/// A service with the last configuration that was applied. A snapshot has to contain both (§5.1).
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Configured<S> {
    pub configuration: Configuration,
    /// The serial number of each client's last change (§6.3).
    #[serde(skip)]
    pub changes: SmallMap<NodeId, Serial>,
    #[serde(flatten)]
    pub service: S,
}

impl<S: Service> Service for Configured<S> {
    type Command = Payload<S::Command>;
    type Answer = S::Answer;
    type Event = S::Event;
    type Deadline = Never;

    fn execute(&mut self, call: &Call<Self::Command>, events: &mut Vec<S::Event>) -> Option<S::Answer> {
        match &call.command {
            Payload::Command(command) => {
                let call = Call { client: call.client, serial: call.serial, command: command.clone() };
                self.service.execute(&call, events)
            }
            Payload::Configuration(configuration) => {
                self.configuration = *configuration;
                self.changes.extend(call.client.is_client().then_some((call.client, call.serial)));
                None
            }
        }
    }

    fn read(&self, payload: &Self::Command) -> Option<S::Answer> {
        if let Payload::Command(command) = payload { self.service.read(command) } else { None }
    }
}

impl<S: Service> Server<Configured<S>> {
    /// The configurations that this server doesn't know to be committed, oldest first.
    pub(super) fn open_configurations<'a>(
        &self,
        log: &'a Log<Configured<S>>,
    ) -> impl Iterator<Item = Configuration> + use<'a, S> {
        log.after(self.last_applied).filter_map(|entry| match entry.call.as_ref()?.command {
            Payload::Configuration(configuration) => Some(configuration),
            Payload::Command(_) => None,
        })
    }

    /// The latest configuration in the log, committed or not (§4.1). If that entry is deleted, the one before it counts.
    pub fn configuration(&self, log: &Log<Configured<S>>) -> Configuration {
        self.open_configurations(log).last().unwrap_or(self.machine.configuration)
    }
}
