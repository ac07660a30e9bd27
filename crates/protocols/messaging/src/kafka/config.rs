//! The cluster's settings, its timeouts, and the first state of its partitions.

use std::collections::BTreeSet;

use quorum_kernel::{After, BadChoice, Choice, Members, NodeId, Setting};
use serde::Serialize;

pub const CONTROLLER: NodeId = NodeId::server(1);

pub const HEARTBEAT_MS: After = 100..=100;
/// Kafka's `replica.lag.time.max.ms` and `broker.session.timeout.ms`.
pub const LAG_MS: After = 250..=250;
pub const SESSION_MS: After = 250..=250;
pub const RETRY_MS: After = 200..=200;
pub const FLUSH_MS: After = 2_000..=2_000;

const PARTITIONS: Setting = Setting { id: "partitions", min: 1, max: 2, default: 1 };
const ACKS: Setting = Setting { id: "acks", min: 0, max: 2, default: 2 };
const MIN_ISR: Setting = Setting { id: "min-isr", min: 1, max: 5, default: 2 };
pub const SETTINGS: &[Setting] = &[PARTITIONS, ACKS, MIN_ISR];

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Acks {
    None,
    Leader,
    All,
}

#[derive(Clone, Debug)]
pub struct Config {
    pub members: Members,
    pub partitions: u8,
    pub acks: Acks,
    /// It's never more than the number of brokers.
    pub min_isr: usize,
    pub bugs: Bugs,
}

#[derive(Clone, Copy, Debug, Default)]
pub struct Bugs {
    pub unclean_election: bool,
    pub truncates_to_watermark: bool,
    pub trusts_foreign_epoch: bool,
    pub unfenced_fetches: bool,
    pub last_replica_standing: bool,
    pub not_idempotent: bool,
    /// The leader only recognizes a retried record until it has committed that record.
    pub forgets_committed: bool,
    /// A follower's first fetch in an epoch truncates its log to the leader's high watermark, which can be behind.
    pub truncates_to_leader: bool,
    /// A follower whose log isn't too long only truncates it if the leader's last record is from a newer epoch.
    pub keeps_newer_records: bool,
    /// With `unclean_election`: the controller prefers the live broker whose last heartbeat reported the longest log.
    pub elects_longest_log: bool,
    /// The minimum ISR only applies when a record arrives, and not when it's committed.
    pub commits_below_minimum: bool,
    /// The leader stops waiting for a follower before the controller has removed that follower.
    pub shrinks_isr_alone: bool,
    /// The leader asks to add any follower that fetches.
    pub rejoins_early: bool,
    /// The leader confirms a retried record that it has, even if that record isn't committed.
    pub confirms_retries_early: bool,
    /// A producer sends each record at once, although its earlier requests are still unanswered.
    pub sends_ahead: bool,
    /// The remaining ones are the mistakes of version 1. Here, a broker with a new disk thinks it's starting for the first time.
    pub trusts_new_disk: bool,
    /// Any fetch keeps a follower in the ISR, even if it never catches up.
    pub any_fetch_is_progress: bool,
    /// With `acks=0`, a producer's records can arrive out of order, and it never looks for a new leader.
    pub has_no_connection: bool,
    /// The controller registers a restarted broker before it forgets where that broker's log ended.
    pub keeps_old_log_end: bool,
    /// If no replica is eligible, the latest log wins, even if it lacks records that the last eligible replicas have.
    pub ignores_last_eligible: bool,
    /// A leader only steps down for a later epoch.
    pub leads_whole_epoch: bool,
}

/// A partition's metadata (§2.3).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Partition {
    pub leader: Option<NodeId>,
    pub epoch: u32,
    /// It rises with every change. Kafka calls it the partition epoch.
    pub version: u32,
    pub isr: BTreeSet<NodeId>,
    pub elr: BTreeSet<NodeId>,
    /// The replicas that only left the ELR because they crashed, so they might still be complete (§5.3.1).
    #[serde(skip_serializing_if = "BTreeSet::is_empty")]
    pub last_known_elr: BTreeSet<NodeId>,
}

impl Config {
    pub fn chosen(choice: &Choice) -> Result<Self, BadChoice> {
        let of = |setting: Setting| setting.of(&choice.options);
        Ok(Self {
            members: choice.members(),
            partitions: of(PARTITIONS)? as u8,
            acks: [Acks::None, Acks::Leader, Acks::All][of(ACKS)? as usize],
            min_isr: (of(MIN_ISR)? as usize).min(usize::from(choice.servers) - 1),
            bugs: Bugs::default(),
        })
    }

    pub fn brokers(&self) -> impl Iterator<Item = NodeId> + use<> {
        self.members.server_ids().skip(1)
    }

    pub fn first(&self, partition: u8) -> Partition {
        let leader = self.brokers().nth(partition.into());
        Partition {
            leader,
            epoch: 1,
            version: 1,
            isr: self.brokers().collect(),
            elr: BTreeSet::new(),
            last_known_elr: BTreeSet::new(),
        }
    }

    /// `a` goes to partition 0, and `b` to partition 1 if there is one.
    pub fn partition_of(&self, value: &str) -> u8 {
        value.bytes().fold(1, u8::wrapping_add) % self.partitions
    }
}
