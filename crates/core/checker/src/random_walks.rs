//! Random walks, for spaces that are too large to search. Each walk depends only on the seed and its own number, so
//! neither threads nor slices change the result. The first violation is shortened and returned.

use quorum_kernel::{Action, ActionKind, Budget, Property, Spec, Trace, digest};

use crate::{
    Limit, Limits, Outcome, Space, StateSearch,
    fair::FairSchedule,
    threads::{self, Job},
};

/// How many of four actions are drawn from those that cost no budget, if there are any. There are many kinds of faults
/// and a small budget for them, so they would otherwise all happen in the first few steps.
const FREE_IN_FOUR: u64 = 3;

/// A search by random walks.
#[derive(Debug)]
pub struct RandomWalks<P: Spec> {
    space: Space<P>,
    limits: Limits,
    walks: u32,
    seed: u64,
    /// How many walks have ended.
    ended: u32,
    states: u64,
    deepest: u32,
    met: u64,
    broken_at_start: Option<&'static Property<P>>,
}

/// The result of one random walk.
struct WalkResult<P: Spec> {
    steps: u32,
    met: u64,
    broken: Option<(&'static Property<P>, Vec<Action<P>>)>,
}

impl<P: Spec> WalkResult<P> {
    fn new() -> Self {
        Self { steps: 0, met: 0, broken: None }
    }
}

impl<P: Spec> RandomWalks<P> {
    /// Creates a search with this many random walks, each from the start and with at most [`Limits::depth`] actions.
    /// Eventual properties are checked at the end of each walk.
    pub fn new(space: Space<P>, limits: Limits, walks: u32, seed: u64) -> Self {
        let broken_at_start = space.broken_at_start();
        let met = if broken_at_start.is_some() { 0 } else { space.met(space.start()) };
        Self { limits, walks, seed, ended: 0, states: 1, deepest: 0, met, broken_at_start, space }
    }

    fn walk(&self, number: u32) -> WalkResult<P> {
        let (mut state, mut trace, mut run) = (self.space.start().clone(), Trace::default(), Vec::new());
        let mut result = WalkResult::new();
        let mut actions = Vec::new();
        while result.steps < self.limits.depth {
            actions.clear();
            self.space.offer(&state, &mut actions);
            let kinds: Vec<_> = actions.iter().map(Action::kind).collect();
            let Some(index) = choose(&kinds, state.left, digest(&(self.seed, number, result.steps))) else { break };
            let action = actions.swap_remove(index);
            let broken = self.space.take(&mut state, &action, &mut trace);
            result.steps += 1;
            run.push(action);
            if let Some(property) = broken {
                result.broken = Some((property, run));
                return result;
            }
            result.met |= self.space.met(&state);
        }
        let never = self.space.never_settles(&state, &mut FairSchedule::default());
        result.broken = never.map(|property| (property, run));
        result
    }

    /// Does the next `count` walks, and returns their results in order.
    fn walk_all(&self, count: u32, threads: usize) -> Vec<WalkResult<P>> {
        let mut results = Vec::new();
        results.resize_with(count as usize, WalkResult::new);
        let (mut jobs, mut first): (Vec<Job<'_>>, _) = (Vec::new(), self.ended);
        for part in results.chunks_mut((count as usize).div_ceil(threads.max(1))) {
            let numbers = first..;
            first += u32::try_from(part.len()).expect("at most `count`");
            jobs.push(Box::new(move || {
                for (result, number) in part.iter_mut().zip(numbers) {
                    *result = self.walk(number);
                }
            }));
        }
        threads::run_all(jobs);
        results
    }
}

/// Draws one of the actions, usually one that costs no budget if there is any. Each kind of action is equally likely,
/// no matter how many actions of that kind there are. Returns the action's index.
fn choose(actions: &[ActionKind], left: Budget, draw: u64) -> Option<usize> {
    let mut kinds = actions.to_vec();
    kinds.sort();
    kinds.dedup();
    let is_free = |kind: &ActionKind| left.after(*kind) == Some(left);
    if draw % 4 < FREE_IN_FOUR && kinds.iter().any(is_free) {
        kinds.retain(is_free);
    }
    let (draw, count) = (draw / 4, kinds.len() as u64);
    let kind = *kinds.get(usize::try_from(draw.checked_rem(count)?).ok()?)?;
    let mut of_kind = (0..actions.len()).filter(|index| actions[*index] == kind);
    let at = (draw / count).checked_rem(of_kind.clone().count() as u64)?;
    of_kind.nth(usize::try_from(at).ok()?)
}

impl<P: Spec> StateSearch<P> for RandomWalks<P> {
    fn advance(&mut self, states: usize, threads: usize) -> Option<Outcome<P>> {
        if let Some(property) = self.broken_at_start {
            return Some(Outcome::Broken(self.space.violation(property, Vec::new())));
        }
        let begin = self.states;
        while self.states - begin < states as u64 {
            if self.ended == self.walks {
                return Some(Outcome::Limit(Limit::Walks));
            }
            // Several walks for each thread, because starting a thread takes time.
            let batch = u32::try_from(threads.max(1) * 16).unwrap_or(u32::MAX).min(self.walks - self.ended);
            for result in self.walk_all(batch, threads) {
                self.ended += 1;
                self.states += u64::from(result.steps);
                self.deepest = self.deepest.max(result.steps);
                self.met |= result.met;
                if let Some((property, run)) = result.broken {
                    return Some(Outcome::Broken(self.space.shrunk(property, run)));
                }
                if self.states >= self.limits.states.into() {
                    return Some(Outcome::Limit(Limit::States));
                }
            }
        }
        None
    }

    fn states(&self) -> u64 {
        self.states
    }

    fn depth(&self) -> u32 {
        self.deepest
    }

    fn waiting(&self) -> u64 {
        (self.walks - self.ended).into()
    }

    /// Always 0, because no states are stored.
    fn bytes(&self) -> usize {
        0
    }

    fn sometimes(&self) -> Vec<(&'static Property<P>, bool)> {
        self.space.sometimes(self.met).collect()
    }
}
