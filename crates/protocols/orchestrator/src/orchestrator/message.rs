//! What nodes send each other.

use quorum_kernel::{Kinds, NodeId};
use quorum_raft::complete as raft;
use serde::Serialize;

use super::{
    database::Database,
    objects::{Change, Holder, Objects, PodName, Uid, Version},
    request::{Call, Outcome, Request},
};

/// A message. Each is from or to an API server, except for Raft's.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
pub enum Message {
    #[look(PillRequest, Client)]
    Request { call: Call, request: Request } = 0,
    #[look(PillReply, Client)]
    Reply { call: Call, outcome: Outcome } = 1,
    /// A watcher asks for the objects, and for all changes after them. Without a version, they have to come from the store.
    #[look(DiamondRing, Ask)]
    List { number: u32, not_older_than: Option<Version> } = 2,
    #[look(SquareLines, Report)]
    Items { number: u32, objects: Objects } = 3,
    /// An API server asks the store for the objects and all changes after them, for itself or for a watcher's list.
    #[look(DiamondRing, Report)]
    Read { call: Option<Call> } = 4,
    #[look(SquareCheck, Report)]
    Snapshot { call: Option<Call>, objects: Objects } = 5,
    #[look(SquareLines, Lead)]
    Event { version: Version, change: Change } = 6,
    /// Without a name, the store makes one up for a pod of the replica set.
    #[look(DiscCheck, Grant)]
    Create { name: Option<PodName>, node: NodeId } = 7,
    /// Marks a pod, or removes it if `now` is set. A pod with another UID is left alone.
    #[look(DiscBar, Refuse)]
    Delete { name: PodName, uid: Option<Uid>, now: bool } = 8,
    #[look(SquareEmpty, Calm)]
    Heartbeat { node: NodeId } = 9,
    /// A follower in the store names its leader.
    #[look(PillReply, Refuse)]
    Redirect { leader: NodeId } = 10,
    #[look(SquareEmpty, Lead)]
    Raft(raft::Message<Database>) = 11,
    /// A controller writes the lease, unless its version differs.
    #[look(DiamondRing, Lead)]
    Acquire { holder: Holder, replaces: Option<Version> } = 12,
}
