//! The protocol's side of the seam. It's written once, for runs with the protocol's own types and for erased ones.

use core::fmt;

use quorum_kernel::{
    Action, Effect, LabProtocol, Mark, Monitor, NodeId, Refusal, Timing, Trace, Verdict, World, inspect::Chart,
};

use super::{
    any_world::AnyWorld,
    convert::{erase_effect, erase_event, restore_action},
    drawings::Drawings,
    runnable::{Clocks, EnduranceInfo, Machine, MutantInfo, ProtocolInfo, Runnable},
};
use crate::{Erased, ErasedLabel, ErasedValue, Micros, spelling::Spelling};

/// A world together with what its properties remember.
#[derive(Debug)]
pub struct Monitored<P: LabProtocol> {
    pub(crate) world: World<P>,
    pub(crate) monitor: Monitor<P>,
    /// Where the events of an erased run are written, before they lose their types.
    scratch: Trace<P>,
}

impl<P: LabProtocol> Monitored<P> {
    pub(crate) fn new(mut config: P::Config, seed: u64) -> Self {
        P::set_seed(&mut config, seed);
        Self { world: World::new(config, Timing::Asynchronous), monitor: Monitor::default(), scratch: Trace::default() }
    }

    /// Changes the world, and shows what happened to the properties, the drawings and the run.
    fn change<R: Carries<P>>(
        &mut self,
        at: Micros,
        trace: &mut Trace<R>,
        drawings: &mut Drawings,
        change: impl FnOnce(&mut World<P>, &mut Trace<P>) -> Result<(), Refusal>,
    ) -> Result<(), Refusal> {
        let typed = R::typed_trace(trace, &mut self.scratch);
        let changed = change(&mut self.world, typed);
        if changed.is_ok() {
            drawings.record(at, &self.world, &typed.happened);
            self.monitor.observe(&self.world, &typed.happened);
        }
        R::finish_trace(trace, &mut self.scratch);
        changed
    }
}

impl<P: LabProtocol> Clone for Monitored<P> {
    fn clone(&self) -> Self {
        Self { world: self.world.clone(), monitor: self.monitor.clone(), scratch: Trace::default() }
    }
}

/// Answers a handler's question about a timer, or about the protocol's clock.
fn read_clock<P: LabProtocol, R: Carries<P>>(clocks: Clocks<'_, R>, id: NodeId, timer: &P::Timer) -> Option<u32> {
    if P::CLOCK.as_ref() == Some(timer) { clocks(id, None) } else { clocks(id, Some(&R::of_timer(timer.clone()))) }
}

impl<P: LabProtocol, R: Carries<P>> Machine<R> for Monitored<P> {
    fn world(&self) -> &R::World {
        R::of_world(&self.world)
    }

    fn boxed(&self) -> R::Machine {
        R::of_machine(self.clone())
    }

    fn start(&mut self, trace: &mut Trace<R>, drawings: &mut Drawings) {
        let _never_refused = self.change(0, trace, drawings, |world, trace| {
            world.start(trace);
            Ok(())
        });
    }

    fn apply(
        &mut self,
        at: Micros,
        action: Action<R>,
        clocks: Clocks<'_, R>,
        trace: &mut Trace<R>,
        drawings: &mut Drawings,
    ) -> Result<(), Refusal> {
        let (action, clock) = (R::action(action), |id, timer: &_| read_clock::<P, R>(clocks, id, timer));
        self.change(at, trace, drawings, |world, trace| world.apply_timed(&action, Some(&clock), trace))
    }

    fn refusal(&self, action: Action<R>) -> Option<Refusal> {
        self.world.refusal(&R::action(action))
    }

    fn preview_effects(&self, action: Action<R>, clocks: Clocks<'_, R>) -> Option<Vec<Effect<R>>> {
        let Action::Step(step) = R::action(action) else { return None };
        let clock = |id, timer: &_| read_clock::<P, R>(clocks, id, timer);
        Some(R::of_effects(self.world.preview_effects(&step, Some(&clock))?))
    }

    fn preview_marks(&self, action: Action<R>, clocks: Clocks<'_, R>) -> Option<Vec<Mark>> {
        let Action::Step(step) = R::action(action) else { return None };
        let clock = |id, timer: &_| read_clock::<P, R>(clocks, id, timer);
        self.world.preview_marks(&step, Some(&clock))
    }

    fn holds(&self, property: usize) -> bool {
        (P::properties()[property].holds)(self.monitor.ghost_at(property), &self.world)
    }

    fn is_excused(&self, property: usize) -> bool {
        P::is_excused(self.monitor.ghost_at(property))
    }

    fn ghost_address(&self, property: usize) -> usize {
        core::ptr::from_ref(self.monitor.ghost_at(property)).addr()
    }

    fn can_lose_writes(&self, property: usize, id: NodeId) -> bool {
        P::can_lose_writes(self.monitor.ghost_at(property), self.world.config(), id)
    }

    fn verdict(&self, property: usize) -> Verdict {
        P::properties()[property].verdict(self.monitor.ghost_at(property), &self.world)
    }

    fn tag(&self, message: &R::Message) -> Option<String> {
        P::tag(self.world.config(), R::message(message))
    }

    fn chart(&self, id: &str) -> Chart {
        P::chart(&self.world, &self.monitor, id)
    }
}

impl ProtocolInfo {
    /// Describes a protocol, for code that works with any.
    pub fn of<P: LabProtocol>() -> &'static Self {
        const { &Self::describing::<P>() }
    }
}

impl<P: LabProtocol> ProtocolInfo<P> {
    pub(crate) fn typed() -> &'static Self {
        const { &Self::describing::<P>() }
    }
}

impl<R: Runnable> ProtocolInfo<R> {
    const fn describing<P: LabProtocol>() -> Self
    where
        R: Carries<P>,
    {
        Self {
            id: P::ID,
            version: P::VERSION,
            oldest_version: P::OLDEST_VERSION,
            texts: P::TEXTS,
            kinds: P::KINDS,
            runs_programs: P::RUNS_PROGRAMS,
            reads_clock: || P::CLOCK.is_some(),
            has_load: P::LOAD.is_some(),
            has_ring: P::RING,
            has_picture: P::PICTURE.is_some(),
            rules: P::RULES,
            lanes: P::LANES,
            charts: P::CHARTS,
            facts: P::FACTS,
            servers: P::SERVERS,
            clients: P::CLIENTS,
            settings: P::SETTINGS,
            search: P::SEARCH,
            outside_fault_model: P::OUTSIDE_FAULT_MODEL,
            swept_options: P::SWEPT_OPTIONS,
            swept_requests: P::SWEPT_REQUESTS,
            endurance: match P::ENDURANCE {
                None => None,
                Some(declared) => Some(EnduranceInfo {
                    requests: declared.requests,
                    limits: || P::ENDURANCE.iter().flat_map(|it| it.limits).map(|limit| limit.id).collect(),
                    latency_ms: declared.latency_ms,
                    after_repairs: declared.after_repairs,
                    is_error: |reply| P::ENDURANCE.is_some_and(|it| (it.is_error)(R::reply(reply))),
                    gives_up: |note| P::ENDURANCE.is_some_and(|it| (it.gives_up)(R::note(note))),
                }),
            },
            while_faults_last: P::WHILE_FAULTS_LAST,
            properties: || P::properties().iter().map(|property| (property.id, property.mode)).collect(),
            mutants: || {
                P::MUTANTS.iter().map(|it| MutantInfo { id: it.id, breaks: it.breaks, search: it.search }).collect()
            },
            default_choice: P::default_choice,
            sample_requests: P::sample_requests,
            legend: P::legend,
            kind: |message| P::kind(R::message(message)),
            look: |message| P::look(R::message(message)),
            fields: |message| P::fields(R::message(message)),
            contents: |message| P::contents(R::message(message)),
            message_json: |message| serde_json::to_string(R::message(message)).unwrap_or_default(),
            write_json: |write| serde_json::to_string(R::write(write)).unwrap_or_default(),
            is_one_off: |timer| P::LOAD.is_some_and(|load| (load.is_one_off)(R::timer(timer))),
            describe_timer: |timer| P::describe_timer(R::timer(timer)),
            meaning: |client, request, reply| P::meaning(client, R::request(request), reply.map(R::reply)),
            describe_note: |note| P::describe_note(R::note(note)),
            is_routine: |note| P::is_routine(R::note(note)),
            cut: |note| P::cut(R::note(note)),
            era: |id, note| P::era(id, R::note(note)),
            hash_request: |version, request, hasher| P::hash_request(version, R::request(request), hasher),
            spelling: Spelling {
                kind_name: P::kind_name,
                kind_named: P::kind_named,
                timer: |text| Some(R::of_timer(text.parse().ok()?)),
                request: |text| Some(R::of_request(text.parse().ok()?)),
            },
            machine: |choice, seed, version| {
                let mut config = P::configure(choice)?;
                P::set_version(&mut config, version);
                Ok(R::of_machine(Monitored::new(config, seed)))
            },
        }
    }
}

/// How a run carries the values of the protocol `P`: as they are, or erased. The methods called `of_…` convert from the
/// protocol's types, and the others back to them.
pub trait Carries<P: LabProtocol>: Runnable {
    fn write(write: &Self::Write) -> &P::Write;
    fn message(message: &Self::Message) -> &P::Message;
    fn timer(timer: &Self::Timer) -> &P::Timer;
    fn request(request: &Self::Request) -> &P::Request;
    fn reply(reply: &Self::Reply) -> &P::Reply;
    fn note(note: &Self::Note) -> &P::Note;
    fn action(action: Action<Self>) -> Action<P>;
    fn of_timer(timer: P::Timer) -> Self::Timer;
    fn of_request(request: P::Request) -> Self::Request;
    fn of_effects(effects: Vec<Effect<P>>) -> Vec<Effect<Self>>;
    fn of_world(world: &World<P>) -> &Self::World;
    fn of_machine(machine: Monitored<P>) -> Self::Machine;
    /// The trace that the world writes to.
    fn typed_trace<'a>(trace: &'a mut Trace<Self>, scratch: &'a mut Trace<P>) -> &'a mut Trace<P>;
    /// Moves what the world wrote into the run's trace, unless it's already there.
    fn finish_trace(trace: &mut Trace<Self>, scratch: &mut Trace<P>);
}

impl<P: LabProtocol> Runnable for P {
    type World = World<P>;
    type Machine = Box<Monitored<P>>;
}

impl<P: LabProtocol> Carries<P> for P {
    fn write(write: &P::Write) -> &P::Write {
        write
    }

    fn message(message: &P::Message) -> &P::Message {
        message
    }

    fn timer(timer: &P::Timer) -> &P::Timer {
        timer
    }

    fn request(request: &P::Request) -> &P::Request {
        request
    }

    fn reply(reply: &P::Reply) -> &P::Reply {
        reply
    }

    fn note(note: &P::Note) -> &P::Note {
        note
    }

    fn action(action: Action<P>) -> Action<P> {
        action
    }

    fn of_timer(timer: P::Timer) -> P::Timer {
        timer
    }

    fn of_request(request: P::Request) -> P::Request {
        request
    }

    fn of_effects(effects: Vec<Effect<P>>) -> Vec<Effect<P>> {
        effects
    }

    fn of_world(world: &World<P>) -> &World<P> {
        world
    }

    fn of_machine(machine: Monitored<P>) -> Box<Monitored<P>> {
        Box::new(machine)
    }

    fn typed_trace<'a>(trace: &'a mut Trace<P>, _: &'a mut Trace<P>) -> &'a mut Trace<P> {
        trace
    }

    fn finish_trace(_: &mut Trace<P>, _: &mut Trace<P>) {}
}

impl Runnable for Erased {
    type World = dyn AnyWorld;
    type Machine = Box<dyn Machine<Self>>;
}

impl Clone for Box<dyn Machine<Erased>> {
    fn clone(&self) -> Self {
        self.boxed()
    }
}

impl fmt::Debug for dyn Machine<Erased> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Machine").finish_non_exhaustive()
    }
}

impl<P: LabProtocol> Carries<P> for Erased {
    fn write(write: &ErasedValue) -> &P::Write {
        write.get()
    }

    fn message(message: &ErasedValue) -> &P::Message {
        message.get()
    }

    fn timer(timer: &ErasedLabel) -> &P::Timer {
        timer.get()
    }

    fn request(request: &ErasedLabel) -> &P::Request {
        request.get()
    }

    fn reply(reply: &ErasedValue) -> &P::Reply {
        reply.get()
    }

    fn note(note: &ErasedValue) -> &P::Note {
        note.get()
    }

    fn action(action: Action<Self>) -> Action<P> {
        restore_action(action)
    }

    fn of_timer(timer: P::Timer) -> ErasedLabel {
        ErasedLabel::new(timer)
    }

    fn of_request(request: P::Request) -> ErasedLabel {
        ErasedLabel::new(request)
    }

    fn of_effects(effects: Vec<Effect<P>>) -> Vec<Effect<Self>> {
        let mut erased = Vec::with_capacity(effects.len());
        for effect in effects {
            erased.push(erase_effect(effect));
        }
        erased
    }

    fn of_world(world: &World<P>) -> &(dyn AnyWorld + 'static) {
        world
    }

    fn of_machine(machine: Monitored<P>) -> Box<dyn Machine<Self>> {
        Box::new(machine)
    }

    fn typed_trace<'a>(_: &'a mut Trace<Self>, scratch: &'a mut Trace<P>) -> &'a mut Trace<P> {
        scratch
    }

    fn finish_trace(trace: &mut Trace<Self>, scratch: &mut Trace<P>) {
        trace.happened.clear();
        for event in scratch.happened.drain(..) {
            trace.happened.push(erase_event(event));
        }
    }
}
