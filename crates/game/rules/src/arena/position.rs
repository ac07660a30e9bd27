//! A world in the middle of a level, and how far it is from the goal.

use core::hash::{Hash, Hasher};

use quorum_kernel::{
    Action, Channel, Condition, Effect, Monitor, NodeId, Shared, StableHasher, Status, Step, Text, Timing, World,
};

use super::{
    journal::Mail,
    terms::{Target, Terms},
};
use crate::{Playable, frame::Verb};

#[derive(Clone)]
pub struct Move<P: Playable> {
    pub verb: Verb,
    pub deed: Deed<P>,
    /// The index of the permit that pays for it.
    pub permit: Option<usize>,
    pub is_possible: bool,
}

/// The thing that a verb is applied to.
#[derive(Clone, PartialEq)]
pub enum Deed<P: Playable> {
    /// The waiting letter with this index.
    OnLetter(usize),
    /// The waiting letter with this index, whose receiver crashes after this many effects.
    DuringLetter(usize, usize),
    OnNode(NodeId),
    OnLink(NodeId, NodeId),
    Request {
        client: NodeId,
        request: P::Request,
        server: Option<NodeId>,
    },
    OnNetwork,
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
    /// The other world, in which the same moves are made.
    pub twin: Option<Box<Self>>,
    pub ghosts: Vec<Shared<P::Ghost>>,
    /// How many messages were sent.
    pub sent: usize,
    /// How many of the kernel's actions have led here.
    pub actions: usize,
    /// How often each permit with a budget was used.
    pub spent: Vec<u8>,
    /// How many parts of the goal were reached. `None` while the position is set up.
    reached: Option<usize>,
}

/// The person or server as which a node is drawn.
pub fn seat_of<P: Playable>(world: &World<P>, node: NodeId) -> NodeId {
    world.members().client_ids().find(|client| P::agent(world.config(), *client) == node).unwrap_or(node)
}

impl<P: Playable> Position<P> {
    /// A world whose nodes haven't started.
    pub fn new(world: World<P>, terms: &Terms<P>) -> Self {
        Self {
            world,
            twin: None,
            letters: Vec::new(),
            miss: None,
            is_released: false,
            ghosts: P::properties().iter().map(|_| Shared::default()).collect(),
            spent: vec![0; terms.permits.len()],
            reached: None,
            sent: 0,
            actions: 0,
        }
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
        !terms.goal.is_empty()
            && self.reached == Some(terms.goal.len())
            && self.twin.as_ref().is_none_or(|twin| twin.is_won(terms))
    }

    pub fn has_ended(&self, terms: &Terms<P>) -> bool {
        // Without a goal, there's no end to wait for.
        self.is_released && !terms.goal.is_empty() || self.miss.is_some() || self.is_won(terms)
    }

    /// What's left of a permit's budget.
    pub fn left(&self, permit: usize, terms: &Terms<P>) -> Option<u8> {
        Some(terms.permits[permit].budget? - self.spent[permit])
    }

    /// Whether a letter travels on a connection, where it can't overtake another one.
    pub fn is_queued(&self, mail: &Mail<P>) -> bool {
        self.world.channel(mail.from, mail.to) == Channel::Fifo
    }

    pub fn can_arrive(&self, mail: &Mail<P>) -> bool {
        let is_ahead = |other: &Mail<P>| (other.from, other.to) == (mail.from, mail.to) && other.serial < mail.serial;
        self.world.node(mail.to).status == Status::Up
            && !self.world.is_cut(mail.from, mail.to)
            && !(self.is_queued(mail) && self.letters.iter().any(is_ahead))
    }

    /// Whether a timer is set, and has run long enough if there's a clock.
    pub fn can_fire(&self, node: NodeId, timer: &P::Timer) -> bool {
        self.world.refusal(&Action::Step(Step::Fire { node, timer: timer.clone() })).is_none()
    }

    pub fn has_timeout(&self, node: NodeId) -> bool {
        P::timeout(&self.world, node).iter().any(|timer| self.can_fire(node, timer))
    }

    /// Where a server can crash while it handles a letter: after how many effects, and after which step if the protocol
    /// names its steps. If it names none, the only point is right after the first answer.
    pub fn crash_points(&self, mail: &Mail<P>) -> Vec<(usize, Option<(String, Text)>)> {
        let is_for_server = !seat_of(&self.world, mail.to).is_client() && self.can_arrive(mail);
        let effects = is_for_server.then(|| self.world.preview_effects(&mail.delivery(), None)).flatten();
        let effects = effects.unwrap_or_default();
        let named: Vec<_> = (1..).zip(effects.iter().map(P::step_words)).filter(|(_, step)| step.is_some()).collect();
        if !named.is_empty() {
            return named;
        }
        let answer = effects.iter().position(|effect| matches!(effect, Effect::Send { .. }));
        answer.map(|index| (index + 1, None)).into_iter().collect()
    }

    /// A digest of the nodes, the links and the goal. A move that leaves it as it is has only handled letters.
    pub fn key_without_letters(&self, terms: &Terms<P>) -> u64 {
        let mut hasher = StableHasher::default();
        for node in self.world.nodes() {
            (node.status, node.state, node.disk, node.unforced_writes).hash(&mut hasher);
            for timer in self.world.timers(node.id) {
                timer.hash(&mut hasher);
                if self.world.timing() != Timing::Asynchronous {
                    self.world.ticks_left(node.id, timer).hash(&mut hasher);
                }
            }
        }
        if terms.allows(Verb::Cut) || terms.allows(Verb::Heal) {
            self.world.members().pairs().into_iter().for_each(|(a, b)| self.world.is_cut(a, b).hash(&mut hasher));
        }
        terms.watched.iter().for_each(|index| self.ghosts[*index].hash(&mut hasher));
        (self.reached, self.is_released, self.twin.as_ref().map(|twin| twin.key(terms))).hash(&mut hasher);
        hasher.finish()
    }

    /// A digest of everything that the rest of the level depends on.
    pub fn key(&self, terms: &Terms<P>) -> u64 {
        let mut hasher = StableHasher::default();
        let Self { world, letters, miss, is_released, twin, ghosts, spent, reached, sent: _, actions: _ } = self;
        (world, miss, is_released, spent, reached, twin.as_ref().map(|twin| twin.key(terms))).hash(&mut hasher);
        terms.watched.iter().for_each(|index| ghosts[*index].hash(&mut hasher));
        // The world has the letters, but not the order in which they arrive if no move decides that.
        let lets_go = terms.allows(Verb::LetGo);
        for mail in letters.iter().filter(|mail| lets_go || mail.travels_alone) {
            (mail.from, mail.to, &mail.message, mail.travels_alone).hash(&mut hasher);
        }
        // On a connection, it also matters which of two equal letters waits for a move.
        for (from, to) in &terms.connections {
            let queue = letters.iter().filter(|mail| (mail.from, mail.to) == (*from, *to));
            queue.for_each(|mail| mail.travels_alone.hash(&mut hasher));
        }
        hasher.finish()
    }

    /// Sees how far the goal is reached, and whether a miss has ended the attempt.
    pub fn judge(&mut self, terms: &Terms<P>) {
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
        self.miss = miss.filter(|_| reached < terms.goal.len()).or(self.twin.as_ref().and_then(|twin| twin.miss));
        self.reached = Some(reached);
    }
}
