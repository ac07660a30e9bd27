//! What a client's call cost: the messages that it caused before the reply, by kind and in bytes, how many of them had
//! to follow one another, and how many writes were forced to disk.

use std::collections::BTreeMap;

use litemap::LiteMap;
use quorum_kernel::{Kind, NodeId, Trace, TraceEvent};

use crate::{ClientCall, Erased, History, Micros, ProtocolInfo, Runnable};

/// The most events that are replayed for one call.
const EVENTS_MAX: u32 = 5_000;

/// What a call cost, from the request to the reply. Messages that the client didn't wait for count too, if they were
/// sent before the reply.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RequestCost<P: Runnable = Erased> {
    /// The call, with its reply.
    pub call: ClientCall<P>,
    /// How many messages of each kind were sent. Only counts messages from nodes that the call had already reached.
    pub messages: BTreeMap<Kind, u32>,
    /// The total size of these messages as JSON, in bytes.
    pub bytes: u64,
    /// How many messages had to follow one another, each sent by the receiver of the one before. A round trip is 2.
    pub hops: u32,
    /// How many forced writes were made by nodes that the call had already reached.
    pub forced_writes: u32,
}

impl<P: Runnable> History<P> {
    /// Returns what the last answered call cost. `None` if no call has been answered yet, or if it took too many
    /// events.
    pub fn request_cost(&self) -> Option<RequestCost<P>> {
        let calls = self.run().activity_log().calls();
        let answered = calls.into_iter().filter_map(|call| Some((call.reply.as_ref()?.0, call)));
        let (until, call) = answered.max_by_key(|(at, _)| *at)?;
        let first = self.first_at(call.call);
        let mut run = self.run_at(first - 1);
        let (mut trace, mut counter) = (Trace::default(), CostCounter::new(self.protocol(), call.client));
        for index in first..=self.index().min(first.saturating_add(EVENTS_MAX)) {
            let event = self.event(self.branch(), index)?;
            run.perform(event.at, &event.action, event.origin, &mut trace).expect("the event has happened before");
            for trace_event in &trace.happened {
                if let Some(hops) = counter.count(trace_event, event.at == until) {
                    let CostCounter { messages, bytes, forced_writes, .. } = counter;
                    return Some(RequestCost { call, messages, bytes, hops, forced_writes });
                }
            }
        }
        None
    }

    /// The first event of the current branch at or after a time.
    fn first_at(&self, at: Micros) -> u32 {
        let (mut low, mut high) = (1, self.len().max(1));
        while low < high {
            let middle = low.midpoint(high);
            let early = self.event(self.branch(), middle).is_some_and(|event| event.at < at);
            if early { low = middle + 1 } else { high = middle }
        }
        low
    }
}

/// Counts the costs of a call while its events are replayed.
struct CostCounter<P: Runnable> {
    protocol: &'static ProtocolInfo<P>,
    client: NodeId,
    /// The nodes that the call has reached, and how many messages, one after the other, it took to get there.
    heard: LiteMap<NodeId, u32>,
    /// Messages in flight from these nodes, each with its sender, its receiver, and the length of the chain of messages
    /// up to it.
    in_flight: Vec<(NodeId, NodeId, P::Message, u32)>,
    messages: BTreeMap<Kind, u32>,
    bytes: u64,
    forced_writes: u32,
}

impl<P: Runnable> CostCounter<P> {
    fn new(protocol: &'static ProtocolInfo<P>, client: NodeId) -> Self {
        Self {
            protocol,
            client,
            heard: LiteMap::new_vec(),
            in_flight: Vec::new(),
            messages: BTreeMap::new(),
            bytes: 0,
            forced_writes: 0,
        }
    }

    /// Counts an event. If it's the reply to the call, returns how many messages had to follow one another.
    fn count(&mut self, trace_event: &TraceEvent<P>, at_reply_time: bool) -> Option<u32> {
        match trace_event {
            TraceEvent::Invoked { client, .. } if *client == self.client => {
                self.heard.entry(self.client).or_insert(0);
            }
            TraceEvent::Replied { client, .. } if *client == self.client => match self.heard.get(&self.client) {
                Some(hops) if at_reply_time => return Some(*hops),
                // This was the reply to the previous call, so the call begins now.
                _ => {
                    self.heard.insert(self.client, 0);
                }
            },
            TraceEvent::Sent { from, to, message } => {
                if let Some(hops) = self.heard.get(from).copied() {
                    *self.messages.entry((self.protocol.kind)(message)).or_default() += 1;
                    self.bytes += (self.protocol.message_json)(message).len() as u64;
                    self.in_flight.push((*from, *to, message.clone(), hops + 1));
                }
            }
            TraceEvent::Duplicated { from, to, message } => {
                let copied = self.find(*from, *to, message).map(|at| self.in_flight[at].clone());
                self.in_flight.extend(copied);
            }
            TraceEvent::Delivered { from, to, message } => {
                if let Some(at) = self.find(*from, *to, message) {
                    let (.., hops) = self.in_flight.swap_remove(at);
                    let heard = self.heard.entry(*to).or_insert(hops);
                    *heard = hops.max(*heard);
                }
            }
            TraceEvent::Lost { from, to, message, .. } => {
                if let Some(at) = self.find(*from, *to, message) {
                    self.in_flight.swap_remove(at);
                }
            }
            // A node that has lost its memory has forgotten the call.
            TraceEvent::Crashed { node, .. } => {
                self.heard.remove(node);
            }
            TraceEvent::Wrote { node, forced: true, .. } if self.heard.contains_key(node) => self.forced_writes += 1,
            _ => {}
        }
        None
    }

    fn find(&self, from: NodeId, to: NodeId, message: &P::Message) -> Option<usize> {
        self.in_flight.iter().position(|(a, b, other, _)| (*a, *b) == (from, to) && other == message)
    }
}
