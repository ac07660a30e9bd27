//! The configuration of a cluster.

use quorum_common::coordination::counter;
use quorum_kernel::{BadChoice, Choice, Members, NodeId, Setting};

use super::cases::Cases;
use crate::zab;

/// See [`Config::ttl`].
const TTL: Setting = Setting { id: "ttl", default: 600, min: 3, max: 60_000 };

/// The longest session timeout that a board shows on a clock.
const FEW_TICKS: u32 = 20;

/// The settings that people can change, besides the size.
pub const SETTINGS: &[Setting] = &[TTL, counter::PRESENT, counter::FENCING, counter::WORK];

/// The size, timing and rules of a cluster. Times are in ticks of one millisecond.
#[derive(Clone, Debug)]
pub struct Config {
    pub members: Members,
    /// The ensemble: all servers but the last.
    pub zab: zab::Config,
    pub counter: counter::Config,
    /// The session timeout.
    pub ttl: u32,
    pub cases: Cases,
    pub bugs: Bugs,
}

/// What's wrong with a buggy variant.
#[derive(Clone, Copy, Debug, Default)]
pub struct Bugs {
    /// The lock recipe sorts a queue by name instead of by number (ZOOKEEPER-2931).
    pub sorts_whole_name: bool,
    /// A session can create a znode after its end was proposed (ZOOKEEPER-1208).
    pub creates_after_close: bool,
    /// After a lost connection, the lock recipe repeats its `create` without looking for its znode.
    pub retries_create: bool,
    /// A server accepts a client that has seen more transactions than it has.
    pub accepts_newer_client: bool,
    /// A client takes the lock as soon as its predecessor's znode is gone.
    pub trusts_event: bool,
    /// Reconnecting doesn't wait for the leader's proposals, so a client can look for its znode too early. A real client
    /// is in this position unless it calls `sync`.
    pub looks_without_sync: bool,
    /// The leader broadcasts a write from a connection that its client has already replaced.
    pub accepts_old_connection: bool,
    /// A server keeps a client's events until that client's next ping, and answers its reads in the meantime.
    pub delays_events: bool,
    /// A client that loses its connection retries the same server, instead of the next one.
    pub keeps_server: bool,
    /// A client never notices that its server has stopped answering.
    pub ignores_silence: bool,
    /// A queue's numbers start again whenever it's empty, as if it had been deleted. They still serve as fencing tokens.
    pub restarts_numbers: bool,
}

impl Config {
    /// The correct cluster for the chosen size and settings.
    pub fn correct(choice: &Choice) -> Result<Self, BadChoice> {
        let mut config = Self {
            members: choice.members(),
            zab: zab::Config::new(counter::Config::chosen(choice)?.others(), choice.clients),
            counter: counter::Config::chosen(choice)?,
            ttl: TTL.of(&choice.options)?,
            cases: Cases::of(&choice.options),
            bugs: Bugs::default(),
        };
        if config.has_few_ticks() {
            config.zab.decide = 0;
        }
        Ok(config)
    }

    /// Whether a tick is one second. Then electing a leader and reconnecting take less than a tick.
    pub fn has_few_ticks(&self) -> bool {
        self.ttl <= FEW_TICKS
    }

    /// The ensemble's next server after the one with this number. After the last one comes the first.
    pub fn server_after(&self, number: u8) -> NodeId {
        NodeId::server(number % self.zab.members.servers + 1)
    }
}
