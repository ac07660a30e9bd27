//! What a run needs from its protocol, whether it has the protocol's own types or erased ones.

use core::{
    any::Any,
    fmt,
    ops::{DerefMut, RangeInclusive},
};

use quorum_kernel::{
    Action, BadChoice, Choice, Effect, Kind, Mark, Mode, NodeId, Refusal, Rule, SearchPlan, Setting, StableHasher,
    Text, Trace, Verdict, Vocabulary,
    inspect::{Chart, ChartInfo, Field, LanesInfo, Look, TimerPurpose},
    joined_ids,
    operation::Meaning,
};

use super::{any_world::AnyWorld, drawings::Drawings};
use crate::{Erased, FlightName, Label, LabeledAction, Micros, NotALabel, spelling::Spelling};

/// What a [`Run`](crate::Run) can be generic over: any [`LabProtocol`](quorum_kernel::LabProtocol), or [`Erased`].
pub trait Runnable: Vocabulary {
    /// The protocol's [`World`](quorum_kernel::World), or `dyn AnyWorld`.
    type World: AnyWorld + ?Sized;
    #[doc(hidden)]
    type Machine: Clone + fmt::Debug + DerefMut<Target: Machine<Self>>;
}

/// The driver's clocks. Returns how many ticks a node's timer has left or, without a timer, the node's time.
pub type Clocks<'a, P> = &'a dyn Fn(NodeId, Option<&<P as Vocabulary>::Timer>) -> Option<u32>;

/// A world together with what its properties remember.
pub trait Machine<P: Runnable>: Any {
    fn world(&self) -> &P::World;
    fn boxed(&self) -> P::Machine;
    /// Starts the world and updates the properties.
    fn start(&mut self, trace: &mut Trace<P>, drawings: &mut Drawings);
    /// Applies an action at a time, and updates the properties.
    fn apply(
        &mut self,
        at: Micros,
        action: Action<P>,
        clocks: Clocks<'_, P>,
        trace: &mut Trace<P>,
        drawings: &mut Drawings,
    ) -> Result<(), Refusal>;
    fn refusal(&self, action: Action<P>) -> Option<Refusal>;
    /// `None` if the action isn't a step, or isn't possible.
    fn preview_effects(&self, action: Action<P>, clocks: Clocks<'_, P>) -> Option<Vec<Effect<P>>>;
    fn preview_marks(&self, action: Action<P>, clocks: Clocks<'_, P>) -> Option<Vec<Mark>>;
    /// Whether the property with this index holds.
    fn holds(&self, property: usize) -> bool;
    fn is_excused(&self, property: usize) -> bool;
    /// Where the property's memory is. While a copy of the run exists, each change moves it.
    fn ghost_address(&self, property: usize) -> usize;
    fn can_lose_writes(&self, property: usize, id: NodeId) -> bool;
    fn verdict(&self, property: usize) -> Verdict;
    fn tag(&self, message: &P::Message) -> Option<String>;
    fn chart(&self, id: &str) -> Chart;
}

/// A buggy variant of any protocol. See [`Mutant`](quorum_kernel::Mutant).
#[derive(Clone, Copy, Debug)]
pub struct MutantInfo {
    /// Its ID, such as `forgets-vote`.
    pub id: &'static str,
    /// The property that it breaks.
    pub breaks: &'static str,
    /// The search that shows this.
    pub search: SearchPlan,
}

/// The [`Endurance`](quorum_kernel::Endurance) of any protocol. [`AnyWorld::limit`] applies its limits.
#[expect(missing_docs, reason = "they're documented there")]
#[derive(Debug)]
pub struct EnduranceInfo<P: Runnable = Erased> {
    pub requests: &'static [&'static str],
    /// Their IDs.
    pub limits: fn() -> Vec<&'static str>,
    pub latency_ms: Option<u32>,
    pub after_repairs: &'static [&'static str],
    pub is_error: fn(&P::Reply) -> bool,
    pub gives_up: fn(&P::Note) -> bool,
}

/// What a protocol declares, as a value: `ProtocolInfo::of::<Raft>()`. Each field is the item with the same name in
/// [`LabProtocol`](quorum_kernel::LabProtocol) or one of the traits that it extends.
#[expect(missing_docs, reason = "they're documented in the traits")]
#[expect(clippy::type_complexity, reason = "each is the signature of a method")]
pub struct ProtocolInfo<P: Runnable = Erased> {
    pub id: &'static str,
    pub version: u32,
    pub oldest_version: u32,
    pub texts: &'static str,
    pub kinds: &'static [&'static str],
    pub runs_programs: bool,
    /// Whether it has a `CLOCK`.
    pub reads_clock: fn() -> bool,
    pub has_load: bool,
    pub has_ring: bool,
    pub has_picture: bool,
    pub rules: &'static [Rule],
    pub lanes: Option<LanesInfo>,
    pub charts: &'static [ChartInfo],
    pub facts: &'static [(&'static str, &'static str)],
    pub servers: RangeInclusive<u8>,
    pub clients: RangeInclusive<u8>,
    pub settings: &'static [Setting],
    pub search: SearchPlan,
    pub outside_fault_model: Option<SearchPlan>,
    pub swept_options: &'static [&'static [(&'static str, u32)]],
    pub swept_requests: &'static [&'static str],
    pub endurance: Option<EnduranceInfo<P>>,
    pub while_faults_last: &'static [&'static str],
    /// Each property's ID, and when it must hold.
    pub properties: fn() -> Vec<(&'static str, Mode)>,
    pub mutants: fn() -> Vec<MutantInfo>,
    pub default_choice: fn() -> Choice,
    pub sample_requests: fn() -> &'static [&'static str],
    pub legend: fn() -> Vec<(Look, Text)>,

    pub kind: fn(&P::Message) -> Kind,
    pub look: fn(&P::Message) -> Look,
    pub fields: fn(&P::Message) -> Vec<Field>,
    pub contents: fn(&P::Message) -> Option<String>,
    pub message_json: fn(&P::Message) -> String,
    pub write_json: fn(&P::Write) -> String,
    pub is_one_off: fn(&P::Timer) -> bool,
    pub describe_timer: fn(&P::Timer) -> TimerPurpose,
    pub meaning: fn(NodeId, &P::Request, Option<&P::Reply>) -> Option<Meaning>,
    pub describe_note: fn(&P::Note) -> Text,
    pub is_routine: fn(&P::Note) -> bool,
    pub cut: fn(&P::Note) -> Option<u32>,

    pub(crate) era: fn(NodeId, &P::Note) -> Option<Text>,
    pub(crate) hash_request: fn(u32, &P::Request, &mut StableHasher),
    pub(crate) spelling: Spelling<P>,
    /// Creates a world that hasn't started, from a choice, a seed and a version of the protocol.
    pub(crate) machine: fn(&Choice, u64, u32) -> Result<P::Machine, BadChoice>,
}

impl<P: Runnable> ProtocolInfo<P> {
    /// Checks a cluster's size, settings and variant.
    ///
    /// # Errors
    /// If the protocol doesn't support them.
    pub fn check(&self, choice: &Choice) -> Result<(), BadChoice> {
        (self.machine)(choice, 0, self.version).map(drop)
    }

    /// Several buggy variants, joined with `+`, in the order in which the protocol lists them. If two change the same
    /// rule, the later one counts, so a new run gets them in this order. A stored run keeps its own.
    pub fn in_listed_order(&self, mutant: Option<&str>) -> Option<String> {
        let listed = (self.mutants)();
        let listed = || listed.iter().map(|variant| variant.id);
        let known = listed().filter(|id| joined_ids(mutant).any(|other| other == *id));
        let unknown = joined_ids(mutant).filter(|id| listed().all(|other| other != *id));
        let ids: Vec<&str> = known.map(|id| -> &str { id }).chain(unknown).collect();
        mutant.map(|_| ids.join("+"))
    }

    /// The IDs of the properties that always have to hold. Only these can be broken at a specific moment.
    pub fn safety_properties(&self) -> Vec<&'static str> {
        (self.properties)().into_iter().filter(|(_, mode)| *mode == Mode::Always).map(|(id, _)| id).collect()
    }

    /// Parses a label, such as `deliver n1>n3 RequestVote#2`.
    ///
    /// # Errors
    /// If it isn't one of this protocol's actions.
    pub fn parse(&self, label: &str) -> Result<LabeledAction<P>, NotALabel> {
        self.spelling.parse(label)
    }

    /// Parses a timer, such as `election`.
    pub fn parse_timer(&self, text: &str) -> Option<P::Timer> {
        (self.spelling.timer)(text)
    }

    /// Parses a request, such as `put x 1`.
    pub fn parse_request(&self, text: &str) -> Option<P::Request> {
        (self.spelling.request)(text)
    }

    /// An action's label.
    pub fn label(&self, action: &LabeledAction<P>) -> String {
        action.spelled(self.spelling.kind_name)
    }

    /// The same as a [`Label`], which lessons use.
    pub fn label_of(&self, action: &LabeledAction<P>) -> Label {
        Label(self.label(action))
    }

    /// The name of a kind of message: `Vote`.
    pub fn kind_name(&self, kind: Kind) -> String {
        (self.spelling.kind_name)(kind)
    }

    /// A message's name as it's written in a label: `n5>n3 Vote#18`.
    pub fn message_label(&self, name: FlightName) -> String {
        name.spelled(self.spelling.kind_name)
    }

    /// The part of a message's name after the nodes: `Vote#18`.
    pub fn short_label(&self, name: FlightName) -> String {
        name.spelled_short(self.spelling.kind_name)
    }
}

impl<P: Runnable> fmt::Debug for ProtocolInfo<P> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("ProtocolInfo").field(&self.id).finish()
    }
}
