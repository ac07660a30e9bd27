//! The network between the nodes: messages in flight, cut links, and connections that close.

use core::ops::RangeBounds;
use std::sync::Arc;

use serde::Serialize;

use crate::{Channel, NodeId, protocol::Members};

/// Why a message was lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum LossReason {
    /// It was dropped on its way.
    Dropped,
    /// It was due while its link was cut.
    Cut,
    /// It was due while its receiver was down.
    Down,
    /// Its FIFO connection was closed.
    Closed,
}

/// A message in flight, or the end of a connection.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Flight<M> {
    pub(crate) packet: Packet<M>,
    /// Ticks until it has to arrive or be lost. `None` if delays aren't bounded.
    pub(crate) left: Option<u32>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Packet<M> {
    Message(M),
    /// The end of a FIFO connection. The receiver gets `Input::Disconnected`.
    Closed,
}

/// One direction of a link. A FIFO link keeps messages in order. An unordered link keeps them sorted, so that the order
/// in which they were sent isn't part of the state.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Link<M> {
    pub(crate) flights: Vec<Flight<M>>,
    pub(crate) cut: bool,
}

/// All links, as a matrix with one row per sender and one column per receiver.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) struct Network<M> {
    links: Vec<Arc<Link<M>>>,
    width: usize,
}

impl<M: Clone + Ord> Network<M> {
    pub fn new(members: Members) -> Self {
        let width = members.count();
        let empty = Arc::new(Link { flights: Vec::new(), cut: false });
        Self { links: vec![empty; width * width], width }
    }

    pub fn link(&self, from: usize, to: usize) -> &Link<M> {
        &self.links[from * self.width + to]
    }

    pub fn link_mut(&mut self, from: usize, to: usize) -> &mut Link<M> {
        Arc::make_mut(&mut self.links[from * self.width + to])
    }

    pub fn pointer(&self, from: usize, to: usize) -> &Arc<Link<M>> {
        &self.links[from * self.width + to]
    }

    pub fn pointer_mut(&mut self, from: usize, to: usize) -> &mut Arc<Link<M>> {
        &mut self.links[from * self.width + to]
    }

    /// All links, each with the indices of its sender and receiver in the list of members.
    pub fn iter(&self) -> impl Iterator<Item = (usize, usize, &Link<M>)> {
        self.links.iter().enumerate().map(|(i, link)| (i / self.width, i % self.width, &**link))
    }

    pub fn links(&self) -> &[Arc<Link<M>>] {
        &self.links
    }

    pub fn links_shared_mut(&mut self) -> &mut [Arc<Link<M>>] {
        &mut self.links
    }

    pub fn with_links(&self, links: Vec<Arc<Link<M>>>) -> Self {
        assert_eq!(links.len(), self.links.len(), "a network has as many links as its cluster");
        Self { links, width: self.width }
    }

    pub fn links_mut(&mut self) -> impl Iterator<Item = &mut Link<M>> {
        self.links.iter_mut().map(Arc::make_mut)
    }
}

impl<M: Clone + Ord> Link<M> {
    /// Puts a message in flight.
    pub(crate) fn push(&mut self, channel: Channel, message: M, left: Option<u32>) {
        self.flights.extend(core::iter::once_with(|| Flight { packet: Packet::Message(message), left }));
        if channel == Channel::Unordered {
            // Sort it in from the end, because later messages usually sort later.
            let mut at = self.flights.len() - 1;
            while at > 0 && self.flights[at - 1] > self.flights[at] {
                self.flights.swap(at - 1, at);
                at -= 1;
            }
        }
    }

    /// The index of a message. If there are several equal ones, it's the one that has to arrive first.
    pub(crate) fn find(&self, message: &M) -> Option<usize> {
        self.flights.iter().position(|flight| matches!(&flight.packet, Packet::Message(other) if other == message))
    }

    /// Whether the connection has closed, but its receiver doesn't know yet.
    pub(crate) fn closing(&self) -> bool {
        self.flights.iter().any(|flight| flight.packet == Packet::Closed)
    }

    /// Removes everything in a range, and returns the messages that were in it.
    pub(crate) fn drain_messages(&mut self, range: impl RangeBounds<usize>) -> impl Iterator<Item = M> {
        self.flights.drain(range).filter_map(|flight| match flight.packet {
            Packet::Message(message) => Some(message),
            Packet::Closed => None,
        })
    }
}

/// A message in flight, for observers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct InFlight<'a, M> {
    /// Its sender.
    pub from: NodeId,
    /// Its receiver.
    pub to: NodeId,
    /// Its content.
    pub message: &'a M,
    /// Ticks until it has to arrive or be lost. `None` if delays aren't bounded.
    pub left: Option<u32>,
}
