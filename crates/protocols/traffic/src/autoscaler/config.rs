//! An autoscaler's settings.

use std::collections::BTreeSet;

use quorum_kernel::{BadChoice, Choice, Members, NodeId, Setting};

use super::Disk;
use crate::users::{
    self,
    config::{LOAD, QUEUE, RETRIES, TIMEOUT},
};

pub const CONTROLLER: NodeId = NodeId::server(1);

const TARGET: Setting = Setting { id: "target", default: 60, min: 10, max: 100 };
const MINIMUM: Setting = Setting { id: "minimum", default: 1, min: 1, max: 6 };
const BOOT: Setting = Setting { id: "boot", default: 1_000, min: 1, max: 60_000 };
const PERIOD: Setting = Setting { id: "period", default: 500, min: 50, max: 60_000 };
const WINDOW: Setting = Setting { id: "window", default: 4, min: 1, max: 20 };
const WORK: Setting = Setting { id: "work", default: 25, min: 1, max: 10_000 };
pub const SETTINGS: &[Setting] = &[LOAD, TARGET, MINIMUM, BOOT, PERIOD, WINDOW, WORK, QUEUE, TIMEOUT, RETRIES];

#[derive(Clone, Debug)]
pub struct Config {
    pub members: Members,
    pub users: users::Config,
    /// The usage that it aims for, in percent.
    pub target: u32,
    /// The fewest workers that it runs, unless there are fewer machines.
    pub minimum: u32,
    pub boot: u32,
    /// The time between two decisions.
    pub period: u32,
    /// For how many more decisions a recommendation keeps workers running.
    pub window: u32,
    pub work: u32,
    pub queue: u32,
    pub bugs: Bugs,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct Bugs {
    /// It follows each recommendation at once.
    pub has_no_window: bool,
    /// After a restart, its window is empty.
    pub forgets_window: bool,
    /// A worker that's still booting counts as if it were as busy as the others.
    pub counts_booting: bool,
    /// A worker that doesn't report counts as idle.
    pub silent_is_idle: bool,
    /// Version 1: on the way down, a silent worker counts as at the target, and a booting one as average.
    pub averages_on_way_down: bool,
}

impl Config {
    pub fn chosen(choice: &Choice) -> Result<Self, BadChoice> {
        let of = |setting: Setting| setting.of(&choice.options);
        Ok(Self {
            members: choice.members(),
            users: users::Config::chosen(choice, LOAD)?,
            target: of(TARGET)?,
            minimum: of(MINIMUM)?.min(u32::from(choice.servers) - 1),
            boot: of(BOOT)?,
            period: of(PERIOD)?,
            window: of(WINDOW)?,
            work: of(WORK)?,
            queue: of(QUEUE)?,
            bugs: Bugs::default(),
        })
    }

    pub fn machines(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.members.server_ids().skip(1)
    }

    /// The machines that should run a worker, according to the controller's disk.
    pub fn wanted(&self, disk: &Disk) -> BTreeSet<NodeId> {
        if disk.wanted.is_empty() { self.machines().take(self.minimum as usize).collect() } else { disk.wanted.clone() }
    }
}
