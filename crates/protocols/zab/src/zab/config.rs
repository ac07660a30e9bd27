//! The configuration of a cluster.

use core::cmp::Ordering;

use quorum_common::service::Service;
use quorum_kernel::{After, BadChoice, Choice, Members, Setting};

use super::{
    cases::Cases,
    disk::Disk,
    history::{Epoch, Index, Zxid},
    state::LeaderPhase,
};

/// The size, timing and rules of a cluster. Times are in ticks of one millisecond.
#[derive(Clone, Debug)]
pub struct Config {
    pub members: Members,
    /// How long a server waits for a better vote once a quorum agrees with its own (`finalizeWait`).
    pub decide: u32,
    /// How long a server that's looking for a leader waits before it sends its vote again.
    pub look: After,
    /// How long it can take to establish an epoch (`initLimit`).
    pub init: After,
    /// How long a leader waits to hear from a quorum, and a follower to hear from its leader (`syncLimit`).
    pub sync: After,
    /// How often a leader pings its followers. This has to be several times within the shortest [`Config::sync`].
    pub ping: u32,
    /// How long a client waits for an answer before it asks the next server.
    pub retry: After,
    /// The most transactions that a leader sends one by one. A follower that lacks more gets a snapshot.
    pub window: Index,
    /// Whether followers answer reads from their own state.
    pub local_reads: bool,
    /// Whether a leader waits for all servers to save a transaction or its history. That's safe, but one crash stops it.
    pub waits_for_all: bool,
    /// The cases that a learner or a variant has decided.
    pub cases: Cases,
    /// What's wrong with a buggy variant.
    pub bugs: Bugs,
}

/// What's wrong with a buggy variant. In correct Zab, nothing is.
#[derive(Clone, Copy, Debug, Default)]
pub struct Bugs {
    /// The server with the highest number wins the election, even if its history is behind.
    pub id_first: bool,
    /// Only the last transaction decides how recent a history is. The current epoch is ignored.
    pub ignores_epoch: bool,
    /// A leader starts to serve as soon as a quorum has accepted its epoch, before a quorum has taken over its history.
    pub active_too_early: bool,
    /// A follower is told that it has the whole history, but gets no transactions.
    pub skips_synchronization: bool,
    /// Epochs are written but not forced, so a crash can undo them.
    pub epoch_not_forced: bool,
    /// A follower writes the epoch before the history. If it crashes in between, its old history counts as recent
    /// (ZOOKEEPER-4643).
    pub epoch_before_history: bool,
    /// A follower delivers proposals without waiting for the commit.
    pub delivers_proposals: bool,
    /// A follower acknowledges a new leader's history before that's on disk (ZOOKEEPER-4646).
    pub acks_before_saving: bool,
    /// The accepted epoch decides how recent a history is, although a server accepts it before it has the history.
    pub compares_promises: bool,
    /// A promise counts although the server had already promised that epoch, perhaps to another leader.
    pub counts_repeated_promise: bool,
    /// A new leader goes on although a promise reports a more recent history than its own.
    pub never_steps_down: bool,
    /// A follower acknowledges a proposal before that's on disk.
    pub acks_unsaved_proposals: bool,
    /// A server doesn't repeat its vote if an election has no result.
    pub never_repeats_vote: bool,
    /// An election's winner doesn't give up if no quorum follows it.
    pub winner_waits_forever: bool,
    /// A follower only gives up on its leader if their connection breaks, and not if the leader is silent.
    pub follower_waits_forever: bool,
    /// A new leader recovers in a simpler way, without promises.
    pub draft: Option<Draft>,
}

/// How a new leader recovers in a draft, see `drafts.rs`.
#[derive(Clone, Copy, Debug, Default)]
pub struct Draft {
    pub numbering: Numbering,
    pub merge: Merge,
}

/// How a leader picks its epoch.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Numbering {
    /// It always uses epoch 0. A transaction's ID is then only its position, so the longest history is the most recent.
    NoEpochs,
    /// It adds one to the highest epoch in its history.
    #[default]
    FromHistory,
    /// It takes the next ten after that epoch, and adds its own ID, so that two servers never share an epoch.
    WithServerId,
}

/// How a leader combines two histories.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Merge {
    /// It takes the one whose last transaction has the higher ID.
    #[default]
    Whole,
    /// For each position, it takes the transaction from the later epoch, as Paxos does in the paper's figure 1.
    BySlot,
    /// It appends the transactions that it lacks.
    Append,
}

impl Bugs {
    /// Switches to a draft, and returns it. Its epochs aren't promised, so elections can't rely on them.
    pub(super) fn use_draft(&mut self) -> &mut Draft {
        self.ignores_epoch = true;
        self.draft.get_or_insert_default()
    }
}

/// See [`Config::window`].
const WINDOW: Setting = Setting { id: "window", default: 10, min: 1, max: 100 };
/// See [`Config::local_reads`].
const LOCAL_READS: Setting = Setting::switch("local-reads", false);
/// See [`Config::waits_for_all`].
const WAIT_FOR_ALL: Setting = Setting::switch("wait-for-all", false);

/// The settings that people can change, besides the size.
pub const SETTINGS: &[Setting] = &[WINDOW, LOCAL_READS, WAIT_FOR_ALL];

impl Config {
    /// A correct cluster with default settings.
    pub fn new(servers: u8, clients: u8) -> Self {
        Self {
            members: Members { servers, clients },
            decide: 50,
            look: 200..=400,
            init: 300..=500,
            sync: 150..=300,
            ping: 50,
            retry: 200..=400,
            window: WINDOW.default.into(),
            local_reads: false,
            waits_for_all: false,
            cases: Cases::default(),
            bugs: Bugs::default(),
        }
    }

    /// The correct cluster for the chosen size and settings.
    pub fn correct(choice: &Choice) -> Result<Self, BadChoice> {
        Ok(Self {
            window: WINDOW.of(&choice.options)?.into(),
            local_reads: LOCAL_READS.of(&choice.options)? == 1,
            waits_for_all: WAIT_FOR_ALL.of(&choice.options)? == 1,
            cases: Cases::of(&choice.options),
            ..Self::new(choice.servers, choice.clients)
        })
    }

    /// The size of a quorum: a majority, so that any two quorums share a server.
    pub fn quorum(&self) -> usize {
        usize::from(self.members.servers) / 2 + 1
    }

    /// How many servers have to save a transaction, or a new leader's history, before it's committed.
    pub(super) fn copies_needed(&self, phase: LeaderPhase) -> usize {
        let case = if phase == LeaderPhase::Synchronization { self.cases.serves } else { self.cases.majority[0] };
        if case.unwrap_or(!self.waits_for_all) { self.quorum() } else { self.members.servers.into() }
    }

    /// The epoch that says how recent a server's history is. The accepted epoch can't say that, because a server
    /// accepts an epoch before it gets that epoch's history.
    pub(super) fn history_epoch<S: Service>(&self, disk: &Disk<S>) -> Epoch {
        if self.bugs.compares_promises { disk.accepted_epoch } else { disk.current_epoch }
    }

    /// How recent a history is: first, the latest epoch whose history the server has taken over counts, and then the
    /// history's last transaction. The last transaction alone isn't enough, because it can be a leftover that a later
    /// epoch has dropped.
    pub fn recency(&self, current_epoch: Epoch, last: Zxid) -> (Epoch, Zxid) {
        (if self.bugs.ignores_epoch { 0 } else { current_epoch }, last)
    }

    /// Compares two results of [`Config::recency`].
    pub(super) fn compare(&self, one: (Epoch, Zxid), other: (Epoch, Zxid)) -> Ordering {
        self.cases.compare(one, other).unwrap_or(one.cmp(&other))
    }
}
