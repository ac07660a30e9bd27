//! A snapshot of banks that keep paying each other. It follows K. Mani Chandy and Leslie Lamport, "Distributed Snapshots:
//! Determining Global States of Distributed Systems", 1985. Section numbers refer to that paper.
//!
//! `lessons/chapters/snapshot/en.md` explains the algorithm. `bank.rs` has the two marker rules, and the request `photo`,
//! which records a balance without any markers, for comparison.
//!
//! # What it guarantees: `spec.rs`
//!
//! If no message is lost and no bank crashes, every snapshot finishes, is consistent, and has all coins.
//!
//! # What it leaves out
//!
//! Disks and recovery. All banks are connected, while the paper only needs a path from each one to every other.

mod bank;
mod spec;
mod view;

use quorum_kernel::{Channel, Effects, Input, Kinds, LabelText, Members, NodeId, Protocol, Text};
use serde::Serialize;

pub use bank::Bank;
pub use view::Predicate;

use crate::Handler;

/// The bank that adds up the reports.
pub const COLLECTOR: NodeId = NodeId::client(1);
/// Each bank's balance at the start.
pub const COINS: u32 = 10;

/// Chandy and Lamport's snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Snapshot {}

#[derive(Clone, Debug)]
pub struct Config {
    members: Members,
    records_channels: bool,
    stops_at_marker: bool,
    sends_markers_at_once: bool,
}

impl Config {
    /// How many coins exist.
    pub fn coins(&self) -> u32 {
        COINS * u32::from(self.members.clients)
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Request {
    Pay { to: NodeId, coins: u32 } = 0,
    Snapshot = 1,
    Photo = 2,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
pub enum Message {
    #[look(PillRequest, Grant)]
    Transfer {
        coins: u32,
        /// The last snapshot that its sender had recorded. Only the properties read this.
        #[serde(skip)]
        sent_after: u32,
    } = 0,
    #[look(DiamondRing, Ask)]
    Marker { number: u32 } = 1,
    /// A bank's recorded balance, plus the coins in the channels to it.
    #[look(SquareLines, Report)]
    Report { number: u32, coins: u32 } = 2,
}

/// A buggy bank's delay before it sends a snapshot's markers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    Markers(u32) = 0,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Note {
    Recorded {
        number: u32,
        balance: u32,
    },
    /// A channel's marker has arrived, after this many recorded coins.
    Channel {
        number: u32,
        from: NodeId,
        coins: u32,
    },
    Finished {
        number: u32,
        coins: u32,
    },
    Text(Text),
}

impl Protocol for Snapshot {
    type Config = Config;
    type State = Bank;
    type Disk = ();
    type Write = ();
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Reply = ();
    type Note = Note;

    fn members(config: &Config) -> Members {
        config.members
    }

    /// §2: channels deliver messages in the order in which they were sent.
    fn channel(_: &Config, _: NodeId, _: NodeId) -> Channel {
        Channel::Fifo
    }

    fn write((): &mut (), (): &()) {}

    fn boot(_: &Config, _: NodeId, _: &mut Effects<'_, Self>) -> Bank {
        Bank { balance: COINS, ..Bank::default() }
    }

    fn step(config: &Config, id: NodeId, state: &mut Bank, input: Input<Self>, fx: &mut Effects<'_, Self>) {
        Handler { config, id, state, fx }.step(input);
    }
}
