//! The configuration of a cluster.

use quorum_kernel::{After, BadChoice, Choice, Members, NodeId, Setting};

use super::{
    Epoch, Nodes, Placement, Places, VIEW_COORDINATOR, View,
    cases::{Cases, Silence},
};

/// A cluster's size, placement, timing and rules. Times are in ticks of one millisecond.
#[derive(Clone, Debug)]
pub struct Config {
    /// The servers and clients. n1 is the view coordinator, and all other servers are storage nodes.
    pub members: Members,
    /// How many storage nodes aren't members at the start. These are the last ones.
    pub spare: u8,
    /// How many nodes store each key (Dynamo's N).
    pub replicas: u32,
    /// Whether substitutes stand in for silent owners (Dynamo §4.6).
    pub sloppy: bool,
    /// Computes the owners of each key.
    pub places: Places,
    /// How long a client waits for answers before it asks again.
    pub retry: After,
    /// How long the coordinator waits before it announces a view again, and a substitute before it offers its hints.
    pub resend: After,
    /// The cases that a learner or a variant has decided.
    pub cases: Cases,
    /// What's wrong with a buggy variant.
    pub bugs: Bugs,
}

/// What's wrong with a buggy variant. In the correct protocol, nothing is.
#[derive(Clone, Copy, Debug, Default)]
pub struct Bugs {
    /// A range is handed over without its end, so a key exactly at that point stays behind.
    pub drops_boundary: bool,
    /// Keys change owners as soon as any node is ready, even if it isn't the one that takes them over.
    pub switches_early: bool,
    /// A node serves every request, even from an old view.
    pub serves_stale: bool,
    /// A received copy replaces the node's own value, even if that's newer.
    pub copy_overwrites: bool,
    /// There's no handover: the coordinator announces the final view right away, and no node reports that it's ready.
    pub switches_at_once: bool,
    /// A handover ends after a fixed time, whether the keys have arrived or not.
    pub switches_after_pause: bool,
    /// A node sends a key to its new owners at the moment at which it deletes it.
    pub sends_dropped_keys: bool,
    /// A node never deletes a key that it no longer owns.
    pub keeps_old_keys: bool,
    /// The coordinator sends new views to the clients.
    pub pushes_views: bool,
    /// With `serves_stale`: a node only rejects requests for keys that it doesn't own.
    pub checks_owner: bool,
    /// As in a ring of caches, each client skips the owners that don't answer it in time.
    pub skips_silent: bool,
    /// A read returns the newest value without storing it on a quorum.
    pub skips_read_repair: bool,
    /// A write picks its version after the first owner's answer.
    pub guesses_version: bool,
    /// A client counts answers to its earlier requests.
    pub counts_old_answers: bool,
    /// A node acknowledges a value before that's on disk.
    pub acks_before_saving: bool,
    /// A node hands its keys over before the new view is on disk.
    pub forgets_views: bool,
    /// A new owner is ready as soon as one old owner has sent its keys.
    pub trusts_one_copy: bool,
    /// The coordinator counts a node as ready that was only ready in an earlier view.
    pub counts_old_ready: bool,
    /// A client counts an owner's repeated acknowledgement as another owner's.
    pub counts_duplicates: bool,
    /// The coordinator starts a change during another one, as if the earlier handover had finished.
    pub overlaps_changes: bool,
    /// The coordinator doesn't repeat its announcements.
    pub announces_once: bool,
    /// A new owner doesn't ask for the copies that it lacks.
    pub never_asks_for_copies: bool,
    /// A client doesn't repeat the messages that get no answer.
    pub never_retries: bool,
    /// A version lacks its client's boot count, so the client can use it again after a restart.
    pub reuses_versions: bool,
}

/// The settings that people can change, besides the size.
pub const SETTINGS: &[Setting] = &[PLACEMENT, VIRTUAL_NODES, REPLICAS, SPARE, SLOPPY];
/// An index into [`Placement::ALL`].
const PLACEMENT: Setting = Setting { id: "placement", default: 0, min: 0, max: Placement::ALL.len() as u32 - 1 };
/// The settings whose values have names. The placements are in the order of [`Placement::ALL`].
pub const NAMED: &[(&str, &[&str])] = &[(PLACEMENT.id, &PLACEMENTS)];
const PLACEMENTS: [&str; Placement::ALL.len()] = [
    "hash-ring-bar-ring",
    "hash-ring-bar-modulo",
    "hash-ring-bar-rendezvous",
    "hash-ring-bar-jump",
    "hash-ring-bar-maglev",
];
const VIRTUAL_NODES: Setting = Setting { id: "virtual-nodes", default: 4, min: 1, max: 256 };
const REPLICAS: Setting = Setting { id: "replicas", default: 3, min: 1, max: 3 };
const SPARE: Setting = Setting { id: "spare", default: 1, min: 0, max: 7 };
const SLOPPY: Setting = Setting { id: "sloppy", default: 0, min: 0, max: 1 };

impl Config {
    /// The correct cluster for the chosen size and settings.
    pub fn correct(choice: &Choice) -> Result<Self, BadChoice> {
        let set = |setting: Setting| setting.of(&choice.options);
        // Apart from the coordinator, at least one server has to be a member.
        let spare = Setting { max: u32::from(choice.servers) - 2, ..SPARE }.of(&choice.options)?;
        let replicas = set(REPLICAS)?;
        let placement = Placement::ALL[set(PLACEMENT)? as usize];
        let virtual_nodes = u16::try_from(set(VIRTUAL_NODES)?).expect("at most 256");
        Ok(Self {
            members: choice.members(),
            spare: u8::try_from(spare).expect("fewer than servers"),
            replicas,
            sloppy: set(SLOPPY)? == 1,
            places: Places::new(placement, virtual_nodes, replicas, choice.servers),
            retry: 200..=400,
            resend: 150..=250,
            cases: Cases::of(&choice.options),
            bugs: Bugs::default(),
        })
    }

    /// All storage nodes, whether they're members or not.
    pub fn storage(&self) -> Nodes {
        self.members.server_ids().filter(|node| *node != VIEW_COORDINATOR).collect()
    }

    /// Whether a node that uses view `ours` serves a request from view `theirs`.
    pub fn serves(&self, theirs: Epoch, ours: Epoch) -> bool {
        theirs == ours || self.bugs.serves_stale
    }

    /// What a client does about silent owners when it reads, when it looks for the last version, and when it stores.
    pub(super) fn silences(&self) -> [Silence; 3] {
        self.cases.silent.map(|case| if self.sloppy { case.unwrap_or(Silence::Substitute) } else { Silence::Wait })
    }

    /// The view at the start.
    pub fn first_view(&self) -> View {
        let last = self.members.servers - self.spare;
        View::first((2..=last).map(NodeId::server).collect())
    }
}
