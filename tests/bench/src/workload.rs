//! The work that every Raft benchmark does, and how it's counted.

use serde::{Deserialize, Serialize};

/// The number of servers.
pub const SERVERS: u8 = 5;
/// How many entries are pending at a time.
pub const WINDOW: u8 = 16;

/// The work that a benchmark did, and how long it took.
#[derive(Clone, Copy, Debug, Default, Serialize, Deserialize)]
pub struct Counts {
    /// Entries committed.
    pub entries: u64,
    /// Messages delivered.
    pub messages: u64,
    /// The elapsed time.
    pub seconds: f64,
}

impl Counts {
    /// Committed entries per second.
    pub fn entries_per_second(&self) -> f64 {
        self.entries as f64 / self.seconds
    }

    /// Delivered messages per second.
    pub fn messages_per_second(&self) -> f64 {
        self.messages as f64 / self.seconds
    }

    /// Delivered messages per committed entry.
    pub fn messages_per_entry(&self) -> f64 {
        self.messages as f64 / self.entries as f64
    }
}
