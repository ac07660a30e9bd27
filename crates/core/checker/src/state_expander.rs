//! Finds the successors of one state after another.

use quorum_kernel::{Action, Property, Spec, Trace};

use crate::{
    State,
    copies::Copies,
    fair::FairSchedule,
    store::{ChangedPart, Store},
};

/// Finds the states that a state's actions lead to. It reuses its memory from one state to the next.
#[derive(Debug)]
pub struct StateExpander<P: Spec> {
    /// The row of the current state.
    row: Vec<u32>,
    sums: Vec<u64>,
    state: State<P>,
    /// A copy of `state` that actions are applied to. They're undone afterwards.
    next: State<P>,
    actions: Vec<Action<P>>,
    trace: Trace<P>,
    fair: FairSchedule,
    pub copies: Copies<P>,
    /// The parts that the last action changed.
    pub changes: Vec<ChangedPart<P>>,
    /// What the last action left of the budget, packed.
    pub left: [u32; 2],
}

impl<P: Spec> StateExpander<P> {
    /// Creates an expander whose current state is the start.
    pub fn new(store: &Store<P>) -> Self {
        let start = store.space.start();
        let mut expander = Self {
            row: store.start_row.clone(),
            sums: Vec::new(),
            state: start.clone(),
            next: start.clone(),
            actions: Vec::new(),
            trace: Trace::default(),
            fair: FairSchedule::default(),
            copies: Copies::new(true),
            changes: Vec::new(),
            left: start.left.pack(),
        };
        expander.load(store, &store.start_row);
        expander
    }

    /// Makes the state of a row the current one.
    pub fn load(&mut self, store: &Store<P>, row: &[u32]) {
        store.load(&mut self.state, &mut self.next, row, &self.row, &mut self.copies);
        self.row.copy_from_slice(row);
        store.sums(row, &mut self.sums);
        self.actions.clear();
        store.space.offer(&self.state, &mut self.actions);
    }

    /// The number of actions that are possible in the current state.
    pub fn action_count(&self) -> usize {
        self.actions.len()
    }

    /// The fingerprint of the current state.
    pub fn fingerprint(&self) -> u64 {
        *self.sums.iter().min().expect("there is a view that changes nothing")
    }

    /// Applies an action to the current state. Returns the fingerprint of the next state, or the safety property that's
    /// false there. The current state stays the same.
    pub fn apply(&mut self, store: &Store<P>, ordinal: usize) -> Result<u64, &'static Property<P>> {
        let broken = store.space.take(&mut self.next, &self.actions[ordinal], &mut self.trace);
        self.left = self.next.left.pack();
        self.changes.clear();
        store.put_back(&mut self.next, &self.state, &self.row, &mut self.changes);
        match broken {
            Some(property) => Err(property),
            None => Ok(store.fingerprint(&self.row, &self.sums, &self.changes, self.left)),
        }
    }

    /// Checks what only has to be checked once per state, in the state that the last action led to. Returns the
    /// eventual property that never becomes true from there. If there is none, returns a bit for each
    /// [`Sometimes`](quorum_kernel::Mode::Sometimes) property that's true.
    pub fn check_new(&mut self, store: &Store<P>) -> Result<u64, &'static Property<P>> {
        if !store.space.checks_more_than_safety() {
            return Ok(0);
        }
        let mut next = self.state.clone();
        store.put(&mut next, &self.changes);
        next.left = quorum_kernel::Budget::unpack(self.left);
        match store.space.never_settles(&next, &mut self.fair) {
            Some(property) => Err(property),
            None => Ok(store.space.met(&next)),
        }
    }

    /// Appends the row of the state that the last action led to.
    pub fn append(&mut self, store: &mut Store<P>, row: &mut Vec<u32>) {
        let changes: Vec<_> = self.changes.drain(..).map(|changed| store.row_change(changed)).collect();
        store.append(row, &self.row, changes.into_iter(), self.left);
    }
}
