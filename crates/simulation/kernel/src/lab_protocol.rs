//! What the lab needs from a protocol besides its state machine: settings, views, text, searches and buggy variants.

use core::{hash::Hash, ops::RangeInclusive};

use crate::{
    BadChoice, CaseTable, Choice, Endurance, Kinds, Members, Monitor, NodeId, NodeRef, Options, Protocol,
    ProtocolCondition, Rule, SearchPlan, Setting, Spec, StableHasher, Text, TraceEvent, World,
    inspect::{
        self, Arrangement, Chart, ChartInfo, Face, Field, LanesInfo, Load, Look, PictureInfo, Ring, Slot, StateTable,
        Stroke, StrokeKind, Tally, TimerPurpose,
    },
    operation::Meaning,
};

/// A variant with one bug, for clusters with the configuration `C`.
#[derive(Debug)]
pub struct Mutant<C> {
    /// Its ID, such as `forgets-vote`.
    pub id: &'static str,
    /// The property that it breaks.
    pub breaks: &'static str,
    /// The search that shows this.
    pub search: SearchPlan,
    /// Adds the bug to a correct cluster.
    pub change: fn(&mut C),
}

impl<C> Mutant<C> {
    /// Creates a variant that breaks the property `breaks`, as `search` shows.
    pub const fn new(id: &'static str, breaks: &'static str, search: SearchPlan, change: fn(&mut C)) -> Self {
        Self { id, breaks, search, change }
    }
}

/// A protocol that the lab can run, show, teach and search for bugs.
pub trait LabProtocol: Spec + Inspect {
    /// Its ID, such as `raft`. The text catalog has its name (`raft`) and its mutants' names (`raft-mutant-{id}`).
    const ID: &'static str;
    /// The protocol's version. It has to change whenever the same seed and actions give a different run. Recordings
    /// store it, and replay with the behavior of their own version: see [`LabProtocol::set_version`].
    const VERSION: u32 = 1;
    /// The oldest version that [`LabProtocol::set_version`] can restore. Older recordings replay with this one.
    const OLDEST_VERSION: u32 = Self::VERSION;
    /// Whether its servers run a learner's [`Program`](crate::Program).
    const RUNS_PROGRAMS: bool = false;
    /// Its buggy variants.
    const MUTANTS: &'static [Mutant<Self::Config>] = &[];
    /// How many servers people can choose.
    const SERVERS: RangeInclusive<u8> = 1..=9;
    /// How many clients people can choose.
    const CLIENTS: RangeInclusive<u8> = 0..=9;
    /// The size that a form starts with, as far as [`LabProtocol::SERVERS`] allows it.
    const DEFAULT_SIZE: Members = Members { servers: 3, clients: 1 };
    /// What people can set besides the cluster's size. The text catalog has the names: `raft-setting-{id}`.
    const SETTINGS: &'static [Setting] = &[];
    /// The rules that a game can have its learners write as tables.
    const CASES: &'static [CaseTable] = &[];
    /// Settings whose values have names: the setting's ID, and the text IDs of its values' names in ascending order.
    const NAMED: &'static [(&'static str, &'static [&'static str])] = &[];
    /// Combinations of settings that sweeps of the correct protocol take turns with, besides the defaults.
    const SWEPT_OPTIONS: &'static [&'static [(&'static str, u32)]] = &[];
    /// The requests that sweeps send besides the [samples](Inspect::sample_requests). Semicolons join requests that
    /// belong together: `lock; unlock`.
    const SWEPT_REQUESTS: &'static [&'static str] = &[];
    /// What it achieves while a fault lasts. With `None`, sweeps repair all faults before they ask for progress.
    const ENDURANCE: Option<Endurance<Self>> = None;
    /// A search of the correct protocol within its fault model. It has to find nothing, and to finish within two
    /// minutes on two cores.
    const SEARCH: SearchPlan;
    /// A search of the correct protocol just outside its fault model, which finds a violation.
    const OUTSIDE_FAULT_MODEL: Option<SearchPlan> = None;

    /// Its English text in Fluent syntax: `include_str!("locales/en.ftl")`. The Chinese text is next to it.
    const ENGLISH: &'static str;

    /// The protocol's own conditions for lessons, besides the general ones ([`crate::Condition`]).
    type Predicate: ProtocolCondition<Self>;

    /// The choice that a form starts with.
    fn default_choice() -> Choice {
        let Members { servers, clients } = Self::DEFAULT_SIZE;
        let servers = servers.clamp(*Self::SERVERS.start(), *Self::SERVERS.end());
        Choice { servers, clients, mutant: None, options: Options::new(), program: None }
    }

    /// The configuration of a correct cluster. The choice has already been checked, except for settings that don't fit
    /// together.
    fn correct(choice: &Choice) -> Result<Self::Config, BadChoice>;

    /// Checks a choice, and returns its configuration.
    fn configure(choice: &Choice) -> Result<Self::Config, BadChoice> {
        let (servers, clients) = (Self::SERVERS, Self::CLIENTS);
        if !servers.contains(&choice.servers) {
            return Err(BadChoice::Servers { min: *servers.start(), max: *servers.end() });
        }
        if !clients.contains(&choice.clients) {
            return Err(BadChoice::Clients { min: *clients.start(), max: *clients.end() });
        }
        if choice.program.is_some() && !Self::RUNS_PROGRAMS {
            return Err(BadChoice::Program);
        }
        let cases = Self::CASES.iter().flat_map(CaseTable::settings);
        Setting::check(&Vec::from_iter(Self::SETTINGS.iter().copied().chain(cases)), &choice.options)?;
        let mut config = Self::correct(choice)?;
        for id in crate::joined_ids(choice.mutant.as_deref()) {
            let mutant = Self::MUTANTS.iter().find(|mutant| mutant.id == id);
            let known = || Self::MUTANTS.iter().map(|mutant| mutant.id).collect();
            let mutant = mutant.ok_or_else(|| BadChoice::Mutant { id: id.to_owned(), known: known() })?;
            (mutant.change)(&mut config);
        }
        Ok(config)
    }

    /// Passes a run's seed to a protocol that makes random choices, before any node starts.
    fn set_seed(_config: &mut Self::Config, _seed: u64) {}

    /// Brings back the mistakes of an earlier [`VERSION`](Self::VERSION), so that its recordings replay.
    fn set_version(_config: &mut Self::Config, _version: u32) {}

    /// Hashes a request as an earlier [`VERSION`](Self::VERSION) did. A recording's marks depend on these hashes. If you
    /// change the type of requests, other than by adding a variant with a new number, increase the version and override this.
    fn hash_request(_version: u32, request: &Self::Request, hasher: &mut StableHasher) {
        request.hash(hasher);
    }

    /// By how many millionths a correct clock can be fast or slow, if this configuration relies on such a bound. Sweeps
    /// then let the servers' clocks drift that much, even within a fault model without `timing`.
    fn max_drift_ppm(_config: &Self::Config) -> u32 {
        0
    }

    /// For how long a sweep injects faults, in percent of the usual time. Shorter runs suit slow handlers.
    fn sweep_percent(_config: &Self::Config) -> u64 {
        100
    }

    /// Whether this configuration has reads that bypass replication. Sweeps then let clients reach a server that's cut
    /// off from the other servers, because that's where its data gets stale.
    fn has_local_reads(_config: &Self::Config) -> bool {
        false
    }

    /// How many answers a client has received since it started, or `None` for a server.
    fn answers(_state: &Self::State) -> Option<u32> {
        None
    }

    /// Returns the chart with this ID, which is one of [`Inspect::CHARTS`]. Properties can collect measurements for it.
    fn chart(_world: &World<Self>, _monitor: &Monitor<Self>, id: &str) -> Chart {
        unreachable!("the protocol has no chart called {id}")
    }

    /// Translates a client's request, and its reply if there is one, for the linearizability check. `None` if the
    /// protocol doesn't promise linearizability for this request.
    ///
    /// Clients have to send one request at a time, because a call is assumed to start when the client's previous call
    /// was answered.
    fn meaning(_client: NodeId, _request: &Self::Request, _reply: Option<&Self::Reply>) -> Option<Meaning> {
        None
    }
}

/// How a protocol shows its state. Everything is computed from the world when it's needed, and nothing is stored.
pub trait Inspect: Protocol {
    /// The prefix of its text IDs, such as `raft`.
    const TEXTS: &'static str;

    /// What the servers are for.
    fn arrangement(_world: &World<Self>) -> Arrangement {
        Arrangement::Equals
    }

    /// Whether two nodes ever talk to each other. The stage only draws their link if they do.
    fn uses_link(_config: &Self::Config, _a: NodeId, _b: NodeId) -> bool {
        true
    }

    /// What a running node shows on the stage.
    fn face(config: &Self::Config, id: NodeId, state: &Self::State, disk: &Self::Disk) -> Face;

    /// The badge of a node that is down, based on what's on its disk.
    fn badge_down(_disk: &Self::Disk) -> Option<Text> {
        None
    }

    /// What a crashed node still has: “on disk: term 2, log 1 to 4”. By default, this only says whether there's
    /// anything on its disk.
    fn keeps(disk: &Self::Disk) -> Text {
        if *disk == Self::Disk::default() { Text::new("keeps-nothing") } else { Text::new("keeps-disk") }
    }

    /// The node's memory, which a crash erases.
    fn memory(_config: &Self::Config, _id: NodeId, state: &Self::State) -> Vec<Field> {
        inspect::fields(state)
    }

    /// The node's disk, which survives a crash.
    fn durable(_config: &Self::Config, id: NodeId, disk: &Self::Disk) -> Vec<Field> {
        let mut fields = inspect::fields(disk);
        if id.is_client() {
            // Clients have the same type of disk as servers, but only use a part of it. Hide the rest.
            let unused = inspect::fields(&Self::Disk::default());
            fields.retain(|field| !unused.contains(field));
        }
        fields
    }

    /// Shape and color of a message.
    fn look(message: &Self::Message) -> Look {
        message.look()
    }

    /// A few characters that tell a message from others of its kind, such as its logical timestamp `[1,0,2]`. The stage
    /// and the space-time diagram show them after the message's kind.
    fn tag(_config: &Self::Config, _message: &Self::Message) -> Option<String> {
        None
    }

    /// A message's fields on one line, for the caption of its delivery. Only needed if no note says what they meant.
    fn contents(_message: &Self::Message) -> Option<String> {
        None
    }

    /// The logical time of the event that a note reports. The space-time diagram shows it on the node's lane.
    fn logical_time(_config: &Self::Config, _note: &Self::Note) -> Option<String> {
        None
    }

    /// The number of the snapshot, if the note reports that a node has recorded its part of one. The space-time diagram
    /// connects these events with a line: the cut.
    fn cut(_note: &Self::Note) -> Option<u32> {
        None
    }

    /// The fields of a message.
    fn fields(message: &Self::Message) -> Vec<Field> {
        inspect::fields(message)
    }

    /// All looks with their descriptions, in the order of the legend.
    fn legend() -> Vec<(Look, Text)> {
        let text = |name| Text::new(format!("{}-look-{name}", Self::TEXTS));
        <Self::Message as Kinds>::LOOKS.iter().map(|(name, look)| (*look, text(name))).collect()
    }

    /// Describes a note for the transcript. The text also gets the argument `node`.
    fn describe_note(note: &Self::Note) -> Text;

    /// What a timer is for. The stage and the transcript choose their words by it.
    fn describe_timer(timer: &Self::Timer) -> TimerPurpose {
        TimerPurpose::of_label(&timer.to_string())
    }

    /// Whether a note is too unimportant for Play to rest on it.
    fn is_routine(_note: &Self::Note) -> bool {
        false
    }

    /// The vote counts that are in progress. There can be a few at once. Their order must not depend on the counts.
    fn tallies(_world: &World<Self>) -> Vec<Tally> {
        Vec::new()
    }

    /// The last items that a node has stored, see [`Slot::last_of`]. `state` is `None` while the node is down.
    fn slots(_state: Option<&Self::State>, _disk: &Self::Disk) -> Vec<Slot> {
        Vec::new()
    }

    /// The name of the period that starts with this note, for the timeline: “term 2: n1 leads”. `None` if no period
    /// starts.
    fn era(_id: NodeId, _note: &Self::Note) -> Option<Text> {
        None
    }

    /// The view in which each node has a lane, if there is one.
    const LANES: Option<LanesInfo> = None;

    /// What a note draws in the lane of its node: bars, and marks between them.
    fn draw(_note: &Self::Note) -> Vec<StrokeKind> {
        Vec::new()
    }

    /// What an event draws in the lanes. `world` is the state after the whole action. By default, notes
    /// [draw](Inspect::draw), and a crash ends the node's bar.
    fn strokes(_world: &World<Self>, event: &TraceEvent<Self>) -> Vec<Stroke> {
        let (lane, drawn) = match event {
            TraceEvent::Noted { node, note } => (*node, Self::draw(note)),
            TraceEvent::Crashed { node, .. } => (*node, vec![StrokeKind::end()]),
            _ => return Vec::new(),
        };
        if Self::LANES.is_none_or(|lanes| !lanes.who.include(lane)) {
            return Vec::new();
        }
        drawn.into_iter().map(|kind| Stroke { lane, kind }).collect()
    }

    /// Tables of what the nodes currently know. They have to be the same tables during a whole run.
    fn state_tables(_world: &World<Self>) -> Vec<StateTable> {
        Vec::new()
    }

    /// The rules on its rule sheet, in the order in which they're read. Without any, it has no sheet.
    const RULES: &'static [Rule] = &[];

    /// The picture of what it's about, which lessons can show instead of the cluster. The text catalog has a sentence
    /// that explains it, under the protocol's ID: `raft-view-picture-about`.
    const PICTURE: Option<PictureInfo<Self>> = None;

    /// Whether any run of this protocol has an [`Inspect::ring`].
    const RING: bool = false;

    /// The ring on which keys and nodes are placed. A run has it either all the time or never.
    fn ring(_world: &World<Self>) -> Option<Ring> {
        None
    }

    /// The charts that [`LabProtocol::chart`] returns, in the order of their tabs.
    const CHARTS: &'static [ChartInfo] = &[];

    /// Its queues, dials and measurements, if it runs under load.
    const LOAD: Option<Load<Self>> = None;

    /// The facts that a lesson's stakes can show, each with its description: `("value KEY", "The key's value.")`.
    const FACTS: &'static [(&'static str, &'static str)] = &[];

    /// One of the [`Inspect::FACTS`] about a node, such as `value`, for a `key` if it takes one. A list has several
    /// items, and a missing value has none.
    fn fact(_node: &NodeRef<'_, Self>, _name: &str, _key: &str) -> Vec<String> {
        Vec::new()
    }

    /// A request about this node that's worth a button right now, such as `join n6`, with the button's text.
    fn request_about(_world: &World<Self>, _id: NodeId) -> Option<(Text, Self::Request)> {
        None
    }

    /// Sample requests that the page offers as buttons, written as people type them: `put x 1`.
    fn sample_requests() -> &'static [&'static str];

    /// The sample requests for a cluster with this configuration.
    fn sample_requests_in(_config: &Self::Config) -> &'static [&'static str] {
        Self::sample_requests()
    }
}
