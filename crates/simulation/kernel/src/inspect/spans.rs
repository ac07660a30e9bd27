//! The trace of one request: its calls on a time axis. A [picture](super::Picture) shows it.

use serde::{Deserialize, Serialize};

use crate::{NodeId, Text};

/// The calls that one request has caused so far. Times are milliseconds since the request started.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Spans {
    /// Which request it is, and how it ended.
    pub title: Text,
    /// The length of the time axis.
    pub length: u32,
    /// When its user stops waiting.
    pub deadline: Option<u32>,
    /// One row per node. A service comes after its caller.
    pub rows: Vec<SpanRow>,
}

/// A node's part in a request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SpanRow {
    /// The node.
    pub node: NodeId,
    /// As in a [`Shelf`](super::Shelf).
    pub status: Option<Text>,
    /// How many calls it takes to get from the user to this node.
    pub depth: u32,
    /// The calls that it has received, oldest first.
    pub spans: Vec<Span>,
}

/// One call, from its arrival to its answer.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Span {
    /// When it arrived.
    pub start: u32,
    /// When it left the queue. While it waits there, this is the current time.
    pub dequeued: u32,
    /// When it ended. While it's open, this is the current time.
    pub end: u32,
    /// Whether and how it has ended.
    pub state: SpanState,
}

/// Whether and how a [`Span`] has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SpanState {
    /// It has no answer yet.
    Open,
    /// It succeeded.
    Done,
    /// It ended with an error.
    Failed,
    /// Its caller had stopped waiting.
    Wasted,
}
