//! The transition function: applies one action to one world.

use std::sync::Arc;

use crate::{
    Action, Bounds, Channel, Clock, ClockSlip, Effect, Input, LossReason, Mark, NodeId, Protocol, Refusal, Status,
    Step, Timing, TraceEvent, Vocabulary, World,
    network::{Flight, Packet},
    timing::Countdown,
    world::Node,
};

/// What an action did, in order. Use the same trace for many actions, so that its buffers are reused.
#[derive(Clone, Debug)]
pub struct Trace<P: Vocabulary> {
    /// What happened, in order.
    pub happened: Vec<TraceEvent<P>>,
    effects: Vec<Effect<P>>,
}

impl<P: Vocabulary> Default for Trace<P> {
    fn default() -> Self {
        Self { happened: Vec::new(), effects: Vec::new() }
    }
}

impl<P: Protocol> Trace<P> {
    /// Adds an event. It's built where it's stored, because copying a large value right after it was written stalls the
    /// processor.
    fn record(&mut self, event: impl FnOnce() -> TraceEvent<P>) {
        self.happened.extend(core::iter::once_with(event));
    }
}

impl<P: Protocol> World<P> {
    /// Starts every member that doesn't start down. Call this once, on a new world.
    pub fn start(&mut self, trace: &mut Trace<P>) {
        assert!(self.nodes.iter().all(|node| node.status == Status::Down), "a world is started once");
        trace.happened.clear();
        let starting = |id: &NodeId| !P::starts_down(&self.cluster.config, *id);
        let starting: Vec<_> = self.members().iter().filter(starting).collect();
        // Mark them all as up first. Otherwise, the first node's messages over FIFO channels would be refused.
        for id in &starting {
            let index = self.index(*id);
            self.node_mut(index).status = Status::Up;
        }
        for id in starting {
            self.take_step(&Step::Restart(id), 0, None, trace);
        }
    }

    /// Applies an action, and records what happened in `trace`. If the action isn't possible, returns the reason and
    /// leaves the world unchanged.
    pub fn apply(&mut self, action: &Action<P>, trace: &mut Trace<P>) -> Result<(), Refusal> {
        self.apply_timed(action, None, trace)
    }

    /// Like [`World::apply`], for a driver that keeps time outside of the world. Handlers ask `clock` how long a timer
    /// has left.
    pub fn apply_timed(
        &mut self,
        action: &Action<P>,
        clock: Option<Clock<'_, P>>,
        trace: &mut Trace<P>,
    ) -> Result<(), Refusal> {
        trace.happened.clear();
        if !matches!(action, Action::Step(_)) {
            self.check(action)?;
        }
        match action {
            Action::Step(step) => self.take_step(step, self.check_step(step)?, clock, trace),
            Action::CrashDuring { step, after, keep } => return self.crash_during(step, *after, *keep, clock, trace),
            Action::Drop { from, to, message } => self.lose(*from, *to, message, trace),
            Action::Duplicate { from, to, message } => self.duplicate(*from, *to, message, trace),
            Action::Tick => self.tick(),
            Action::Slip(node, slip) => self.slip(*node, *slip),
            Action::Crash { node, keep } => self.crash(*node, *keep, false, trace),
            Action::Wipe(node) => self.crash(*node, 0, true, trace),
            Action::Pause(node) => {
                let (left, index) = (self.bounds().pause, self.index(*node));
                self.node_mut(index).status = Status::Paused { left };
                trace.happened.push(TraceEvent::Paused(*node));
            }
            Action::Resume(node) => {
                let (bounded, index) = (self.bounds().pause.is_some(), self.index(*node));
                let paused = self.node_mut(index);
                (paused.status, paused.just_resumed) = (Status::Up, bounded);
                trace.happened.push(TraceEvent::Resumed(*node));
            }
            Action::Cut { from, to } => {
                self.link_mut(*from, *to).cut = true;
                trace.happened.push(TraceEvent::Cut { from: *from, to: *to });
            }
            Action::Heal { from, to } => {
                self.link_mut(*from, *to).cut = false;
                trace.happened.push(TraceEvent::Healed { from: *from, to: *to });
            }
        }
        Ok(())
    }

    /// The index of a node that is known to be a member.
    pub(crate) fn index(&self, id: NodeId) -> usize {
        self.members().index(id).expect("checked by check()")
    }

    fn node_mut(&mut self, index: usize) -> &mut Node<P> {
        Arc::make_mut(&mut self.nodes[index])
    }

    fn link_mut(&mut self, from: NodeId, to: NodeId) -> &mut crate::network::Link<P::Message> {
        let (from, to) = (self.index(from), self.index(to));
        self.network.link_mut(from, to)
    }

    pub(crate) fn bounds(&self) -> Bounds {
        match self.timing {
            Timing::Asynchronous => Bounds::default(),
            Timing::Bounded(bounds) => bounds,
        }
    }

    /// Runs a step and performs all its effects. `at` is from [`World::check_step`].
    fn take_step(&mut self, step: &Step<P>, at: usize, clock: Option<Clock<'_, P>>, trace: &mut Trace<P>) {
        let mut effects = core::mem::take(&mut trace.effects);
        self.run_handler(step, at, clock, &mut effects, trace);
        self.perform(step.node(), &mut effects, trace);
        trace.effects = effects;
    }

    /// Runs a step, performs its first `after` effects, and crashes the node.
    ///
    /// Only the handler knows how many effects there are and how many writes can be lost. So this can still refuse the
    /// action after the handler ran. It then restores what it changed: the node, and the link that the step read from.
    pub(crate) fn crash_during(
        &mut self,
        step: &Step<P>,
        after: usize,
        keep: usize,
        clock: Option<Clock<'_, P>>,
        trace: &mut Trace<P>,
    ) -> Result<(), Refusal> {
        let node = step.node();
        let index = self.index(node);
        let node_before = self.nodes[index].clone();
        let link_read = match step {
            Step::Deliver { from, to, .. } | Step::Disconnect { from, to } => {
                Some((self.index(*from), self.index(*to)))
            }
            _ => None,
        };
        let link_before = link_read.map(|(from, to)| (from, to, self.network.pointer(from, to).clone()));
        let mut effects = core::mem::take(&mut trace.effects);
        self.run_handler(step, self.check_step(step)?, clock, &mut effects, trace);
        let unforced = crash_points(node_before.unforced_writes(), &effects).nth(after);
        if unforced.is_none_or(|unforced| keep > unforced) {
            self.nodes[index] = node_before;
            if let Some((from, to, link)) = link_before {
                *self.network.pointer_mut(from, to) = link;
            }
            trace.happened.clear();
            return Err(Refusal::BeyondEnd(node));
        }
        // The handler has already applied all its writes to the drive. Repeat only those before the crash.
        effects.truncate(after);
        self.node_mut(index).drive = node_before.drive.clone();
        for effect in &effects {
            if let Effect::Write { write, forced } = effect {
                self.node_mut(index).drive.write(write, *forced);
            }
        }
        self.perform(node, &mut effects, trace);
        trace.effects = effects;
        self.crash(node, keep, false, trace);
        Ok(())
    }

    /// How many effects a step would have here. A crash can happen after 0, 1, … all of them. `None` if the step isn't
    /// possible.
    pub fn effects_of(&self, step: &Step<P>, clock: Option<Clock<'_, P>>) -> Option<usize> {
        Some(self.crash_points(step, clock)?.len() - 1)
    }

    /// How many unforced writes there would be after 0, 1, … all effects of a step. A crash at that point can lose up
    /// to that many. `None` if the step isn't possible.
    pub fn crash_points(&self, step: &Step<P>, clock: Option<Clock<'_, P>>) -> Option<Vec<usize>> {
        let effects = self.preview_effects(step, clock)?;
        let unforced = self.nodes[self.index(step.node())].unforced_writes();
        Some(crash_points(unforced, &effects).collect())
    }

    /// The effects that a step would have here. `None` if the step isn't possible.
    pub fn preview_effects(&self, step: &Step<P>, clock: Option<Clock<'_, P>>) -> Option<Vec<Effect<P>>> {
        self.preview(step, clock, None)
    }

    /// The rules that a step would follow here, and the lines of its sends and writes. `None` if it isn't possible.
    pub fn preview_marks(&self, step: &Step<P>, clock: Option<Clock<'_, P>>) -> Option<Vec<Mark>> {
        let mut marks = Vec::new();
        self.preview(step, clock, Some(&mut marks)).map(|_| marks)
    }

    fn preview(
        &self,
        step: &Step<P>,
        clock: Option<Clock<'_, P>>,
        marks: Option<&mut Vec<Mark>>,
    ) -> Option<Vec<Effect<P>>> {
        self.check_step(step).ok()?;
        let id = step.node();
        let mut node = (*self.nodes[self.index(id)]).clone();
        let input = match step {
            Step::Deliver { from, message, .. } => Some(Input::Message { from: *from, message: message.clone() }),
            Step::Disconnect { from, .. } => Some(Input::Disconnected(*from)),
            Step::Fire { timer, .. } => {
                node.timers.retain(|(other, _)| other != timer);
                Some(Input::Timer(timer.clone()))
            }
            Step::Invoke { request, .. } => Some(Input::Request(request.clone())),
            Step::Restart(_) => None,
        };
        let mut effects = Vec::new();
        node.handle(&self.cluster, id, input, clock, &mut effects, marks);
        Some(effects)
    }

    /// Runs the handler of a step. Its effects are added to `effects`, but not performed yet.
    fn run_handler(
        &mut self,
        step: &Step<P>,
        at: usize,
        clock: Option<Clock<'_, P>>,
        effects: &mut Vec<Effect<P>>,
        trace: &mut Trace<P>,
    ) {
        let id = step.node();
        let index = self.index(id);
        let input = match step {
            Step::Deliver { from, to, message } => {
                trace.record(|| TraceEvent::Delivered { from: *from, to: *to, message: message.clone() });
                // Pass on the message itself, so that only the trace needs a copy.
                let Packet::Message(message) = self.link_mut(*from, *to).flights.remove(at).packet else {
                    unreachable!("find() finds messages")
                };
                Some(Input::Message { from: *from, message })
            }
            Step::Disconnect { from, to } => {
                self.link_mut(*from, *to).flights.remove(0);
                trace.happened.push(TraceEvent::Disconnected { node: *to, peer: *from });
                Some(Input::Disconnected(*from))
            }
            Step::Fire { node, timer } => {
                self.node_mut(index).timers.remove(at);
                trace.happened.push(TraceEvent::Fired { node: *node, timer: timer.clone() });
                Some(Input::Timer(timer.clone()))
            }
            Step::Invoke { client, request } => {
                trace.happened.push(TraceEvent::Invoked { client: *client, request: request.clone() });
                Some(Input::Request(request.clone()))
            }
            Step::Restart(node) => {
                trace.happened.push(TraceEvent::Booted(*node));
                self.node_mut(index).status = Status::Up;
                None
            }
        };
        Arc::make_mut(&mut self.nodes[index]).handle(&self.cluster, id, input, clock, effects, None);
    }

    fn perform(&mut self, node: NodeId, effects: &mut Vec<Effect<P>>, trace: &mut Trace<P>) {
        let index = self.index(node);
        for effect in effects.drain(..) {
            match effect {
                Effect::Send { to, message } => self.send(node, to, message, trace),
                // Already on the drive, because handlers can read back what they wrote.
                Effect::Write { write, forced } => trace.record(|| TraceEvent::Wrote { node, write, forced }),
                Effect::SetTimer { timer, after } => {
                    let countdown = (self.timing != Timing::Asynchronous).then(|| Countdown::new(&after));
                    match self.nodes[index].timers.binary_search_by(|(other, _)| other.cmp(&timer)) {
                        Ok(_) if countdown.is_none() => {}
                        Ok(at) => self.node_mut(index).timers[at].1 = countdown,
                        Err(at) => self.node_mut(index).timers.insert(at, (timer.clone(), countdown)),
                    }
                    trace.record(|| TraceEvent::Armed { node, timer, after });
                }
                Effect::CancelTimer(timer) => {
                    let timers = &mut self.node_mut(index).timers;
                    if let Ok(at) = timers.binary_search_by(|(other, _)| other.cmp(&timer)) {
                        timers.remove(at);
                        trace.happened.push(TraceEvent::Disarmed { node, timer });
                    }
                }
                Effect::Close(peer) => self.close(node, peer, trace),
                Effect::Reply(reply) => {
                    assert!(node.is_client(), "{node} is no client: replies leave at clients only");
                    trace.happened.push(TraceEvent::Replied { client: node, reply });
                }
                Effect::Note(note) => trace.record(|| TraceEvent::Noted { node, note }),
            }
        }
    }

    fn send(&mut self, from: NodeId, to: NodeId, message: P::Message, trace: &mut Trace<P>) {
        assert!(from != to, "{from} sent a message to itself");
        assert!(self.members().index(to).is_some(), "{from} sent a message to {to}, which is no member");
        trace.record(|| TraceEvent::Sent { from, to, message: message.clone() });
        let channel = self.channel(from, to);
        if channel == Channel::Fifo {
            let (sender, receiver) = (self.index(from), self.index(to));
            // If the connection has closed and the sender doesn't know yet, the message is lost.
            let closing = self.network.link(receiver, sender).closing();
            if closing || self.nodes[receiver].status == Status::Down {
                trace.happened.push(TraceEvent::Lost { from, to, message, why: LossReason::Closed });
                if !closing {
                    // The receiver is down and refuses the connection.
                    self.close_end(to, from, trace);
                }
                return;
            }
        }
        let left = self.bounds().delay;
        self.link_mut(from, to).push(channel, message, left);
    }

    /// Loses a message. On a FIFO channel, all messages behind it on the same connection are lost too, and the
    /// connection closes in both directions.
    fn lose(&mut self, from: NodeId, to: NodeId, message: &P::Message, trace: &mut Trace<P>) {
        let why = if self.nodes[self.index(to)].status == Status::Down {
            LossReason::Down
        } else if self.is_cut(from, to) {
            LossReason::Cut
        } else {
            LossReason::Dropped
        };
        let channel = self.channel(from, to);
        let link = self.link_mut(from, to);
        let at = link.find(message).expect("checked by check()");
        link.flights.remove(at);
        trace.happened.push(TraceEvent::Lost { from, to, message: message.clone(), why });
        if channel == Channel::Fifo {
            let rest = &link.flights[at..];
            let end = rest.iter().position(|flight| flight.packet == Packet::Closed);
            let behind = link.drain_messages(at..at + end.unwrap_or(rest.len()));
            trace.happened.extend(behind.map(|message| TraceEvent::Lost {
                from,
                to,
                message,
                why: LossReason::Closed,
            }));
            // If there's a close behind the message, the connection has already closed in both directions. What comes
            // after the close belongs to the next connection, which loses nothing.
            if end.is_none() {
                self.close_end(from, to, trace);
                self.close_end(to, from, trace);
            }
        }
    }

    /// Tells `to` that its connection with `from` is lost, after everything that is already on its way.
    fn close_end(&mut self, from: NodeId, to: NodeId, trace: &mut Trace<P>) {
        if self.nodes[self.index(to)].status == Status::Down {
            return;
        }
        let left = self.bounds().delay;
        let link = self.link_mut(from, to);
        if !matches!(link.flights.last(), Some(Flight { packet: Packet::Closed, .. })) {
            link.flights.push(Flight { packet: Packet::Closed, left });
            trace.happened.push(TraceEvent::Closed { from, to });
        }
    }

    /// Closes the connection between `node` and `peer` from `node`'s end. Messages on their way to `node` are lost. If
    /// there's a close among them, the connection had already closed. `node` then still has to learn that, and what
    /// comes after the close belongs to the next connection.
    fn close(&mut self, node: NodeId, peer: NodeId, trace: &mut Trace<P>) {
        assert!(node != peer, "{node} closed a connection to itself");
        assert!(self.members().index(peer).is_some(), "{node} closed a connection to {peer}, which is no member");
        assert!(self.channel(node, peer) == Channel::Fifo, "{node} and {peer} have no connection that can be closed");
        let link = self.link_mut(peer, node);
        let end = link.flights.iter().position(|flight| flight.packet == Packet::Closed);
        let lost = link.drain_messages(..end.unwrap_or(link.flights.len()));
        let lost = lost.map(|message| TraceEvent::Lost { from: peer, to: node, message, why: LossReason::Closed });
        trace.happened.extend(lost);
        if end.is_none() {
            self.close_end(node, peer, trace);
        }
    }

    fn duplicate(&mut self, from: NodeId, to: NodeId, message: &P::Message, trace: &mut Trace<P>) {
        let link = self.link_mut(from, to);
        let at = link.find(message).expect("checked by check()");
        // The copy has to arrive by the same time as the original. Otherwise, copies could exceed the bound on delays.
        link.flights.insert(at, link.flights[at].clone());
        trace.happened.push(TraceEvent::Duplicated { from, to, message: message.clone() });
    }

    fn crash(&mut self, id: NodeId, keep: usize, wipe: bool, trace: &mut Trace<P>) {
        let index = self.index(id);
        let node = self.node_mut(index);
        let was_down = node.status == Status::Down;
        let mut lost_writes = node.drive.lose(keep);
        if wipe {
            lost_writes = 0;
            node.drive.disk = Arc::default();
        }
        node.status = Status::Down;
        node.state = None;
        node.timers.clear();
        node.just_resumed = false;
        trace.happened.push(TraceEvent::Crashed { node: id, lost_writes, wiped: wipe });
        for peer in self.members().iter().filter(|peer| *peer != id && !was_down) {
            if self.channel(id, peer) == Channel::Fifo {
                // Messages to the crashed node are lost with the connection. Messages from it still arrive, followed by
                // the close.
                let lost = self.link_mut(peer, id).drain_messages(..);
                let lost = lost.map(|message| TraceEvent::Lost { from: peer, to: id, message, why: LossReason::Down });
                trace.happened.extend(lost);
                self.close_end(id, peer, trace);
            }
        }
    }

    /// Lets one tick of real time pass: everything that is bounded has one tick less left.
    fn tick(&mut self) {
        let drift = self.bounds().drift;
        for node in self.nodes.iter_mut().map(Arc::make_mut) {
            if let Status::Paused { left: Some(left) } = &mut node.status {
                *left -= 1;
            }
            for countdown in node.timers.iter_mut().filter_map(|(_, countdown)| countdown.as_mut()) {
                // Timers keep running while their node is paused, and fire once it resumes.
                countdown.left = countdown.left.saturating_sub(1);
            }
            node.just_resumed = false;
            node.ticks_since_slip = (node.ticks_since_slip + 1).min(drift.unwrap_or(0));
        }
        for link in self.network.links_mut() {
            for flight in &mut link.flights {
                flight.left = flight.left.map(|left| left.saturating_sub(1));
            }
        }
    }

    fn slip(&mut self, id: NodeId, slip: ClockSlip) {
        let index = self.index(id);
        let node = self.node_mut(index);
        node.ticks_since_slip = 0;
        // A timer that has expired stays expired, even if it hasn't fired yet.
        let countdowns = node.timers.iter_mut().filter_map(|(_, countdown)| countdown.as_mut());
        for countdown in countdowns.filter(|countdown| countdown.left > 0) {
            countdown.left = match slip {
                ClockSlip::Gain => countdown.left - 1,
                ClockSlip::Lose => countdown.left.saturating_add(1),
            };
        }
    }
}

/// How many unforced writes there are after 0, 1, … all effects of a step, if there were `unforced` before it.
pub fn crash_points<P: Vocabulary>(mut unforced: usize, effects: &[Effect<P>]) -> impl Iterator<Item = usize> {
    let after = effects.iter().map(move |effect| {
        if let Effect::Write { forced, .. } = effect {
            unforced = if *forced { 0 } else { unforced + 1 };
        }
        unforced
    });
    core::iter::once(unforced).chain(after)
}
