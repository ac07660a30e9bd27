//! Updates a run after its world has changed: schedules messages and timers, and counts costs.

use quorum_kernel::{Channel, LossReason, NodeId, Trace, TraceEvent};

use crate::{
    AnyWorld, FlightName, MessageChange, MessageStatus, Run, Runnable,
    draw::{Purpose, below, draw},
    in_transit::{Fate, FinishedFlight, Flight},
    schedule::Due,
};

impl<P: Runnable> Run<P> {
    /// Takes in what one action did: names new messages, draws their delays, and schedules timers.
    /// `action_flight` is the message that the action was about, if any.
    pub(crate) fn absorb(&mut self, trace: &Trace<P>, action_flight: Option<FlightName>) {
        self.delivered = None;
        for event in &trace.happened {
            self.activity_log.note(self.now, event);
            match event {
                TraceEvent::Sent { from, to, message } => self.sent(*from, *to, message),
                TraceEvent::Delivered { from, to, message } => {
                    let flight = self.take(*from, *to, message, action_flight);
                    self.note_message(flight.name, message, MessageStatus::Delivered);
                    self.delivered = Some(FinishedFlight { flight, at: self.now, why: None });
                }
                TraceEvent::Lost { from, to, message, why } => {
                    self.record_loss(*from, *to, message, action_flight, *why)
                }
                TraceEvent::Duplicated { from, to, message } => self.duplicated(*from, *to, message, action_flight),
                TraceEvent::Closed { from, to } => self.closed(*from, *to),
                TraceEvent::Disconnected { node, peer } => {
                    let notice =
                        |due: &Due<P>| matches!(due, Due::Disconnect { from, to, .. } if (from, to) == (peer, node));
                    self.schedule.remove_soonest(notice);
                }
                TraceEvent::Armed { node, timer, after } => self.armed(*node, timer, after),
                TraceEvent::Fired { node, timer } | TraceEvent::Disarmed { node, timer } => {
                    let index = self.expect_member(*node);
                    let timers = &mut self.timers[index];
                    let is_one_off = (self.protocol.is_one_off)(timer);
                    if let Some(due) = if is_one_off { timers.forget(timer) } else { timers.disarm(timer) } {
                        self.schedule.remove(due, &Due::Fire { node: *node, timer: timer.clone() });
                    }
                }
                TraceEvent::Crashed { node, .. } => {
                    let index = self.expect_member(*node);
                    for (timer, due) in self.timers[index].clear() {
                        self.schedule.remove(due, &Due::Fire { node: *node, timer });
                    }
                    // A node that's down won't learn about closed connections.
                    self.schedule.remove_all(|due| matches!(due, Due::Disconnect { to, .. } if to == node));
                }
                TraceEvent::Wrote { forced, .. } => self.costs.forced_writes += u32::from(*forced),
                TraceEvent::Noted { node, note } => {
                    if let Some(era) = (self.protocol.era)(*node, note) {
                        self.eras.push((self.now, era));
                    }
                }
                TraceEvent::Booted(_)
                | TraceEvent::Invoked { .. }
                | TraceEvent::Replied { .. }
                | TraceEvent::Paused(_)
                | TraceEvent::Resumed(_)
                | TraceEvent::Cut { .. }
                | TraceEvent::Healed { .. } => {}
            }
        }
    }

    fn expect_member(&self, id: NodeId) -> usize {
        self.world().members().index(id).expect("the kernel speaks of members only")
    }

    fn link_index(&self, from: NodeId, to: NodeId) -> usize {
        self.in_transit.link_index(from, to).expect("the kernel speaks of members only")
    }

    fn sent(&mut self, from: NodeId, to: NodeId, message: &P::Message) {
        self.costs.messages += 1;
        let link_index = self.link_index(from, to);
        let kind = (self.protocol.kind)(message);
        let ordinal = self.in_transit.next_ordinal(link_index, kind);
        self.launch(link_index, FlightName { from, to, kind, ordinal, copy: 0 }, message.clone());
    }

    /// Puts a message in flight. Its delay and fate are drawn from its name, so they don't depend on other messages.
    fn launch(&mut self, link_index: usize, name: FlightName, message: P::Message) {
        self.note_message(name, &message, MessageStatus::Sent);
        let link = self.prepared.links[link_index];
        let (seed, now) = (self.prepared.scenario.seed, self.now);
        let settled = self.prepared.scenario.network.settles_at_us.is_some_and(|at| now >= at);
        let kind = u64::from(name.kind.0);
        let link_key = self.prepared.keys.link(name.from, name.to);
        let owner = (kind >> 8) << 40 | link_key << 16 | (kind & 0xff) << 8 | u64::from(name.copy);
        let ordinal = u64::from(name.ordinal);
        let jitter = if settled { 0 } else { link.jitter_us };
        let latency = link.latency_us + below(draw(seed, Purpose::Latency, owner, ordinal), jitter + 1);
        let fifo = self.world().channel(name.from, name.to) == Channel::Fifo;
        let (mut due, halfway) = (now.saturating_add(latency), now.saturating_add(latency / 2));
        if fifo {
            due = due.max(self.in_transit.last_due[link_index]);
            self.in_transit.last_due[link_index] = due;
        }
        let fate = if !settled && self.chance(Purpose::Loss, owner, ordinal, link.loss_ppm) {
            Fate::Lost
        } else if !settled
            && !fifo
            && name.copy == 0
            && self.chance(Purpose::Duplication, owner, ordinal, link.duplication_ppm)
        {
            Fate::Duplicated
        } else {
            Fate::Delivered
        };
        match fate {
            Fate::Lost => self.schedule.insert(halfway, Due::Lose(name)),
            Fate::Delivered | Fate::Duplicated => self.schedule.insert(due, Due::Arrive(name)),
        }
        if fate == Fate::Duplicated {
            self.schedule.insert(halfway, Due::Duplicate(name));
        }
        self.in_transit.push(link_index, Flight { name, message, sent: now, due, halfway, fate });
    }

    fn note_message(&mut self, name: FlightName, message: &P::Message, status: MessageStatus) {
        let tag = (status == MessageStatus::Sent).then(|| self.tag(message)).flatten();
        self.message_changes.push(MessageChange { name, look: (self.protocol.look)(message), tag, status });
    }

    /// Removes a message from its link, and its events from the schedule.
    fn take(&mut self, from: NodeId, to: NodeId, message: &P::Message, name: Option<FlightName>) -> Flight<P::Message> {
        let flight = self.in_transit.take(from, to, message, name).expect("what the world has in flight, its lane has");
        self.unschedule(&flight);
        flight
    }

    fn unschedule(&mut self, flight: &Flight<P::Message>) {
        match flight.fate {
            Fate::Lost => self.schedule.remove(flight.halfway, &Due::Lose(flight.name)),
            Fate::Delivered | Fate::Duplicated => self.schedule.remove(flight.due, &Due::Arrive(flight.name)),
        }
        if flight.fate == Fate::Duplicated {
            self.schedule.remove(flight.halfway, &Due::Duplicate(flight.name));
        }
    }

    fn record_loss(
        &mut self,
        from: NodeId,
        to: NodeId,
        message: &P::Message,
        action_flight: Option<FlightName>,
        why: LossReason,
    ) {
        self.costs.lost += 1;
        // A message on a closed connection is lost as soon as it's sent, but `sent` has already put it in flight.
        let flight = self.take(from, to, message, action_flight);
        self.note_message(flight.name, message, MessageStatus::Lost(why));
        self.remember_lost(FinishedFlight { flight, at: self.now, why: Some(why) });
    }

    fn duplicated(&mut self, from: NodeId, to: NodeId, message: &P::Message, action_flight: Option<FlightName>) {
        let name = action_flight.expect("only a named message is duplicated");
        self.schedule.remove_all(|due| *due == Due::Duplicate(name));
        let copy = FlightName { copy: self.in_transit.next_copy(name), ..name };
        self.launch(self.link_index(from, to), copy, message.clone());
    }

    fn closed(&mut self, from: NodeId, to: NodeId) {
        let link_index = self.link_index(from, to);
        let link = self.prepared.links[link_index];
        let due = self.now.saturating_add(link.latency_us).max(self.in_transit.last_due[link_index]);
        self.in_transit.last_due[link_index] = due;
        self.in_transit.closes[link_index] += 1;
        self.schedule.insert(due, Due::Disconnect { from, to, nth: self.in_transit.closes[link_index] });
    }

    fn armed(&mut self, node: NodeId, timer: &P::Timer, after: &quorum_kernel::After) {
        let index = self.expect_member(node);
        let (seed, node_key) = (self.prepared.scenario.seed, self.prepared.keys.node(node));
        let chance =
            |key: u64, ordinal, bound| below(draw(seed, Purpose::Timer, key.wrapping_add(node_key), ordinal), bound);
        let (before, due) = if (self.protocol.is_one_off)(timer) {
            self.timers[index].arm_once(timer, *after.end(), self.now)
        } else {
            self.timers[index].arm(timer, after, self.now, chance)
        };
        if let Some(before) = before {
            self.schedule.remove(before, &Due::Fire { node, timer: timer.clone() });
        }
        self.schedule.insert(due, Due::Fire { node, timer: timer.clone() });
    }
}
