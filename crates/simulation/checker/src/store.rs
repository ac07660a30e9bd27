//! States as rows of numbers, and their fingerprints.
//!
//! A row has one number for each node, link and ghost (see [`Parts`]), and two for what is left of the budget. A ghost
//! is what a property remembers. The fingerprint of a state is a sum over the places of its row. If nodes are
//! interchangeable, there's one sum for each way to rename them, and the fingerprint is the smallest sum. So states
//! that only differ in names have the same fingerprint. The digests of a renamed part are computed once, when the part
//! is new. After that, fingerprints only take additions.

use std::sync::Arc;

use quorum_kernel::{Members, NodeId, Renaming};

use crate::{
    any_space::{AnySpace, Cursor, Part, PartKind},
    parts::{Parts, summand},
};

/// A part that differs from the state before.
#[derive(Debug)]
pub struct ChangedPart {
    /// Its index in the row.
    pub place: usize,
    /// Its digest without renaming.
    digest: u64,
    /// Its number, or `None` if it's new or hasn't been looked up.
    pub number: Option<u32>,
    /// Its digest for each other way to rename nodes. Only filled in for new parts.
    renamed: Vec<u64>,
}

/// A changed part of a new state, until the state's row is written.
#[derive(Debug)]
pub enum RowChange {
    /// The place and number of a part that's already stored. Its copy is freed at once, by the thread that made it.
    Stored(usize, u32),
    New(Box<(ChangedPart, Part)>),
}

/// One way to rename the nodes.
#[derive(Debug)]
struct View {
    renaming: Renaming,
    /// For each index of a row, the index it moves to.
    places: Vec<usize>,
}

fn views(renamings: Vec<Renaming>, members: Members, width: usize) -> Vec<View> {
    let count = members.count();
    let view = |renaming: Renaming| {
        let at = |id: NodeId| members.index(renaming.of(id)).expect("a member keeps being one");
        let links = members.pairs().into_iter().map(|(from, to)| count + at(from) * count + at(to));
        let places = members.iter().map(at).chain(links).chain(count + count * count..width).collect();
        View { renaming, places }
    };
    renamings.into_iter().map(view).collect()
}

/// The parts of all states found in a space.
#[derive(Debug)]
pub struct Store {
    space: Arc<dyn AnySpace>,
    pub checks_more_than_safety: bool,
    members: Members,
    has_fifo: bool,
    /// What's at each place of a row, except for the budget.
    kinds: Vec<PartKind>,
    /// All ways to rename the nodes. The first changes nothing.
    views: Vec<View>,
    parts: Parts<Part>,
    /// The row of the state where the search starts.
    pub start_row: Vec<u32>,
}

impl Store {
    /// Creates a store that contains the parts of the start.
    pub fn new(space: Arc<dyn AnySpace>) -> Self {
        let kinds = space.kinds();
        let views = views(space.renamings(), space.members(), kinds.len() + 2);
        let mut store = Self {
            checks_more_than_safety: space.checks_more_than_safety(),
            parts: Parts::new(views.len()),
            start_row: Vec::new(),
            members: space.members(),
            has_fifo: kinds.contains(&PartKind::FifoLink),
            space,
            kinds,
            views,
        };
        let start = store.cursor();
        for place in 0..store.kinds.len() {
            let digest = store.digest(place, &start.part(place));
            let change = store.row_change(ChangedPart { place, digest, number: None, renamed: Vec::new() }, &*start);
            let (_, number) = store.intern(change);
            store.start_row.push(number);
        }
        store.start_row.extend(start.left().pack());
        store
    }

    /// A cursor at the start.
    pub fn cursor(&self) -> Box<dyn Cursor> {
        self.space.clone().cursor()
    }

    /// The length of a row.
    pub fn width(&self) -> usize {
        self.kinds.len() + 2
    }

    /// Whether there's more than one way to name the nodes.
    pub fn has_symmetry(&self) -> bool {
        self.views.len() > 1
    }

    pub fn is_ghost(&self, place: usize) -> bool {
        self.kinds[place] == PartKind::Ghost
    }

    /// An action's key among the [known steps](crate::known_steps), or `None` if it can't be one. The key depends on the
    /// node, and on both links between the node and the sender.
    pub fn step_key(&self, cursor: &dyn Cursor, ordinal: usize, row: &[u32]) -> Option<u64> {
        let (digest, node, sender) = if self.has_fifo { None } else { cursor.step(ordinal) }?;
        let (node, sender, count) = (self.members.index(node)?, self.members.index(sender)?, self.members.count());
        let places = [node, count + sender * count + node, count + node * count + sender];
        Some(places.iter().fold(digest, |key, place| summand(key, row[*place] as usize)))
    }

    /// Describes the stored part with this number.
    pub fn stored(&self, place: usize, number: u32) -> ChangedPart {
        ChangedPart { place, digest: self.parts.digests(number)[0], number: Some(number), renamed: Vec::new() }
    }

    pub fn part(&self, number: u32) -> &Part {
        self.parts.get(number)
    }

    /// Copies the part with a number, which belongs at this place.
    pub fn copy(&self, place: usize, number: u32) -> Part {
        self.space.copy(self.kinds[place], self.part(number))
    }

    /// Updates the sums of a row, one for each way to rename nodes, for another number at one place. A row starts without
    /// numbers, and its sums start at 0.
    pub fn replace(&self, sums: &mut Vec<u64>, place: usize, old: Option<u32>, new: u32) {
        sums.resize(self.views.len(), 0);
        for (at, (sum, view)) in sums.iter_mut().zip(&self.views).enumerate() {
            let summand = |number| summand(self.parts.digests(number)[at], view.places[place]);
            *sum = sum.wrapping_sub(old.map_or(0, summand)).wrapping_add(summand(new));
        }
    }

    /// Returns the fingerprint of a state that differs from `row` in `changes` and in what is left of the budget.
    /// `sums` are the sums of `row`, without its budget.
    pub fn fingerprint(&self, row: &[u32], sums: &[u64], changes: &[ChangedPart], left: [u32; 2]) -> u64 {
        // The budget contains no names, so it adds the same to every sum.
        let budget = summand(u64::from(left[0]) << 32 | u64::from(left[1]), self.kinds.len());
        let new_sum = |at: usize| {
            let view = &self.views[at];
            changes.iter().fold(sums[at].wrapping_add(budget), |sum, changed| {
                let place = view.places[changed.place];
                let new = self.digest_in(changed, at);
                let old = self.parts.digests(row[changed.place])[at];
                sum.wrapping_sub(summand(old, place)).wrapping_add(summand(new, place))
            })
        };
        (0..self.views.len()).map(new_sum).min().expect("there is a view that changes nothing")
    }

    fn digest_in(&self, changed: &ChangedPart, view: usize) -> u64 {
        match (view, changed.number) {
            (0, _) => changed.digest,
            (_, Some(number)) => self.parts.digests(number)[view],
            (_, None) => changed.renamed[view - 1],
        }
    }

    /// Describes a part with this digest. Returns `None` if it's equal to `before`, the number of the part it replaces.
    pub fn changed(&self, place: usize, digest: u64, before: u32) -> Option<ChangedPart> {
        let digest = self.salted(place, digest);
        (digest != self.parts.digests(before)[0]).then(|| ChangedPart {
            place,
            digest,
            number: None,
            renamed: Vec::new(),
        })
    }

    fn digest(&self, place: usize, part: &Part) -> u64 {
        self.salted(place, self.space.digest(self.kinds[place], part))
    }

    /// Tells the kinds of part apart, which can hash the same bytes. Even the same messages are renamed differently on a
    /// FIFO link, which keeps their order, than on others, which sort them.
    fn salted(&self, place: usize, digest: u64) -> u64 {
        digest ^ (self.kinds[place] as u64).wrapping_mul(0x9e37_79b9_7f4a_7c15)
    }

    fn find(&self, changed: &ChangedPart, part: &Part) -> Option<u32> {
        self.parts.find(changed.digest, |stored| self.space.are_equal(self.kinds[changed.place], stored, part))
    }

    /// Looks up the number of a cursor's part. If the part is new, computes its digests for all ways to rename nodes.
    pub fn look_up(&self, changed: &mut ChangedPart, cursor: &dyn Cursor) {
        if changed.number.is_some() || !changed.renamed.is_empty() {
            return;
        }
        let (place, part) = (changed.place, cursor.part(changed.place));
        changed.number = self.find(changed, &part);
        if changed.number.is_none() {
            let renamed =
                |view: &View| self.digest(place, &self.space.renamed(self.kinds[place], &part, &view.renaming));
            changed.renamed = self.views[1..].iter().map(renamed).collect();
        }
    }

    /// Looks up a cursor's part, and only keeps it if it's new.
    pub fn row_change(&self, mut changed: ChangedPart, cursor: &dyn Cursor) -> RowChange {
        self.look_up(&mut changed, cursor);
        let place = changed.place;
        match changed.number {
            Some(number) => RowChange::Stored(place, number),
            None => RowChange::New(Box::new((changed, cursor.part(place)))),
        }
    }

    /// Returns a part's place and number, and stores the part if it's new.
    #[inline]
    fn intern(&mut self, change: RowChange) -> (usize, u32) {
        match change {
            RowChange::Stored(place, number) => (place, number),
            RowChange::New(new) => (new.0.place, self.add(&new.0, new.1)),
        }
    }

    #[cold]
    fn add(&mut self, changed: &ChangedPart, part: Part) -> u32 {
        // Another new state can have the same part.
        let known = self.find(changed, &part);
        known.unwrap_or_else(|| self.parts.add(part, &[&[changed.digest], &changed.renamed[..]].concat()))
    }

    /// Appends the row of a state that differs from the row `before` in `changes` and in what is left of the budget.
    pub fn append(
        &mut self,
        rows: &mut Vec<u32>,
        before: &[u32],
        changes: impl Iterator<Item = RowChange>,
        left: [u32; 2],
    ) {
        let begin = rows.len();
        rows.extend_from_slice(before);
        let row = &mut rows[begin..];
        for change in changes {
            let (place, number) = self.intern(change);
            row[place] = number;
        }
        row[self.kinds.len()..].copy_from_slice(&left);
    }
}
