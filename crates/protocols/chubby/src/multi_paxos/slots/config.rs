//! A group's size, timeouts and rules. Times are in milliseconds.

use quorum_common::voters::Voters;
use quorum_kernel::After;

#[derive(Clone, Debug)]
pub struct Config {
    /// The group consists of the servers from n1 to this number.
    pub servers: u8,
    /// How long a server waits to hear from a leader, or for promises.
    pub election: After,
    pub heartbeat: u32,
    /// How many slots a leader can get ahead: the paper's α (§3).
    pub window: u32,
    pub lease: Option<MasterLease>,
    pub bugs: Bugs,
}

/// The times of a master lease. It has to expire on the slowest clock before a grant ends on the fastest one.
#[derive(Clone, Copy, Debug)]
pub struct MasterLease {
    /// How long the leader has it, from the start of a round of heartbeats.
    pub lasts: u32,
    /// How long a server ignores Prepares after a heartbeat. Its own election timeout can't be shorter.
    pub granted: u32,
}

/// What's wrong with a buggy variant.
#[derive(Clone, Copy, Debug, Default)]
pub struct Bugs {
    /// An acceptor reports its proposals with the ballot that it promised last.
    pub one_ballot_variable: bool,
    /// Accepting a proposal doesn't raise the promise.
    pub accept_does_not_promise: bool,
    /// A server executes a chosen command at once, and never goes back to earlier slots.
    pub skips_gaps: bool,
    /// A new leader proposes no-ops even for slots in which an acceptor has reported a proposal.
    pub ignores_reports: bool,
    /// A new leader only keeps a proposal if every promise in its majority reports one for that slot.
    pub needs_all_reports: bool,
}

impl Config {
    /// Creates a correct group without a master lease.
    pub fn new(servers: u8) -> Self {
        Self { servers, election: 150..=300, heartbeat: 50, window: 3, lease: None, bugs: Bugs::default() }
    }

    pub fn voters(&self) -> Voters {
        Voters::first(self.servers)
    }
}
