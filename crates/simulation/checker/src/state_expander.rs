//! Finds the successors of one state after another.

use quorum_kernel::Budget;

use crate::{
    any_space::{Cursor, Part},
    copies::Copies,
    known_steps::{KnownSteps, slot},
    store::{ChangedPart, RowChange, Store},
};

/// Finds the states that a state's actions lead to. It reuses its memory from one state to the next.
#[derive(Debug)]
pub struct StateExpander {
    pub cursor: Box<dyn Cursor>,
    copies: Copies,
    steps: KnownSteps,
    /// The row of the current state, or nothing before the first one.
    row: Vec<u32>,
    sums: Vec<u64>,
    action_count: usize,
    loading: Vec<(usize, Part)>,
    /// The parts that the last action changed.
    changes: Vec<ChangedPart>,
    /// What the last action left of the budget, packed.
    pub left: [u32; 2],
}

impl StateExpander {
    /// Creates an expander whose current state is the start. `is_alone` says that no other thread works at the same time.
    pub fn new(store: &Store, is_alone: bool) -> Self {
        let mut expander = Self {
            cursor: store.cursor(),
            copies: Copies::new(is_alone),
            steps: KnownSteps::new(),
            row: Vec::new(),
            sums: Vec::new(),
            action_count: 0,
            loading: Vec::new(),
            changes: Vec::new(),
            left: [0; 2],
        };
        expander.load(store, &store.start_row);
        expander
    }

    /// Makes the state of a row the current one.
    pub fn load(&mut self, store: &Store, row: &[u32]) {
        let (parts, left) = row.split_last_chunk().expect("a row ends with the budget");
        for (place, number) in parts.iter().enumerate() {
            let old = self.row.get(place).copied();
            if old != Some(*number) {
                store.replace(&mut self.sums, place, old, *number);
                self.loading.push((place, self.copies.get(store, place, *number)));
            }
        }
        self.cursor.undo();
        self.cursor.load(&mut self.loading, Budget::unpack(*left));
        row.clone_into(&mut self.row);
        self.left = *left;
        self.action_count = self.cursor.offer();
    }

    /// The number of actions that are possible in the current state.
    pub fn action_count(&self) -> usize {
        self.action_count
    }

    /// The fingerprint of the state that the last action led to, or at first of the start.
    pub fn fingerprint(&self, store: &Store) -> u64 {
        store.fingerprint(&self.row, &self.sums, &self.changes, self.left)
    }

    /// Applies an action to the current state. Returns the fingerprint of the next state, or the safety property that's
    /// false there. The current state stays the same.
    pub fn apply(&mut self, store: &Store, ordinal: usize) -> Result<u64, usize> {
        self.cursor.undo();
        self.changes.clear();
        let key = store.step_key(&*self.cursor, ordinal, &self.row);
        let known = key.and_then(|key| Some((self.steps.get(key, &self.row)?, slot(key))));
        let broken = if let Some((replaced, slot)) = known {
            for &(place, _, number) in replaced {
                self.loading.push((place, self.copies.get(store, place, number)));
                self.changes.push(store.stored(place, number));
            }
            self.cursor.repeat(ordinal, &mut self.loading, slot)
        } else {
            self.cursor.take(ordinal)
        };
        self.left = self.cursor.left().pack();
        for (place, digest) in self.cursor.touched() {
            self.changes.extend(store.changed(*place, *digest, self.row[*place]));
        }
        let new_key = key.filter(|_| known.is_none());
        if store.has_symmetry() || new_key.is_some() {
            self.changes.iter_mut().for_each(|changed| store.look_up(changed, &*self.cursor));
        }
        let in_world = || self.changes.iter().filter(|changed| !store.is_ghost(changed.place));
        if let Some(key) = new_key.filter(|_| in_world().all(|changed| changed.number.is_some())) {
            self.steps.insert(key, in_world().filter_map(|it| Some((it.place, self.row[it.place], it.number?))));
            self.cursor.keep_events(slot(key));
        }
        broken.map_or_else(|| Ok(self.fingerprint(store)), Err)
    }

    /// Checks what only has to be checked once per state, in the state that the last action led to. Returns the
    /// eventual property that never becomes true from there. If there is none, returns a bit for each
    /// [`Sometimes`](quorum_kernel::Mode::Sometimes) property that's true.
    pub fn check_new(&mut self, store: &Store) -> Result<u64, usize> {
        if !store.checks_more_than_safety {
            return Ok(0);
        }
        self.cursor.never_settles().map_or_else(|| Ok(self.cursor.met()), Err)
    }

    /// What the last action changed in the row.
    pub fn row_changes(&mut self, store: &Store) -> impl ExactSizeIterator<Item = RowChange> {
        self.changes.drain(..).map(|changed| store.row_change(changed, &*self.cursor)).inspect(|change| {
            if let RowChange::Stored(place, number) = *change {
                self.copies.keep(number, || self.cursor.part(place));
            }
        })
    }

    /// Appends the row of the state that the last action led to.
    pub fn append(&mut self, store: &mut Store, row: &mut Vec<u32>) {
        let changes: Vec<_> = self.row_changes(store).collect();
        store.append(row, &self.row, changes.into_iter(), self.left);
    }
}
