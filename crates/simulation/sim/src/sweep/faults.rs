//! Draws the faults of a run: when they happen, where, and what follows.

use quorum_kernel::{
    Effect, NodeId, Status,
    operation::{KeyValueVerb, Meaning},
};

use super::{
    fault_injector::{ActionSource, FaultInjector},
    fault_mix::{Fault, FaultDraws, FaultMix},
};
use crate::{AnyWorld, FlightName, LabeledAction, LinkEnds, Micros, Runnable};

/// The most requests that are unanswered at the same time.
const OPEN_MAX: u32 = 8;
/// One seed in this many loses writes even if that excuses a property.
const BEYOND_ASSUMPTIONS_EVERY: u64 = 25;

impl<P: Runnable> FaultInjector<P> {
    /// Returns the next manual action, unless it comes after `due`.
    pub fn next_action(&mut self, due: Micros) -> Option<(Micros, LabeledAction<P>)> {
        let ActionSource::Drawn { seed } = self.source else { return self.next_given(due) };
        // Faults follow each other quickly in some runs and slowly in others, because each pace finds different bugs.
        let pace = FaultMix::of(seed).pace_us << (seed % 4);
        loop {
            if self.follow_ups.first().is_some_and(|(at, _)| *at <= due.min(self.next_fault)) {
                let (at, action) = self.follow_ups.remove(0);
                self.keep_clients_connected(at, &action);
                return Some((at.max(self.run.now()), action));
            }
            if self.next_fault > due {
                return None;
            }
            let at = self.next_fault.max(self.run.now());
            let draws = self.next_draws(seed);
            self.next_fault += 2_000 + draws.roll(0, pace);
            let Some(action) = self.choose(at, draws) else { continue };
            if !self.fault_model.timing && self.run.clock_fault(at, &action) {
                // Clocks are correct, so the timer can't fire yet. Crash the node when the timer is due.
                if let Some(due) = self.due_of(&action) {
                    self.follow_up(due, action);
                }
                continue;
            }
            self.maybe_back_soon(at, &action, draws);
            self.keep_clients_connected(at, &action);
            return Some((at, action));
        }
    }

    /// The random numbers for the next fault.
    pub fn next_draws(&mut self, seed: u64) -> FaultDraws {
        self.ordinal += 1;
        FaultDraws { seed, ordinal: self.ordinal }
    }

    /// Plans an action for later.
    pub fn follow_up(&mut self, at: Micros, action: LabeledAction<P>) {
        let place = self.follow_ups.partition_point(|(other, _)| *other <= at);
        self.follow_ups.insert(place, (at, action));
    }

    /// Restarts half of the crashed nodes soon after the crash. A client then also gets a new request while its old one
    /// is still in progress, because a message between servers is late. It misses a reply, so it has to retry.
    pub fn maybe_back_soon(&mut self, at: Micros, action: &LabeledAction<P>, draws: FaultDraws) {
        let Some(node) = crashed_node(action).filter(|_| draws.roll(12, 2) == 0) else { return };
        let back = at + 1_000 + draws.roll(13, 30_000);
        self.follow_up(back, LabeledAction::Restart(node));
        if node.is_client() {
            for request in self.requests(node, draws) {
                self.follow_up(back + draws.roll(30, 10_000), request);
            }
            if self.fault_model.loss {
                (self.delay_next, self.drop_next_to) = (Some(100_000 + draws.roll(31, 100_000)), Some(node));
            }
        }
    }

    /// If the protocol has local reads, heals the clients' links to a server right after it's isolated.
    fn keep_clients_connected(&mut self, at: Micros, action: &LabeledAction<P>) {
        let LabeledAction::Isolate(server) = *action else { return };
        if self.run.world().has_local_reads() && !server.is_client() {
            for client in self.run.world().members().client_ids() {
                self.follow_up(at, LabeledAction::Heal(LinkEnds { a: server, b: client, both: true }));
            }
        }
    }

    fn next_given(&mut self, due: Micros) -> Option<(Micros, LabeledAction<P>)> {
        let ActionSource::Given { actions, next } = &mut self.source else { return None };
        let (at, action) = actions.get(*next).filter(|(at, _)| *at <= due)?;
        *next += 1;
        Some(((*at).max(self.run.now()), action.clone()))
    }

    fn choose(&mut self, at: Micros, draws: FaultDraws) -> Option<LabeledAction<P>> {
        let (world, fault_model, fault_mix) = (self.run.world(), self.fault_model, FaultMix::of(draws.seed));
        // Half of the time, this picks a server that has just sent something. That's usually the leader, which sends
        // the most.
        let any = self.server(draws, 1)?;
        let sender = if draws.roll(14, 2) == 0 { sender(&self.flight_names(), draws) } else { None };
        let server = sender.unwrap_or(any);
        let peer = self.server(draws, 2)?;
        // Crashes and pauses affect either servers or clients.
        let target = if fault_mix.clients { self.client(draws)? } else { server };
        let up = world.status(target) == Status::Up;
        let ends = LinkEnds { a: server, b: peer, both: draws.roll(3, 2) == 0 };
        let flight = || draws.one_of(4, &self.flight_names()).copied();
        match fault_mix.pick(draws.roll(5, 1 << 32)) {
            Fault::Request if self.open_requests() < OPEN_MAX => {
                let mut requests = self.requests(self.client(draws)?, draws).into_iter();
                let first = requests.next();
                requests.for_each(|request| self.follow_up(at, request));
                first
            }
            Fault::Crash if fault_model.crash && up => Some(LabeledAction::Crash { node: target, keep: 0 }),
            Fault::CrashDuring if fault_model.crash => self.crash_during(draws, fault_mix.clients),
            Fault::CrashBetweenWrites if fault_model.crash => {
                self.crash_between_writes = Some(draws);
                None
            }
            Fault::TakeTurns if fault_model.crash || fault_model.loss => {
                self.take_turns(at, server, draws);
                None
            }
            Fault::Restart => {
                let down: Vec<NodeId> = world.members().iter().filter(|id| world.status(*id) == Status::Down).collect();
                draws.one_of(17, &down).map(|node| LabeledAction::Restart(*node))
            }
            Fault::Wipe if fault_model.wipe && up => Some(LabeledAction::Wipe(target)),
            Fault::Isolate if fault_model.loss => Some(LabeledAction::Isolate(target)),
            Fault::Rejoin => Some(LabeledAction::Rejoin(any)),
            Fault::Cut if fault_model.loss && server != peer => Some(LabeledAction::Cut(ends)),
            Fault::Heal if server != peer => Some(LabeledAction::Heal(ends)),
            Fault::Pause if fault_model.timing && up => Some(LabeledAction::Pause(target)),
            Fault::Resume if matches!(world.status(target), Status::Paused { .. }) => {
                Some(LabeledAction::Resume(target))
            }
            Fault::Clock if fault_model.timing => {
                let by_ms = i32::try_from(draws.roll(6, 400)).expect("small") - 100;
                Some(LabeledAction::StepClock { node: target, by_ms })
            }
            Fault::Drop if fault_model.loss => flight().map(LabeledAction::Drop),
            Fault::Duplicate if fault_model.duplication => flight().map(LabeledAction::Duplicate),
            Fault::Delay if fault_model.loss => {
                flight().map(|name| LabeledAction::Delay(name, 1_000 * (1 + draws.roll(7, 300))))
            }
            _ => None,
        }
    }

    fn flight_names(&self) -> Vec<FlightName> {
        self.run.flights().map(|flight| flight.name).collect()
    }

    /// Picks a server. In a cluster without servers, it picks a client, because only clients can fail there.
    fn server(&self, draws: FaultDraws, which: u64) -> Option<NodeId> {
        let members = self.run.world().members();
        let any = |count: u8| 1 + u8::try_from(draws.roll(which, count.into())).expect("a byte");
        match (members.servers, members.clients) {
            (0, 0) => None,
            (0, clients) => Some(NodeId::client(any(clients))),
            (servers, _) => Some(NodeId::server(any(servers))),
        }
    }

    /// Picks a client.
    fn client(&self, draws: FaultDraws) -> Option<NodeId> {
        let clients = self.run.world().members().clients;
        let number = |roll| 1 + u8::try_from(roll).expect("a byte");
        (clients > 0).then(|| NodeId::client(number(draws.roll(9, clients.into()))))
    }

    /// Picks a request, or a few that belong together. If the protocol has local reads, c1 prefers reads in some runs,
    /// because a client that writes soon leaves a server whose data is stale.
    fn requests(&self, client: NodeId, draws: FaultDraws) -> Vec<LabeledAction<P>> {
        let protocol = self.run.protocol();
        let invoke = |request| LabeledAction::Invoke { client, request };
        if self.run.world().has_local_reads() && client.number() == 1 && draws.biased_coin(32) {
            let is_read = |request: &P::Request| match (protocol.meaning)(client, request, None) {
                Some(Meaning::KeyValue(call, _)) => call.verb == KeyValueVerb::Get,
                _ => false,
            };
            let read = self.requests.iter().filter_map(|text| protocol.parse_request(text)).find(is_read);
            return Vec::from_iter(read.map(invoke));
        }
        let texts = draws.one_of(8, &self.requests).into_iter().flat_map(|texts| texts.split("; "));
        texts.filter_map(|text| protocol.parse_request(text)).map(invoke).collect()
    }

    /// Lets a crash keep the node's unforced writes, if losing them would excuse a property. A few seeds lose them anyway.
    pub fn keep_within_assumptions(&self, action: &mut LabeledAction<P>) {
        let (ActionSource::Drawn { seed }, Some(node)) = (&self.source, crashed_node(action)) else { return };
        if let LabeledAction::Crash { keep, .. } | LabeledAction::CrashDuring { keep, .. } = action
            && !self.can_lose_writes(node)
            && (FaultDraws { seed: *seed, ordinal: 0 }).roll(33, BEYOND_ASSUMPTIONS_EVERY) > 0
        {
            *keep = u32::try_from(self.run.world().unforced_writes(node)).unwrap_or(0);
        }
    }

    /// A crash in the middle of one of the next steps, either of a server or of a client.
    ///
    /// Half of the time, it's a step that a client's message triggers, because recovery is about requests that were
    /// begun and not finished. And half of the time, the crash comes right before or after a write, because a restart
    /// begins with what was written.
    fn crash_during(&self, draws: FaultDraws, clients: bool) -> Option<LabeledAction<P>> {
        let members = self.run.world().members();
        let is_target = |node: NodeId| if clients { node.is_client() } else { members.is_peer(node) };
        let steps =
            self.run.upcoming().map(|(_, action, _)| action).filter(|action| actor(action).is_some_and(is_target));
        let mut soon: Vec<LabeledAction<P>> = steps.take(12).collect();
        let at_a_write = draws.roll(26, 2) == 0;
        let writes = |step: &LabeledAction<P>| {
            self.run.preview_effects(self.run.now(), step).map_or(Vec::new(), |all| writes(&all))
        };
        if at_a_write && soon.iter().any(|step| !writes(step).is_empty()) {
            soon.retain(|step| !writes(step).is_empty());
        }
        let from_client = |action: &&LabeledAction<P>| action.flight().is_some_and(|name| name.from.is_client());
        let chosen = soon.iter().find(from_client).filter(|_| draws.roll(16, 2) == 0);
        let step = chosen.or_else(|| draws.one_of(10, &soon))?;
        let effects = self.run.effects_of(self.run.now(), step)?;
        let anywhere = u32::try_from(draws.roll(11, u64::from(effects) + 1)).ok()?;
        let write = draws.one_of(27, &writes(step)).copied().filter(|_| at_a_write);
        let after = write.map_or(anywhere, |nth| if draws.roll(28, 2) == 0 { nth } else { nth - 1 });
        Some(LabeledAction::CrashDuring { step: Box::new(step.clone()), after, keep: 0 })
    }

    /// When the step that a crash interrupts is due.
    fn due_of(&self, action: &LabeledAction<P>) -> Option<Micros> {
        let LabeledAction::CrashDuring { step, .. } = action else { return None };
        self.run.upcoming().find(|(_, action, _)| action == step.as_ref()).map(|(due, ..)| due)
    }
}

/// Picks a server that has sent one of these messages.
fn sender(flights: &[FlightName], draws: FaultDraws) -> Option<NodeId> {
    flights.iter().map(|name| name.from).filter(|from| !from.is_client()).nth(usize::try_from(draws.roll(15, 8)).ok()?)
}

/// The positions of the writes among these effects, from 1. A crash after that many effects comes right after the
/// write.
pub(super) fn writes<P: Runnable>(effects: &[Effect<P>]) -> Vec<u32> {
    let writes = (1..).zip(effects).filter(|(_, effect)| matches!(effect, Effect::Write { .. }));
    writes.map(|(nth, _)| nth).collect()
}

/// The node that performs this step. `None` if the action isn't a step that happens by itself.
pub(super) fn actor<P: Runnable>(action: &LabeledAction<P>) -> Option<NodeId> {
    match action {
        LabeledAction::Deliver(name) => Some(name.to),
        LabeledAction::Disconnect { to, .. } => Some(*to),
        LabeledAction::Fire { node, .. } => Some(*node),
        _ => None,
    }
}

/// The node that an action crashes without wiping its disk.
fn crashed_node<P: Runnable>(action: &LabeledAction<P>) -> Option<NodeId> {
    match action {
        LabeledAction::Crash { node, .. } => Some(*node),
        LabeledAction::CrashDuring { step, .. } => actor(step),
        _ => None,
    }
}
