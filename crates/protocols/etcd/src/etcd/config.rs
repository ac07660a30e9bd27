//! A cluster's configuration.

use quorum_common::coordination::counter;
use quorum_kernel::{BadChoice, Choice, Members, NodeId, Setting};
use quorum_raft::complete as raft;

/// A lease's time to live. Real leases last for seconds.
pub const TTL: Setting = Setting { id: "ttl", default: 1_000, min: 100, max: 60_000 };
/// How many applied entries a server keeps for slow followers. Others get the whole database.
const KEPT_ENTRIES: u64 = 2;

#[derive(Clone, Debug)]
pub struct Config {
    pub members: Members,
    pub raft: raft::Config,
    pub counter: counter::Config,
    pub ttl: u32,
    pub bugs: Bugs,
}

/// What buggy variants switch on, besides Raft's own bugs.
#[derive(Clone, Copy, Debug, Default)]
pub struct Bugs {
    pub lock_skips_recheck: bool,
    pub compaction_drops_delete: bool,
    pub watch_rewinds: bool,
    pub stale_lessor: bool,
    /// After waiting for the lock, a client only checks that it hasn't heard of its lease's end.
    pub trusts_own_lease: bool,
    /// A server passes a waiting write on to each new leader.
    pub forwards_writes_again: bool,
    /// The database discards a write that one of its client's later calls has overtaken.
    pub drops_late_writes: bool,
}

impl Config {
    pub fn chosen(choice: &Choice) -> Result<Self, BadChoice> {
        let mut raft = raft::Config::new(counter::Config::chosen(choice)?.others());
        (raft.snapshot_every, raft.kept_entries) = (1, KEPT_ENTRIES);
        Ok(Self {
            members: choice.members(),
            raft,
            counter: counter::Config::chosen(choice)?,
            ttl: TTL.of(&choice.options)?,
            bugs: Bugs::default(),
        })
    }

    /// Whether a node is one of etcd's servers.
    pub fn runs_etcd(&self, id: NodeId) -> bool {
        !id.is_client() && id < self.counter.server
    }

    /// The etcd server with this number. After the last one, the numbers start again at n1.
    pub fn server(&self, number: u8) -> NodeId {
        NodeId::server((number - 1) % self.counter.others() + 1)
    }
}
