//! What a move does to a position. A move is a few of the kernel's actions.

use quorum_kernel::{Action, ClockSlip, NodeId, Status, Step, Timing, Trace, TraceEvent, World};

use super::{
    journal::{Journal, Mail},
    moves,
    position::{Deed, Move, Position, seat_of},
    terms::Terms,
};
use crate::{Event, Playable, frame::Verb};

/// How often each timer can expire after *Let go*. A cluster that still hasn't finished counts as stuck.
const TIMER_ROUNDS: usize = 4;

/// The same for a board with a clock, in ticks.
const TICKS_MAX: usize = 8;

/// How far one move sets a clock back or ahead. The verbs' buttons say so.
const JUMP_TICKS: usize = 5;

/// How often waiting letters can be answered by more of them, before a timer gets a turn.
const WAVES_MAX: usize = 24;

/// How many things can happen by themselves, before the learner gets a turn.
const SEQUELS_MAX: usize = 400;

impl<P: Playable> Position<P> {
    /// Starts the nodes of a new world.
    pub fn start(world: World<P>, terms: &Terms<P>, journal: &mut Journal<P>) -> Self {
        let mut position = Self::new(world, terms);
        Mover::new(&mut position, terms, Some(journal)).start();
        position
    }

    pub fn after(&self, one: &Move<P>, terms: &Terms<P>) -> Self {
        let mut next = self.clone();
        next.play(one, terms, None);
        next
    }

    pub fn play(&mut self, one: &Move<P>, terms: &Terms<P>, mut journal: Option<&mut Journal<P>>) {
        if let Some(same) = self.in_twin(one, terms)
            && let Some(twin) = &mut self.twin
        {
            twin.play(&same, terms, journal.as_mut().and_then(|journal| journal.twin.as_deref_mut()));
        }
        if let Some(permit) = one.permit.filter(|permit| terms.permits[*permit].budget.is_some()) {
            self.spent[permit] += 1;
        }
        self.is_released = false;
        Mover::new(self, terms, journal).make(one);
        self.judge(terms);
    }

    /// The same move in the other world, if it's possible there.
    fn in_twin(&self, one: &Move<P>, terms: &Terms<P>) -> Option<Move<P>> {
        let twin = self.twin.as_ref()?;
        let is_same_letter = |own: &usize, other: &usize| {
            let (own, other) = (&self.letters[*own], &twin.letters[*other]);
            (own.from, own.to, &own.message) == (other.from, other.to, &other.message)
        };
        let is_same = |other: &Move<P>| match (&one.deed, &other.deed) {
            (Deed::OnLetter(own), Deed::OnLetter(other)) => is_same_letter(own, other),
            (Deed::DuringLetter(own, a), Deed::DuringLetter(other, b)) => a == b && is_same_letter(own, other),
            (own, other) => own == other,
        };
        moves::free(twin, &terms.permits[one.permit?]).into_iter().find(|other| other.is_possible && is_same(other))
    }
}

/// Makes one move.
struct Mover<'a, P: Playable> {
    position: &'a mut Position<P>,
    terms: &'a Terms<P>,
    journal: Option<&'a mut Journal<P>>,
    trace: Trace<P>,
}

impl<'a, P: Playable> Mover<'a, P> {
    fn new(position: &'a mut Position<P>, terms: &'a Terms<P>, journal: Option<&'a mut Journal<P>>) -> Self {
        Self { position, terms, journal, trace: Trace::default() }
    }

    fn start(&mut self) {
        self.position.world.start(&mut self.trace);
        if let Some(journal) = &mut self.journal {
            journal.events.extend(self.trace.happened.iter().cloned());
        }
        self.absorb();
        self.finish_exchanges();
    }

    fn make(&mut self, one: &Move<P>) {
        match (one.verb, &one.deed) {
            (Verb::Drop, Deed::OnLetter(index)) => self.drop(*index),
            (_, Deed::OnLetter(index)) => self.deliver(*index),
            (_, Deed::DuringLetter(index, after)) => {
                let step = self.arrival(*index);
                self.apply(&Action::CrashDuring { step, after: *after, keep: 0 });
            }
            (Verb::Crash, Deed::OnNode(node)) => self.apply(&Action::Crash { node: *node, keep: 0 }),
            (Verb::Restart, Deed::OnNode(node)) => self.apply(&Action::Step(Step::Restart(*node))),
            (Verb::Wipe, Deed::OnNode(node)) => {
                self.apply(&Action::Wipe(*node));
                self.apply(&Action::Step(Step::Restart(*node)));
            }
            (Verb::Freeze, Deed::OnNode(node)) => self.apply(&Action::Pause(*node)),
            (Verb::Thaw, Deed::OnNode(node)) => self.apply(&Action::Resume(*node)),
            (Verb::SetBack, Deed::OnNode(node)) => {
                (0..JUMP_TICKS).for_each(|_| self.apply(&Action::Slip(*node, ClockSlip::Lose)));
            }
            (Verb::SetAhead, Deed::OnNode(node)) => {
                for _ in 0..JUMP_TICKS {
                    // A clock can't pass a timer that's due, so that has to expire first.
                    let gain = Action::Slip(*node, ClockSlip::Gain);
                    if self.position.world.refusal(&gain).is_none() {
                        self.apply(&gain);
                    }
                    self.finish_exchanges();
                }
            }
            (_, Deed::OnNode(node)) => self.time_out(*node),
            (verb, Deed::OnLink(a, b)) => {
                for (from, to) in [(*a, *b), (*b, *a)] {
                    self.apply(&if verb == Verb::Cut { Action::Cut { from, to } } else { Action::Heal { from, to } });
                }
            }
            (_, Deed::Request { client, request, server }) => self.request(*client, request, *server),
            (Verb::Wait, Deed::OnNetwork) => self.tick(),
            (_, Deed::OnNetwork) => self.let_go(),
        }
        self.finish_exchanges();
    }

    fn apply(&mut self, action: &Action<P>) {
        let before = self.journal.is_some().then(|| self.position.world.clone());
        // `expect` would add the code that prints a refusal to each game's download.
        let applied = self.position.world.apply(action, &mut self.trace);
        assert!(applied.is_ok(), "the list only has moves that the kernel allows");
        self.position.actions += 1;
        if let (Some(journal), Some(before)) = (&mut self.journal, &before) {
            journal.add(action, &Event { before, after: &self.position.world, happened: &self.trace.happened });
        }
        self.absorb();
    }

    /// Tells the properties about the last action, and picks up the letters that it has sent.
    fn absorb(&mut self) {
        let Self { position, terms, trace, journal } = self;
        for index in &terms.watched {
            (P::properties()[*index].fold)(&mut position.ghosts[*index], &position.world, &trace.happened);
        }
        let mut cause = None;
        for event in &trace.happened {
            match event {
                TraceEvent::Delivered { message, .. } => cause = Some(message),
                TraceEvent::Sent { from, to, message } => {
                    let is_private = seat_of(&position.world, *from) == seat_of(&position.world, *to);
                    let is_blocked =
                        || position.world.is_cut(*from, *to) || position.world.node(*to).status == Status::Down;
                    let travels_alone = is_private
                        || P::HIDES_BLOCKED_LETTERS && is_blocked()
                        || P::travels_alone(message, cause) && !terms.waits.contains(&P::letter(message));
                    let (from, to, message, serial) = (*from, *to, message.clone(), position.sent);
                    position.letters.push(Mail { from, to, message, serial, travels_alone });
                    position.sent += 1;
                    journal.iter_mut().for_each(|journal| journal.waits.push(!travels_alone));
                }
                _ => {}
            }
        }
        for event in &trace.happened {
            // A connection that closes takes its letters with it. One that the learner has dropped is gone already.
            if let TraceEvent::Lost { from, to, message, .. } = event {
                let is_same = |mail: &Mail<P>| (mail.from, mail.to, &mail.message) == (*from, *to, message);
                let left =
                    position.world.in_flight().filter(|it| (it.from, it.to, it.message) == (*from, *to, message));
                if position.letters.iter().filter(|mail| is_same(mail)).count() > left.count()
                    && let Some(index) = position.letters.iter().rposition(is_same)
                {
                    let serial = position.letters.remove(index).serial;
                    journal.iter_mut().for_each(|it| it.ends.push((serial, it.actions.len().saturating_sub(1))));
                }
            }
        }
    }

    /// Takes the letter that the next action is about.
    fn take(&mut self, index: usize) -> Mail<P> {
        let mail = self.position.letters.remove(index);
        self.journal.iter_mut().for_each(|journal| journal.ends.push((mail.serial, journal.actions.len())));
        mail
    }

    fn arrival(&mut self, index: usize) -> Step<P> {
        self.journal.iter_mut().for_each(|journal| journal.beat().has_arrival = true);
        self.take(index).delivery()
    }

    fn deliver(&mut self, index: usize) {
        let step = self.arrival(index);
        self.apply(&Action::Step(step));
    }

    fn drop(&mut self, index: usize) {
        // Of equal letters on a connection, the kernel loses the first.
        let (letters, own) = (&self.position.letters, &self.position.letters[index]);
        let is_equal = |mail: &Mail<P>| (mail.from, mail.to, &mail.message) == (own.from, own.to, &own.message);
        let first = letters.iter().position(is_equal).filter(|_| self.position.is_queued(own));
        let Mail { from, to, message, .. } = self.take(first.unwrap_or(index));
        self.apply(&Action::Drop { from, to, message });
    }

    /// Lets everything happen that needs no move. A letter that travels alone arrives as soon as it can, and is lost if
    /// its receiver is down.
    fn finish_exchanges(&mut self) {
        for _ in 0..SEQUELS_MAX {
            // This comes first, because letters on the next connection can't overtake the end of the last one.
            if let Some(action) = self.closed_connection() {
                self.apply(&action);
                continue;
            }
            let position = &*self.position;
            let is_lost = |mail: &Mail<P>| position.world.node(mail.to).status == Status::Down;
            let is_next = |mail: &Mail<P>| mail.travels_alone && (is_lost(mail) || position.can_arrive(mail));
            match position.letters.iter().position(is_next) {
                Some(index) if is_lost(&position.letters[index]) => self.drop(index),
                Some(index) => self.deliver(index),
                None => match self.due_timer() {
                    Some(action) => self.apply(&action),
                    None => return,
                },
            }
        }
    }

    fn closed_connection(&self) -> Option<Action<P>> {
        let mut steps =
            self.terms.connections.iter().map(|(from, to)| Action::Step(Step::Disconnect { from: *from, to: *to }));
        steps.find(|action| self.position.world.refusal(action).is_none())
    }

    fn due_timer(&self) -> Option<Action<P>> {
        let world = &self.position.world;
        let mut running = world.nodes().filter(|node| node.status == Status::Up);
        running.find_map(|node| Some(Action::Step(Step::Fire { node: node.id, timer: P::due_timer(world, node.id)? })))
    }

    fn time_out(&mut self, node: NodeId) {
        for timer in P::timeout(&self.position.world, node) {
            if self.position.can_fire(node, timer) {
                self.apply(&Action::Step(Step::Fire { node, timer: timer.clone() }));
            }
        }
    }

    /// Lets the impatient nodes' timers expire. `then` runs after each of them.
    fn time_out_all(&mut self, then: fn(&mut Self)) {
        for node in self.position.world.members().iter() {
            if self.position.world.node(node).status == Status::Up && P::is_impatient(&self.position.world, node) {
                self.time_out(node);
                self.finish_exchanges();
                then(self);
            }
        }
    }

    /// Lets one tick pass. A running node doesn't wait for that with a step that's due.
    fn tick(&mut self) {
        self.time_out_all(|_| {});
        if self.position.world.refusal(&Action::Tick).is_none() {
            self.apply(&Action::Tick);
        }
    }

    /// A client that tries the servers in turn loses its request until it's addressed to the right one.
    fn request(&mut self, client: NodeId, request: &P::Request, server: Option<NodeId>) {
        let first = self.position.sent;
        self.apply(&Action::Step(Step::Invoke { client, request: request.clone() }));
        if server == Some(client) {
            return;
        }
        for _ in 0..self.position.world.members().servers {
            let newest = self.position.letters.iter().rposition(|mail| mail.from == client && mail.serial >= first);
            let Some(index) = newest.filter(|index| Some(self.position.letters[*index].to) != server) else { return };
            self.drop(index);
            self.time_out(client);
        }
    }

    /// Lets everything arrive, and then lets timers expire one at a time, until nothing changes.
    fn let_go(&mut self) {
        self.deliver_everything();
        let has_clock = self.position.world.timing() != Timing::Asynchronous;
        for _ in 0..if has_clock { TICKS_MAX } else { TIMER_ROUNDS } {
            let before = self.position.key_without_letters(self.terms);
            self.time_out_all(Self::deliver_everything);
            if has_clock {
                self.tick();
                self.finish_exchanges();
                self.deliver_everything();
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
                let found = self.position.letters.iter_mut().filter(|mail| mail.serial == serial);
                found.for_each(|mail| mail.travels_alone = true);
                self.finish_exchanges();
            }
        }
    }
}
