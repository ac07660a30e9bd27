//! A cluster's configuration.

use quorum_common::voters::Voters;
use quorum_kernel::{After, BadChoice, Choice, Members, Setting};
use quorum_raft::{
    complete,
    raft::{Cases, Reads},
};

use super::Store;

/// How many servers vote at the start, if the cluster has that many.
const VOTERS: Setting = Setting { id: "voters", default: 3, min: 1, max: 7 };
const PRE_VOTE: Setting = Setting::switch("pre-vote", true);
const CHECK_QUORUM: Setting = Setting::switch("check-quorum", true);
const SNAPSHOT_EVERY: Setting = Setting { id: "snapshot-every", default: 5, min: 1, max: 1_000 };
const KEPT_ENTRIES: Setting = Setting { id: "kept-entries", default: 3, min: 0, max: 1_000 };
const LEASE: Setting = Setting::switch("lease", false);
/// The shortest election timeout. The longest is twice as long.
const ELECTION_TIMEOUT: Setting = Setting { id: "election-timeout", default: 150, min: 6, max: 1_000 };
/// Up to this election timeout, the ticks are few enough to be counted one by one.
const FEW_TICKS: u32 = 20;

pub const SETTINGS: &[Setting] =
    &[VOTERS, PRE_VOTE, CHECK_QUORUM, SNAPSHOT_EVERY, KEPT_ENTRIES, LEASE, ELECTION_TIMEOUT];

/// When a server that isn't the leader answers a read from its own store. Only `Never` is correct.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FollowerReads {
    Never,
    /// Once it has applied its whole log.
    IfIdle,
    Always,
}

/// A cluster's size, timeouts and rules.
#[derive(Clone, Debug)]
pub struct Config {
    pub members: Members,
    pub log: complete::Config,
    /// How long a client waits for an answer. It's short, because a spare server doesn't know whom to ask.
    pub retry: After,
    /// A bug: a server that starts from a snapshot doesn't know which commands it has already executed.
    pub snapshot_forgets_clients: bool,
    /// A bug: a client does nothing when its timer expires.
    pub never_retries: bool,
    /// A bug: a client that restarts uses the same serial numbers again.
    pub reuses_numbers: bool,
    /// A bug: a client gives each retry a new serial number.
    pub renumbers_retries: bool,
    /// A bug: a client sends each command at once, although an earlier one is still unanswered.
    pub sends_ahead: bool,
    pub follower_reads: FollowerReads,
    /// The store before its first command.
    pub empty: Store,
}

impl Config {
    pub(super) fn chosen(choice: &Choice) -> Result<Self, BadChoice> {
        let Choice { servers, clients, ref options, .. } = *choice;
        let mut log = complete::Config::new(servers);
        log.first.voters = Voters::first(u8::try_from(VOTERS.of(options)?).unwrap_or(servers).min(servers));
        (log.pre_vote, log.check_quorum) = (PRE_VOTE.of(options)? == 1, CHECK_QUORUM.of(options)? == 1);
        log.snapshot_every = SNAPSHOT_EVERY.of(options)?.into();
        log.kept_entries = KEPT_ENTRIES.of(options)?.into();
        let timeout = ELECTION_TIMEOUT.of(options)?;
        (log.raft.election, log.raft.heartbeat) = (timeout..=2 * timeout, timeout / 3);
        log.raft.reads = if LEASE.of(options)? == 1 { Reads::Lease } else { Reads::ReadIndex };
        log.raft.cases = Cases::of_reads(options);
        Ok(Self {
            members: Members { servers, clients },
            log,
            // In a run of a few ticks, a client can turn to another server at any moment.
            retry: if timeout <= FEW_TICKS { 0..=200 } else { 100..=200 },
            snapshot_forgets_clients: false,
            never_retries: false,
            reuses_numbers: false,
            renumbers_retries: false,
            sends_ahead: false,
            follower_reads: FollowerReads::Never,
            empty: Store::empty(options),
        })
    }

    pub(super) fn has_few_ticks(&self) -> bool {
        *self.log.raft.election.start() <= FEW_TICKS
    }
}
