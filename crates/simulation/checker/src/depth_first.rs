//! Depth-first search, in slices: it follows one path to its end before the next. It only stores the rows of the
//! current path. The runs it finds are long, so they're shortened.

use std::sync::Arc;

use crate::{
    Limit, Limits,
    any_space::{AnySearch, AnySpace, End, Found, check_start},
    state_expander::StateExpander,
    store::Store,
    table::Table,
};

/// The state of a depth-first search. Every state is expanded only once, when it's first reached. If that happens at
/// the depth limit, the search misses the states behind it, even if a shorter path leads there.
#[derive(Debug)]
pub struct Paths {
    store: Store,
    limits: Limits,
    expander: StateExpander,
    seen: Table,
    states: u32,
    /// The rows of the states on the current path.
    rows: Vec<u32>,
    /// For each state on the current path, the index of the action to take next.
    next_actions: Vec<u16>,
    /// Whether the expander is at the last state of the path.
    is_loaded: bool,
    deepest: u32,
    /// Whether a path was cut off at the depth limit.
    cut: bool,
    met: u64,
    broken_at_start: Option<Found>,
}

impl Paths {
    /// Creates a search. The start counts as its first state.
    pub fn new(space: Arc<dyn AnySpace>, limits: Limits) -> Self {
        let store = Store::new(space);
        let mut expander = StateExpander::new(&store, true);
        let mut seen = Table::default();
        seen.insert(expander.fingerprint(&store));
        let start = check_start(&mut *expander.cursor);
        Self {
            limits,
            seen,
            states: 1,
            rows: store.start_row.clone(),
            next_actions: vec![0],
            is_loaded: true,
            deepest: 0,
            cut: false,
            met: *start.as_ref().unwrap_or(&0),
            broken_at_start: start.err(),
            expander,
            store,
        }
    }

    /// Takes the next action of the last state on the path, or goes back if there is none. Returns whether that led to
    /// a new state.
    fn advance_one(&mut self) -> Result<bool, End> {
        let depth = self.next_actions.len() - 1;
        if !self.is_loaded {
            let width = self.store.width();
            self.expander.load(&self.store, &self.rows[depth * width..]);
            self.is_loaded = true;
        }
        let action = usize::from(self.next_actions[depth]);
        if action == self.expander.action_count() {
            self.go_back();
            return Ok(false);
        }
        self.next_actions[depth] += 1;
        let found = self.expander.apply(&self.store, action);
        let fingerprint = found.map_err(|property| self.violation(property))?;
        if !self.seen.insert(fingerprint) {
            return Ok(false);
        }
        self.states += 1;
        let met = self.expander.check_new(&self.store);
        self.met |= met.map_err(|property| self.violation(property))?;
        self.deepest = self.deepest.max(u32::try_from(depth + 1).unwrap_or(u32::MAX));
        if depth + 1 >= self.limits.depth as usize {
            self.cut = true;
            return Ok(true);
        }
        self.expander.append(&mut self.store, &mut self.rows);
        self.next_actions.push(0);
        self.is_loaded = false;
        Ok(true)
    }

    fn go_back(&mut self) {
        self.next_actions.pop();
        self.rows.truncate(self.next_actions.len() * self.store.width());
        self.is_loaded = false;
    }

    /// The outcome if the last action of the current path violates a property.
    fn violation(&self, property: usize) -> End {
        let ordinals = self.next_actions.iter().map(|next| next - 1).collect();
        End::Broken(Found { property, ordinals, is_shortest: false })
    }

    fn limit(&self) -> Option<Limit> {
        if self.states >= self.limits.states {
            return Some(Limit::States);
        }
        (self.bytes() as u64 > self.limits.bytes).then_some(Limit::Bytes)
    }
}

impl AnySearch for Paths {
    /// Uses only one thread, because each path depends on the states that earlier paths have reached.
    fn advance(&mut self, states: usize, _threads: usize) -> Option<End> {
        if let Some(found) = &self.broken_at_start {
            return Some(End::Broken(found.clone()));
        }
        let mut left = states;
        while left > 0 {
            if self.next_actions.is_empty() {
                return Some(if self.cut { End::Limit(Limit::Depth) } else { End::Complete });
            }
            match self.advance_one() {
                Err(outcome) => return Some(outcome),
                Ok(false) => {}
                Ok(true) => {
                    left -= 1;
                    if let Some(limit) = self.limit() {
                        return Some(End::Limit(limit));
                    }
                }
            }
        }
        None
    }

    fn states(&self) -> u64 {
        self.states.into()
    }

    fn depth(&self) -> u32 {
        self.deepest
    }

    fn waiting(&self) -> u64 {
        self.next_actions.len() as u64
    }

    fn bytes(&self) -> usize {
        self.seen.bytes() + self.rows.capacity() * size_of::<u32>() + self.next_actions.capacity() * size_of::<u16>()
    }

    fn met(&self) -> u64 {
        self.met
    }
}
