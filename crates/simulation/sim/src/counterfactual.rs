//! “Did this fault matter?”: replays a run without one manual action.
//!
//! Random draws have keys, so leaving out an action doesn't change the draws for anything else. Every difference comes
//! from that action. There's one exception: if the action sent a message, later messages of the same kind on that link
//! get other numbers, and so other delays.

use core::ops::RangeInclusive;

use quorum_kernel::{NodeId, Text, Trace, TraceEvent};

use crate::{ActionError, AnyWorld, Differences, Event, History, LabeledAction, Micros, Origin, Run, Runnable};

/// The most events that are replayed without the action.
const EVENTS_REPLAYED_MAX: u32 = 100_000;

/// A run compared with a replay that leaves out one manual action.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counterfactual {
    /// The event that was left out.
    pub event: u32,
    /// The label of the action that was left out.
    pub label: String,
    /// The index of the new branch, which continues without it.
    pub branch: usize,
    /// The time up to which the two runs are compared.
    pub until: Micros,
    /// Whether `until` is earlier than requested, because the replay had too many events.
    pub cut_short: bool,
    /// Later manual actions that weren't possible without it, with their event numbers and labels.
    pub passed_over: Vec<(u32, String)>,
    /// Where the two runs first differ, or `None` if they don't.
    pub first: Option<Difference>,
    /// What happened in the original run, from the action on.
    pub with: Side,
    /// What happened in the replay, from the same point on.
    pub without: Side,
    /// The nodes whose memory, disk or status differs at the end.
    pub nodes: Vec<NodeId>,
    /// The properties that hold at the end of only one run: their ID, whether they hold with the action, and without
    /// it.
    pub properties: Vec<(&'static str, bool, bool)>,
}

impl Counterfactual {
    /// Whether both runs end with the same node states, and with the same properties true.
    pub fn same(&self) -> bool {
        self.nodes.is_empty() && self.properties.is_empty()
    }
}

/// The first point at which two runs differ: the next event of each, or `None` if it has no more events.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Difference {
    /// The next event of the original run.
    pub with: Option<Moment>,
    /// The next event of the replay.
    pub without: Option<Moment>,
}

/// An event on one of the two branches.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Moment {
    /// Its number on the branch.
    pub event: u32,
    /// When it happened.
    pub at: Micros,
    /// The label of its action.
    pub label: String,
}

/// Totals of one of the two runs.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Side {
    /// The number of messages that were sent.
    pub messages: u32,
    /// The number of messages that were lost.
    pub lost: u32,
    /// The number of requests that clients answered.
    pub answered: u32,
}

/// Why the run can't be replayed without an event.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum CounterfactualError {
    /// The branch has no such event.
    NoEvent(u32),
    /// The event wasn't a manual action, so only its cause could be left out. Contains the event's label.
    NotManual(String),
    /// The history has no room for another branch, or there are too many messages in flight.
    Refused(ActionError),
}

impl CounterfactualError {
    /// The error message for people.
    pub fn text(&self) -> Text {
        match self {
            CounterfactualError::NoEvent(event) => Text::new("without-no-event").with("event", *event),
            CounterfactualError::NotManual(label) => Text::new("without-not-by-hand").with("label", label.as_str()),
            CounterfactualError::Refused(refused) => refused.text(),
        }
    }
}

impl<P: Runnable> History<P> {
    /// Replays the run without one manual action, on a new branch, and compares the two.
    ///
    /// The replay ends at the cursor's time, or at the end of the branch if the cursor is before the action. Later
    /// manual actions are repeated at their original times if they're still possible. The cursor stays where it is.
    ///
    /// # Errors
    /// If there's no such event, if it isn't a manual action, or if the history is full. Events that were replayed
    /// before the error stay on their branch.
    pub fn without(&mut self, event: u32) -> Result<Counterfactual, CounterfactualError> {
        let home = (self.branch(), self.index(), self.at());
        let omitted = self.event(home.0, event).ok_or(CounterfactualError::NoEvent(event))?;
        let label = self.protocol().label(&omitted.action);
        if omitted.origin != Origin::Manual {
            return Err(CounterfactualError::NotManual(label));
        }
        let last = if home.1 >= event { home.1 } else { self.len() };
        let last_at = self.event(home.0, last).map_or(0, |event| event.at);
        let until = if home.1 >= event { home.2 } else { last_at };
        let replayed = self.replay_without(event, last, until);
        let (branch, end) = (self.branch(), self.index());
        self.set_cursor(home.0, home.1, home.2);
        let ReplayExtent { passed_over, until, cut_short } = replayed.map_err(CounterfactualError::Refused)?;
        let in_time = |index: &u32| self.event(home.0, *index).is_some_and(|event| event.at <= until);
        let last = (event..=last).rev().find(in_time).unwrap_or(event);
        let first = self.first_difference((home.0, event + 1..=last), (branch, event..=end), &passed_over);
        let (with, with_run) = self.side(event - 1, last);
        self.set_cursor(branch, end, until);
        self.set_without(event, label.clone());
        let (without, without_run) = self.side(event - 1, end);
        self.set_cursor(home.0, home.1, home.2);
        let (nodes, properties) = compare(&with_run, &without_run);
        Ok(Counterfactual {
            event,
            label,
            branch,
            until,
            cut_short,
            passed_over,
            first,
            with,
            without,
            nodes,
            properties,
        })
    }

    /// Replays the run without an event until a given time, and leaves the cursor there.
    fn replay_without(&mut self, event: u32, last: u32, until: Micros) -> Result<ReplayExtent, ActionError> {
        let (home, is_in_time_order) = (self.branch(), self.is_in_time_order());
        let omitted = self.event(home, event).expect("asked for by its number").clone();
        self.seek(event - 1);
        let mut extent = ReplayExtent { passed_over: Vec::new(), until, cut_short: false };
        if let (LabeledAction::CrashDuring { step, .. }, false) = (omitted.action, is_in_time_order) {
            // Only the crash is left out. The step that it interrupted is repeated here, because nothing else would
            // trigger it.
            self.repeat(omitted.at, *step)?;
        }
        for index in event + 1..=last {
            let Event { at, origin, action, .. } = self.event(home, index).expect("within the branch").clone();
            let (is_manual, label) = (origin == Origin::Manual, self.protocol().label(&action));
            if is_in_time_order && !is_manual {
                continue;
            }
            if is_in_time_order && !self.run_until(at, Some((home, index)), event + EVENTS_REPLAYED_MAX)? {
                break;
            }
            // If a run isn't in time order, automatic events are repeated in their recorded order, as far as possible.
            let is_due = !is_manual && self.run().next_due().is_some_and(|(_, due, _)| due == action);
            let done = if is_due { self.forward_due()? } else { self.repeat(at, action)? };
            if is_manual && !done {
                extent.passed_over.push((index, label));
            }
        }
        if is_in_time_order && !self.run_until(until, None, event + EVENTS_REPLAYED_MAX)? {
            (extent.until, extent.cut_short) = (self.run().now(), true);
        }
        if self.branch() == home && self.index() + 1 == event {
            // Nothing has happened since the action, so start an empty branch.
            self.avoid_manual_action()?;
        }
        Ok(extent)
    }

    /// Performs an action at its original time. Returns `false` if it isn't possible there.
    fn repeat(&mut self, at: Micros, action: LabeledAction<P>) -> Result<bool, ActionError> {
        match self.act_at(at, action) {
            Ok(()) => Ok(true),
            Err(full @ (ActionError::Full | ActionError::Crowded)) => Err(full),
            Err(_) => Ok(false),
        }
    }

    /// Performs everything that's due up to a time. If `manual_action` (its branch and event) is given, events that are
    /// due at exactly that time only happen if they also came before it there. Returns `false` if there are too many
    /// events.
    fn run_until(&mut self, to: Micros, manual_action: Option<(usize, u32)>, most: u32) -> Result<bool, ActionError> {
        while let Some((at, action, _)) = self.next_automatic() {
            let came_before = |(branch, index): (usize, u32)| {
                let before = (1..index).rev().map_while(|index| self.event(branch, index));
                before.take_while(|event| event.at == to).any(|event| event.action == action)
            };
            if at > to || (at == to && !manual_action.is_none_or(came_before)) {
                break;
            }
            if self.index() >= most {
                return Ok(false);
            }
            self.forward_due()?;
        }
        Ok(true)
    }

    /// The next event that happens by itself, whether it's recorded or not.
    fn next_automatic(&self) -> Option<(Micros, LabeledAction<P>, Origin)> {
        match self.event(self.branch(), self.index() + 1) {
            Some(event) if event.origin != Origin::Manual => Some((event.at, event.action.clone(), event.origin)),
            _ => self.run().next_due(),
        }
    }

    /// Finds where two branches first differ within these events. Skipped actions are left out, because they're
    /// reported separately.
    fn first_difference(
        &self,
        (with, with_events): (usize, RangeInclusive<u32>),
        (without, without_events): (usize, RangeInclusive<u32>),
        passed_over: &[(u32, String)],
    ) -> Option<Difference> {
        let mut with_events = with_events.filter(|index| !passed_over.iter().any(|(passed, _)| passed == index));
        let mut without_events = without_events;
        loop {
            let (with_index, without_index) = (with_events.next(), without_events.next());
            let event = |branch, index: Option<u32>| index.and_then(|index| self.event(branch, index));
            match (event(with, with_index), event(without, without_index)) {
                (None, None) => return None,
                (Some(one), Some(other)) if (one.at, &one.action) == (other.at, &other.action) => {}
                (with_event, without_event) => {
                    let with = with_event.zip(with_index).map(|(event, index)| self.moment(index, event));
                    let without = without_event.zip(without_index).map(|(event, index)| self.moment(index, event));
                    return Some(Difference { with, without });
                }
            }
        }
    }

    fn moment(&self, index: u32, event: &Event<P>) -> Moment {
        Moment { event: index, at: event.at, label: self.protocol().label(&event.action) }
    }

    /// Replays the current branch from one event to another. Returns what happened, and the run at the end.
    fn side(&self, from: u32, to: u32) -> (Side, Run<P>) {
        let mut run = self.run_at(from);
        let (before, mut answered, mut trace) = (run.costs(), 0, Trace::default());
        for index in from + 1..=to {
            let event = self.event(self.branch(), index).expect("within the branch");
            run.perform(event.at, &event.action, event.origin, &mut trace).expect("the event has happened before");
            let replied = trace.happened.iter().filter(|trace_event| matches!(trace_event, TraceEvent::Replied { .. }));
            answered += u32::try_from(replied.count()).unwrap_or(u32::MAX);
        }
        let after = run.costs();
        let (messages, lost) = (after.messages - before.messages, after.lost - before.lost);
        (Side { messages, lost, answered }, run)
    }
}

/// How far a replay without an event got.
struct ReplayExtent {
    passed_over: Vec<(u32, String)>,
    until: Micros,
    cut_short: bool,
}

type Verdicts = Vec<(&'static str, bool, bool)>;

fn compare<P: Runnable>(one: &Run<P>, other: &Run<P>) -> (Vec<NodeId>, Verdicts) {
    let (ours, theirs) = (one.world(), other.world().boxed());
    let differs = |id: &NodeId| {
        let Differences { memory, disk } = ours.differences(&*theirs, *id);
        memory || disk || ours.status(*id) != theirs.status(*id)
    };
    let nodes = ours.members().iter().filter(differs).collect();
    let both = one.verdicts().into_iter().zip(other.verdicts());
    let properties = both.map(|((property, a), (_, b))| (property.id, a.holds, b.holds));
    (nodes, properties.filter(|(_, with, without)| with != without).collect())
}
