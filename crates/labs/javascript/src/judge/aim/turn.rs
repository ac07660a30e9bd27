//! A turn: one server tries to answer one request, with the help of some others. All other servers wait.
//!
//! In Raft, that's a term of office, and in Paxos, it's a ballot. A turn knows neither. It only sees sends, writes and
//! replies.

use quorum_kernel::{Contract, Effect, NodeId, Step, TraceEvent};

use super::{
    cluster::{Action, Cluster, Flight, Outcome, TIMERS_MAX},
    dice::Dice,
};
use crate::{JavaScript, Request, client::Stage, message::Purpose};

/// How often the server tries. It may first have to learn that it's no longer the leader, and then of a newer term.
const ATTEMPTS: usize = 4;
/// The most deliveries in a row. Some designs never fall silent.
const DELIVERIES_MAX: usize = 60;

/// The most old messages in a row.
const LATE_MAX: usize = 5;

#[derive(Clone)]
pub struct Turn {
    /// The servers that hear each other. It's the first one's turn. Messages to all others are held back.
    pub group: Vec<NodeId>,
    /// Whether the request only reads, if the contract has such requests.
    pub reads: bool,
    pub end: End,
    pub faults: Faults,
}

/// Where a turn is cut off. The turn is first played to its end, and then the cut is chosen among the steps that led
/// there.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum End {
    /// The client has its reply.
    Answered,
    /// The server has sent its first messages, and they haven't arrived.
    Asked,
    /// A helper has just crashed between two writes.
    Torn,
    /// An earlier turn has gone on with its old messages, and the new one hasn't begun.
    Resumed,
    /// A server has just sent a reply, and nothing else of that step has arrived.
    Replied,
    /// The server is ready for the request, but doesn't get it.
    Ready,
    /// The server has taken the request, but no other server has heard of it.
    Taken,
    /// The server has just heard from another one, perhaps from the last that it needs for a majority.
    Heard,
    /// Another server has just answered, and that answer is held back.
    Unheard,
    /// Any server has just taken a step.
    Anywhere,
}

/// The chance of each fault at the moments that it aims at, in percent.
#[derive(Clone, Copy, Default)]
pub struct Faults {
    /// A server crashes just before a write, after it has sent or written something else. It restarts at once.
    pub tear: u8,
    /// A server crashes just after it has sent something. It restarts at once.
    pub forget: u8,
    /// A server crashes and restarts before the turn.
    pub restart: u8,
    /// The turn begins with messages that were held back, so that an earlier one goes on.
    pub resume: u8,
    /// A server that has just taken a step gets messages that were held back.
    pub late: u8,
    /// The server has just heard from its group, and from now on, it only reaches the others.
    pub switch: u8,
    /// A copy of a message is held back.
    pub copy: u8,
    /// The server gets the request before any of its timers expires, so it still believes what it did before the turn.
    pub hurry: u8,
    /// The server takes the request, and then only gets messages that were held back. That ends the turn.
    pub echo: u8,
    /// A message between servers arrives twice in a row.
    pub repeat: u8,
    /// The server has just heard from its group, and from now on, it only reaches half of the cluster, including itself.
    pub narrow: u8,
}

impl Turn {
    /// Plays the turn, and returns how many steps that took, including those after the cut.
    pub fn play(&self, cluster: &mut Cluster, dice: &mut Dice) -> Outcome<usize> {
        let before = cluster.actions.len();
        let client = self.choose_client(cluster, dice);
        let mut play = Play {
            turn: self,
            server: self.group[0],
            group: self.group.clone(),
            victim: dice.pick(&self.group),
            cuts_early: self.end != End::Anywhere && dice.chance(40),
            cluster,
            dice,
            crashes: 0,
            cut: None,
            cuts: 0,
        };
        play.until_answered(client)?;
        let steps = play.cluster.actions.len() - before;
        if let Some(cut) = play.cut {
            *cluster = cut;
        }
        // Mostly, a reply that's on its way arrives. Only then is the server bound by it.
        if dice.chance(75) { cluster.deliver_replies() } else { cluster.hold_all() }?;
        Ok(steps)
    }

    /// Mostly, an idle client gets a new request. Otherwise, c1 is the busiest, so that one client has a long past.
    fn choose_client(&self, cluster: &Cluster, dice: &mut Dice) -> NodeId {
        let clients = || cluster.world.members().client_ids();
        let any = NodeId::client(dice.pick(&[1, 1, 1, 1, 2, 3]));
        let mut idle = [any].into_iter().chain(clients()).filter(|id| cluster.client(*id).stage == Stage::Idle);
        // With a lock, nothing happens unless the holder continues.
        let is_lock = cluster.world.config().contract == Contract::Lock;
        idle.next().filter(|_| self.reads || (!is_lock && dice.chance(80))).unwrap_or(any)
    }
}

struct Play<'a> {
    turn: &'a Turn,
    server: NodeId,
    group: Vec<NodeId>,
    /// The server that can crash during a step or right after it. Each crash halves the chance of another.
    victim: NodeId,
    cluster: &'a mut Cluster,
    dice: &'a mut Dice,
    crashes: u8,
    /// The cluster at the cut that has been chosen so far, and how many there were to choose from.
    cut: Option<Cluster>,
    cuts: usize,
    /// Whether the first of them is chosen. The first answers decide who leads, so they matter most.
    cuts_early: bool,
}

impl Play<'_> {
    fn until_answered(&mut self, client: NodeId) -> Outcome {
        for server in &self.turn.group {
            if self.dice.chance(self.turn.faults.restart) {
                self.cluster.crash_and_restart(*server)?;
            }
        }
        if self.dice.chance(self.turn.faults.resume) {
            // If no answer is waiting for the server, its requests haven't arrived yet.
            let has_answer = self.cluster.held.iter().any(|flight| flight.to == self.server && flight.is_answer());
            let receivers = if has_answer { 0..self.dice.pick(&[1, 1, self.group.len()]) } else { 1..self.group.len() };
            let receivers = if self.group.len() == 1 { 0..1 } else { receivers };
            self.turn.group[receivers].iter().try_for_each(|server| self.deliver_late(*server, 100))?;
            self.deliver_all()?;
        }
        if self.turn.end == End::Resumed {
            return Ok(());
        }
        let asks_first = self.dice.chance(30) || self.dice.chance(self.turn.faults.hurry);
        let mut waiting = None;
        for attempt in usize::from(!asks_first)..=ATTEMPTS {
            if attempt == ATTEMPTS - 1 {
                // Some designs don't help a new leader until their own timers say that the old one is gone.
                self.group.clone()[1..].iter().try_for_each(|helper| self.wake(*helper))?;
                self.cluster.hold_all()?;
            }
            if self.cuts_early {
                self.cuts = 0;
            }
            if attempt > 0 {
                self.wake(self.server)?;
                self.deliver_all()?;
            }
            let progress = |cluster: &Cluster| (cluster.client(client).stage, cluster.client(client).answers);
            if waiting.is_none_or(|waiting| waiting == progress(self.cluster)) {
                self.offer_last(End::Ready);
                let request = self.ask(client)?;
                waiting = Some(progress(self.cluster));
                request.into_iter().try_for_each(|request| self.step(request))?;
                self.offer_last(End::Taken);
                if self.dice.chance(self.turn.faults.echo) {
                    return self.echo();
                }
                self.deliver_all()?;
            }
            if waiting != Some(progress(self.cluster)) {
                break;
            }
        }
        Ok(())
    }

    /// Gives the server the messages that were sent before its request arrived.
    fn echo(&mut self) -> Outcome {
        // Some designs collect requests until a timer expires.
        if self.cluster.fresh.is_empty() || self.dice.chance(20) {
            self.wake(self.server)?;
        }
        let (only_answers, share) = (self.dice.chance(40), self.dice.pick(&[50, 100, 100]));
        let is_late = |flight: &mut Flight| {
            flight.to == self.server
                && !flight.from.is_client()
                && (flight.is_answer() || !only_answers)
                && self.dice.chance(share)
        };
        let late: Vec<_> = self.cluster.held.extract_if(.., is_late).collect();
        for flight in late {
            if self.dice.chance(30) {
                self.cluster.deliver_copy(&flight)?;
            }
            self.step_or_crash(flight.delivery())?;
        }
        // Others only reply when a timer expires.
        if self.dice.chance(30) {
            self.wake(self.server)?;
        }
        self.cluster.deliver_replies()
    }

    /// Lets a server's timers expire until it sends something.
    fn wake(&mut self, server: NodeId) -> Outcome {
        let before = self.cluster.fresh.len();
        for _ in 0..TIMERS_MAX {
            let Some(timer) = self.cluster.next_timer(server) else { break };
            self.step(timer)?;
            if self.cluster.fresh.len() > before {
                break;
            }
        }
        Ok(())
    }

    /// Lets a client send its next request, or repeat its current one, until it tries this turn's server.
    fn ask(&mut self, client: NodeId) -> Outcome<Option<Step<JavaScript>>> {
        self.cluster.hold_all()?;
        for _ in 0..=self.cluster.world.members().servers {
            let step = self.cluster.next_timer(client);
            let step = step.unwrap_or_else(|| Step::Invoke { client, request: self.request() });
            self.cluster.act(Action::Step(step))?;
            let (right, wrong): (Vec<_>, _) = self.cluster.fresh.drain(..).partition(|it| it.to == self.server);
            wrong.into_iter().try_for_each(|flight| self.cluster.lose(flight))?;
            if let Some(flight) = right.into_iter().next() {
                return self.perhaps_copied(flight).map(Some);
            }
        }
        Ok(None)
    }

    fn request(&self) -> Request {
        let contract = self.cluster.world.config().contract;
        if self.turn.reads {
            Request::reading(contract, self.cluster.values)
        } else {
            Request::writing(contract, self.cluster.values)
        }
    }

    /// Delivers the messages within the group, in the order in which they're sent, and holds back the others.
    fn deliver_all(&mut self) -> Outcome {
        for _ in 0..DELIVERIES_MAX {
            let Some(flight) = self.cluster.fresh.pop_front() else { break };
            if flight.to.is_client() {
                self.cluster.act(Action::Step(flight.delivery()))?;
            } else if self.group.contains(&flight.to) {
                if !flight.from.is_client() && self.dice.chance(self.turn.faults.repeat) {
                    self.cluster.deliver_copy(&flight)?;
                }
                let delivery = self.perhaps_copied(flight)?;
                self.step(delivery)?;
            } else {
                self.cluster.hold(flight)?;
            }
        }
        Ok(())
    }

    /// Lets a server take a step, and then perhaps gives it old messages.
    fn step(&mut self, step: Step<JavaScript>) -> Outcome {
        let (server, crashes) = (step.node(), self.crashes);
        let begins = !matches!(step, Step::Deliver { from, .. } if !from.is_client());
        self.step_or_crash(step)?;
        // They're most dangerous to a server that has just lost something, or has just begun to wait for answers.
        let percent = match () {
            () if self.crashes > crashes => 50,
            () if (begins || server == self.server) && !self.cluster.fresh.is_empty() => self.turn.faults.late,
            () => self.turn.faults.late / 5,
        };
        self.deliver_late(server, percent)
    }

    fn deliver_late(&mut self, server: NodeId, percent: u8) -> Outcome {
        if !self.dice.chance(percent) {
            return Ok(());
        }
        // Other messages would often tell the server that it's behind, before the answers could mislead it.
        let only_answers = server == self.server && self.dice.chance(70);
        let only_group = self.dice.chance(80);
        let share = self.dice.pick(&[40, 100, 100]);
        let is_late = |flight: &mut Flight| {
            let is_near = flight.from.is_client() || self.group.contains(&flight.from);
            flight.to == server
                && (flight.is_answer() || !only_answers)
                && (is_near || !only_group)
                && self.dice.chance(share)
        };
        let mut late: Vec<_> = self.cluster.held.extract_if(.., is_late).take(LATE_MAX).collect();
        if self.dice.chance(30) {
            late = self.dice.shuffled(late.into_iter());
        }
        for flight in late {
            let delivery = self.perhaps_copied(flight)?;
            self.step_or_crash(delivery)?;
        }
        Ok(())
    }

    fn perhaps_copied(&mut self, flight: Flight) -> Outcome<Step<JavaScript>> {
        if self.dice.chance(self.turn.faults.copy) {
            self.cluster.hold_copy(&flight)?;
        }
        Ok(flight.delivery())
    }

    fn step_or_crash(&mut self, step: Step<JavaScript>) -> Outcome {
        let server = step.node();
        let is_from_peer = matches!(step, Step::Deliver { from, .. } if !from.is_client());
        let tear = self.tear(&step);
        self.cluster.act(match tear {
            Some(after) => Action::CrashDuring { step, after, keep: 0 },
            None => Action::Step(step),
        })?;
        let happened = &self.cluster.trace.happened;
        let sends = happened.iter().any(|event| matches!(event, TraceEvent::Sent { .. }));
        let replies = happened.iter().any(|event| matches!(event, TraceEvent::Sent { to, .. } if to.is_client()));
        let writes = happened.iter().any(|event| matches!(event, TraceEvent::Wrote { .. }));
        if tear.is_some()
            || (sends && server == self.victim && self.dice.chance(self.turn.faults.forget >> self.crashes))
        {
            self.crashes = (self.crashes + 1).min(7);
            self.cluster.crash_and_restart(server)?;
        }
        if is_from_peer
            && server == self.server
            && self.group == self.turn.group
            && self.dice.chance(self.turn.faults.switch)
        {
            self.switch();
        }
        if is_from_peer && server == self.server && self.dice.chance(self.turn.faults.narrow) {
            self.group.truncate(usize::from(self.cluster.world.members().servers / 2));
        }
        let is_candidate = match self.turn.end {
            End::Heard => is_from_peer && server == self.server,
            End::Unheard => sends && server != self.server,
            End::Anywhere => sends || writes,
            End::Asked => sends && self.cut.is_none(),
            End::Torn => tear.is_some() && self.cut.is_none(),
            End::Replied => replies && self.cut.is_none(),
            End::Answered | End::Resumed | End::Ready | End::Taken => false,
        };
        self.cuts += usize::from(is_candidate);
        // Reservoir sampling: in the end, each candidate has had the same chance.
        if is_candidate && (self.cuts == 1 || !self.cuts_early && self.dice.below(self.cuts) == 0) {
            self.cut = Some(self.cluster.clone());
        }
        Ok(())
    }

    fn switch(&mut self) {
        let outsiders = self.cluster.world.members().server_ids().filter(|id| !self.turn.group.contains(id));
        for (helper, outsider) in self.group[1..].iter_mut().zip(outsiders) {
            if self.victim == *helper {
                self.victim = outsider;
            }
            *helper = outsider;
        }
    }

    /// After how many of a step's effects the server crashes, if it does.
    fn tear(&mut self, step: &Step<JavaScript>) -> Option<usize> {
        let is_spared = self.turn.end == End::Torn && step.node() == self.server;
        let percent = if is_spared { 0 } else { self.turn.faults.tear };
        let effects = (percent > 0).then(|| self.cluster.world.preview_effects(step, None))??;
        let writes_after = |is_earlier: &dyn Fn(&Effect<JavaScript>) -> bool| -> Vec<usize> {
            let first = effects.iter().position(is_earlier).unwrap_or(effects.len());
            (first + 1..effects.len()).filter(|at| matches!(effects[*at], Effect::Write { .. })).collect()
        };
        let is_answer = |effect: &Effect<JavaScript>| matches!(effect, Effect::Send { message, .. } if matches!(message.purpose, Purpose::Response(_) | Purpose::Reply(_)));
        // Correct code often has the last two kinds of moment, so crashing at all of them would keep it from getting far.
        let rarely = if step.node() == self.victim { percent >> self.crashes } else { 0 };
        let moments = [
            (writes_after(&is_answer), if step.node() == self.server { rarely } else { percent }),
            (writes_after(&|effect| matches!(effect, Effect::Send { .. })), rarely),
            (
                writes_after(&|effect| matches!(effect, Effect::Write { .. })),
                if self.turn.end == End::Torn { percent } else { rarely / 3 },
            ),
        ];
        let (moments, percent) = moments.into_iter().find(|(moments, _)| !moments.is_empty())?;
        self.dice.chance(percent).then(|| self.dice.pick(&moments))
    }

    /// The last attempt is the one that succeeds, so it replaces the others.
    fn offer_last(&mut self, end: End) {
        if self.turn.end == end {
            self.cut = Some(self.cluster.clone());
        }
    }
}
