//! Messages, timers and notes.

use std::sync::Arc;

use quorum_common::session::Serial;
use quorum_kernel::{Kinds, LabelText, NodeId};
use serde::Serialize;

use super::{Change, Epoch, Item, KeyCopy, Nodes, Outcome, Request, Version, View};

/// The messages that clients, storage nodes and the view coordinator send.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
pub enum Message {
    /// A client asks an owner for its value of a key.
    #[look(DiamondRing, Ask)]
    Query { view: View, serial: Serial, key: Arc<str> } = 0,
    /// An owner's answer to [`Message::Query`].
    #[look(DiscCheck, Grant)]
    Value { epoch: Epoch, serial: Serial, item: Option<Item> } = 1,
    /// A client asks an owner to store a value, unless the owner has a newer one.
    #[look(SquareLines, Client)]
    Store { view: View, serial: Serial, key: Arc<str>, item: Item } = 2,
    /// An owner has stored the value on disk, or already had a newer one.
    #[look(SquareCheck, Report)]
    Stored { epoch: Epoch, serial: Serial } = 3,
    /// A node rejects a request because the client's view is old, and sends a newer one. The coordinator does that in
    /// place of a dead node.
    #[look(DiscBar, Refuse)]
    Stale { view: View } = 4,
    /// A client asks the view coordinator to change the members.
    #[look(PillRequest, Client)]
    Change { serial: Serial, change: Change } = 5,
    /// The view coordinator's answer to [`Message::Change`].
    #[look(PillReply, Client)]
    Changed { serial: Serial, outcome: Outcome } = 6,
    /// The coordinator announces a view.
    #[look(SquareEmpty, Lead)]
    Announce { view: View } = 7,
    /// A node has switched to this view, and has all keys that it takes over in it.
    #[look(DiscCheck, Report)]
    Ready { epoch: Epoch } = 8,
    /// A node that takes over keys asks a member to send them again.
    #[look(SquareBar, Ask)]
    Pull { view: View } = 9,
    /// A member sends the receiver the keys that the receiver takes over.
    #[look(SquareLines, Lead)]
    Copy { view: View, items: Vec<KeyCopy> } = 10,
    /// A client asks a substitute to store a value in place of an owner. The answer is [`Message::Stored`].
    #[look(SquareLines, Ask)]
    StoreFor { view: View, serial: Serial, owner: NodeId, key: Arc<str>, item: Item } = 11,
    /// A substitute offers an owner the value that it has kept for it.
    #[look(SquareLines, Grant)]
    Handoff { view: View, key: Arc<str>, item: Item } = 12,
    /// An owner's answer to [`Message::Handoff`]: it has this version on disk, or a newer one.
    #[look(SquareCheck, Grant)]
    Taken { epoch: Epoch, key: Arc<str>, version: Version } = 13,
}

impl Message {
    /// The single value that it carries, unless it's a [`Message::Copy`].
    pub fn item(&self) -> Option<&Item> {
        match self {
            Self::Value { item, .. } => item.as_ref(),
            Self::Store { item, .. } | Self::StoreFor { item, .. } | Self::Handoff { item, .. } => Some(item),
            _ => None,
        }
    }
}

/// The timers of clients, substitutes and the view coordinator.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    /// A client sends its request again.
    Retry = 0,
    /// The coordinator announces the view again to every node that hasn't said it's ready.
    Resend = 1,
    /// A substitute offers its hints to their owners.
    Handoff = 2,
}

/// What nodes report to observers. Notes don't affect the protocol.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Note {
    /// A client starts to read or write a key.
    Began { request: Request },
    /// A client has read or written a key.
    Finished {
        key: Arc<str>,
        /// The version that it wrote or read, or `None` if the key has no value.
        version: Option<Version>,
        wrote: bool,
    },
    /// A client gets a newer view from a node that rejected its request.
    Corrected { by: NodeId, view: View },
    /// A storage node switches to a newer view.
    Adopted {
        view: View,
        /// How many keys it deletes because it no longer owns them.
        drops: u32,
    },
    /// A storage node rejects a request because the client's view is old.
    Rejected { client: NodeId, epoch: Epoch },
    /// A member sends keys to a node that takes them over.
    HandsOver { to: NodeId, keys: u32 },
    /// A node receives keys from a member.
    TakesOver {
        from: NodeId,
        /// How many of them are newer than the node's own.
        keys: u32,
    },
    /// A node has received keys from enough members, and now has all keys that it takes over.
    HasAll { epoch: Epoch },
    /// The coordinator starts a membership change.
    Begins { change: Change },
    /// The coordinator finishes a membership change, and keys change owners.
    Settles { view: View },
    /// In a buggy variant, a client stops waiting for these owners.
    Skips { servers: Nodes },
    /// A client lets a substitute stand in for a silent owner.
    Substitutes { substitute: NodeId, owner: NodeId },
}
