//! A cluster's settings, and which server has which shard.

use quorum_kernel::{BadChoice, Choice, Members, NodeId, Setting};

use crate::users::{
    self,
    config::{HEDGE, QUEUE, TIMEOUT},
};

pub const COORDINATOR: NodeId = NodeId::server(1);

const LOAD: Setting = Setting { default: 10, ..users::config::LOAD };
const WORK: Setting = Setting { id: "work", default: 10, min: 0, max: 10_000 };
const SLOW_PERCENT: Setting = Setting { id: "slow-percent", default: 10, min: 0, max: 100 };
const STALL: Setting = Setting { id: "stall", default: 150, min: 1, max: 60_000 };
const DEADLINE: Setting = Setting { id: "deadline", default: 250, min: 1, max: 60_000 };
const PARTIAL: Setting = Setting::switch("partial", false);
const CANCEL: Setting = Setting::switch("cancel", false);
const SHARD_SIZE: Setting = Setting { id: "shard-size", default: 3, min: 1, max: 100 };
pub const SETTINGS: &[Setting] =
    &[LOAD, WORK, SLOW_PERCENT, STALL, HEDGE, DEADLINE, PARTIAL, QUEUE, TIMEOUT, CANCEL, SHARD_SIZE];

#[derive(Clone, Debug)]
pub struct Config {
    pub members: Members,
    pub users: users::Config,
    /// How long a query takes.
    pub work: u32,
    /// The chance that its answer is slow.
    pub slow_percent: u32,
    /// How much longer it then takes.
    pub stall: u32,
    pub deadline: u32,
    pub allows_partial: bool,
    pub queue: u32,
    /// Whether the loser of a hedge is told to stop.
    pub cancels: bool,
    /// How many of its most frequent words a shard reports.
    pub shard_size: usize,
    pub bugs: Bugs,
}

/// What buggy variants switch on.
#[derive(Clone, Copy, Debug, Default)]
pub struct Bugs {
    pub ignores_unavailable: bool,
    pub hides_missing_shards: bool,
    pub ties_by_local_order: bool,
    pub counts_replies: bool,
    pub local_statistics: bool,
    pub no_deadline: bool,
    /// The mistake of version 1: a partial answer can lack every shard.
    pub answers_without_shards: bool,
}

impl Config {
    pub fn chosen(choice: &Choice) -> Result<Self, BadChoice> {
        let of = |setting: Setting| setting.of(&choice.options);
        let mut users = users::Config::chosen(choice, LOAD)?;
        // The coordinator already tries both copies.
        users.dials.retries = 0;
        Ok(Self {
            members: choice.members(),
            users,
            work: of(WORK)?,
            slow_percent: of(SLOW_PERCENT)?,
            stall: of(STALL)?,
            deadline: of(DEADLINE)?,
            allows_partial: of(PARTIAL)? == 1,
            queue: of(QUEUE)?,
            cancels: of(CANCEL)? == 1,
            shard_size: of(SHARD_SIZE)? as usize,
            bugs: Bugs::default(),
        })
    }

    /// The number of shards. With an even number of servers, the last one has a single copy.
    pub fn shards(&self) -> u8 {
        self.members.servers / 2
    }

    /// The servers that have a shard.
    pub fn copies(&self, shard: u8) -> Vec<NodeId> {
        (2 * shard..=self.members.servers.min(2 * shard + 1)).map(NodeId::server).collect()
    }
}

/// The shard that a server has, from 1.
pub fn shard_of(copy: NodeId) -> u8 {
    copy.number() / 2
}
