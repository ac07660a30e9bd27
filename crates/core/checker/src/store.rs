//! States as rows of numbers, and their fingerprints.
//!
//! A row has one number for each node, link and ghost (see [`Parts`]), and two for what is left of the budget. A ghost
//! is what a property remembers. The fingerprint of a state is a sum over the places of its row. If nodes are
//! interchangeable, there's one sum for each way to rename them, and the fingerprint is the smallest sum. So states
//! that only differ in names have the same fingerprint. The digests of a renamed part are computed once, when the part
//! is new. After that, fingerprints only take additions.

use std::sync::Arc;

use quorum_kernel::{
    Action, Channel, Members, NodeId, Renaming, Shared, Spec, Symmetry, Trace,
    parts::{LinkPart, NodePart},
};

use crate::{
    Space, State,
    copies::Copies,
    parts::{Parts, digest, summand},
};

/// A part of a state.
#[derive(Debug)]
pub enum Part<P: Spec> {
    Node(Arc<NodePart<P>>),
    Link(Arc<LinkPart<P::Message>>),
    Ghost(Arc<P::Ghost>),
}

/// A part that differs from the state before.
#[derive(Debug)]
pub struct ChangedPart<P: Spec> {
    /// Its index in the row.
    pub place: usize,
    pub part: Part<P>,
    /// Its digest without renaming.
    pub digest: u64,
    /// Its number, or `None` if it's new or hasn't been looked up.
    pub number: Option<u32>,
    /// Its digest for each other way to rename nodes. Only filled in for new parts.
    pub renamed: Vec<u64>,
}

/// A changed part of a new state, until the state's row is written.
#[derive(Debug)]
pub enum RowChange<P: Spec> {
    /// The place and number of a part that's already stored. Its copy is freed at once, by the thread that made it.
    Stored(usize, u32),
    New(Box<ChangedPart<P>>),
}

/// One way to rename the nodes.
#[derive(Debug)]
struct View {
    renaming: Renaming,
    /// For each index of a row, the index it moves to.
    places: Vec<usize>,
}

fn views(renamings: Vec<Renaming>, members: Members, ghosts: usize) -> Vec<View> {
    let count = members.count();
    let view = |renaming: Renaming| {
        let at = |id: NodeId| members.index(renaming.of(id)).expect("a member keeps being one");
        let links = members.pairs().into_iter().map(|(from, to)| count + at(from) * count + at(to));
        let rest = count + count * count;
        let places = members.iter().map(at).chain(links).chain(rest..rest + ghosts + 2).collect();
        View { renaming, places }
    };
    renamings.into_iter().map(view).collect()
}

/// The parts of all states found in a space.
#[derive(Debug)]
pub struct Store<P: Spec> {
    pub space: Space<P>,
    symmetry: Option<Symmetry<P>>,
    /// All ways to rename the nodes. The first changes nothing.
    views: Vec<View>,
    nodes: Parts<NodePart<P>>,
    links: Parts<LinkPart<P::Message>>,
    ghosts: Parts<P::Ghost>,
    /// Whether each link is FIFO.
    ordered: Vec<bool>,
    /// The row of the state where the search starts.
    pub start_row: Vec<u32>,
}

impl<P: Spec> Store<P> {
    /// Creates a store that contains the parts of the start.
    pub fn new(space: Space<P>) -> Self {
        let (symmetry, renamings) = space.symmetry();
        let world = &space.start().world;
        let is_fifo = |(from, to)| from != to && world.channel(from, to) == Channel::Fifo;
        let ordered = world.members().pairs().into_iter().map(is_fifo).collect();
        let views = views(renamings, world.members(), space.start().ghosts.len());
        let parts = views.len();
        let mut store = Self {
            symmetry,
            views,
            nodes: Parts::new(parts),
            links: Parts::new(parts),
            ghosts: Parts::new(parts),
            ordered,
            start_row: Vec::new(),
            space,
        };
        store.start_row = store.intern_start();
        store
    }

    fn intern_start(&mut self) -> Vec<u32> {
        let start = self.space.start().clone();
        let mut row: Vec<u32> = Vec::with_capacity(self.width());
        let mut add = |part| {
            let changed = self.looked_up(row.len(), part);
            row.push(self.intern(&changed));
        };
        for node in start.world.node_parts() {
            add(Part::Node(node.clone()));
        }
        for link in start.world.link_parts() {
            add(Part::Link(link.clone()));
        }
        for ghost in &start.ghosts {
            add(Part::Ghost(ghost.pointer().clone()));
        }
        row.extend(start.left.pack());
        row
    }

    /// The length of a row.
    pub fn width(&self) -> usize {
        self.views[0].places.len()
    }

    /// The index of the first link, the index of the first ghost, and the end of the ghosts.
    fn bounds(&self) -> [usize; 3] {
        let start = self.space.start();
        let links = start.world.node_parts().len();
        let ghosts = links + self.ordered.len();
        [links, ghosts, ghosts + start.ghosts.len()]
    }

    fn digests(&self, place: usize, number: u32) -> &[u64] {
        let [links, ghosts, _] = self.bounds();
        if place < links {
            self.nodes.digests(number)
        } else if place < ghosts {
            self.links.digests(number)
        } else {
            self.ghosts.digests(number)
        }
    }

    /// Computes the sums of a row, one for each way to rename nodes.
    pub fn sums(&self, row: &[u32], sums: &mut Vec<u64>) {
        let [.., end] = self.bounds();
        sums.clear();
        sums.resize(self.views.len(), 0);
        for (place, number) in row[..end].iter().enumerate() {
            for ((sum, view), digest) in sums.iter_mut().zip(&self.views).zip(self.digests(place, *number)) {
                *sum = sum.wrapping_add(summand(*digest, view.places[place]));
            }
        }
        for (place, left) in row.iter().enumerate().skip(end) {
            let summand = summand(u64::from(*left), place);
            sums.iter_mut().for_each(|sum| *sum = sum.wrapping_add(summand));
        }
    }

    /// Returns the fingerprint of a state that differs from `row` in `changes` and in what is left of the budget.
    /// `sums` are the sums of `row`.
    pub fn fingerprint(&self, row: &[u32], sums: &[u64], changes: &[ChangedPart<P>], left: [u32; 2]) -> u64 {
        let [.., end] = self.bounds();
        // The budget contains no names, so it adds the same to every sum.
        let budget_change =
            (end..).zip(row[end..].iter().zip(left)).fold(0_u64, |sum, (place, (old, new))| match *old == new {
                true => sum,
                false => sum.wrapping_sub(summand(u64::from(*old), place)).wrapping_add(summand(u64::from(new), place)),
            });
        let new_sum = |at: usize| {
            let view = &self.views[at];
            changes.iter().fold(sums[at].wrapping_add(budget_change), |sum, changed| {
                let place = view.places[changed.place];
                let new = self.digest_in(changed, at);
                let old = self.digests(changed.place, row[changed.place])[at];
                sum.wrapping_sub(summand(old, place)).wrapping_add(summand(new, place))
            })
        };
        (0..self.views.len()).map(new_sum).min().expect("there is a view that changes nothing")
    }

    fn digest_in(&self, changed: &ChangedPart<P>, view: usize) -> u64 {
        match (view, changed.number) {
            (0, _) => changed.digest,
            (_, Some(number)) => self.digests(changed.place, number)[view],
            (_, None) => changed.renamed[view - 1],
        }
    }

    /// Describes a changed part. Returns `None` if it's equal to `before`, the number of the part it replaces.
    pub fn changed(&self, place: usize, part: Part<P>, before: u32) -> Option<ChangedPart<P>> {
        let digest = self.digest(place, &part);
        if digest == self.digests(place, before)[0] {
            return None;
        }
        let changed = ChangedPart { place, part, digest, number: None, renamed: Vec::new() };
        Some(if self.views.len() > 1 { self.look_up(changed) } else { changed })
    }

    /// Describes a part, and looks up its number.
    fn looked_up(&self, place: usize, part: Part<P>) -> ChangedPart<P> {
        let digest = self.digest(place, &part);
        self.look_up(ChangedPart { place, part, digest, number: None, renamed: Vec::new() })
    }

    /// Looks up a part's number. If the part is new, computes its digests for all ways to rename nodes.
    fn look_up(&self, mut changed: ChangedPart<P>) -> ChangedPart<P> {
        if changed.number.is_some() || !changed.renamed.is_empty() {
            return changed;
        }
        changed.number = match &changed.part {
            Part::Node(part) => self.nodes.find(part, changed.digest),
            Part::Link(part) => self.links.find(part, changed.digest),
            Part::Ghost(part) => self.ghosts.find(part, changed.digest),
        };
        if let (None, Some(symmetry)) = (changed.number, &self.symmetry) {
            let renamed = |view: &View| self.digest(changed.place, &self.renamed(&changed, symmetry, &view.renaming));
            changed.renamed = self.views[1..].iter().map(renamed).collect();
        }
        changed
    }

    /// Looks up a part, and only keeps it if it's new.
    pub fn row_change(&self, changed: ChangedPart<P>) -> RowChange<P> {
        let changed = self.look_up(changed);
        match changed.number {
            Some(number) => RowChange::Stored(changed.place, number),
            None => RowChange::New(Box::new(changed)),
        }
    }

    fn renamed(&self, changed: &ChangedPart<P>, symmetry: &Symmetry<P>, renaming: &Renaming) -> Part<P> {
        match &changed.part {
            Part::Node(part) => Part::Node(Arc::new(part.renamed(symmetry, renaming))),
            Part::Link(part) => {
                let ordered = self.is_ordered(changed.place);
                Part::Link(Arc::new(part.renamed(ordered, symmetry, renaming)))
            }
            Part::Ghost(part) => Part::Ghost(Arc::new((symmetry.ghost)(part, renaming))),
        }
    }

    fn is_ordered(&self, place: usize) -> bool {
        self.ordered[place - self.bounds()[0]]
    }

    fn digest(&self, place: usize, part: &Part<P>) -> u64 {
        match part {
            Part::Node(part) => digest(&**part),
            // The same messages are renamed differently on a FIFO link, which keeps their order, than on others, which
            // sort them. So the digest depends on the kind of link.
            Part::Link(part) => digest(&(self.is_ordered(place), &**part)),
            Part::Ghost(part) => digest(&**part),
        }
    }

    /// Returns a part's number, and stores the part if it's new.
    fn intern(&mut self, changed: &ChangedPart<P>) -> u32 {
        let digests = || [&[changed.digest], &changed.renamed[..]].concat();
        match (changed.number, &changed.part) {
            (Some(number), _) => number,
            (None, Part::Node(part)) => self.nodes.intern(part, &digests()),
            (None, Part::Link(part)) => self.links.intern(part, &digests()),
            (None, Part::Ghost(part)) => self.ghosts.intern(part, &digests()),
        }
    }

    /// Appends the row of a state that differs from the row `before` in `changes` and in what is left of the budget.
    pub fn append(
        &mut self,
        rows: &mut Vec<u32>,
        before: &[u32],
        changes: impl Iterator<Item = RowChange<P>>,
        left: [u32; 2],
    ) {
        let begin = rows.len();
        rows.extend_from_slice(before);
        let row = &mut rows[begin..];
        for change in changes {
            match change {
                RowChange::Stored(place, number) => row[place] = number,
                RowChange::New(changed) => row[changed.place] = self.intern(&changed),
            }
        }
        let end = row.len();
        row[end - 2..].copy_from_slice(&left);
    }

    /// Changes `state` and `next`, which are both the state of `old_row`, into the state of `row`. They share all parts.
    pub fn load(
        &self,
        state: &mut State<P>,
        next: &mut State<P>,
        row: &[u32],
        old_row: &[u32],
        copies: &mut Copies<P>,
    ) {
        let [links, ghosts, end] = self.bounds();
        let ((nodes, between), (next_nodes, next_between)) = (state.world.parts_mut(), next.world.parts_mut());
        for place in (0..end).filter(|place| row[*place] != old_row[*place]) {
            let number = row[place];
            if place < links {
                let node = copies.nodes.get(number, self.nodes.get(number), NodePart::unshared);
                (nodes[place], next_nodes[place]) = (node.clone(), node.clone());
            } else if place < ghosts {
                let link = copies.links.get(number, self.links.get(number), Clone::clone);
                (between[place - links], next_between[place - links]) = (link.clone(), link.clone());
            } else {
                let ghost = Shared::from(copies.ghosts.get(number, self.ghosts.get(number), Clone::clone).clone());
                (state.ghosts[place - ghosts], next.ghosts[place - ghosts]) = (ghost.clone(), ghost);
            }
        }
        state.left = quorum_kernel::Budget::unpack([row[end], row[end + 1]]);
        next.left = state.left;
    }

    /// Resets `next` to `before`, whose row is `row`, and appends the parts that were different to `changes`.
    pub fn put_back(&self, next: &mut State<P>, before: &State<P>, row: &[u32], changes: &mut Vec<ChangedPart<P>>) {
        let [at_links, at_ghosts, _] = self.bounds();
        let (nodes, links) = next.world.parts_mut();
        for (place, (part, old)) in nodes.iter_mut().zip(before.world.node_parts()).enumerate() {
            if !Arc::ptr_eq(part, old) {
                let part = Part::Node(core::mem::replace(part, old.clone()));
                changes.extend(self.changed(place, part, row[place]));
            }
        }
        for (place, (part, old)) in (at_links..).zip(links.iter_mut().zip(before.world.link_parts())) {
            if !Arc::ptr_eq(part, old) {
                let part = Part::Link(core::mem::replace(part, old.clone()));
                changes.extend(self.changed(place, part, row[place]));
            }
        }
        for (place, (part, old)) in (at_ghosts..).zip(next.ghosts.iter_mut().zip(&before.ghosts)) {
            if !Arc::ptr_eq(part.pointer(), old.pointer()) {
                let part = Part::Ghost(core::mem::replace(part, old.clone()).pointer().clone());
                changes.extend(self.changed(place, part, row[place]));
            }
        }
        next.left = before.left;
    }

    /// Applies changes to a state.
    pub fn put(&self, state: &mut State<P>, changes: &[ChangedPart<P>]) {
        let [at_links, at_ghosts, _] = self.bounds();
        let (nodes, links) = state.world.parts_mut();
        for ChangedPart { place, part, .. } in changes {
            match part {
                Part::Node(part) => nodes[*place] = part.clone(),
                Part::Link(part) => links[*place - at_links] = part.clone(),
                Part::Ghost(part) => state.ghosts[*place - at_ghosts] = Shared::from(part.clone()),
            }
        }
    }

    /// Replays a run from the start. Each ordinal is an index into [`Space::actions`] of the state it's taken in.
    pub fn run(&self, ordinals: impl IntoIterator<Item = u16>) -> Vec<Action<P>> {
        let (mut state, mut trace) = (self.space.start().clone(), Trace::default());
        let step = |ordinal: u16| {
            let action = self.space.actions(&state).swap_remove(ordinal.into());
            self.space.take(&mut state, &action, &mut trace);
            action
        };
        ordinals.into_iter().map(step).collect()
    }
}
