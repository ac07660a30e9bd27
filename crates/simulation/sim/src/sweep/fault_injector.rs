//! Runs a cluster with faults, lets it recover, and returns violations.

use std::collections::BTreeMap;

use quorum_kernel::{FaultModel, Mode, NodeId, Status, Text, Trace, TraceEvent};

use super::{
    coverage::{Coverage, RunCoverage},
    fault_mix::FaultDraws,
};
use crate::{
    AnyWorld, Event, LabeledAction, Micros, Origin, PropertyInfo, ProtocolInfo, Run, Runnable, Scenario, seam::Machine,
};

/// How long a healed cluster can take to make progress.
pub(super) const RECOVERY_US: Micros = 10_000_000;
/// The most events in a run. A run with more events is stuck in a loop.
const EVENTS_CAP: usize = 200_000;

/// The ID of the violated property, and why it doesn't hold.
pub(super) type Violation = (&'static str, Text);

/// Where manual actions come from.
pub(super) enum ActionSource<P: Runnable> {
    /// Drawn during the run.
    Drawn { seed: u64 },
    /// A given list, with times. Actions that aren't possible are skipped.
    Given { actions: Vec<(Micros, LabeledAction<P>)>, next: usize },
}

/// Runs a cluster, injects faults, heals it, and checks its properties.
pub(super) struct FaultInjector<P: Runnable> {
    pub(super) run: Run<P>,
    /// When the faults end.
    ends_at: Micros,
    pub(super) fault_model: FaultModel,
    /// The properties that have to hold under these faults, with their indexes.
    guaranteed: Vec<(usize, PropertyInfo)>,
    /// What the run has covered, if somebody wants to know.
    pub(super) coverage: Option<RunCoverage>,
    pub(super) source: ActionSource<P>,
    /// The requests to draw from.
    pub(super) requests: Vec<&'static str>,
    pub(super) next_fault: Micros,
    /// Actions that follow earlier faults, such as restarts, soonest first.
    pub(super) follow_ups: Vec<(Micros, LabeledAction<P>)>,
    /// If set, the next server that writes twice in one step crashes between the writes.
    pub(super) crash_between_writes: Option<FaultDraws>,
    /// If set, the next server that passes on a client's request to other servers goes away right then.
    pub(super) interrupt_request: Option<FaultDraws>,
    /// If set, the next message between servers is delayed by this much.
    pub(super) delay_next: Option<Micros>,
    /// If set, the next message to this client is dropped.
    pub(super) drop_next_to: Option<NodeId>,
    pub(super) ordinal: u64,
    pub(super) events: Vec<Event<P>>,
    /// How many requests of each client are still unanswered.
    open_requests: BTreeMap<NodeId, u32>,
    pub(super) trace: Trace<P>,
}

impl<P: Runnable> FaultInjector<P> {
    pub fn new(
        protocol: &'static ProtocolInfo<P>,
        scenario: Scenario,
        fault_model: FaultModel,
        source: ActionSource<P>,
    ) -> Self {
        let ends_at = scenario.network.settles_at_us.unwrap_or(0);
        let run = Run::of(protocol, scenario).expect("a scenario made for a valid choice");
        let is_guaranteed = |(_, property): &(usize, PropertyInfo)| {
            property.is_checked && property.fault_model.is_some_and(|own| own.covers(fault_model))
        };
        Self {
            guaranteed: run.properties().iter().copied().enumerate().filter(is_guaranteed).collect(),
            requests: [run.world().sample_requests(), protocol.swept_requests].concat(),
            run,
            coverage: None,
            ends_at,
            fault_model,
            source,
            next_fault: 0,
            follow_ups: Vec::new(),
            crash_between_writes: None,
            interrupt_request: None,
            delay_next: None,
            drop_next_to: None,
            ordinal: 0,
            events: Vec::new(),
            open_requests: BTreeMap::new(),
            trace: Trace::default(),
        }
    }

    /// The manual actions that injected faults, without the repairs at the end, which are the same in every run.
    pub fn manual_actions(&self) -> Vec<(Micros, LabeledAction<P>)> {
        let during_faults = self.events.iter().take_while(|event| event.at < self.ends_at);
        let manual_events = during_faults.filter(|event| event.origin == Origin::Manual);
        manual_events.map(|event| (event.at, event.action.clone())).collect()
    }

    /// Only checks one property from now on.
    pub fn focus_on(&mut self, id: &str) {
        self.guaranteed.retain(|(_, property)| property.id == id);
    }

    pub fn take_coverage(&mut self) -> Coverage {
        let coverage = self.coverage.take().unwrap_or_default().finish(&self.run, &self.guaranteed);
        Coverage { cut_short: self.is_cut_short().into(), ..coverage }
    }

    pub fn is_cut_short(&self) -> bool {
        self.events.len() >= EVENTS_CAP
    }

    /// Injects faults, then lets the cluster recover. Returns the first violation, and leaves the run at that point.
    pub fn run(&mut self) -> Option<Violation> {
        while !self.is_cut_short() {
            let due = self.run.next_due().filter(|(at, ..)| *at < self.ends_at);
            let horizon = due.as_ref().map_or(self.ends_at - 1, |(at, ..)| *at);
            let violation = match (self.next_action(horizon), due) {
                (Some((at, action)), _) => self.perform(at, action, Origin::Manual),
                (None, Some((at, action, origin))) => self.perform_due(at, action, origin),
                (None, None) => break,
            };
            if violation.is_some() {
                return violation;
            }
        }
        // The faults that are left stay for a while, if a property has to become true in spite of them.
        self.wait_until(self.ends_at + RECOVERY_US, Self::missing_progress_with_faults)
            .or_else(|| self.repair(RECOVERY_US))
    }

    /// Repairs all faults. Returns a violation unless the cluster then makes progress within this time.
    pub fn repair(&mut self, patience: Micros) -> Option<Violation> {
        let repaired_at = self.run.now().max(self.ends_at);
        for action in self.repairs() {
            if let Some(violation) = self.perform(repaired_at, action, Origin::Manual) {
                return Some(violation);
            }
        }
        self.wait_until(repaired_at + patience, Self::missing_progress)
    }

    /// Performs an event that's due, or a fault that was waiting for it.
    fn perform_due(&mut self, at: Micros, action: LabeledAction<P>, origin: Origin) -> Option<Violation> {
        match self.waiting_fault(at, &action) {
            Some(fault) => self.perform(at, fault, Origin::Manual),
            None => self.perform(at, action, origin),
        }
    }

    /// Lets the run continue until nothing is `missing`. Returns a violation if the deadline comes first.
    pub fn wait_until(&mut self, deadline: Micros, missing: impl Fn(&Self) -> Option<Violation>) -> Option<Violation> {
        while let Some((at, action, origin)) = self.run.next_due() {
            missing(self)?;
            if at >= deadline || self.is_cut_short() {
                break;
            }
            if let Some(violation) = self.perform(at, action, origin) {
                return Some(violation);
            }
        }
        missing(self)
    }

    fn missing_progress_with_faults(&self) -> Option<Violation> {
        let due = self.run.protocol().while_faults_last;
        self.broken(|property| property.mode == Mode::Eventually && due.contains(&property.id))
    }

    /// Returns a violation if a request is still unanswered, or if a liveness property doesn't hold yet.
    fn missing_progress(&self) -> Option<Violation> {
        self.unanswered().or_else(|| self.broken(|property| property.mode == Mode::Eventually))
    }

    pub fn unanswered(&self) -> Option<Violation> {
        let open = self.open_requests();
        (open > 0).then(|| (crate::REQUESTS_ANSWERED, Text::new("sweep-open-requests").with("count", open)))
    }

    pub fn open_requests(&self) -> u32 {
        self.open_requests.values().sum()
    }

    pub fn can_lose_writes(&self, id: NodeId) -> bool {
        self.guaranteed.iter().all(|(index, _)| self.run.machine.can_lose_writes(*index, id))
    }

    /// The first of these properties that's false, although it has to hold under the faults of this run.
    pub fn broken(&self, include: impl Fn(&PropertyInfo) -> bool) -> Option<Violation> {
        let machine = &self.run.machine;
        let (index, property) = self.guaranteed.iter().find(|(index, it)| include(it) && !machine.holds(*index))?;
        Some((property.id, machine.verdict(*index).detail))
    }

    pub fn perform(&mut self, at: Micros, mut action: LabeledAction<P>, origin: Origin) -> Option<Violation> {
        if origin == Origin::Manual {
            self.keep_within_assumptions(&mut action);
        }
        // With correct clocks, timers never fire early. A given action can be early if its timer was set later in this
        // run.
        let early = !self.fault_model.timing && self.run.clock_fault(at, &action);
        if early || self.run.perform(at, &action, origin, &mut self.trace).is_err() {
            self.trace.happened.clear();
            return None;
        }
        if let Some(coverage) = &mut self.coverage {
            coverage.observe(&self.run, &self.guaranteed, &self.trace.happened);
        }
        for trace_event in &self.trace.happened {
            match trace_event {
                TraceEvent::Invoked { client, .. } => *self.open_requests.entry(*client).or_default() += 1,
                TraceEvent::Replied { client, .. } => *self.open_requests.entry(*client).or_default() -= 1,
                // A client that has crashed no longer waits for replies.
                TraceEvent::Crashed { node, .. } => *self.open_requests.entry(*node).or_default() = 0,
                _ => {}
            }
        }
        // A recording only needs the actions.
        self.events.push(Event {
            at,
            origin,
            action,
            look: None,
            messages: Box::default(),
            notes: Box::default(),
            chain: self.run.chain(),
        });
        self.broken(|property| property.mode == Mode::Always)
    }

    /// The actions that restart, resume and reconnect all nodes.
    fn repairs(&self) -> Vec<LabeledAction<P>> {
        let mut actions = Vec::new();
        for id in self.run.world().members().iter() {
            match self.run.world().status(id) {
                Status::Up => {}
                Status::Paused { .. } => actions.push(LabeledAction::Resume(id)),
                Status::Down => actions.push(LabeledAction::Restart(id)),
            }
            actions.push(LabeledAction::Rejoin(id));
        }
        actions
    }
}
