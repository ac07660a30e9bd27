//! The protocol's side of a search: it applies actions and hashes parts. This is where a search spends its time.

use std::sync::Arc;

use quorum_kernel::{
    Action, ActionKind, Budget, Channel, Members, NodeId, Protocol, Renaming, Shared, Spec, Step, Trace, TraceEvent,
    parts::{LinkPart, NodePart},
};
use quorum_sim::erase_action;

use crate::{
    Space, State, Violation,
    any_space::{AnySpace, Cursor, ErasedViolation, Found, Part, PartKind},
    fair::FairSchedule,
    known_steps::SLOTS,
    parts::digest,
};

type Link<P> = LinkPart<<P as Protocol>::Message>;

const WRONG_KIND: &str = "a part is of the kind that belongs at its place";

fn get<T: 'static>(part: &Part) -> &T {
    part.downcast_ref().expect(WRONG_KIND)
}

fn into<T: Send + Sync + 'static>(part: Part) -> Arc<T> {
    part.downcast().expect(WRONG_KIND)
}

impl<P: Spec> Space<P> {
    /// The actions of a run that a search found.
    fn run_of(&self, found: &Found) -> Vec<Action<P>> {
        let (mut state, mut trace, mut run) = (self.start().clone(), Trace::default(), Vec::new());
        for ordinal in &found.ordinals {
            let action = self.actions(&state).swap_remove((*ordinal).into());
            self.take(&mut state, &action, &mut trace);
            run.push(action);
        }
        run
    }

    /// Replays a run that a search found, and shortens it if necessary.
    pub(crate) fn replayed(&self, found: &Found) -> Violation<P> {
        let (property, run) = (self.property(found.property), self.run_of(found));
        if found.is_shortest { self.violation(property, run) } else { self.shrunk(property, run) }
    }
}

impl<P: Spec> AnySpace for Space<P> {
    fn members(&self) -> Members {
        self.start().world.members()
    }

    fn kinds(&self) -> Vec<PartKind> {
        let State { world, ghosts, .. } = self.start();
        kinds(world.members(), &|from, to| world.channel(from, to), ghosts.len())
    }

    fn renamings(&self) -> Vec<Renaming> {
        Self::renamings(self)
    }

    fn checks_more_than_safety(&self) -> bool {
        Self::checks_more_than_safety(self)
    }

    fn cursor(self: Arc<Self>) -> Box<dyn Cursor> {
        Box::new(SpaceCursor {
            state: self.start().clone(),
            loaded: self.start().clone(),
            touched: Vec::new(),
            actions: Vec::new(),
            trace: Trace::default(),
            events: Vec::new(),
            fair: FairSchedule::default(),
            space: self,
        })
    }

    fn digest(&self, kind: PartKind, part: &Part) -> u64 {
        match kind {
            PartKind::Node => digest(get::<NodePart<P>>(part)),
            PartKind::UnorderedLink | PartKind::FifoLink => digest(get::<Link<P>>(part)),
            PartKind::Ghost => digest(get::<P::Ghost>(part)),
        }
    }

    fn are_equal(&self, kind: PartKind, one: &Part, other: &Part) -> bool {
        match kind {
            PartKind::Node => get::<NodePart<P>>(one) == get(other),
            PartKind::UnorderedLink | PartKind::FifoLink => get::<Link<P>>(one) == get(other),
            PartKind::Ghost => get::<P::Ghost>(one) == get(other),
        }
    }

    fn renamed(&self, kind: PartKind, part: &Part, renaming: &Renaming) -> Part {
        let Some(symmetry) = P::symmetry() else { return part.clone() };
        match kind {
            PartKind::Node => Arc::new(get::<NodePart<P>>(part).renamed(&symmetry, renaming)),
            PartKind::UnorderedLink | PartKind::FifoLink => {
                Arc::new(get::<Link<P>>(part).renamed(kind == PartKind::FifoLink, &symmetry, renaming))
            }
            PartKind::Ghost => Arc::new((symmetry.ghost)(get(part), renaming)),
        }
    }

    fn copy(&self, kind: PartKind, part: &Part) -> Part {
        match kind {
            PartKind::Node => Arc::new(get::<NodePart<P>>(part).unshared()),
            PartKind::UnorderedLink | PartKind::FifoLink => Arc::new(get::<Link<P>>(part).clone()),
            PartKind::Ghost => Arc::new(get::<P::Ghost>(part).clone()),
        }
    }

    fn sometimes_ids(&self, met: u64) -> Vec<(String, bool)> {
        let mut ids = Vec::new();
        for (property, is_met) in self.sometimes(met) {
            ids.push((property.id.to_owned(), is_met));
        }
        ids
    }

    fn erased_violation(&self, found: &Found) -> ErasedViolation {
        let (property, mut run, mut fair) = if self.has_goal() {
            (None, self.run_of(found), Vec::new())
        } else {
            let Violation { property, run, fair } = self.replayed(found);
            (Some(property.id), run, fair)
        };
        let (run_length, mut actions) = (run.len(), Vec::new());
        run.append(&mut fair);
        for action in run {
            actions.push(erase_action(action));
        }
        ErasedViolation { property, actions, run_length }
    }
}

type ChannelOf<'a> = &'a dyn Fn(NodeId, NodeId) -> Channel;

fn kinds(members: Members, channel: ChannelOf<'_>, ghosts: usize) -> Vec<PartKind> {
    let link = |(from, to)| match from != to && channel(from, to) == Channel::Fifo {
        true => PartKind::FifoLink,
        false => PartKind::UnorderedLink,
    };
    let links = members.pairs().into_iter().map(link).collect();
    [vec![PartKind::Node; members.count()], links, vec![PartKind::Ghost; ghosts]].concat()
}

struct SpaceCursor<P: Spec> {
    space: Arc<Space<P>>,
    state: State<P>,
    /// The state before any actions were taken. It shares all other parts with `state`.
    loaded: State<P>,
    touched: Vec<(usize, u64)>,
    actions: Vec<Action<P>>,
    trace: Trace<P>,
    /// The events of known steps, by their slots.
    events: Vec<Vec<TraceEvent<P>>>,
    fair: FairSchedule,
}

/// An index among a state's nodes, links or ghosts.
#[derive(Clone, Copy)]
enum Place {
    Node(usize),
    Link(usize),
    Ghost(usize),
}

impl<P: Spec> SpaceCursor<P> {
    fn place(&self, place: usize) -> Place {
        let (nodes, links) = (self.state.world.node_parts().len(), self.state.world.link_parts().len());
        match place.checked_sub(nodes) {
            None => Place::Node(place),
            Some(link) if link < links => Place::Link(link),
            Some(rest) => Place::Ghost(rest - links),
        }
    }

    fn put(state: &mut State<P>, place: Place, part: Part) {
        let (nodes, links) = state.world.parts_mut();
        match place {
            Place::Node(at) => nodes[at] = into(part),
            Place::Link(at) => links[at] = into(part),
            Place::Ghost(at) => state.ghosts[at] = Shared::from(into(part)),
        }
    }

    fn restore(&mut self, place: Place) {
        let (nodes, links) = self.state.world.parts_mut();
        match place {
            Place::Node(at) => nodes[at] = self.loaded.world.node_parts()[at].clone(),
            Place::Link(at) => links[at] = self.loaded.world.link_parts()[at].clone(),
            Place::Ghost(at) => self.state.ghosts[at] = self.loaded.ghosts[at].clone(),
        }
    }
}

impl<P: Spec> Cursor for SpaceCursor<P> {
    fn part(&self, place: usize) -> Part {
        match self.place(place) {
            Place::Node(at) => self.state.world.node_parts()[at].clone(),
            Place::Link(at) => self.state.world.link_parts()[at].clone(),
            Place::Ghost(at) => self.state.ghosts[at].pointer().clone(),
        }
    }

    fn left(&self) -> Budget {
        self.state.left
    }

    fn load(&mut self, parts: &mut Vec<(usize, Part)>, left: Budget) {
        while let Some((place, part)) = parts.pop() {
            let place = self.place(place);
            Self::put(&mut self.loaded, place, part);
            self.restore(place);
        }
        (self.loaded.left, self.state.left) = (left, left);
    }

    fn offer(&mut self) -> usize {
        self.actions.clear();
        self.space.offer(&self.state, &mut self.actions);
        self.actions.len()
    }

    fn kind(&self, ordinal: usize) -> ActionKind {
        self.actions[ordinal].kind()
    }

    fn take(&mut self, ordinal: usize) -> Option<usize> {
        let broken = self.space.take(&mut self.state, &self.actions[ordinal], &mut self.trace)?;
        Some(self.space.index_of(broken))
    }

    fn step(&self, ordinal: usize) -> Option<(u64, NodeId, NodeId)> {
        let action = &self.actions[ordinal];
        let (Action::Step(step) | Action::CrashDuring { step, .. }) = action else { return None };
        Some((digest(action), step.node(), if let Step::Deliver { from, .. } = step { *from } else { step.node() }))
    }

    fn keep_events(&mut self, slot: usize) {
        self.events.resize_with(SLOTS, Vec::new);
        self.events[slot] = self.trace.happened.split_off(0);
    }

    fn repeat(&mut self, ordinal: usize, parts: &mut Vec<(usize, Part)>, slot: usize) -> Option<usize> {
        self.space.leave(&mut self.state);
        while let Some((at, part)) = parts.pop() {
            let place = self.place(at);
            Self::put(&mut self.state, place, part);
            self.touched.push((at, 0));
        }
        let broken = self.space.observe(&mut self.state, &self.actions[ordinal], &self.events[slot])?;
        Some(self.space.index_of(broken))
    }

    fn touched(&mut self) -> &[(usize, u64)] {
        let (State { world, ghosts, .. }, loaded, repeated) = (&self.state, &self.loaded, self.touched.len());
        let mut place = if repeated == 0 { 0 } else { world.node_parts().len() + world.link_parts().len() };
        let mut visit = |digest: Option<u64>| {
            self.touched.extend(digest.map(|digest| (place, digest)));
            place += 1;
        };
        if repeated == 0 {
            for (node, old) in world.node_parts().iter().zip(loaded.world.node_parts()) {
                visit((!Arc::ptr_eq(node, old)).then(|| digest(&**node)));
            }
            for (link, old) in world.link_parts().iter().zip(loaded.world.link_parts()) {
                visit((!Arc::ptr_eq(link, old)).then(|| digest(&**link)));
            }
        }
        for (ghost, old) in ghosts.iter().zip(&loaded.ghosts) {
            visit((!Arc::ptr_eq(ghost.pointer(), old.pointer())).then(|| digest(&**ghost)));
        }
        &self.touched[repeated..]
    }

    fn undo(&mut self) {
        while let Some((place, _)) = self.touched.pop() {
            self.restore(self.place(place));
        }
        self.state.left = self.loaded.left;
    }

    fn broken(&self) -> Option<usize> {
        Some(self.space.index_of(self.space.broken_in(&self.state)?))
    }

    fn never_settles(&mut self) -> Option<usize> {
        if self.space.has_goal() {
            return self.space.is_goal(&self.state).then_some(0);
        }
        Some(self.space.index_of(self.space.never_settles(&self.state, &mut self.fair)?))
    }

    fn met(&self) -> u64 {
        self.space.met(&self.state)
    }
}
