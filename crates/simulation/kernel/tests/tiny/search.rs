//! A breadth-first search through everything that can happen to a tiny protocol.
//!
//! The real search is in `crates/simulation/checker`. Thirty lines are enough here, because worlds can be compared, and the kernel
//! lists the possible actions.

use std::collections::{BTreeSet, VecDeque};

use quorum_kernel::{Action, Protocol, Step, Trace, TraceEvent, World};

/// What a search explores, and what has to be true everywhere.
pub struct Search<P: Protocol> {
    /// How many faults an action counts as. `None` leaves the action out.
    pub faults: fn(&Action<P>) -> Option<u32>,
    /// The maximum number of faults in a run.
    pub budget: u32,
    /// Actions to try besides [`World::enabled`]: requests, and crashes within a step.
    pub also: fn(&World<P>) -> Vec<Action<P>>,
    /// What has to be true after every action, about the world and the events of that action.
    pub holds: fn(&World<P>, &[TraceEvent<P>]) -> bool,
}

impl<P: Protocol> Search<P> {
    /// Visits every reachable world. Returns how many there are, where a world counts once for each number of faults
    /// left. If `holds` returns false, returns the shortest run to that point.
    pub fn run(&self, start: World<P>) -> Result<usize, Vec<Action<P>>> {
        let mut trace = Trace::default();
        let mut seen = BTreeSet::from([(start.clone(), self.budget)]);
        let mut queue = VecDeque::from([(start, self.budget, None)]);
        // Every action taken, with the index of the one before it.
        let mut taken: Vec<(Action<P>, Option<usize>)> = Vec::new();
        while let Some((world, left, last)) = queue.pop_front() {
            for action in world.enabled().into_iter().chain((self.also)(&world)) {
                let Some(left) = (self.faults)(&action).and_then(|faults| left.checked_sub(faults)) else { continue };
                let mut next = world.clone();
                if let Err(refusal) = next.apply(&action, &mut trace) {
                    panic!("{action:?} was offered but rejected: {refusal}");
                }
                if !(self.holds)(&next, &trace.happened) {
                    let before = core::iter::successors(last, |at: &usize| taken[*at].1).map(|at| taken[at].0.clone());
                    let mut run: Vec<_> = [action].into_iter().chain(before).collect();
                    run.reverse();
                    return Err(run);
                }
                if seen.insert((next.clone(), left)) {
                    taken.push((action, last));
                    queue.push_back((next, left, Some(taken.len() - 1)));
                }
            }
        }
        Ok(seen.len())
    }
}

/// All crashes within all possible steps: after none of a step's effects, after one, …, after all.
pub fn crashes_during<P: Protocol>(world: &World<P>) -> Vec<Action<P>> {
    let mut crashes = Vec::new();
    for action in world.enabled() {
        let Action::Step(step) = action else { continue };
        let effects = world.effects_of(&step, None).expect("the step is enabled");
        crashes.extend((0..=effects).map(|after| Action::CrashDuring { step: step.clone(), after, keep: 0 }));
    }
    crashes
}

/// Whether an action is a normal step or a tick, rather than a fault.
pub fn is_plain<P: Protocol>(action: &Action<P>) -> bool {
    match action {
        Action::Step(Step::Restart(_)) => false,
        Action::Step(_) | Action::Tick => true,
        _ => false,
    }
}
