//! Breadth-first search, in slices.
//!
//! Each level is expanded block by block. Threads take turns picking the next few rows of a block and look for new states
//! behind them. Their results are merged in the order of the block, so the number of threads only changes the time.

use std::{
    collections::VecDeque,
    sync::{
        Arc, Mutex,
        atomic::{AtomicUsize, Ordering},
    },
};

use crate::{
    Limit, Limits,
    any_space::{AnySearch, AnySpace, End, Found, check_start, short_ordinal},
    state_expander::StateExpander,
    store::{RowChange, Store},
    table::Table,
    threads::Threads,
};

/// How many states are expanded before the results are merged. It's large enough that waking threads costs next to
/// nothing. A browser has one thread, and has to be able to pause between two blocks.
const BLOCK: usize = if cfg!(target_arch = "wasm32") { 1_024 } else { 4_096 };
/// How many rows a thread takes at a time. Some rows take far longer than others, so fixed shares would leave threads idle.
const CHUNK: usize = 64;
/// How many fingerprints a thread remembers. A state that's found twice is usually found again soon.
const RECENT: usize = 1 << 12;

/// The state of a breadth-first search.
#[derive(Debug)]
pub struct Levels {
    store: Store,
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
    /// The violation at the start, if any.
    broken_at_start: Option<Found>,
    threads: Threads,
    /// By the numbers of their threads. Each thread creates its own.
    workers: Vec<Mutex<Option<Worker>>>,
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
struct Worker {
    expander: StateExpander,
    recent: Vec<u64>,
    /// New states in the order of the block, up to the first violation.
    found: VecDeque<NewState>,
    /// What changed in the new states, one state after the other.
    changes: VecDeque<RowChange>,
    /// The first violation, with its property.
    broken: Option<(Transition, usize)>,
}

/// A transition from a state: the index of its row in the block, and the index of the action.
type Transition = (u16, u16);

/// A state that was found while expanding another one.
#[derive(Debug)]
struct NewState {
    transition: Transition,
    fingerprint: u64,
    /// How many parts changed: this state's share of [`Worker::changes`].
    changes: u32,
    left: [u32; 2],
    /// As in [`Levels::met`].
    met: u64,
}

impl Levels {
    /// Creates a search. The start counts as its first state.
    pub fn new(space: Arc<dyn AnySpace>, limits: Limits) -> Self {
        let store = Store::new(space);
        let mut worker = Worker::new(&store, true);
        let start = check_start(&mut *worker.expander.cursor);
        let mut seen = Table::default();
        seen.insert(worker.expander.fingerprint(&store));
        Self {
            limits,
            seen,
            trail: Trail::default(),
            frontier: VecDeque::from([store.start_row.clone()]),
            first_state: 0,
            next: VecDeque::new(),
            depth: 0,
            met: *start.as_ref().unwrap_or(&0),
            broken_at_start: start.err(),
            threads: Threads::default(),
            workers: vec![Mutex::new(Some(worker))],
            store,
        }
    }

    /// Looks for new states behind each row of a block, with several threads if that's worth it.
    fn expand(&mut self, block: &[u32], rows: usize, threads: usize) {
        let threads = if rows > CHUNK { threads.min(BLOCK / CHUNK) } else { 1 };
        self.workers.resize_with(self.workers.len().max(threads + 1), Mutex::default);
        let next_row = AtomicUsize::new(0);
        self.threads.run(threads, |thread| {
            let mut worker = self.workers[thread].lock().expect("a panic ends the search");
            let worker = worker.get_or_insert_with(|| Worker::new(&self.store, false));
            worker.expand(&self.store, &self.seen, block, &next_row);
        });
    }

    /// Merges what the workers found, in the order of the block.
    fn merge(&mut self, block: &[u32]) -> Option<End> {
        let width = self.store.width();
        loop {
            let workers = self.workers.iter_mut().filter_map(|worker| worker.get_mut().ok()?.as_mut());
            let next = workers.filter_map(|worker| Some((worker.next_transition()?, worker)));
            let Some(((at, ordinal), worker)) = next.min_by_key(|(transition, _)| *transition) else { break };
            let from = self.first_state + u32::from(at);
            let Some(new_state) = worker.found.pop_front() else {
                let (_, property) = worker.broken.expect("nothing else is left");
                let ordinals = self.trail.actions_to(from).chain([ordinal]).collect();
                return Some(End::Broken(Found { property, ordinals, is_shortest: true }));
            };
            let changes = worker.changes.drain(..new_state.changes as usize);
            if !self.seen.insert(new_state.fingerprint) {
                continue;
            }
            if self.trail.from.len() + 1 >= self.limits.states as usize {
                return Some(End::Limit(Limit::States));
            }
            let before = &block[usize::from(at) * width..][..width];
            self.store.append(last_block(&mut self.next, width), before, changes, new_state.left);
            self.trail.push(from, ordinal);
            self.met |= new_state.met;
        }
        (self.bytes() as u64 > self.limits.bytes).then_some(End::Limit(Limit::Bytes))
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

impl Worker {
    fn new(store: &Store, is_alone: bool) -> Self {
        let expander = StateExpander::new(store, is_alone);
        // Fill each place with a number that can't belong there.
        let recent = (1..=RECENT as u64).collect();
        Self { expander, recent, found: VecDeque::new(), changes: VecDeque::new(), broken: None }
    }

    /// Looks for new states behind the rows of a block that no other thread has taken.
    fn expand(&mut self, store: &Store, seen: &Table, block: &[u32], next_row: &AtomicUsize) {
        // They're empty, but would otherwise go round through all of their memory.
        self.found.clear();
        self.changes.clear();
        let (width, rows) = (store.width(), block.len() / store.width());
        let firsts = core::iter::repeat_with(|| next_row.fetch_add(CHUNK, Ordering::Relaxed));
        for at in firsts.take_while(|first| *first < rows).flat_map(|first| first..rows.min(first + CHUNK)) {
            self.expander.load(store, &block[at * width..(at + 1) * width]);
            for ordinal in 0..self.expander.action_count() {
                let transition = (u16::try_from(at).expect("a block is small"), short_ordinal(ordinal));
                if let Err(property) = self.try_action(store, seen, transition) {
                    self.broken = Some((transition, property));
                    return;
                }
            }
        }
    }

    /// Takes one action, and keeps the resulting state if it's new.
    fn try_action(&mut self, store: &Store, seen: &Table, transition: Transition) -> Result<(), usize> {
        let fingerprint = self.expander.apply(store, transition.1.into())?;
        let recent = &mut self.recent[fingerprint as usize % RECENT];
        if *recent == fingerprint || seen.contains(fingerprint) {
            return Ok(());
        }
        *recent = fingerprint;
        let (met, left) = (self.expander.check_new(store)?, self.expander.left);
        let changes = self.expander.row_changes(store);
        self.found.push_back(NewState { transition, fingerprint, changes: changes.len() as u32, left, met });
        self.changes.extend(changes);
        Ok(())
    }

    /// The transition of the first result that hasn't been merged.
    fn next_transition(&self) -> Option<Transition> {
        self.found.front().map(|state| state.transition).or(self.broken.map(|(transition, _)| transition))
    }
}

impl AnySearch for Levels {
    fn advance(&mut self, states: usize, threads: usize) -> Option<End> {
        if let Some(found) = &self.broken_at_start {
            return Some(End::Broken(found.clone()));
        }
        let mut left = states;
        while left > 0 {
            let Some(block) = self.frontier.pop_front() else {
                if self.next.is_empty() {
                    return Some(End::Complete);
                }
                if self.depth == self.limits.depth {
                    return Some(End::Limit(Limit::Depth));
                }
                self.frontier = core::mem::take(&mut self.next);
                self.depth += 1;
                continue;
            };
            let rows = block.len() / self.store.width();
            left = left.saturating_sub(rows);
            self.expand(&block, rows, threads);
            if let Some(end) = self.merge(&block) {
                return Some(end);
            }
            self.first_state += u32::try_from(rows).expect("limited");
        }
        None
    }

    fn states(&self) -> u64 {
        self.trail.from.len() as u64 + 1
    }

    fn depth(&self) -> u32 {
        self.depth
    }

    fn waiting(&self) -> u64 {
        (self.frontier.iter().chain(&self.next).map(Vec::len).sum::<usize>() / self.store.width()) as u64
    }

    fn bytes(&self) -> usize {
        let blocks = self.frontier.iter().chain(&self.next);
        let rows = blocks.map(|block| block.capacity() * size_of::<u32>()).sum::<usize>();
        self.seen.bytes() + self.trail.bytes() + rows
    }

    fn met(&self) -> u64 {
        self.met
    }
}
