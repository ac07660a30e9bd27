//! Checks whether a property becomes true once no more faults happen and every node gets its turn.

use std::collections::BTreeMap;

use quorum_kernel::{Action, ActionKind, InFlight, Property, Spec, Status, Timing, Trace};

use crate::{State, parts::digest, timer_order::TimerOrder};

/// The maximum number of results in [`FairSchedule::remembered`].
const REMEMBERED_MAX: usize = 1 << 18;

/// The fair schedule heals a state and drives it on. First, every link is healed and every node comes back, unless the
/// property is one of [`Spec::WHILE_FAULTS_LAST`]. Then, over and over, everything in flight is delivered, and the next
/// timer expires or one tick passes.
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
        let held = driver.run(steps, &mut |driver| {
            let state = digest(&(at, &driver.state.world, &driver.state.ghosts[at]));
            let known = self.recall(state);
            visited.push((state, driver.taken));
            known
        })?;
        self.remember(&visited, held);
        (held <= steps).then_some(held)
    }

    fn recall(&self, state: u64) -> Option<u32> {
        self.remembered.get(&state).copied()
    }

    /// `visited` has digests of states, each with the number of actions that led there.
    fn remember(&mut self, visited: &[(u64, u32)], held: u32) {
        for (state, taken) in visited {
            if self.remembered.len() < REMEMBERED_MAX {
                self.remembered.insert(*state, held - taken);
            }
        }
    }
}

/// Returns the actions that the fair schedule takes until a property is true, but at most `steps`.
pub fn fair_run<P: Spec>(state: State<P>, at: usize, property: &Property<P>, steps: u32) -> Vec<Action<P>> {
    let mut driver = Driver::new(state, at, property, true);
    driver.run(steps, &mut |_| None);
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
    /// When the timers are due. `None` until the first one has to expire, and if the world keeps time itself.
    timers: Option<TimerOrder<P>>,
}

impl<'a, P: Spec> Driver<'a, P> {
    fn new(state: State<P>, at: usize, property: &'a Property<P>, records: bool) -> Self {
        Self {
            state,
            at,
            property,
            trace: Trace::default(),
            taken: 0,
            taken_actions: Vec::new(),
            records,
            timers: None,
        }
    }

    /// Drives the state until the property is true. Returns how many actions that took, or `None` if it's still false
    /// after `steps`. Whenever the state alone decides what comes next, `known` can return how many more actions are needed.
    fn run(&mut self, steps: u32, known: &mut dyn FnMut(&Self) -> Option<u32>) -> Option<u32> {
        if self.holds() {
            return Some(0);
        }
        let repairs = !P::WHILE_FAULTS_LAST.contains(&self.property.id);
        let heals =
            |kind| kind == ActionKind::Resume || repairs && matches!(kind, ActionKind::Heal | ActionKind::Restart);
        let mut due = self.state.world.enabled_of(heals);
        loop {
            for action in due {
                // An earlier delivery may have made this action impossible.
                if self.state.world.refusal(&action).is_none() && self.take(&action) {
                    return Some(self.taken);
                }
            }
            if self.taken >= steps {
                return None;
            }
            due = self.arrivals();
            if due.is_empty() {
                if let Some(more) = self.timers.is_none().then(|| known(self)).flatten() {
                    return Some(self.taken + more);
                }
                due.push(self.next_timer()?);
            }
        }
    }

    /// Delivers the messages in flight, and loses those that can't arrive.
    fn arrivals(&self) -> Vec<Action<P>> {
        let world = &self.state.world;
        let mut due = world.enabled_of(|kind| matches!(kind, ActionKind::Deliver | ActionKind::Disconnect));
        for InFlight { from, to, message, .. } in world.in_flight() {
            if world.is_cut(from, to) || world.node(to).status == Status::Down {
                let drop = Action::Drop { from, to, message: message.clone() };
                if world.refusal(&drop).is_none() {
                    due.push(drop);
                }
            }
        }
        due
    }

    /// Lets time pass. Returns `None` if there's nothing to wait for.
    fn next_timer(&mut self) -> Option<Action<P>> {
        let world = &self.state.world;
        if world.timing() == Timing::Asynchronous {
            return self.timers.get_or_insert_with(|| TimerOrder::of(world)).next();
        }
        world.enabled_of(|kind| matches!(kind, ActionKind::Fire | ActionKind::Tick)).into_iter().next()
    }

    fn holds(&self) -> bool {
        (self.property.holds)(&self.state.ghosts[self.at], &self.state.world)
    }

    /// Takes one action. Returns whether the property is true afterwards.
    fn take(&mut self, action: &Action<P>) -> bool {
        if let Err(refusal) = self.state.world.apply(action, &mut self.trace) {
            panic!("{:?} was offered and refused: {refusal}", action.kind());
        }
        self.taken += 1;
        if self.records {
            self.taken_actions.push(action.clone());
        }
        if let Some(timers) = &mut self.timers {
            timers.observe(&self.trace.happened);
        }
        (self.property.fold)(&mut self.state.ghosts[self.at], &self.state.world, &self.trace.happened);
        self.holds()
    }
}
