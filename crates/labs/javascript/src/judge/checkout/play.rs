//! Plays one run of a shop, until nothing is left to do or the order service has failed.

use std::collections::BTreeSet;

use quorum_kernel::{Choice, Monitor, NodeId, Status, Text, TraceEvent, World, digest, text};
use quorum_sim::{Bookmark, FlightName, History, LabeledAction, Micros, ProtocolInfo, Scenario};

use super::fault::{Fault, FaultKind, is_lasting, runs_handler};
use crate::{
    JavaScript, Message,
    shop::{orders::Orders, service::ORDER_SERVICE},
    spec,
};

/// How long the order service has to finish its work after the last fault.
const PATIENCE_US: Micros = 5_000_000;
/// How much later a late message arrives.
const LATE_US: Micros = 2_000_000;
/// How long a given service is away.
const OUTAGE_US: Micros = 3_000_000;
/// A long outage ends after this time or this many events. So it outlasts a limit on the time, and one on the tries.
const LONG_OUTAGE_US: Micros = 1_800_000_000;
const LONG_OUTAGE_EVENTS: u32 = 1_500;
/// After a long outage, a correct service can have backed off for as long as a timer can run.
const BACKOFF_US: Micros = 120_000_000;
/// With each seed, orders are this much further apart.
const STAGGER_US: Micros = 12_000;
/// A finished run goes on while this many timers expire, because one of them can still do harm. Runs with faults are
/// many, so they wait for fewer.
const IDLE_TIMERS: [u32; 2] = [100, 8];
/// After this many steps with messages that no order needs, the order service isn't going to stop.
const NEEDLESS_STEPS_MAX: u32 = 20;
/// A run with more events is too busy to be correct.
const EVENTS_MAX: u32 = 20_000;

type Action = LabeledAction;

/// Why a run fails.
#[derive(Clone, PartialEq)]
pub enum Complaint {
    /// Its last event is wrong.
    Wrong(Text),
    /// This work is never done.
    Unfinished(Text),
    /// The order service never stops sending.
    Endless(Text),
}

pub struct Play {
    pub history: History,
    progress: Progress,
}

/// What a run's history doesn't know.
#[derive(Clone, Default)]
pub struct Progress {
    /// The orders and repairs that are still to come, soonest first.
    planned: Vec<(Micros, Action)>,
    /// The messages that a fault has delayed, until they arrive.
    late: Vec<FlightName>,
    has_faults: bool,
    /// If there's a long outage: the last event before its repair.
    long_outage_end: Option<u32>,
    /// Digests of the messages that have been delivered.
    delivered: BTreeSet<u64>,
    /// The last event that wasn't a repetition.
    last_news: u32,
    /// When the last such event was, or the last change of `is_finished`.
    since: Micros,
    is_finished: bool,
    /// Since the orders are finished: the timers in a row that sent nothing, and the steps that sent something.
    idle_timers: u32,
    needless_steps: u32,
    /// The event of the first of those steps.
    first_needless: u32,
}

impl Play {
    pub fn new(choice: &Choice, seed: u64) -> Self {
        let history = History::of(ProtocolInfo::of::<JavaScript>(), Scenario::with::<JavaScript>(choice, seed));
        Self { history: history.expect("the cluster was checked"), progress: Progress::default() }
    }

    /// Plans the run's orders. Fails if the order service hasn't started.
    pub fn place(&mut self, story: &[(u8, &str)]) -> Result<(), Complaint> {
        let stagger = self.history.run().scenario().seed * STAGGER_US;
        for (nth, (client, item)) in (0..).zip(story) {
            let request = self.history.protocol().parse_request(&format!("order {item}")).expect("a valid request");
            self.plan(nth * stagger, Action::Invoke { client: NodeId::client(*client), request });
        }
        self.check()
    }

    /// Lets the run continue without further faults.
    pub fn finish(&mut self) -> Result<(), Complaint> {
        while let Some(next) = self.next()? {
            self.perform(next)?;
        }
        Ok(())
    }

    pub fn bookmark(&self) -> (Bookmark, Progress) {
        (self.history.bookmark(), self.progress.clone())
    }

    pub fn rewind(&mut self, (bookmark, progress): (Bookmark, Progress)) {
        self.history.rewind(&bookmark);
        self.progress = progress;
    }

    /// A digest of everything but the times of messages and timers.
    pub fn state(&self) -> u64 {
        let Progress { planned, late, .. } = &self.progress;
        digest(&(self.history.run().world_digest(), self.orders(), planned, late))
    }

    /// How many events of a failed run show the failure. The others only repeat themselves.
    pub fn events_to_show(&self, complaint: &Complaint) -> u32 {
        match complaint {
            Complaint::Wrong(_) => self.history.len(),
            Complaint::Unfinished(_) => self.progress.last_news,
            Complaint::Endless(_) => self.progress.last_news.max(self.progress.first_needless),
        }
    }

    /// Whether the order service has sent something since its orders were finished.
    pub fn has_needless_step(&self) -> bool {
        self.progress.needless_steps > 0
    }

    /// The faults of these kinds that can strike an event.
    pub fn faults_at(&self, (at, event): &(Micros, Action), kinds: &[FaultKind]) -> Vec<Fault> {
        let effects = runs_handler(event).then(|| self.history.run().preview_effects(*at, event)).flatten();
        let is_idle =
            matches!(event, Action::Fire { .. }) && effects.as_ref().is_some_and(|all| !all.iter().any(is_lasting));
        let kinds = kinds
            .iter()
            .filter(|kind| !is_idle && (!matches!(kind, FaultKind::Arrive) || !self.progress.late.is_empty()));
        kinds.flat_map(|kind| kind.at(event, effects.as_deref())).collect()
    }

    /// The next event and its time, or `None` if the run has ended.
    pub fn next(&self) -> Result<Option<(Micros, Action)>, Complaint> {
        let run = self.history.run();
        let due = run.next_due().map(|(at, action, _)| (at, action));
        if let Some(planned) = self.progress.planned.first() {
            if self.progress.long_outage_end.is_some_and(|end| end <= self.history.len()) {
                return Ok(Some((run.now(), planned.1.clone())));
            }
            return Ok(due.filter(|(at, _)| *at < planned.0).or_else(|| Some(planned.clone())));
        }
        let patience = PATIENCE_US + if self.progress.long_outage_end.is_some() { BACKOFF_US } else { 0 };
        let is_overdue = due.as_ref().is_none_or(|(at, _)| *at > self.progress.since + patience);
        if is_overdue && let Some(work) = self.unfinished().next() {
            return Err(Complaint::Unfinished(work));
        }
        if is_overdue
            && self.progress.needless_steps > NEEDLESS_STEPS_MAX
            && let Some(flight) = self.world().in_flight().find(|it| it.from == ORDER_SERVICE)
        {
            let kind = flight.message.kind_name();
            return Err(Complaint::Endless(text!("node-shop-endless", kind, to = flight.to)));
        }
        let flights = || run.flights().filter(|flight| !self.has_left(flight.name.to));
        if self.progress.idle_timers >= IDLE_TIMERS[usize::from(self.progress.has_faults)]
            && flights().all(|flight| self.progress.late.contains(&flight.name))
        {
            return Ok(flights().next().map(|flight| (run.now(), Action::Deliver(flight.name))));
        }
        Ok(due)
    }

    /// Lets a fault strike the next event.
    pub fn strike(&mut self, fault: Fault) -> Result<(), Complaint> {
        let (at, event) = self.next()?.expect("the fault was chosen for this event");
        self.progress.has_faults = true;
        let mut act = |action| self.perform((at, action));
        let (node, down_us) = match (fault, event) {
            (Fault::Drop, Action::Deliver(name)) => return act(Action::Drop(name)),
            (Fault::Hold, Action::Deliver(name)) => return act(Action::Delay(name, LATE_US)),
            (Fault::Copy, Action::Deliver(name)) => {
                act(Action::Duplicate(name))?;
                return act(Action::Delay(FlightName { copy: name.copy + 1, ..name }, LATE_US));
            }
            (Fault::Drop | Fault::Hold | Fault::Copy, _) => unreachable!("the same run had a delivery here"),
            (Fault::Arrive, _) => return self.perform((at, Action::Deliver(self.progress.late[0]))),
            (Fault::Pause(service), _) => {
                act(Action::Pause(service))?;
                self.plan(at + OUTAGE_US, Action::Resume(service));
                return Ok(());
            }
            (Fault::Leave(customer), _) => return act(Action::Pause(customer)),
            (Fault::Stop(node), _) => {
                act(Action::Crash { node, keep: 0 })?;
                (node, OUTAGE_US)
            }
            (Fault::LongStop(node), _) => {
                act(Action::Crash { node, keep: 0 })?;
                self.progress.long_outage_end = Some(self.history.len() + LONG_OUTAGE_EVENTS);
                (node, LONG_OUTAGE_US)
            }
            (Fault::CrashAfter(down_us), event) => {
                act(event)?;
                act(Action::Crash { node: ORDER_SERVICE, keep: 0 })?;
                (ORDER_SERVICE, down_us)
            }
            (Fault::CrashInside(after), event) => {
                act(Action::CrashDuring { step: Box::new(event.clone()), after, keep: 0 })?;
                self.progress.planned.retain(|(_, planned)| *planned != event);
                (ORDER_SERVICE, 0)
            }
        };
        self.plan(at + down_us, Action::Restart(node));
        Ok(())
    }

    fn plan(&mut self, at: Micros, action: Action) {
        self.progress.planned.insert(self.progress.planned.partition_point(|(other, _)| *other <= at), (at, action));
    }

    /// Performs an action, as close to this time as the events that are due allow. One that isn't possible is skipped.
    pub fn perform(&mut self, (at, action): (Micros, Action)) -> Result<(), Complaint> {
        if self.progress.planned.first().is_some_and(|(_, planned)| *planned == action) {
            self.progress.planned.remove(0);
        }
        let is_due = self.history.run().next_due().is_some_and(|(due_at, due, _)| due_at <= at && due == action);
        let is_late = matches!(action, Action::Deliver(name) if self.progress.late.contains(&name));
        if is_due {
            self.history.forward().map_err(|why| Complaint::Wrong(why.text()))?;
        } else {
            self.history.set_time(at);
            if self.history.act(action.clone()).is_err() {
                return Ok(());
            }
        }
        self.progress.late.extend(if let Action::Delay(name, _) = action { Some(name) } else { None });
        let run = self.history.run();
        self.progress.late.retain(|name| run.flights().any(|flight| flight.name == *name));
        self.take_stock(&action, !is_due || is_late);
        self.check()
    }

    /// Updates the counters after an event.
    fn take_stock(&mut self, action: &Action, is_forced: bool) {
        let (mut is_news, mut has_sent) = (is_forced, false);
        for event in &self.history.trace().happened {
            match event {
                TraceEvent::Delivered { to, message, .. } => {
                    is_news |= self.progress.delivered.insert(digest(&(to, message.downcast::<Message>())));
                }
                TraceEvent::Sent { from, .. } => has_sent |= *from == ORDER_SERVICE,
                _ => {}
            }
        }
        if is_news {
            self.progress.last_news = self.history.len();
        }
        let is_finished = self.progress.planned.is_empty() && self.unfinished().next().is_none();
        if is_news || is_finished != self.progress.is_finished {
            (self.progress.since, self.progress.is_finished) = (self.history.run().now(), is_finished);
            (self.progress.idle_timers, self.progress.needless_steps) = (0, 0);
        } else if is_finished && has_sent {
            if !self.has_needless_step() {
                self.progress.first_needless = self.history.len();
            }
            (self.progress.idle_timers, self.progress.needless_steps) = (0, self.progress.needless_steps + 1);
        } else if is_finished {
            self.progress.idle_timers += u32::from(matches!(action, Action::Fire { .. }));
        }
    }

    fn check(&self) -> Result<(), Complaint> {
        let (world, monitor) = self.typed();
        match monitor.violation(world) {
            None if let Some(order) = self.orders().canceled().filter(|_| !self.progress.has_faults) => {
                Err(Complaint::Wrong(text!("node-shop-gave-up", order)))
            }
            Some((_, why)) => Err(Complaint::Wrong(why)),
            None if self.history.len() > EVENTS_MAX => {
                Err(Complaint::Endless(text!("node-too-busy", max = EVENTS_MAX)))
            }
            None => Ok(()),
        }
    }

    fn typed(&self) -> (&World<JavaScript>, &Monitor<JavaScript>) {
        self.history.run().downcast().expect("it runs a learner's code")
    }

    fn world(&self) -> &World<JavaScript> {
        self.typed().0
    }

    fn orders(&self) -> &Orders {
        spec::orders(self.typed().1)
    }

    fn has_left(&self, node: NodeId) -> bool {
        node.is_client() && self.world().node(node).status != Status::Up
    }

    /// What the order service still has to do.
    pub fn unfinished(&self) -> impl Iterator<Item = Text> {
        self.orders().unfinished(|customer| !self.has_left(customer))
    }

    /// An empty run with the same cluster, in which giving up is allowed if it is in this one.
    pub fn restarted(&self) -> Self {
        let scenario = self.history.run().scenario();
        let Progress { has_faults, long_outage_end, .. } = self.progress;
        let progress = Progress { has_faults, long_outage_end, ..Progress::default() };
        Self { progress, ..Self::new(&scenario.choice(), scenario.seed) }
    }

    pub fn is_repaired(&self) -> bool {
        self.world().members().server_ids().all(|id| self.world().node(id).status == Status::Up)
    }
}
