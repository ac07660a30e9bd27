//! Defines a search: where it starts, what can happen next, and which properties are checked.

use quorum_kernel::{
    Action, Budget, Fault, Mode, Monitor, NodeId, Property, Renaming, Shared, Spec, Step, Trace, TraceEvent, World,
};

use crate::{
    State, Violation,
    fair::{FairSchedule, fair_run},
};

/// The default for [`Space::within`].
const FAIR_ACTIONS_MAX: u32 = 400;
/// The maximum number of ways to rename nodes: enough for six interchangeable ones.
const RENAMINGS: usize = 720;

/// The states that a search goes through, and the properties to check in them.
#[derive(Debug)]
pub struct Space<P: Spec> {
    start: State<P>,
    /// What properties remember of the run that led to the start.
    start_monitor: Monitor<P>,
    /// Client requests, in order. The budget contains as many requests.
    requests: Vec<(NodeId, P::Request)>,
    /// Whether a node can also crash between two effects of a step.
    within_steps: bool,
    checked: Vec<&'static Property<P>>,
    /// See [`Space::within`].
    fair_actions_max: u32,
    /// Whether states that only differ in the names of interchangeable nodes count as one.
    up_to_names: bool,
    /// See [`Space::looking_for`].
    goal: Option<Goal<P>>,
}

/// Set in a state's number of requests until the goal's earlier condition has been true. A search with a goal has few
/// requests, and a field of its own would make the states of every search larger.
const AWAITS_EARLIER: u8 = 0x80;

/// A condition that ends a search when it's true.
#[derive(Debug)]
pub(crate) struct Goal<P: Spec> {
    pub condition: serde_json::Value,
    /// What has to be true in an earlier state of the run.
    pub earlier: Option<serde_json::Value>,
    /// Reads the condition and checks it. A protocol's parsed conditions can't be shared between threads.
    pub holds: fn(&serde_json::Value, &World<P>, &Monitor<P>) -> bool,
}

impl<P: Spec> Goal<P> {
    fn is_true(&self, condition: &serde_json::Value, state: &State<P>) -> bool {
        (self.holds)(condition, &state.world, &Monitor::with_ghosts(&state.ghosts))
    }
}

impl<P: Spec> Space<P> {
    /// Creates a space with everything that can happen from `world`, which must have been started. The budget's number
    /// of requests is ignored: add requests with [`Space::asking`]. Properties only remember earlier events if you call
    /// [`Space::remembering`].
    pub fn new(world: World<P>, budget: Budget) -> Self {
        let left = budget.with(Fault::Request, 0);
        let start = State { world, ghosts: Vec::new(), left };
        Self {
            start,
            start_monitor: Monitor::default(),
            requests: Vec::new(),
            within_steps: true,
            checked: Vec::new(),
            fair_actions_max: FAIR_ACTIONS_MAX,
            up_to_names: false,
            goal: None,
        }
    }

    /// Starts with what properties remember of the run that led to the start. Panics if properties have already been
    /// added.
    #[must_use]
    pub fn remembering(mut self, monitor: Monitor<P>) -> Self {
        assert!(self.checked.is_empty(), "what is checked has its memory already");
        self.start_monitor = monitor;
        self
    }

    /// Adds client requests, in order. Each can happen at any time after the one before it.
    ///
    /// # Panics
    /// If there are more than 254 requests.
    #[must_use]
    pub fn asking(mut self, requests: Vec<(NodeId, P::Request)>) -> Self {
        let count = u8::try_from(requests.len()).ok().filter(|count| *count < quorum_kernel::UNLIMITED);
        self.start.left = self.start.left.with(Fault::Request, count.expect("at most 254 requests"));
        self.requests = requests;
        self
    }

    /// Only lets nodes crash between steps, not between the effects of a step.
    #[must_use]
    pub fn crashing_between_steps(mut self) -> Self {
        self.within_steps = false;
        self
    }

    /// Checks a property. An `Always` property has to be true in every state. An `Eventually` property has to become
    /// true from every state, once all faults are healed and within [`Space::within`] actions. A `Sometimes` property
    /// only has to be true in some state, and never stops the search. What the property remembers becomes part of the
    /// state.
    #[must_use]
    pub fn checking(mut self, property: &'static Property<P>) -> Self {
        assert!(self.checked.len() < 64, "a bit for each property");
        self.checked.push(property);
        self.start.ghosts.push(self.start_monitor.memory(property));
        self
    }

    /// Counts states as one if they only differ in the names of interchangeable nodes. This has no effect if the
    /// protocol declares no such nodes ([`Spec::symmetry`]), or if it could hide violations. The runs that are found
    /// are still real runs, and shortest ones are just as short.
    #[must_use]
    pub fn up_to_names(mut self) -> Self {
        self.up_to_names = true;
        self
    }

    /// Sets how many actions of the fair schedule an `Eventually` property can take to become true. The default is 400.
    #[must_use]
    pub fn within(mut self, actions: u32) -> Self {
        self.fair_actions_max = actions;
        self
    }

    /// Checks every `Always` property that the cluster's configuration guarantees.
    #[must_use]
    pub fn checking_all(self) -> Self {
        let config = self.start.world.config();
        let guaranteed =
            |property: &&Property<P>| property.mode == Mode::Always && (property.fault_model)(config).is_some();
        let checked: Vec<_> = P::properties_in(config).iter().filter(guaranteed).collect();
        checked.into_iter().fold(self, Self::checking)
    }

    /// Looks for a state in which a condition is true, instead of a violation. No property stops the search, but all of
    /// them keep their memory, because conditions can ask for it.
    pub(crate) fn looking_for(mut self, goal: Goal<P>) -> Self {
        assert!(self.requests.len() < usize::from(AWAITS_EARLIER), "a job has few requests");
        if goal.earlier.is_some() {
            self.start.left = self.start.left.with(Fault::Request, self.requests.len() as u8 | AWAITS_EARLIER);
        }
        assert!(self.checked.is_empty(), "the ghosts have to be in the monitor's order");
        let properties = P::properties_in(self.start.world.config());
        Self { goal: Some(goal), ..properties.iter().fold(self, Self::checking) }
    }

    pub(crate) fn has_goal(&self) -> bool {
        self.goal.is_some()
    }

    pub(crate) fn is_goal(&self, state: &State<P>) -> bool {
        !self.awaits_earlier(state) && self.goal.as_ref().is_some_and(|goal| goal.is_true(&goal.condition, state))
    }

    fn awaits_earlier(&self, state: &State<P>) -> bool {
        usize::from(state.left.left(Fault::Request)) > self.requests.len()
    }

    fn requests_left(&self, state: &State<P>) -> u8 {
        state.left.left(Fault::Request) - if self.awaits_earlier(state) { AWAITS_EARLIER } else { 0 }
    }

    /// The state where the search starts.
    pub fn start(&self) -> &State<P> {
        &self.start
    }

    /// The checked properties, in the order in which they were added.
    pub fn checked(&self) -> impl Iterator<Item = &'static Property<P>> + '_ {
        self.checked.iter().copied()
    }

    /// Everything that can happen in a state within its remaining budget, in a fixed order.
    pub fn actions(&self, state: &State<P>) -> Vec<Action<P>> {
        let mut actions = Vec::new();
        self.offer(state, &mut actions);
        actions
    }

    /// Appends the result of [`Space::actions`] to a list.
    pub(crate) fn offer(&self, state: &State<P>, actions: &mut Vec<Action<P>>) {
        state.world.offer(&|kind| state.left.after(kind).is_some(), actions);
        if state.left.left(Fault::Crash) > 0 && self.within_steps {
            for at in 0..actions.len() {
                if let Action::Step(step) = &actions[at] {
                    let step = step.clone();
                    offer_crashes_during(state, &step, actions);
                }
            }
        }
        let request = self.next_request(state).filter(|request| state.world.refusal(request).is_none());
        actions.extend(request);
    }

    fn next_request(&self, state: &State<P>) -> Option<Action<P>> {
        let asked = self.requests.len() - usize::from(self.requests_left(state));
        let (client, request) = self.requests.get(asked)?;
        Some(Action::Step(Step::Invoke { client: *client, request: request.clone() }))
    }

    /// Whether [`Space::actions`] contains an action.
    pub(crate) fn allows(&self, state: &State<P>, action: &Action<P>) -> bool {
        let in_turn = match action {
            Action::Step(Step::Invoke { .. }) => self.next_request(state).as_ref() == Some(action),
            Action::CrashDuring { step, after, .. } => {
                self.within_steps && state.world.effects_of(step, None).is_some_and(|effects| *after < effects)
            }
            _ => true,
        };
        in_turn && state.left.after(action.kind()).is_some() && state.world.refusal(action).is_none()
    }

    /// Takes an action. Returns the first `Always` property that's false afterwards, if any.
    ///
    /// # Panics
    /// If the action isn't one of [`Space::actions`].
    pub fn take(&self, state: &mut State<P>, action: &Action<P>, trace: &mut Trace<P>) -> Option<&'static Property<P>> {
        self.leave(state);
        if let Err(refusal) = state.world.apply(action, trace) {
            panic!("{:?} was offered and refused: {refusal}", action.kind());
        }
        self.observe(state, action, &trace.happened)
    }

    /// The part of [`Space::take`] before the world changes.
    pub(crate) fn leave(&self, state: &mut State<P>) {
        if let Some(goal @ Goal { earlier: Some(earlier), .. }) = &self.goal
            && self.awaits_earlier(state)
            && goal.is_true(earlier, state)
        {
            state.left = state.left.with(Fault::Request, self.requests_left(state));
        }
    }

    /// The part of [`Space::take`] after the world has changed.
    pub(crate) fn observe(
        &self,
        state: &mut State<P>,
        action: &Action<P>,
        happened: &[TraceEvent<P>],
    ) -> Option<&'static Property<P>> {
        state.left = state.left.after(action.kind()).expect("offered within the budget");
        for (ghost, property) in state.ghosts.iter_mut().zip(&self.checked) {
            (property.fold)(ghost, &state.world, happened);
        }
        self.broken_in(state)
    }

    /// The first `Always` property that's false in a state.
    pub(crate) fn broken_in(&self, state: &State<P>) -> Option<&'static Property<P>> {
        if self.has_goal() {
            return None;
        }
        let broken = |(ghost, property): &(&Shared<P::Ghost>, &&'static Property<P>)| {
            property.mode == Mode::Always && !(property.holds)(ghost, &state.world)
        };
        state.ghosts.iter().zip(&self.checked).find(broken).map(|(_, property)| *property)
    }

    /// Whether there's a goal, or any `Eventually` or `Sometimes` property is checked.
    pub(crate) fn checks_more_than_safety(&self) -> bool {
        self.has_goal() || self.checked.iter().any(|property| property.mode != Mode::Always)
    }

    /// The first `Eventually` property that doesn't become true from a state.
    pub(crate) fn never_settles(&self, state: &State<P>, fair: &mut FairSchedule) -> Option<&'static Property<P>> {
        let eventual = self.checked.iter().enumerate().filter(|(_, property)| property.mode == Mode::Eventually);
        let mut broken =
            eventual.filter(|(at, property)| fair.settles(state, *at, property, self.fair_actions_max).is_none());
        broken.next().map(|(_, property)| *property)
    }

    /// Whether a checked property becomes true from a state.
    pub(crate) fn settles(&self, state: &State<P>, property: &Property<P>, fair: &mut FairSchedule) -> bool {
        fair.settles(state, self.index_of(property), property, self.fair_actions_max).is_some()
    }

    /// A property's index among the checked ones.
    pub(crate) fn index_of(&self, property: &Property<P>) -> usize {
        self.checked.iter().position(|checked| checked.id == property.id).expect("it is checked")
    }

    /// The checked property with this index.
    pub(crate) fn property(&self, index: usize) -> &'static Property<P> {
        self.checked[index]
    }

    /// Describes a violation. For an `Eventually` property, adds the actions of the fair schedule after the run.
    pub(crate) fn violation(&self, property: &'static Property<P>, run: Vec<Action<P>>) -> Violation<P> {
        let mut fair = Vec::new();
        if property.mode == Mode::Eventually {
            let (mut state, mut trace) = (self.start.clone(), Trace::default());
            for action in &run {
                self.take(&mut state, action, &mut trace);
            }
            fair = fair_run(state, self.index_of(property), property, self.fair_actions_max);
        }
        Violation { property, run, fair }
    }

    /// The checked `Sometimes` properties, and whether the bit of each is set in `met`.
    pub(crate) fn sometimes(&self, met: u64) -> impl Iterator<Item = (&'static Property<P>, bool)> + '_ {
        let met = move |(at, property): (usize, &&'static Property<P>)| (*property, met >> at & 1 == 1);
        self.checked.iter().enumerate().map(met).filter(|(property, _)| property.mode == Mode::Sometimes)
    }

    /// All ways to rename the nodes, first the one that changes nothing.
    ///
    /// Returns only the first way if there are too many, or if the others could hide a violation. That's the case if a
    /// node can crash within a step, unless the protocol says that this is safe; if an interchangeable client has
    /// requests, because requests name their client; and if there's an `Eventually` property, because the fair schedule
    /// takes nodes in the order of their numbers.
    pub(crate) fn renamings(&self) -> Vec<Renaming> {
        let Some(symmetry) = P::symmetry().filter(|_| self.up_to_names) else { return renamings(&[]) };
        let sets = (symmetry.sets)(self.start.world.config());
        let within_steps = self.within_steps && self.start.left.left(Fault::Crash) > 0;
        let asked = self.requests.iter().any(|(client, _)| sets.iter().any(|set| set.contains(client)));
        let at_last = self.checked.iter().any(|property| property.mode == Mode::Eventually);
        renamings(if (within_steps && !symmetry.within_steps) || asked || at_last { &[] } else { &sets })
    }

    /// One bit for each checked property, set if it's a `Sometimes` property that's true in a state.
    pub(crate) fn met(&self, state: &State<P>) -> u64 {
        let met = |(at, (ghost, property)): (usize, (&Shared<P::Ghost>, &&'static Property<P>))| {
            let holds = property.mode == Mode::Sometimes && (property.holds)(ghost, &state.world);
            u64::from(holds) << at
        };
        state.ghosts.iter().zip(&self.checked).enumerate().map(met).sum()
    }
}

/// All ways to rename the nodes within these sets, or only the one that changes nothing if there are too many.
fn renamings(sets: &[Vec<NodeId>]) -> Vec<Renaming> {
    let ways = sets.iter().flat_map(|set| 1..=set.len()).fold(1, usize::saturating_mul);
    if ways == 1 || ways > RENAMINGS { vec![Renaming::default()] } else { Renaming::all(sets) }
}

/// Appends the crashes within a step: after 0, 1, … of its effects, but not after all of them, because that's a crash after the
/// step. `keep` is the number of unforced writes that survive.
fn offer_crashes_during<P: Spec>(state: &State<P>, step: &Step<P>, actions: &mut Vec<Action<P>>) {
    let can_crash = P::CLIENTS_CRASH || !step.node().is_client();
    let mut points = can_crash.then(|| state.world.crash_points(step, None)).flatten().unwrap_or_default();
    points.pop();
    for (after, unforced) in points.into_iter().enumerate() {
        for keep in 0..unforced + 1 {
            actions.push(Action::CrashDuring { step: step.clone(), after, keep });
        }
    }
}
