//! Finds the successors of one state after another.

use quorum_kernel::Budget;

use crate::{
    any_space::{Cursor, Part},
    copies::Copies,
    store::{ChangedPart, RowChange, Store},
};

/// Finds the states that a state's actions lead to. It reuses its memory from one state to the next.
#[derive(Debug)]
pub struct StateExpander {
    pub cursor: Box<dyn Cursor>,
    copies: Copies,
    /// The row of the current state.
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
    /// Creates an expander whose current state is the start.
    pub fn new(store: &Store) -> Self {
        let mut expander = Self {
            cursor: store.cursor(),
            copies: Copies::new(true),
            row: store.start_row.clone(),
            sums: Vec::new(),
            action_count: 0,
            loading: Vec::new(),
            changes: Vec::new(),
            left: [0; 2],
        };
        expander.load(store, &store.start_row);
        expander
    }

    /// From now on, other threads expand states of the same store.
    pub fn share(&mut self) {
        self.copies = Copies::new(false);
        // No part has this number, so the next state replaces all originals, even those that never change.
        self.row.fill(u32::MAX);
    }

    /// Makes the state of a row the current one.
    pub fn load(&mut self, store: &Store, row: &[u32]) {
        let (parts, left) = row.split_last_chunk().expect("a row ends with the budget");
        for (place, (number, old)) in parts.iter().zip(&self.row).enumerate() {
            if number != old {
                self.loading.push((place, self.copies.get(store, place, *number)));
            }
        }
        self.cursor.undo();
        self.cursor.load(&mut self.loading, Budget::unpack(*left));
        self.row.copy_from_slice(row);
        store.sums(row, &mut self.sums);
        self.action_count = self.cursor.offer();
    }

    /// The number of actions that are possible in the current state.
    pub fn action_count(&self) -> usize {
        self.action_count
    }

    /// The fingerprint of the current state.
    pub fn fingerprint(&self) -> u64 {
        *self.sums.iter().min().expect("there is a view that changes nothing")
    }

    /// Applies an action to the current state. Returns the fingerprint of the next state, or the safety property that's
    /// false there. The current state stays the same.
    pub fn apply(&mut self, store: &Store, ordinal: usize) -> Result<u64, usize> {
        self.cursor.undo();
        let broken = self.cursor.take(ordinal);
        self.left = self.cursor.left().pack();
        self.changes.clear();
        for (place, digest) in self.cursor.touched() {
            self.changes.extend(store.changed(*place, *digest, self.row[*place]));
        }
        if store.has_symmetry() {
            self.changes.iter_mut().for_each(|changed| store.look_up(changed, &*self.cursor));
        }
        match broken {
            Some(property) => Err(property),
            None => Ok(store.fingerprint(&self.row, &self.sums, &self.changes, self.left)),
        }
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
        self.changes.drain(..).map(|changed| store.row_change(changed, &*self.cursor))
    }

    /// Appends the row of the state that the last action led to.
    pub fn append(&mut self, store: &mut Store, row: &mut Vec<u32>) {
        let changes: Vec<_> = self.row_changes(store).collect();
        store.append(row, &self.row, changes.into_iter(), self.left);
    }
}
