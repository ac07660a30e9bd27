//! Remembers which event last changed each part of a run, to find the causes of the next event.

use std::collections::{BTreeMap, VecDeque};

use litemap::LiteMap;
use quorum_kernel::{Action, Channel, CompactCollect, CompactSort, NodeId, Status, Trace, TraceEvent};

use crate::{AnyWorld, Differences, Event, FlightName, LabeledAction, Run, Runnable, in_transit::Fate};

use super::{Cause, Reason};

/// The numbers of the events that last changed each node, timer, message and link. `None` means that nothing has
/// changed since the run started.
#[derive(Debug)]
pub(super) struct Ledger<P: Runnable> {
    /// The number that represents all events before the ledger began. `None` if it began with the run.
    before: Option<u32>,
    nodes: LiteMap<NodeId, NodeEvents>,
    timers: LiteMap<(NodeId, P::Timer), u32>,
    messages: BTreeMap<FlightName, MessageEvents>,
    links: LiteMap<(NodeId, NodeId), LinkEvents>,
    trace: Trace<P>,
}

#[derive(Debug, Default)]
struct NodeEvents {
    started: Option<u32>,
    memory: Option<u32>,
    disk: Option<u32>,
    /// The last write that no crash can undo.
    durable: Option<u32>,
    /// Writes that a crash can undo, in order.
    unforced: Vec<u32>,
    crashed: Option<u32>,
    paused: Option<u32>,
    resumed: Option<u32>,
    clock_steps: Vec<u32>,
}

#[derive(Clone, Copy, Debug)]
struct MessageEvents {
    launched: u32,
    delayed: Option<u32>,
}

#[derive(Debug, Default)]
struct LinkEvents {
    cut: Option<u32>,
    healed: Option<u32>,
    /// The last delivery on this link.
    delivered: Option<u32>,
    /// The events that closed the connection, until the receiver learns about them.
    closes: VecDeque<Option<u32>>,
}

impl<P: Runnable> Ledger<P> {
    /// Starts a ledger at the current state of a run. `before` represents all earlier events.
    pub fn new(run: &Run<P>, before: Option<u32>) -> Self {
        let node = || NodeEvents {
            started: before,
            memory: before,
            disk: before,
            durable: before,
            crashed: before,
            ..NodeEvents::default()
        };
        let mut nodes = LiteMap::new_vec();
        for id in run.world().members().iter() {
            nodes.insert(id, node());
        }
        let mut ledger = Self {
            before,
            nodes,
            timers: LiteMap::new_vec(),
            messages: BTreeMap::new(),
            links: LiteMap::new_vec(),
            trace: Trace::default(),
        };
        ledger.update_messages(run, before.unwrap_or(0));
        if let Some(before) = before {
            let armed = |id| run.timers(id).into_iter().map(move |(timer, ..)| ((id, timer), before));
            for (timer, event) in run.world().members().iter().flat_map(armed) {
                ledger.timers.insert(timer, event);
            }
        }
        ledger
    }

    /// Performs the next event, and adds its causes to `causes`: oldest first, without duplicates.
    pub fn follow(&mut self, run: &mut Run<P>, index: u32, event: &Event<P>, causes: &mut Vec<Cause>) {
        let action = &event.action;
        let mut found = self.causes(run, action);
        found.compact_sort();
        found.dedup();
        causes.append(&mut found);
        let changes = Self::link_changes(run, action);
        let before = actor(action).map(|id| (id, run.world().boxed()));
        let mut trace = core::mem::take(&mut self.trace);
        run.perform(event.at, action, event.origin, &mut trace).expect("the event has happened before");
        self.record_links(&changes, index);
        self.record(&trace.happened, index);
        if trace.happened.iter().any(moves_messages) {
            self.update_messages(run, index);
        }
        match action {
            LabeledAction::Delay(name, _) => {
                self.messages.entry(*name).and_modify(|message| message.delayed = Some(index));
            }
            LabeledAction::StepClock { node, .. } => self.node_mut(*node).clock_steps.push(index),
            _ => {}
        }
        if let Some((id, before)) = before {
            self.record_node(run, id, &*before, index);
        }
        self.trace = trace;
    }

    /// What an action depends on. Call this before the action is performed.
    fn causes(&self, run: &Run<P>, action: &LabeledAction<P>) -> Vec<Cause> {
        let mut causes = CauseList(Vec::new());
        match action {
            LabeledAction::Deliver(name) => {
                self.add_message(*name, &mut causes);
                let link = self.links.get(&(name.from, name.to));
                causes.add(link.and_then(|link| link.healed), Reason::Healed);
                let launched = self.messages.get(name).map(|message| message.launched);
                if run.world().channel(name.from, name.to) == Channel::Fifo {
                    let ahead = link.and_then(|link| link.delivered).filter(|ahead| Some(*ahead) > launched);
                    causes.add(ahead, Reason::ClearedChannel);
                }
                self.add_node_state(name.to, &mut causes);
            }
            LabeledAction::Lose(name) => {
                self.add_message(*name, &mut causes);
                // If the network loses a message by chance, cuts and crashes aren't the reason.
                if run.in_transit.get(*name).is_some_and(|flight| flight.fate != Fate::Lost) {
                    self.add_obstacle(run, *name, &mut causes);
                }
            }
            LabeledAction::Drop(name) | LabeledAction::Duplicate(name) | LabeledAction::Delay(name, _) => {
                self.add_message(*name, &mut causes)
            }
            LabeledAction::Disconnect { from, to } => {
                let closed = self.links.get(&(*from, *to)).and_then(|link| link.closes.front().copied());
                causes.add(closed.unwrap_or(self.before), Reason::Closed);
                self.add_node_state(*to, &mut causes);
            }
            LabeledAction::Fire { node, timer } => {
                let armed = self.timers.get(&(*node, timer.clone())).copied();
                causes.add(armed, Reason::Armed);
                let steps = self.node(*node).into_iter().flat_map(|node| &node.clock_steps);
                for step in steps.filter(|step| Some(**step) > armed) {
                    causes.add(Some(*step), Reason::MovedClock);
                }
                self.add_node_state(*node, &mut causes);
            }
            LabeledAction::Invoke { client, .. } => self.add_node_state(*client, &mut causes),
            LabeledAction::CrashDuring { step, .. } => return self.causes(run, step),
            LabeledAction::Crash { node, keep } => {
                self.add_running(*node, &mut causes);
                if let Some(node) = self.node(*node).filter(|_| *keep > 0) {
                    causes.add(node.disk, Reason::Wrote);
                }
            }
            LabeledAction::Wipe(node) if run.world().status(*node) == Status::Down => {
                causes.add(self.node(*node).and_then(|node| node.crashed), Reason::Crashed);
            }
            LabeledAction::Wipe(node) | LabeledAction::Pause(node) => self.add_running(*node, &mut causes),
            LabeledAction::Resume(node) => causes.add(self.node(*node).and_then(|node| node.paused), Reason::Paused),
            LabeledAction::Restart(node) => {
                let node = self.node(*node);
                causes.add(node.and_then(|node| node.crashed), Reason::Crashed);
                causes.add(node.and_then(|node| node.disk), Reason::Wrote);
            }
            LabeledAction::Cut(_) | LabeledAction::Isolate(_) | LabeledAction::Heal(_) | LabeledAction::Rejoin(_) => {
                for change in Self::link_changes(run, action) {
                    let link = self.links.get(&(change.from, change.to));
                    if change.cut {
                        causes.add(link.and_then(|link| link.healed), Reason::Healed);
                    } else {
                        causes.add(link.and_then(|link| link.cut).or(self.before), Reason::Cut);
                    }
                }
            }
            LabeledAction::StepClock { .. } => {}
        }
        causes.0
    }

    fn add_message(&self, name: FlightName, causes: &mut CauseList) {
        let Some(message) = self.messages.get(&name) else { return };
        let why = if name.copy == 0 { Reason::Sent } else { Reason::Copied };
        // 0 means that the message was sent while its node was set up, not by an event.
        causes.add((message.launched > 0).then_some(message.launched), why);
        causes.add(message.delayed, Reason::Delayed);
    }

    /// Adds the reason why a message that's due can't arrive.
    fn add_obstacle(&self, run: &Run<P>, name: FlightName, causes: &mut CauseList) {
        if run.world().status(name.to) == Status::Down {
            causes.add(self.node(name.to).and_then(|node| node.crashed), Reason::Crashed);
        } else if run.world().is_cut(name.from, name.to) {
            let link = self.links.get(&(name.from, name.to));
            causes.add(link.and_then(|link| link.cut).or(self.before), Reason::Cut);
        }
    }

    /// Adds what a node's next step depends on: its memory, its disk, and that it's running.
    fn add_node_state(&self, id: NodeId, causes: &mut CauseList) {
        let Some(node) = self.node(id) else { return };
        let why = if node.memory == node.started { Reason::Started } else { Reason::Remembered };
        causes.add(node.memory, why);
        causes.add(node.disk, Reason::Wrote);
        // If its memory has changed since it was resumed, that change already depends on the resume.
        causes.add(node.resumed.filter(|_| node.resumed > node.memory), Reason::Resumed);
    }

    /// Adds the reasons why a node is running.
    fn add_running(&self, id: NodeId, causes: &mut CauseList) {
        let Some(node) = self.node(id) else { return };
        causes.add(node.started, Reason::Started);
        causes.add(node.resumed, Reason::Resumed);
    }

    fn node(&self, id: NodeId) -> Option<&NodeEvents> {
        self.nodes.get(&id)
    }

    fn node_mut(&mut self, id: NodeId) -> &mut NodeEvents {
        self.nodes.entry(id).or_default()
    }

    fn link_mut(&mut self, from: NodeId, to: NodeId) -> &mut LinkEvents {
        self.links.entry((from, to)).or_default()
    }

    /// The links that an action is about to cut or heal, without those that already are.
    fn link_changes(run: &Run<P>, action: &LabeledAction<P>) -> Vec<LinkChange> {
        if !matches!(
            action,
            LabeledAction::Cut(_) | LabeledAction::Heal(_) | LabeledAction::Isolate(_) | LabeledAction::Rejoin(_)
        ) {
            return Vec::new();
        }
        let change = |action: Action<P>| match action {
            Action::Cut { from, to } => Some(LinkChange { from, to, cut: true }),
            Action::Heal { from, to } => Some(LinkChange { from, to, cut: false }),
            _ => None,
        };
        run.link_changes(action).unwrap_or_default().into_iter().filter_map(change).collect()
    }

    fn record_links(&mut self, changes: &[LinkChange], index: u32) {
        for change in changes {
            let link = self.link_mut(change.from, change.to);
            let last_change = if change.cut { &mut link.cut } else { &mut link.healed };
            *last_change = Some(index);
        }
    }

    fn record(&mut self, happened: &[TraceEvent<P>], index: u32) {
        for trace_event in happened {
            match trace_event {
                TraceEvent::Armed { node, timer, .. } => {
                    self.timers.insert((*node, timer.clone()), index);
                }
                TraceEvent::Disarmed { node, timer } | TraceEvent::Fired { node, timer } => {
                    self.timers.remove(&(*node, timer.clone()));
                }
                TraceEvent::Wrote { node, forced: true, .. } => {
                    let node = self.node_mut(*node);
                    node.durable = Some(index);
                    node.unforced.clear();
                }
                TraceEvent::Wrote { node, forced: false, .. } => self.node_mut(*node).unforced.push(index),
                TraceEvent::Crashed { node, lost_writes, wiped } => {
                    self.record_crash(*node, *lost_writes, *wiped, index)
                }
                TraceEvent::Booted(node) => {
                    let node = self.node_mut(*node);
                    (node.started, node.memory, node.resumed) = (Some(index), Some(index), None);
                }
                TraceEvent::Paused(node) => self.node_mut(*node).paused = Some(index),
                TraceEvent::Resumed(node) => self.node_mut(*node).resumed = Some(index),
                TraceEvent::Closed { from, to } => self.link_mut(*from, *to).closes.push_back(Some(index)),
                TraceEvent::Disconnected { node, peer } => {
                    self.link_mut(*peer, *node).closes.pop_front();
                }
                TraceEvent::Delivered { from, to, .. } => self.link_mut(*from, *to).delivered = Some(index),
                _ => {}
            }
        }
    }

    /// Of the unforced writes, the last `lost_writes` are lost in the crash. The ones before them survive.
    fn record_crash(&mut self, id: NodeId, lost_writes: usize, wiped: bool, index: u32) {
        self.timers.retain(|(node, _), _| *node != id);
        self.links.iter_mut().filter(|((_, to), _)| *to == id).for_each(|(_, link)| link.closes.clear());
        let node = self.node_mut(id);
        let kept = node.unforced.len().saturating_sub(lost_writes);
        let last = node.unforced[..kept].last().copied().or(node.durable);
        node.durable = last.filter(|_| !wiped);
        node.disk = node.durable;
        node.unforced.clear();
        (node.crashed, node.memory, node.resumed) = (Some(index), None, None);
    }

    /// Records whether an event changed its node's memory or disk. If it changed neither, it isn't a cause of later
    /// events.
    fn record_node(&mut self, run: &Run<P>, id: NodeId, before: &dyn AnyWorld, index: u32) {
        let Differences { memory, disk: disk_changed } = run.world().differences(before, id);
        let memory_changed = memory && run.world().status(id) != Status::Down;
        let node = self.node_mut(id);
        if memory_changed {
            node.memory = Some(index);
        }
        if disk_changed && node.crashed != Some(index) {
            node.disk = Some(index);
        }
    }

    /// Updates which messages are in flight. Event `index` sent the new ones.
    fn update_messages(&mut self, run: &Run<P>, index: u32) {
        let before = core::mem::take(&mut self.messages);
        let known = |name| before.get(name).copied().unwrap_or(MessageEvents { launched: index, delayed: None });
        self.messages = run.flights().map(|flight| (flight.name, known(&flight.name))).compact_collect();
    }
}

struct CauseList(Vec<Cause>);

impl CauseList {
    fn add(&mut self, event: Option<u32>, why: Reason) {
        self.0.extend(event.map(|event| Cause { event, why }));
    }
}

/// One direction of a link that an action cuts or heals.
struct LinkChange {
    from: NodeId,
    to: NodeId,
    cut: bool,
}

/// The node whose handler an action runs.
pub(super) fn actor<P: Runnable>(action: &LabeledAction<P>) -> Option<NodeId> {
    match action {
        LabeledAction::Deliver(name) => Some(name.to),
        LabeledAction::Disconnect { to, .. } => Some(*to),
        LabeledAction::Fire { node, .. } | LabeledAction::Restart(node) => Some(*node),
        LabeledAction::Invoke { client, .. } => Some(*client),
        LabeledAction::CrashDuring { step, .. } => actor(step),
        _ => None,
    }
}

fn moves_messages<P: Runnable>(trace_event: &TraceEvent<P>) -> bool {
    matches!(
        trace_event,
        TraceEvent::Sent { .. }
            | TraceEvent::Duplicated { .. }
            | TraceEvent::Delivered { .. }
            | TraceEvent::Lost { .. }
    )
}
