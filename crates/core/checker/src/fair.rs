//! Checks whether a property becomes true once all faults are healed and every node gets its turn.

use std::collections::BTreeMap;

use quorum_kernel::{Action, ActionKind, Property, Spec, Trace};

use crate::{State, parts::digest};

/// The maximum number of results in [`FairSchedule::remembered`].
const REMEMBERED_MAX: usize = 1 << 18;

/// The fair schedule heals a state and drives it on. First, every link is healed and every node comes back. Then, over
/// and over, everything in flight is delivered, and one timer expires or one tick passes, each in turn.
///
/// The schedule never has a choice, so the same state always continues in the same way. Many states become equal once
/// everything in flight has been delivered, and only the first of them has to be driven further. Remembering results
/// saves time and never changes them.
#[derive(Debug, Default)]
pub struct FairSchedule {
    /// Digests of states with nothing in flight, and how many more actions it took until the property was true.
    remembered: BTreeMap<u64, u32>,
}

impl FairSchedule {
    /// Returns after how many actions a property becomes true, or `None` if that takes more than `steps`. 0 means that
    /// it's already true. `at` is the property's index among the checked ones.
    pub fn settles<P: Spec>(&mut self, state: &State<P>, at: usize, property: &Property<P>, steps: u32) -> Option<u32> {
        let mut driver = Driver::new(state.clone(), at, property, false);
        let mut visited = Vec::new();
        let held = driver.run(steps, &mut |driver, turn| {
            let state = digest(&(at, turn, &driver.state.world, &driver.state.ghosts[at]));
            let known = self.remembered.get(&state).copied();
            visited.push((state, driver.taken));
            known
        })?;
        for (state, taken) in visited {
            if self.remembered.len() < REMEMBERED_MAX {
                self.remembered.insert(state, held - taken);
            }
        }
        (held <= steps).then_some(held)
    }
}

/// Returns the actions that the fair schedule takes until a property is true, but at most `steps`.
pub fn fair_run<P: Spec>(state: State<P>, at: usize, property: &Property<P>, steps: u32) -> Vec<Action<P>> {
    let mut driver = Driver::new(state, at, property, true);
    driver.run(steps, &mut |_, _| None);
    driver.taken_actions
}

/// A state that the fair schedule drives on.
struct Driver<'a, P: Spec> {
    state: State<P>,
    /// The property's index among the checked ones.
    at: usize,
    property: &'a Property<P>,
    trace: Trace<P>,
    taken: u32,
    /// The actions taken so far, if `records` is true.
    taken_actions: Vec<Action<P>>,
    records: bool,
}

impl<'a, P: Spec> Driver<'a, P> {
    fn new(state: State<P>, at: usize, property: &'a Property<P>, records: bool) -> Self {
        Self { state, at, property, trace: Trace::default(), taken: 0, taken_actions: Vec::new(), records }
    }

    /// Drives the state until the property is true. Returns how many actions that took, or `None` if it's still false
    /// after `steps`. Whenever nothing is in flight, `known` can return how many more actions are needed.
    fn run(&mut self, steps: u32, known: &mut dyn FnMut(&Self, usize) -> Option<u32>) -> Option<u32> {
        if self.holds() {
            return Some(0);
        }
        let heals = |kind| matches!(kind, ActionKind::Heal | ActionKind::Resume | ActionKind::Restart);
        for action in self.state.world.enabled_of(heals) {
            if self.take(&action) {
                return Some(self.taken);
            }
        }
        let mut turn = 0;
        while self.taken < steps {
            let delivers = |kind| matches!(kind, ActionKind::Deliver | ActionKind::Disconnect);
            let mut due = self.state.world.enabled_of(delivers);
            if due.is_empty() {
                if let Some(more) = known(self, turn) {
                    return Some(self.taken + more);
                }
                let advances_time = |kind| matches!(kind, ActionKind::Fire | ActionKind::Tick);
                let mut timers = self.state.world.enabled_of(advances_time);
                if turn < timers.len() {
                    due.push(timers.swap_remove(turn));
                }
                turn += 1;
                if due.is_empty() {
                    // Every timer had its turn, or there is nothing to wait for.
                    if turn == 1 {
                        return None;
                    }
                    turn = 0;
                }
            }
            for action in due {
                // An earlier delivery may have made this action impossible.
                if self.state.world.refusal(&action).is_none() && self.take(&action) {
                    return Some(self.taken);
                }
            }
        }
        None
    }

    fn holds(&self) -> bool {
        (self.property.holds)(&self.state.ghosts[self.at], &self.state.world)
    }

    /// Takes one action. Returns whether the property is true afterwards.
    fn take(&mut self, action: &Action<P>) -> bool {
        if let Err(refusal) = self.state.world.apply(action, &mut self.trace) {
            panic!("{action:?} was offered and refused: {refusal}");
        }
        self.taken += 1;
        if self.records {
            self.taken_actions.push(action.clone());
        }
        (self.property.fold)(&mut self.state.ghosts[self.at], &self.state.world, &self.trace.happened);
        self.holds()
    }
}
