//! A world in the middle of a level, and what each move does to it. A move is a few of the kernel's actions.

use core::hash::{Hash, Hasher};

use quorum_kernel::{
    Action, Condition, Effect, Monitor, NodeId, Shared, StableHasher, Status, Step, Timing, Trace, TraceEvent, World,
};

use super::{
    journal::{Journal, Mail},
    terms::{Target, Terms},
};
use crate::{Event, Playable, frame::Verb};

/// How often each timer can expire after *Let go*. A cluster that still hasn't finished counts as stuck.
const TIMER_ROUNDS: usize = 4;

/// How often letters can be answered by more letters, before a timer or the learner gets a turn.
const WAVES_MAX: usize = 24;

#[derive(Clone)]
pub struct Move<P: Playable> {
    pub verb: Verb,
    pub deed: Deed<P>,
    /// The index of the permit that pays for it.
    pub permit: Option<usize>,
    pub is_possible: bool,
}

/// The thing that a verb is applied to.
#[derive(Clone)]
pub enum Deed<P: Playable> {
    /// The waiting letter with this index.
    OnLetter(usize),
    OnNode(NodeId),
    OnLink(NodeId, NodeId),
    Request {
        client: NodeId,
        request: P::Request,
        server: Option<NodeId>,
    },
    LetGo,
}

#[derive(Clone)]
pub struct Position<P: Playable> {
    pub world: World<P>,
    /// The messages in flight, oldest first.
    pub letters: Vec<Mail<P>>,
    /// The index of the miss that has ended the attempt.
    pub miss: Option<usize>,
    /// Whether the learner has let go.
    pub is_released: bool,
    ghosts: Vec<Shared<P::Ghost>>,
    /// How often each permit with a budget was used.
    spent: Vec<u8>,
    /// How many parts of the goal were reached. `None` while the position is set up.
    reached: Option<usize>,
    sent: usize,
}

/// The person or server as which a node is drawn.
pub fn seat_of<P: Playable>(world: &World<P>, node: NodeId) -> NodeId {
    world.members().client_ids().find(|client| P::agent(world.config(), *client) == node).unwrap_or(node)
}

impl<P: Playable> Position<P> {
    pub fn new(config: P::Config, terms: &Terms<P>, journal: &mut Journal<P>) -> Self {
        let mut position = Self {
            world: World::new(config, Timing::Asynchronous),
            letters: Vec::new(),
            miss: None,
            is_released: false,
            ghosts: P::properties().iter().map(|_| Shared::default()).collect(),
            spent: vec![0; terms.permits.len()],
            reached: None,
            sent: 0,
        };
        let mut trace = Trace::default();
        position.world.start(&mut trace);
        journal.events.extend(trace.happened.iter().cloned());
        Mover { position: &mut position, terms, journal: None, trace, traveling: Vec::new() }.absorb();
        position
    }

    /// Ends the setup. From here on, the goal and the misses count.
    pub fn begin(&mut self, terms: &Terms<P>) {
        self.reached = Some(0);
        self.is_released = false;
        self.judge(terms);
    }

    /// The people and the servers on the board.
    pub fn seats(&self) -> impl Iterator<Item = NodeId> {
        self.world.members().iter().filter(|node| seat_of(&self.world, *node) == *node)
    }

    pub fn is_won(&self, terms: &Terms<P>) -> bool {
        !terms.goal.is_empty() && self.reached == Some(terms.goal.len())
    }

    pub fn has_ended(&self, terms: &Terms<P>) -> bool {
        self.is_released || self.miss.is_some() || self.is_won(terms)
    }

    /// What's left of a permit's budget.
    pub fn left(&self, permit: usize, terms: &Terms<P>) -> Option<u8> {
        Some(terms.permits[permit].budget? - self.spent[permit])
    }

    pub fn can_arrive(&self, mail: &Mail<P>) -> bool {
        self.world.node(mail.to).status == Status::Up && !self.world.is_cut(mail.from, mail.to)
    }

    pub fn has_timeout(&self, node: NodeId) -> bool {
        self.world.timers(node).any(|timer| P::timeout(&self.world, node).contains(timer))
    }

    /// How many effects a letter's receiver has up to its first answer. `None` if it's a person, or sends none.
    pub fn effects_until_answer(&self, mail: &Mail<P>) -> Option<usize> {
        let effects =
            self.world.preview_effects(&delivery(mail), None).filter(|_| !seat_of(&self.world, mail.to).is_client())?;
        Some(effects.iter().position(|effect| matches!(effect, Effect::Send { .. }))? + 1)
    }

    /// A digest of the nodes, the links and the goal. A move that leaves it as it is has only handled letters.
    pub fn key_without_letters(&self, terms: &Terms<P>) -> u64 {
        let mut hasher = StableHasher::default();
        for node in self.world.nodes() {
            (node.status, node.state, node.disk).hash(&mut hasher);
            self.world.timers(node.id).for_each(|timer| timer.hash(&mut hasher));
        }
        if terms.allows(Verb::Cut) || terms.allows(Verb::Heal) {
            self.world.members().pairs().into_iter().for_each(|(a, b)| self.world.is_cut(a, b).hash(&mut hasher));
        }
        terms.watched.iter().for_each(|index| self.ghosts[*index].hash(&mut hasher));
        (self.reached, self.is_released).hash(&mut hasher);
        hasher.finish()
    }

    /// A digest of everything that the rest of the level depends on.
    pub fn key(&self, terms: &Terms<P>) -> u64 {
        self.key_from(self.key_without_letters(terms), terms)
    }

    pub fn key_from(&self, without_letters: u64, terms: &Terms<P>) -> u64 {
        let mut hasher = StableHasher::default();
        (without_letters, &self.spent).hash(&mut hasher);
        // The order of the letters only matters to *Let go*.
        if terms.allows(Verb::LetGo) {
            self.letters.iter().for_each(|mail| (mail.from, mail.to, &mail.message).hash(&mut hasher));
        } else {
            self.world.in_flight().for_each(|mail| (mail.from, mail.to, mail.message).hash(&mut hasher));
        }
        hasher.finish()
    }

    pub fn after(&self, one: &Move<P>, terms: &Terms<P>) -> Self {
        let mut next = self.clone();
        next.play(one, terms, None);
        next
    }

    pub fn play(&mut self, one: &Move<P>, terms: &Terms<P>, journal: Option<&mut Journal<P>>) {
        if let Some(permit) = one.permit.filter(|permit| terms.permits[*permit].budget.is_some()) {
            self.spent[permit] += 1;
        }
        Mover { position: self, terms, journal, trace: Trace::default(), traveling: Vec::new() }.make(one);
        self.judge(terms);
    }

    fn judge(&mut self, terms: &Terms<P>) {
        let Some(mut reached) = self.reached else { return };
        let holds = |condition: &Condition<P>| condition.holds(&self.world, &Monitor::with_ghosts(&self.ghosts));
        let is_reached = |target: &Target<P>| {
            target.breaks.is_none_or(|index| !(P::properties()[index].holds)(&self.ghosts[index], &self.world))
                && !(target.is_quiet && self.letters.iter().any(|mail| self.can_arrive(mail)))
                && target.when.as_ref().is_none_or(holds)
        };
        // If a level has *Let go*, it's about how things end.
        let is_early = terms.allows(Verb::LetGo) && !self.is_released;
        let open = &terms.goal[..terms.goal.len().saturating_sub(usize::from(is_early))];
        while open.get(reached).is_some_and(is_reached) {
            reached += 1;
        }
        let miss = terms.misses.iter().position(|(_, when)| holds(when));
        self.miss = miss.filter(|_| reached < terms.goal.len());
        self.reached = Some(reached);
    }
}

fn delivery<P: Playable>(mail: &Mail<P>) -> Step<P> {
    Step::Deliver { from: mail.from, to: mail.to, message: mail.message.clone() }
}

/// Makes one move.
struct Mover<'a, P: Playable> {
    position: &'a mut Position<P>,
    terms: &'a Terms<P>,
    journal: Option<&'a mut Journal<P>>,
    trace: Trace<P>,
    /// The serials of the letters that arrive as a part of this move.
    traveling: Vec<usize>,
}

impl<P: Playable> Mover<'_, P> {
    fn make(&mut self, one: &Move<P>) {
        match (one.verb, &one.deed) {
            (Verb::Drop, Deed::OnLetter(index)) => self.drop(*index),
            (Verb::Interrupt, Deed::OnLetter(index)) => {
                let after = self.position.effects_until_answer(&self.position.letters[*index]).unwrap_or(0);
                let step = self.arrival(*index);
                self.apply(&Action::CrashDuring { step, after, keep: 0 });
            }
            (_, Deed::OnLetter(index)) => self.deliver(*index),
            (Verb::Crash, Deed::OnNode(node)) => self.apply(&Action::Crash { node: *node, keep: 0 }),
            (Verb::Restart, Deed::OnNode(node)) => self.apply(&Action::Step(Step::Restart(*node))),
            (Verb::Wipe, Deed::OnNode(node)) => {
                self.apply(&Action::Wipe(*node));
                self.apply(&Action::Step(Step::Restart(*node)));
            }
            (Verb::Freeze, Deed::OnNode(node)) => self.apply(&Action::Pause(*node)),
            (Verb::Thaw, Deed::OnNode(node)) => self.apply(&Action::Resume(*node)),
            (_, Deed::OnNode(node)) => self.time_out(*node),
            (verb, Deed::OnLink(a, b)) => {
                for (from, to) in [(*a, *b), (*b, *a)] {
                    self.apply(&if verb == Verb::Cut { Action::Cut { from, to } } else { Action::Heal { from, to } });
                }
            }
            (_, Deed::Request { client, request, server }) => self.request(*client, request, *server),
            (_, Deed::LetGo) => self.let_go(),
        }
        self.finish_exchanges();
    }

    fn apply(&mut self, action: &Action<P>) {
        let before = self.journal.is_some().then(|| self.position.world.clone());
        self.position.world.apply(action, &mut self.trace).expect("the list only has moves that the kernel allows");
        if let (Some(journal), Some(before)) = (&mut self.journal, &before) {
            journal.add(action, &Event { before, after: &self.position.world, happened: &self.trace.happened });
        }
        self.absorb();
    }

    /// Tells the properties about the last action, and picks up the letters that it has sent.
    fn absorb(&mut self) {
        let Self { position, terms, trace, traveling, .. } = self;
        for index in &terms.watched {
            (P::properties()[*index].fold)(&mut position.ghosts[*index], &position.world, &trace.happened);
        }
        let mut cause = None;
        for event in &trace.happened {
            match event {
                TraceEvent::Delivered { message, .. } => cause = Some(message),
                TraceEvent::Sent { from, to, message } => {
                    let is_private = seat_of(&position.world, *from) == seat_of(&position.world, *to);
                    if is_private || P::travels_alone(message, cause) && !terms.waits.contains(&P::letter(message)) {
                        traveling.push(position.sent);
                    }
                    position.letters.push(Mail {
                        from: *from,
                        to: *to,
                        message: message.clone(),
                        serial: position.sent,
                    });
                    position.sent += 1;
                }
                _ => {}
            }
        }
    }

    fn arrival(&mut self, index: usize) -> Step<P> {
        let mail = self.position.letters.remove(index);
        let step = delivery(&mail);
        if let Some(journal) = &mut self.journal {
            journal.beat().arrived.push(mail);
        }
        step
    }

    fn deliver(&mut self, index: usize) {
        let step = self.arrival(index);
        self.apply(&Action::Step(step));
    }

    fn drop(&mut self, index: usize) {
        let Mail { from, to, message, .. } = self.position.letters.remove(index);
        self.apply(&Action::Drop { from, to, message });
    }

    fn index_of(&self, serial: usize) -> Option<usize> {
        self.position.letters.iter().position(|mail| mail.serial == serial)
    }

    /// Delivers the letters that travel alone. One whose receiver is down is lost, and one that's blocked waits.
    fn finish_exchanges(&mut self) {
        for _ in 0..WAVES_MAX {
            for serial in core::mem::take(&mut self.traveling) {
                let Some(index) = self.index_of(serial) else { continue };
                let mail = &self.position.letters[index];
                if self.position.can_arrive(mail) {
                    self.deliver(index);
                } else if self.position.world.node(mail.to).status == Status::Down {
                    self.drop(index);
                }
            }
        }
    }

    fn time_out(&mut self, node: NodeId) {
        for timer in P::timeout(&self.position.world, node) {
            if self.position.world.timers(node).any(|set| set == timer) {
                self.apply(&Action::Step(Step::Fire { node, timer: timer.clone() }));
            }
        }
    }

    /// A client tries the servers in turn, so its request is lost until it's addressed to the right one.
    fn request(&mut self, client: NodeId, request: &P::Request, server: Option<NodeId>) {
        self.apply(&Action::Step(Step::Invoke { client, request: request.clone() }));
        for _ in 0..self.position.world.members().servers {
            let newest = self.position.letters.iter().rposition(|mail| mail.from == client);
            let Some(index) = newest.filter(|index| Some(self.position.letters[*index].to) != server) else { return };
            self.drop(index);
            self.time_out(client);
        }
    }

    /// Lets everything arrive, and then lets timers expire one at a time, until nothing changes.
    fn let_go(&mut self) {
        self.deliver_everything();
        for _ in 0..TIMER_ROUNDS {
            let before = self.position.key_without_letters(self.terms);
            for node in self.position.world.members().iter() {
                if self.position.world.node(node).status == Status::Up && P::is_impatient(&self.position.world, node) {
                    self.time_out(node);
                    self.finish_exchanges();
                    self.deliver_everything();
                }
            }
            if self.position.key_without_letters(self.terms) == before {
                break;
            }
        }
        self.position.is_released = true;
    }

    fn deliver_everything(&mut self) {
        for _ in 0..WAVES_MAX {
            let Position { world, letters, .. } = &*self.position;
            let wave: Vec<_> = letters.iter().filter(|it| self.position.can_arrive(it)).map(|it| it.serial).collect();
            if let Some(journal) = &mut self.journal {
                journal.pause(world, letters);
            }
            if wave.is_empty() {
                return;
            }
            for serial in wave {
                self.traveling.push(serial);
                self.finish_exchanges();
            }
        }
    }
}
