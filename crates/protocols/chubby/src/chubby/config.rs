//! A cell's size, timeouts and rules. Times are in milliseconds.

use quorum_common::coordination::counter;
use quorum_kernel::{BadChoice, Choice, Members, Setting};

use super::database::Rules;
use crate::multi_paxos::slots::{self, MasterLease};

pub const SETTINGS: &[Setting] = &[TTL, GRACE, LOCK_DELAY, counter::PRESENT, counter::FENCING, counter::WORK];
const TTL: Setting = Setting { id: "ttl", default: 1_200, min: 400, max: 60_000 };
const GRACE: Setting = Setting { id: "grace", default: 4_500, min: 100, max: 60_000 };
const LOCK_DELAY: Setting = Setting { id: "lock-delay", default: 300, min: 0, max: 60_000 };

/// By how many millionths a clock can be fast or slow.
pub const DRIFT_PPM: u32 = 20_000;
/// How long a client waits for an answer that should come at once.
pub const RETRY: u32 = 150;
/// How much later than expected a held KeepAlive can return.
const LATE: u32 = 50;

#[derive(Clone, Debug)]
pub struct Config {
    pub members: Members,
    pub slots: slots::Config,
    pub counter: counter::Config,
    pub rules: Rules,
    pub grace: u32,
    /// A bug: the master sends invalidations, but a write doesn't wait for them.
    pub writes_before_invalidation: bool,
}

impl Config {
    pub(super) fn chosen(choice: &Choice) -> Result<Self, BadChoice> {
        let lease = Some(MasterLease { lasts: 250, granted: 300 });
        let (ttl, lock_delay) = (TTL.of(&choice.options)?, LOCK_DELAY.of(&choice.options)?);
        Ok(Self {
            members: choice.members(),
            slots: slots::Config {
                election: 300..=500,
                lease,
                ..slots::Config::new(counter::Config::chosen(choice)?.others())
            },
            counter: counter::Config::chosen(choice)?,
            rules: Rules { ttl, lock_delay, ..Rules::default() },
            grace: GRACE.of(&choice.options)?,
            writes_before_invalidation: false,
        })
    }

    /// How long before a lease ends the master answers a KeepAlive.
    pub fn lead_time(&self) -> u32 {
        self.rules.ttl / 4
    }

    /// How long a client waits for the answer to a KeepAlive.
    pub fn keep_alive_timeout(&self, is_urgent: bool) -> u32 {
        if is_urgent { RETRY } else { self.rules.ttl - self.lead_time() + LATE }
    }

    /// The "conservative approximation" of a lease (§2.8), counted from when the client sent its KeepAlive. The master
    /// extended the lease at least `held` later. A twentieth covers the drift of both clocks, and each can be off by a tick.
    pub fn client_lease(&self, held: u32) -> u32 {
        (held + self.rules.ttl) * 19 / 20 - 2
    }
}
