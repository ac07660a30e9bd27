//! A run: a world with a virtual clock, and a schedule of what's due.

use core::any::Any;
use std::sync::Arc;

use quorum_kernel::{
    Action, CompactSort, Display, Effect, LabProtocol, Members, Mode, Monitor, NodeId, NotANode, Refusal, SharedVec,
    Text, Trace, Verdict, World, digest,
    inspect::{Chart, Look},
    shorten,
};

use crate::{
    AnyWorld, Erased, FlightName, LabeledAction, MessageChange, Micros, PropertyInfo, ProtocolInfo, Runnable, Scenario,
    activity_log::ActivityLog,
    draw::{Purpose, below, draw},
    draw_keys::DrawKeys,
    earlier_versions,
    in_transit::{Fate, FinishedFlight, Flight, MessagesInTransit},
    scenario::Link,
    schedule::{Due, Schedule},
    seam::{Drawings, Machine, Monitored},
    timers::Timers,
};

/// A world with a virtual clock. The scenario and the actions determine everything that happens. Clones share memory
/// where they can, so they can serve as keyframes.
#[derive(Clone, Debug)]
pub struct Run<P: Runnable = Erased> {
    pub(crate) prepared: Arc<PreparedScenario<P>>,
    pub(crate) protocol: &'static ProtocolInfo<P>,
    pub(crate) machine: P::Machine,
    pub(crate) now: Micros,
    pub(crate) in_transit: MessagesInTransit<P::Message>,
    pub(crate) timers: Vec<Timers<P::Timer>>,
    pub(crate) schedule: Schedule<Due<P>>,
    /// The number of scripted actions that were performed or skipped.
    pub(crate) script_position: u32,
    pub(crate) clock_faults: u32,
    /// A digest of all events. Runs with the same digest had the same events.
    pub(crate) chain: u64,
    pub(crate) costs: Costs,
    pub(crate) mark: Mark,
    pub(crate) delivered: Option<FinishedFlight<P::Message>>,
    pub(crate) lost: Vec<FinishedFlight<P::Message>>,
    pub(crate) message_changes: Vec<MessageChange>,
    pub(crate) eras: SharedVec<(Micros, Text)>,
    pub(crate) activity_log: ActivityLog<P>,
}

/// A scenario that has been checked and parsed, once per run.
#[derive(Debug)]
pub(crate) struct PreparedScenario<P: Runnable> {
    pub scenario: Arc<Scenario>,
    /// The version of the protocol that runs.
    pub version: u32,
    pub links: Vec<Link>,
    pub keys: DrawKeys,
    pub properties: Vec<PropertyInfo>,
    pub script: Vec<(Micros, LabeledAction<P>)>,
}

/// What a run has cost since its start.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Costs {
    /// The number of messages that were sent.
    pub messages: u32,
    /// The number of messages that were lost, for any reason.
    pub lost: u32,
    /// The number of forced writes.
    pub forced_writes: u32,
}

/// Where the current count of costs begins: at the last manual action, or at the start of the run.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Mark {
    /// What the run had cost until then.
    pub costs: Costs,
    /// The time at which the count begins.
    pub at: Micros,
    /// The action's label, or `None` for the start of the run.
    pub action: Option<Arc<str>>,
}

/// What caused an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Origin {
    /// It happened by itself, because it was due.
    Due,
    /// It's in the scenario's script.
    Script,
    /// A person did it, or a lesson did it for them.
    Manual,
}

/// Why a scenario isn't valid.
#[derive(Clone, Debug, PartialEq, Eq, Display)]
#[display("{}", self.text())]
pub enum BadScenario {
    /// The protocol doesn't support this cluster.
    Choice(quorum_kernel::BadChoice),
    /// A link or clock is for a node that doesn't exist, or a link isn't written like `n1>n2`.
    Name(String),
    /// A clock stands still, or it runs backwards or far too fast or slow.
    Clock(NodeId),
    /// A latency or jitter is longer than an hour.
    Latency,
    /// The script has too many actions.
    ScriptLines,
    /// A scripted action is later than an hour after the start.
    ScriptSpan,
    /// A scripted action isn't a valid label.
    Script(crate::NotALabel),
}

impl BadScenario {
    /// The error message for people.
    pub fn text(&self) -> Text {
        match self {
            BadScenario::Choice(choice) => choice.text(),
            BadScenario::Name(name) => Text::new("scenario-name").with("name", shorten(name.clone())),
            BadScenario::Clock(node) => Text::new("scenario-clock").with("node", *node),
            BadScenario::Latency => Text::new("scenario-latency"),
            BadScenario::ScriptLines => Text::new("scenario-script-lines").with("max", SCRIPT_MAX),
            BadScenario::ScriptSpan => Text::new("scenario-script-span"),
            BadScenario::Script(label) => label.text(),
        }
    }
}

impl core::error::Error for BadScenario {}

impl From<NotANode> for BadScenario {
    fn from(wrong: NotANode) -> Self {
        Self::Name(wrong.0)
    }
}

/// Why an action isn't possible now.
#[derive(Clone, Debug, PartialEq, Eq, Display)]
#[display("{}", self.text())]
pub enum ActionError {
    /// The kernel refused it.
    Kernel(Refusal),
    /// There's no message with this name in flight.
    NoSuchMessage(String),
    /// There's nothing to do: for example, the links are already cut or healed. Contains the action's label.
    Nothing(String),
    /// The history has no room for more events or branches.
    Full,
    /// There are too many messages in flight, or too many copies of this one.
    Crowded,
}

impl ActionError {
    /// The error message for people.
    pub fn text(&self) -> Text {
        match self {
            ActionError::Kernel(refusal) => refusal.text(),
            ActionError::NoSuchMessage(name) => Text::new("refused-no-such-message").with("message", name.as_str()),
            ActionError::Nothing(label) => Text::new("refused-nothing").with("act", label.as_str()),
            ActionError::Full => Text::new("refused-full"),
            ActionError::Crowded => Text::new("refused-crowded"),
        }
    }
}

impl core::error::Error for ActionError {}

impl From<Refusal> for ActionError {
    fn from(refusal: Refusal) -> Self {
        Self::Kernel(refusal)
    }
}

/// The longest latency or jitter, and the latest time of a scripted action: one hour.
const SPAN_MAX: Micros = 3_600_000_000;
/// The most actions in a script.
const SCRIPT_MAX: usize = 10_000;
/// The most messages in flight.
const FLIGHTS_MAX: usize = 2_000;
/// Under load, the network is full with this many. That leaves room for people's actions.
pub(crate) const FLIGHTS_FULL: usize = 1_900;
/// The most copies of one message.
const COPIES_MAX: u8 = 100;
/// How many lost messages a run remembers, so that views can show them.
const LOST_SHOWN: usize = 12;

impl<P: LabProtocol> Run<P> {
    /// Starts a run at time 0, after the nodes have booted.
    pub fn new(scenario: Scenario) -> Result<Self, BadScenario> {
        Self::of(ProtocolInfo::typed(), scenario)
    }

    /// Like [`Run::new`], for tests of a configuration that no setting leads to. It needs the same members as the
    /// scenario. A recording only stores the scenario, so it can't replay such a run.
    pub fn with_config(scenario: Scenario, config: P::Config) -> Result<Self, BadScenario> {
        P::configure(&scenario.choice()).map_err(BadScenario::Choice)?;
        Self::start(ProtocolInfo::typed(), Box::new(Monitored::new(config, scenario.seed)), scenario, P::VERSION)
    }

    /// What the properties remember about this run.
    pub fn monitor(&self) -> &Monitor<P> {
        &self.machine.monitor
    }
}

impl Run {
    /// The world and what the properties remember, with their types. `None` if this is a run of another protocol.
    pub fn downcast<P: LabProtocol>(&self) -> Option<(&World<P>, &Monitor<P>)> {
        let Monitored { world, monitor, .. } = <dyn Any>::downcast_ref(&*self.machine)?;
        Some((world, monitor))
    }
}

impl<P: Runnable> Run<P> {
    /// Like [`Run::new`], for a protocol that's given as a value.
    pub fn of(protocol: &'static ProtocolInfo<P>, scenario: Scenario) -> Result<Self, BadScenario> {
        Self::of_version(protocol, scenario, protocol.version)
    }

    pub(crate) fn of_version(
        protocol: &'static ProtocolInfo<P>,
        scenario: Scenario,
        version: u32,
    ) -> Result<Self, BadScenario> {
        let machine = (protocol.machine)(&scenario.choice(), scenario.seed, version).map_err(BadScenario::Choice)?;
        Self::start(protocol, machine, scenario, version)
    }

    fn start(
        protocol: &'static ProtocolInfo<P>,
        machine: P::Machine,
        scenario: Scenario,
        version: u32,
    ) -> Result<Self, BadScenario> {
        let prepared = Arc::new(PreparedScenario::new(protocol, machine.world(), scenario, version)?);
        let members = machine.world().members();
        let rate = |id| prepared.scenario.clocks.get(&id).map_or(0, |clock| clock.fast_ppm);
        let mut run = Self {
            timers: members.iter().map(|id| Timers::new(rate(id))).collect(),
            in_transit: MessagesInTransit::new(members),
            now: 0,
            schedule: Schedule::new(),
            script_position: 0,
            clock_faults: 0,
            chain: digest(&prepared.scenario.seed),
            costs: Costs::default(),
            mark: Mark::default(),
            delivered: None,
            lost: Vec::new(),
            message_changes: Vec::new(),
            eras: SharedVec::default(),
            activity_log: ActivityLog::new(),
            protocol,
            machine,
            prepared,
        };
        let mut trace = Trace::default();
        run.machine.start(&mut trace, &mut run.activity_log.drawings);
        run.absorb(&trace, None);
        run.activity_log.begin(run.machine.world());
        // What nodes write while they're set up doesn't count as a cost.
        run.mark.costs.forced_writes = run.costs.forced_writes;
        Ok(run)
    }

    /// The scenario that this run started from.
    pub fn scenario(&self) -> &Arc<Scenario> {
        &self.prepared.scenario
    }

    /// What the nodes did as they started. The run doesn't keep that, so they're started once more.
    pub fn trace_of_start(&self) -> Trace<P> {
        let (scenario, mut trace) = (self.scenario(), Trace::default());
        let machine = (self.protocol.machine)(&scenario.choice(), scenario.seed, self.prepared.version);
        let mut machine = machine.expect("it has started before");
        machine.start(&mut trace, &mut Drawings::default());
        trace
    }

    /// The protocol that runs.
    pub fn protocol(&self) -> &'static ProtocolInfo<P> {
        self.protocol
    }

    /// The current state of the world.
    pub fn world(&self) -> &P::World {
        self.machine.world()
    }

    /// All of the protocol's properties, including those that this cluster doesn't check.
    pub fn properties(&self) -> &[PropertyInfo] {
        &self.prepared.properties
    }

    /// The properties that this cluster checks, with their verdicts.
    pub fn verdicts(&self) -> Vec<(PropertyInfo, Verdict)> {
        let checked = self.properties().iter().enumerate().filter(|(_, property)| property.is_checked);
        checked.map(|(index, property)| (*property, self.machine.verdict(index))).collect()
    }

    /// The IDs of the checked safety properties that are false now. It's much faster than [`Run::verdicts`].
    pub fn false_safety_properties(&self) -> impl Iterator<Item = &'static str> {
        let safety = self.properties().iter().enumerate().filter(|(_, it)| it.is_checked && it.mode == Mode::Always);
        safety.filter(|(index, _)| !self.machine.holds(*index)).map(|(_, property)| property.id)
    }

    pub(crate) fn property_index(&self, id: &str) -> Option<usize> {
        self.properties().iter().position(|property| property.id == id)
    }

    /// The chart with this ID, which has to be one of the protocol's.
    pub fn chart(&self, id: &str) -> Chart {
        self.machine.chart(id)
    }

    /// See [`Inspect::tag`](quorum_kernel::Inspect::tag).
    pub fn tag(&self, message: &P::Message) -> Option<String> {
        self.machine.tag(message)
    }

    /// The time of the last event.
    pub fn now(&self) -> Micros {
        self.now
    }

    /// How many actions needed a faulty clock: see [`Run::clock_fault`].
    pub fn clock_faults(&self) -> u32 {
        self.clock_faults
    }

    /// A digest of all events so far.
    pub fn chain(&self) -> u64 {
        self.chain
    }

    /// A digest of the world's current state.
    pub fn world_digest(&self) -> u64 {
        self.world().digest()
    }

    /// What the run has cost since its start.
    pub fn costs(&self) -> Costs {
        self.costs
    }

    /// Where the current count of costs begins.
    pub fn mark(&self) -> &Mark {
        &self.mark
    }

    /// The messages in flight.
    pub fn flights(&self) -> impl Iterator<Item = &Flight<P::Message>> {
        self.in_transit.iter()
    }

    /// Whether an action would put too many messages in flight. There's a limit because every keyframe stores all of
    /// them. A delivery that sends at most one message is always possible, so that the network can drain.
    pub(crate) fn exceeds_message_limit(&self, action: &LabeledAction<P>, origin: Origin) -> bool {
        let adds =
            action.is_step() || matches!(action, LabeledAction::Duplicate(_) | LabeledAction::CrashDuring { .. });
        // The network copies a message at most once, so only copies that people make need a limit.
        let copies = |name: &FlightName| origin != Origin::Due && self.in_transit.next_copy(*name) > COPIES_MAX;
        let drains = || {
            let effects =
                self.preview_effects(self.now, action).filter(|_| matches!(action, LabeledAction::Deliver(_)));
            effects.is_some_and(|all| all.iter().filter(|effect| matches!(effect, Effect::Send { .. })).count() <= 1)
        };
        (adds && self.in_transit.count() >= FLIGHTS_MAX && !drains())
            || matches!(action, LabeledAction::Duplicate(name) if copies(name))
    }

    /// The message that the last event delivered.
    pub fn delivered(&self) -> Option<&FinishedFlight<P::Message>> {
        self.delivered.as_ref()
    }

    /// The messages that were lost most recently, oldest first.
    pub fn lost(&self) -> &[FinishedFlight<P::Message>] {
        &self.lost
    }

    /// What the last event did to messages, in order. For a new run, that's what its nodes sent as they started.
    pub fn message_changes(&self) -> &[MessageChange] {
        &self.message_changes
    }

    /// Named periods of the run, with their start times.
    pub fn eras(&self) -> &SharedVec<(Micros, Text)> {
        &self.eras
    }

    /// The data for views over time.
    pub fn activity_log(&self) -> &ActivityLog<P> {
        &self.activity_log
    }

    /// The armed timers of a node, each with the time it was set and the time it's due.
    pub fn timers(&self, id: NodeId) -> Vec<(P::Timer, Micros, Micros)> {
        let index = self.world().members().index(id);
        index.map(|index| self.timers[index].armed().collect()).unwrap_or_default()
    }

    /// What a node's own clock shows at a time, in ticks. 0 if the node doesn't exist.
    pub fn clock(&self, id: NodeId, at: Micros) -> u32 {
        self.world().members().index(id).and_then(|index| self.timers[index].read(None, at)).unwrap_or(0)
    }

    /// Performs an action. If it's refused, nothing changes.
    ///
    /// # Panics
    /// If `at` is before the last event.
    pub fn perform(
        &mut self,
        at: Micros,
        action: &LabeledAction<P>,
        origin: Origin,
        trace: &mut Trace<P>,
    ) -> Result<(), ActionError> {
        assert!(at >= self.now, "time runs forward: {at} is before {}", self.now);
        let (before, costs) = (core::mem::replace(&mut self.now, at), self.costs);
        self.message_changes.clear();
        self.activity_log.drawings.untold_notes = self.untold_notes(at, action);
        if let Err(refused) = self.carry_out(action, trace) {
            self.now = before;
            return Err(refused);
        }
        self.advance_script(at, action, origin);
        self.chain = if self.prepared.version == self.protocol.version {
            digest(&(self.chain, at, action))
        } else {
            earlier_versions::chain(self.protocol, self.prepared.version, self.chain, at, action)
        };
        if origin == Origin::Manual {
            // Everything that happens from now on counts as this action's cost.
            self.mark = Mark { costs, at, action: Some(self.protocol.label(action).into()) };
        }
        Ok(())
    }

    fn carry_out(&mut self, action: &LabeledAction<P>, trace: &mut Trace<P>) -> Result<(), ActionError> {
        match action {
            LabeledAction::Delay(name, by) => {
                let flight = self.find_flight(*name)?;
                let (due, fate) = (flight.due, flight.fate);
                let later = due.max(self.now).saturating_add((*by).min(SPAN_MAX));
                if fate != Fate::Lost {
                    self.schedule.remove(due, &Due::Arrive(*name));
                    self.schedule.insert(later, Due::Arrive(*name));
                }
                self.in_transit.get_mut(*name).expect("found above").due = later;
                trace.happened.clear();
                Ok(())
            }
            LabeledAction::StepClock { node, by_ms } => {
                let index = self.find_member(*node)?;
                let moved = self.timers[index].step(self.now, i64::from(*by_ms) * 1_000);
                for (timer, old, new) in moved {
                    self.schedule.remove(old, &Due::Fire { node: *node, timer: timer.clone() });
                    self.schedule.insert(new, Due::Fire { node: *node, timer });
                }
                trace.happened.clear();
                Ok(())
            }
            LabeledAction::Cut(_) | LabeledAction::Heal(_) | LabeledAction::Isolate(_) | LabeledAction::Rejoin(_) => {
                for change in self.link_changes(action)? {
                    self.apply(change, None, trace)?;
                }
                Ok(())
            }
            _ => {
                let kernel_action = self.kernel_action(action)?;
                let early = self.clock_fault(self.now, action);
                self.apply(kernel_action, action.flight(), trace)?;
                self.clock_faults += u32::from(early);
                Ok(())
            }
        }
    }

    /// Applies an action of the kernel. Nothing else changes the world once the run has started.
    fn apply(
        &mut self,
        action: Action<P>,
        flight: Option<FlightName>,
        trace: &mut Trace<P>,
    ) -> Result<(), ActionError> {
        let (timers, members, now) = (&self.timers, self.world().members(), self.now);
        let clocks = |id: NodeId, timer: Option<&P::Timer>| timers[members.index(id)?].read(timer, now);
        self.machine.apply(now, action, &clocks, trace, &mut self.activity_log.drawings)?;
        self.absorb(trace, flight);
        Ok(())
    }

    /// How an action's message looks, if it's in flight, was just delivered or was lost recently.
    pub fn look_of(&self, action: &LabeledAction<P>) -> Option<Look> {
        let name = action.flight()?;
        let lost = || self.lost.iter().rev().find(|lost| lost.flight.name == name).map(|lost| &lost.flight.message);
        let delivered = self.delivered.as_ref().filter(|delivered| delivered.flight.name == name);
        let delivered = delivered.map(|delivered| &delivered.flight.message);
        let message = delivered.or_else(|| Some(&self.in_transit.get(name)?.message)).or_else(lost)?;
        Some((self.protocol.look)(message))
    }

    pub(crate) fn chance(&self, purpose: Purpose, owner: u64, ordinal: u64, ppm: u32) -> bool {
        ppm > 0 && below(draw(self.prepared.scenario.seed, purpose, owner, ordinal), 1_000_000) < u64::from(ppm)
    }

    pub(crate) fn remember_lost(&mut self, lost: FinishedFlight<P::Message>) {
        if self.lost.len() == LOST_SHOWN {
            self.lost.remove(0);
        }
        self.lost.push(lost);
    }
}

impl<P: Runnable> PreparedScenario<P> {
    fn new(
        protocol: &ProtocolInfo<P>,
        world: &P::World,
        scenario: Scenario,
        version: u32,
    ) -> Result<Self, BadScenario> {
        let links = checked_links(&scenario, world.members())?;
        let mut script: Vec<(Micros, LabeledAction<P>)> = Vec::new();
        for line in &scenario.script {
            script.push((line.at_us, protocol.parse(&line.action).map_err(BadScenario::Script)?));
        }
        script.compact_sort_by_key(|(at, _)| *at);
        let keys = DrawKeys::new(Members { servers: scenario.servers, clients: scenario.clients }, world.members());
        Ok(Self { scenario: Arc::new(scenario), version, links, keys, properties: world.properties(), script })
    }
}

/// Checks everything in a scenario that doesn't depend on the protocol. Returns its links, sorted by sender and receiver.
fn checked_links(scenario: &Scenario, members: Members) -> Result<Vec<Link>, BadScenario> {
    let width = members.count();
    let mut links = vec![scenario.network.default; width * width];
    for (name, link) in &scenario.network.links {
        let index = |id: &str| members.index(id.parse().ok()?);
        let ends = name.split_once('>').and_then(|(from, to)| Some((index(from)?, index(to)?)));
        let (from, to) = ends.ok_or_else(|| BadScenario::Name(name.chars().take(40).collect()))?;
        links[from * width + to] = *link;
    }
    if links.iter().any(|link| link.latency_us > SPAN_MAX || link.jitter_us > SPAN_MAX) {
        return Err(BadScenario::Latency);
    }
    for (id, clock) in &scenario.clocks {
        members.index(*id).ok_or_else(|| BadScenario::Name(id.to_string()))?;
        if !(-900_000..=1_000_000).contains(&clock.fast_ppm) {
            return Err(BadScenario::Clock(*id));
        }
    }
    if scenario.script.len() > SCRIPT_MAX {
        return Err(BadScenario::ScriptLines);
    }
    if scenario.script.iter().any(|line| line.at_us > SPAN_MAX) {
        return Err(BadScenario::ScriptSpan);
    }
    Ok(links)
}
