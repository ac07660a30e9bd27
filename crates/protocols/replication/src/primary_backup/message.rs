//! Messages, timers and answers.

use std::sync::Arc;

use quorum_common::{
    log::{Entries, Index, Log},
    machine::{Answer, Command},
    session::{Call, Serial},
};
use quorum_kernel::{Kinds, LabelText, NodeId};
use serde::Serialize;

use super::View;

/// A client's request, as it's sent and stored.
pub type Entry = Arc<Call<Command>>;

/// A message between two nodes. Its `view` is the newest one that the sender knows.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
pub enum Message {
    #[look(PillRequest, Client)]
    Request(Entry) = 0,
    #[look(PillReply, Client)]
    Reply { serial: Serial, answer: Answer, view: Arc<View> } = 1,
    /// The sender's log after position `stable`, up to which all servers have it.
    #[look(SquareLines, Lead)]
    Update { view: Arc<View>, stable: Index, entries: Entries<Entry> } = 2,
    /// The sender's whole log, for a server that joins.
    #[look(SquareLines, Ask)]
    Transfer { view: Arc<View>, stable: Index, log: Log<Entry> } = 3,
    /// A backup has the log up to this position. In a chain, the tail has it.
    #[look(SquareCheck, Report)]
    Ack { view: Arc<View>, position: Index } = 4,
    /// Refuses a request or an update, because the sender's view is newer or names another server. If an update was
    /// from the same view, the sender lacks earlier entries.
    #[look(SquareBar, Refuse)]
    Reject { view: Arc<View> } = 5,
    /// The sender is running. If it has `restarted`, it asks for the current view.
    #[look(SquareEmpty, Calm)]
    Heartbeat { view: Arc<View>, has_data: bool, restarted: bool } = 6,
    /// The service announces its view. `after_restart` is true if this answers a restarted server's heartbeat.
    #[look(DiamondRing, Grant)]
    View { view: Arc<View>, after_restart: bool } = 7,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    /// A server sends its next heartbeat.
    Heartbeat = 0,
    /// No heartbeat has come from this server for too long.
    Silence(NodeId) = 1,
    /// A server repeats an update that wasn't acknowledged.
    Resend = 2,
    /// A client tries the next server.
    Retry = 3,
}

/// A request with the answer that its client got.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Answered {
    pub call: Entry,
    pub answer: Answer,
}
