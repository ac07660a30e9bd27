//! A cluster's settings.

use quorum_kernel::{BadChoice, Choice, Members, NodeId, Setting};

use crate::users::{
    self,
    config::{BACKOFF, BREAKER, BUDGET, JOBS, LOAD, QUEUE, RETRIES, TIMEOUT},
};

pub const BALANCER: NodeId = NodeId::server(1);
/// A slow job takes this many times the mean.
pub const SLOW_FACTOR: u32 = 10;

const POLICY: Setting = Setting { id: "policy", default: 1, min: 0, max: 6 };
const WEIGHT: Setting = Setting { id: "weight", default: 1, min: 1, max: 9 };
const WORK: Setting = Setting { id: "work", default: 50, min: 1, max: 10_000 };
const LENGTHS: Setting = Setting { id: "lengths", default: 1, min: 0, max: 2 };
const PROBE: Setting = Setting { id: "probe", default: 250, min: 0, max: 60_000 };
const DEADLINES: Setting = Setting::switch("deadlines", false);
pub const SETTINGS: &[Setting] =
    &[POLICY, LOAD, WORK, LENGTHS, QUEUE, TIMEOUT, RETRIES, BACKOFF, BUDGET, BREAKER, PROBE, WEIGHT, JOBS, DEADLINES];

#[derive(Clone, Debug)]
pub struct Config {
    pub members: Members,
    pub users: users::Config,
    pub policy: Policy,
    /// Each worker's speed, which is also its weight.
    pub weights: Vec<u32>,
    /// The mean length of a job at speed 1.
    pub work: u32,
    pub lengths: Lengths,
    pub queue: u32,
    /// The time between two probes. With 0, there are none.
    pub probe: u32,
    pub has_panic_threshold: bool,
    pub counts_timeouts: bool,
    /// Whether a worker drops the jobs that have waited too long.
    pub has_deadlines: bool,
    /// A bug: it only reports them.
    pub serves_expired: bool,
    /// Whether a worker's errors count against its health.
    pub counts_errors: bool,
    /// A bug: a failed job counts as open until its timeout, which only makes its worker look busy.
    pub errors_look_busy: bool,
    /// Whether a late answer to a probe readmits a worker. A buggy variant does this instead of panicking.
    pub accepts_late_probes: bool,
}

/// How the jobs' lengths are distributed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lengths {
    Equal,
    Exponential,
    /// One job in five takes four times the mean, and the others a quarter of it.
    Mixed,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Policy {
    Random,
    RoundRobin,
    Weighted,
    LeastConnections,
    TwoChoices,
    SharedQueue,
    ByHand,
}

impl Policy {
    /// The values of the setting `policy`, in order.
    pub const ALL: [Self; 7] = [
        Self::Random,
        Self::RoundRobin,
        Self::Weighted,
        Self::LeastConnections,
        Self::TwoChoices,
        Self::SharedQueue,
        Self::ByHand,
    ];
}

impl Config {
    pub fn chosen(choice: &Choice) -> Result<Self, BadChoice> {
        let of = |setting: Setting| setting.of(&choice.options);
        let mut weights = vec![1; usize::from(choice.servers - 1)];
        weights[0] = of(WEIGHT)?;
        Ok(Self {
            members: choice.members(),
            users: users::Config::chosen(choice, LOAD)?,
            policy: Policy::ALL[of(POLICY)? as usize],
            weights,
            work: of(WORK)?,
            lengths: [Lengths::Equal, Lengths::Exponential, Lengths::Mixed][of(LENGTHS)? as usize],
            queue: of(QUEUE)?,
            probe: of(PROBE)?,
            has_panic_threshold: true,
            counts_timeouts: true,
            has_deadlines: of(DEADLINES)? == 1,
            serves_expired: false,
            counts_errors: true,
            errors_look_busy: false,
            accepts_late_probes: false,
        })
    }

    pub fn workers(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.members.server_ids().skip(1)
    }

    /// The length of the job with this number.
    pub fn length_of(&self, number: u32) -> u32 {
        let (dice, key) = (self.users.dice, ("length", number));
        match self.lengths {
            Lengths::Equal => self.work,
            Lengths::Exponential => dice.exponential(key, self.work, 1),
            Lengths::Mixed if dice.below(key, 5) == 0 => 4 * self.work,
            Lengths::Mixed => self.work / 4,
        }
    }
}

/// A worker's index in lists of workers.
pub fn index_of(worker: NodeId) -> usize {
    usize::from(worker.number() - 2)
}
