//! Breadth-first search, in slices.
//!
//! Each level is expanded block by block. Threads look for new states behind parts of a block, and their results are
//! merged in the order of the block. So the number of threads changes nothing but the time it takes.

use std::collections::VecDeque;

use quorum_kernel::{Property, Spec};

use crate::{
    Limit, Limits, Outcome, Space, StateSearch,
    copies::Copies,
    state_expander::StateExpander,
    store::{RowChange, Store},
    table::Table,
    threads::{self, Job},
};

/// How many states are expanded before the results are merged. It's large enough that starting threads costs next to
/// nothing. A browser has one thread, and has to be able to pause between two blocks.
const BLOCK: usize = if cfg!(target_arch = "wasm32") { 1_024 } else { 4_096 };
/// The fewest states that are worth a thread.
const PART: usize = 64;
/// How many fingerprints a thread remembers. A state that's found twice is usually found again soon.
const RECENT: usize = 1 << 12;

/// A breadth-first search. It finds a shortest run that violates a property.
#[derive(Debug)]
pub struct BreadthFirst<P: Spec> {
    store: Store<P>,
    limits: Limits,
    seen: Table,
    trail: Trail,
    /// The rows of the level that's being expanded, in blocks.
    frontier: VecDeque<Vec<u32>>,
    /// The number of the first state in `frontier`.
    first_state: u32,
    /// The rows of the next level, in blocks.
    next: VecDeque<Vec<u32>>,
    depth: u32,
    /// One bit for each [`Sometimes`](quorum_kernel::Mode::Sometimes) property that was true in some state.
    met: u64,
    /// The property that the start violates, if any.
    broken_at_start: Option<&'static Property<P>>,
    workers: Vec<Worker<P>>,
}

/// How each state was found: the number of the state before it, and the index of the action taken there. States are in
/// the order in which they were found, without the first.
#[derive(Debug, Default)]
struct Trail {
    from: Vec<u32>,
    ordinals: Vec<u16>,
}

/// The memory and results of one thread. It shares no cache line with its neighbors.
#[derive(Debug)]
#[repr(align(128))]
struct Worker<P: Spec> {
    expander: StateExpander<P>,
    recent: Vec<u64>,
    /// New states, up to the first violation.
    found: Vec<NewState>,
    /// What changed in the new states, one state after the other.
    changes: Vec<RowChange<P>>,
    /// As in [`BreadthFirst::met`].
    met: u64,
    broken: Option<(Transition, &'static Property<P>)>,
}

/// A transition from a state: the index of its row in the block, and the index of the action.
type Transition = (usize, u16);

/// A state that was found while expanding another one.
#[derive(Debug)]
struct NewState {
    transition: Transition,
    fingerprint: u64,
    /// How many parts changed: this state's share of [`Worker::changes`].
    changes: usize,
    left: [u32; 2],
}

impl<P: Spec> BreadthFirst<P> {
    /// Creates a search. The start counts as its first state.
    pub fn new(space: Space<P>, limits: Limits) -> Self {
        let store = Store::new(space);
        let worker = Worker::new(&store);
        let (broken_at_start, met) = match store.space.broken_at_start() {
            Some(property) => (Some(property), 0),
            None => (None, store.space.met(store.space.start())),
        };
        let mut seen = Table::default();
        seen.insert(worker.expander.fingerprint());
        Self {
            limits,
            seen,
            trail: Trail::default(),
            frontier: VecDeque::from([store.start_row.clone()]),
            first_state: 0,
            next: VecDeque::new(),
            depth: 0,
            met,
            broken_at_start,
            workers: vec![worker],
            store,
        }
    }

    /// The number of states found so far.
    pub fn states(&self) -> u32 {
        u32::try_from(self.trail.from.len() + 1).expect("limited")
    }

    /// The number of actions that lead to the level that's being expanded.
    pub fn depth(&self) -> u32 {
        self.depth
    }

    /// The number of states that still have to be expanded.
    pub fn waiting(&self) -> usize {
        let rows = |level: &VecDeque<Vec<u32>>| level.iter().map(Vec::len).sum::<usize>();
        (rows(&self.frontier) + rows(&self.next)) / self.store.width()
    }

    /// The checked [`Sometimes`](quorum_kernel::Mode::Sometimes) properties, and whether each was true in some state so
    /// far.
    pub fn sometimes(&self) -> impl Iterator<Item = (&'static Property<P>, bool)> + '_ {
        self.store.space.sometimes(self.met)
    }

    /// The memory used for states, in bytes: fingerprints, the trail and the frontier.
    pub fn bytes(&self) -> usize {
        let blocks = self.frontier.iter().chain(&self.next);
        let rows = blocks.map(|block| block.capacity() * size_of::<u32>()).sum::<usize>();
        self.seen.bytes() + self.trail.bytes() + rows
    }

    /// Expands about `states` more states. Returns `None` if there's more to do. The outcome depends neither on the
    /// size of the slices nor on the number of threads.
    pub fn advance(&mut self, states: usize, threads: usize) -> Option<Outcome<P>> {
        if let Some(property) = self.broken_at_start {
            return Some(Outcome::Broken(self.store.space.violation(property, Vec::new())));
        }
        let mut left = states;
        while left > 0 {
            let Some(block) = self.frontier.pop_front() else {
                if self.next.is_empty() {
                    return Some(Outcome::Complete);
                }
                if self.depth == self.limits.depth {
                    return Some(Outcome::Limit(Limit::Depth));
                }
                self.frontier = core::mem::take(&mut self.next);
                self.depth += 1;
                continue;
            };
            let rows = block.len() / self.store.width();
            left = left.saturating_sub(rows);
            let workers = self.expand(&block, rows, threads);
            if let Some(outcome) = self.merge(&block, workers) {
                return Some(outcome);
            }
            self.first_state += u32::try_from(rows).expect("limited");
        }
        None
    }

    /// Looks for new states behind each row of a block, with several threads if that's worth it. Returns how many
    /// workers took part.
    fn expand(&mut self, block: &[u32], rows: usize, threads: usize) -> usize {
        let part = rows.div_ceil(threads.max(1)).max(PART);
        let parts = rows.div_ceil(part);
        while self.workers.len() < parts {
            self.workers.push(Worker::new(&self.store));
            self.workers.iter_mut().for_each(|worker| worker.expander.copies = Copies::new(false));
        }
        let (store, seen) = (&self.store, &self.seen);
        let mut jobs: Vec<Job<'_>> = Vec::new();
        for (index, worker) in self.workers[..parts].iter_mut().enumerate() {
            let rows = index * part..rows.min((index + 1) * part);
            jobs.push(Box::new(move || worker.expand(store, seen, block, rows)));
        }
        threads::run_all(jobs);
        parts
    }

    /// Merges what the workers found, in the order of the block.
    fn merge(&mut self, block: &[u32], workers: usize) -> Option<Outcome<P>> {
        let width = self.store.width();
        for worker in &mut self.workers[..workers] {
            self.met |= worker.met;
            let mut changes = worker.changes.drain(..);
            for new_state in worker.found.drain(..) {
                let changes = changes.by_ref().take(new_state.changes);
                if !self.seen.insert(new_state.fingerprint) {
                    changes.for_each(drop);
                    continue;
                }
                if self.trail.from.len() + 1 >= self.limits.states as usize {
                    return Some(Outcome::Limit(Limit::States));
                }
                let (at, ordinal) = new_state.transition;
                let before = &block[at * width..(at + 1) * width];
                self.store.append(last_block(&mut self.next, width), before, changes, new_state.left);
                self.trail.push(self.first_state + u32::try_from(at).expect("limited"), ordinal);
            }
            if let Some(((at, ordinal), property)) = worker.broken.take() {
                let from = self.first_state + u32::try_from(at).expect("limited");
                let run = self.store.run(self.trail.actions_to(from).chain([ordinal]));
                return Some(Outcome::Broken(self.store.space.violation(property, run)));
            }
        }
        (self.bytes() as u64 > self.limits.bytes).then_some(Outcome::Limit(Limit::Bytes))
    }
}

/// Returns the last block of a level, which has room for at least one more row.
fn last_block(level: &mut VecDeque<Vec<u32>>, width: usize) -> &mut Vec<u32> {
    if level.back().is_none_or(|block| block.len() >= BLOCK * width) {
        let full = if level.is_empty() { 0 } else { BLOCK * width };
        level.push_back(Vec::with_capacity(full));
    }
    level.back_mut().expect("there is one now")
}

impl Trail {
    fn push(&mut self, from: u32, ordinal: u16) {
        self.from.push(from);
        self.ordinals.push(ordinal);
    }

    fn bytes(&self) -> usize {
        self.from.capacity() * size_of::<u32>() + self.ordinals.capacity() * size_of::<u16>()
    }

    /// Returns the indexes of the actions that lead from the start to a state.
    fn actions_to(&self, state: u32) -> impl Iterator<Item = u16> + use<> {
        let mut ordinals = Vec::new();
        let mut at = state;
        while let Some(before) = at.checked_sub(1) {
            ordinals.push(self.ordinals[before as usize]);
            at = self.from[before as usize];
        }
        ordinals.into_iter().rev()
    }
}

impl<P: Spec> Worker<P> {
    fn new(store: &Store<P>) -> Self {
        let expander = StateExpander::new(store);
        // Fill each place with a number that can't belong there.
        let recent = (1..=RECENT as u64).collect();
        Self { expander, recent, found: Vec::new(), changes: Vec::new(), met: 0, broken: None }
    }

    /// Looks for new states behind some rows of a block.
    fn expand(&mut self, store: &Store<P>, seen: &Table, block: &[u32], rows: core::ops::Range<usize>) {
        let width = store.width();
        for at in rows {
            self.expander.load(store, &block[at * width..(at + 1) * width]);
            for ordinal in 0..self.expander.action_count() {
                let transition = (at, u16::try_from(ordinal).expect("a state has fewer actions than 65,536"));
                if let Err(property) = self.try_action(store, seen, transition) {
                    self.broken = Some((transition, property));
                    return;
                }
            }
        }
    }

    /// Takes one action, and keeps the resulting state if it's new.
    fn try_action(
        &mut self,
        store: &Store<P>,
        seen: &Table,
        transition: Transition,
    ) -> Result<(), &'static Property<P>> {
        let fingerprint = self.expander.apply(store, transition.1.into())?;
        let recent = &mut self.recent[fingerprint as usize % RECENT];
        if *recent == fingerprint || seen.contains(fingerprint) {
            return Ok(());
        }
        *recent = fingerprint;
        self.met |= self.expander.check_new(store)?;
        let changes = self.expander.changes.len();
        self.found.push(NewState { transition, fingerprint, changes, left: self.expander.left });
        self.changes.extend(self.expander.changes.drain(..).map(|changed| store.row_change(changed)));
        Ok(())
    }
}

impl<P: Spec> StateSearch<P> for BreadthFirst<P> {
    fn advance(&mut self, states: usize, threads: usize) -> Option<Outcome<P>> {
        Self::advance(self, states, threads)
    }

    fn states(&self) -> u64 {
        Self::states(self).into()
    }

    fn depth(&self) -> u32 {
        self.depth
    }

    fn waiting(&self) -> u64 {
        Self::waiting(self) as u64
    }

    fn bytes(&self) -> usize {
        Self::bytes(self)
    }

    fn sometimes(&self) -> Vec<(&'static Property<P>, bool)> {
        Self::sometimes(self).collect()
    }
}
