//! What a run remembers for views over time: client calls, what protocols draw, outages, and measurements.

use std::collections::VecDeque;

use litemap::LiteMap;
use quorum_kernel::{
    NodeId, SharedVec, Status, TraceEvent,
    inspect::{Sample, Stroke},
};

use crate::{AnyWorld, Erased, Micros, Runnable, seam::Drawings};

/// The data for views over time: client calls, the protocol's strokes, and outages. Clones share their memory.
#[derive(Clone, Debug)]
pub struct ActivityLog<P: Runnable = Erased> {
    /// Requests, replies and crashes at clients, with their times.
    calls: SharedVec<(Micros, ClientEvent<P>)>,
    outages: SharedVec<Outage>,
    pub(crate) drawings: Drawings,
}

/// A change of a node's status: it went down or came back.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Outage {
    /// When the node went down or came back.
    pub at: Micros,
    /// The node that went down or came back.
    pub node: NodeId,
    /// Whether the node went down. If `false`, it came back.
    pub down: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum ClientEvent<P: Runnable> {
    Asked(NodeId, P::Request),
    Answered(NodeId, P::Reply),
    Crashed(NodeId),
}

/// A client's call, with its reply if there is one.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClientCall<P: Runnable = Erased> {
    /// The client that made the call.
    pub client: NodeId,
    /// When the call began. If the client was busy, that's when its previous call ended.
    pub call: Micros,
    /// What the client was asked to do.
    pub request: P::Request,
    /// The time and content of the reply, or `None` if there was none.
    pub reply: Option<(Micros, P::Reply)>,
    /// Numbers that put the call and its reply in order with all others, even if they happen at the same time.
    pub positions: (u64, Option<u64>),
}

impl<P: Runnable> ActivityLog<P> {
    /// An empty log, for a new run.
    pub(crate) fn new() -> Self {
        Self { calls: SharedVec::default(), outages: SharedVec::default(), drawings: Drawings::default() }
    }

    /// Records which nodes are down from the start. Call this after the nodes have booted.
    pub(crate) fn begin(&mut self, world: &P::World) {
        let down = world.members().iter().filter(|id| world.status(*id) == Status::Down);
        self.outages = down.map(|node| Outage { at: 0, node, down: true }).collect();
    }

    pub(crate) fn note(&mut self, at: Micros, event: &TraceEvent<P>) {
        match event {
            TraceEvent::Invoked { client, request } => {
                self.calls.push((at, ClientEvent::Asked(*client, request.clone())));
            }
            TraceEvent::Replied { client, reply } => {
                self.calls.push((at, ClientEvent::Answered(*client, reply.clone())))
            }
            TraceEvent::Crashed { node, .. } => {
                self.outages.push(Outage { at, node: *node, down: true });
                if node.is_client() {
                    self.calls.push((at, ClientEvent::Crashed(*node)));
                }
            }
            TraceEvent::Booted(node) => self.outages.push(Outage { at, node: *node, down: false }),
            _ => {}
        }
    }

    /// The measurements of a protocol under load, in order.
    pub fn samples(&self) -> &SharedVec<(Micros, Sample)> {
        &self.drawings.samples
    }

    /// The number of requests, replies and crashes at clients. It never decreases during a run.
    pub fn at_clients(&self) -> usize {
        self.calls.len()
    }

    /// Whether clients had the same requests, replies and crashes at the same times as in another run.
    pub fn same_calls(&self, other: &Self) -> bool {
        self.calls == other.calls
    }

    /// The protocol's strokes with their times, in order.
    pub fn strokes(&self) -> &SharedVec<(Micros, Stroke)> {
        &self.drawings.strokes
    }

    /// When nodes went down and came back, in order.
    pub fn outages(&self) -> &SharedVec<Outage> {
        &self.outages
    }

    /// The call that has waited longest for its answer. A client that has crashed no longer waits.
    pub(crate) fn oldest_open_call(&self) -> Option<ClientCall<P>> {
        let has_crashed = |call: &ClientCall<P>| {
            let mut later = self.calls.iter().skip(call.positions.0 as usize / 2);
            later.any(|(_, event)| matches!(event, ClientEvent::Crashed(client) if *client == call.client))
        };
        self.calls().into_iter().find(|call| call.reply.is_none() && !has_crashed(call))
    }

    /// The calls that have begun, in order. A client handles one request at a time. Requests that still wait when the
    /// client crashes never begin.
    pub fn calls(&self) -> Vec<ClientCall<P>> {
        let mut calls: Vec<ClientCall<P>> = Vec::new();
        // For each client: the index of its current call, and the requests that wait.
        let mut clients: LiteMap<NodeId, (Option<usize>, VecDeque<P::Request>)> = LiteMap::new_vec();
        for (position, (at, event)) in (0..).zip(self.calls.iter()) {
            let (ClientEvent::Asked(client, _) | ClientEvent::Answered(client, _) | ClientEvent::Crashed(client)) =
                event;
            let (current, waiting) = clients.entry(*client).or_default();
            match event {
                ClientEvent::Asked(_, request) => waiting.push_back(request.clone()),
                ClientEvent::Answered(_, reply) => {
                    if let Some(index) = current.take() {
                        calls[index].reply = Some((*at, reply.clone()));
                        calls[index].positions.1 = Some(2 * position);
                    }
                }
                ClientEvent::Crashed(_) => (*current, *waiting) = (None, VecDeque::new()),
            }
            if current.is_none()
                && let Some(request) = waiting.pop_front()
            {
                *current = Some(calls.len());
                let positions = (2 * position + 1, None);
                calls.push(ClientCall { client: *client, call: *at, request, reply: None, positions });
            }
        }
        calls
    }
}
