//! Random walks, for spaces that are too large to search. Each walk depends only on the seed and its own number, so
//! neither threads nor slices change the result. The first violation is shortened and returned.

use std::sync::{
    Arc, Mutex,
    atomic::{AtomicU32, Ordering},
};

use quorum_kernel::{ActionKind, Budget, digest};

use crate::{
    Limit, Limits,
    any_space::{AnySearch, AnySpace, End, Found, check_start, short_ordinal},
    threads::Threads,
};

/// How many of four actions are drawn from those that cost no budget, if there are any. There are many kinds of faults
/// and a small budget for them, so they would otherwise all happen in the first few steps.
const FREE_IN_FOUR: u64 = 3;

/// The state of a search by random walks. Eventual properties are checked at the end of each walk.
#[derive(Debug)]
pub struct Walks {
    space: Arc<dyn AnySpace>,
    limits: Limits,
    walks: u32,
    seed: u64,
    /// How many walks have ended.
    ended: u32,
    states: u64,
    deepest: u32,
    met: u64,
    broken_at_start: Option<Found>,
    threads: Threads,
}

/// The result of one random walk.
#[derive(Default)]
struct WalkResult {
    /// Its actions.
    ordinals: Vec<u16>,
    met: u64,
    broken: Option<usize>,
}

impl Walks {
    pub fn new(space: Arc<dyn AnySpace>, limits: Limits, walks: u32, seed: u64) -> Self {
        let start = check_start(&mut *space.clone().cursor());
        let met = *start.as_ref().unwrap_or(&0);
        let (broken_at_start, threads) = (start.err(), Threads::default());
        Self { limits, walks, seed, ended: 0, states: 1, deepest: 0, met, broken_at_start, threads, space }
    }

    fn walk(&self, number: u32) -> WalkResult {
        let (mut cursor, mut result) = (self.space.clone().cursor(), WalkResult::default());
        for step in 0..self.limits.depth {
            let kinds: Vec<_> = (0..cursor.offer()).map(|ordinal| cursor.kind(ordinal)).collect();
            let Some(ordinal) = choose(&kinds, cursor.left(), digest(&(self.seed, number, step))) else { break };
            result.ordinals.push(short_ordinal(ordinal));
            result.broken = cursor.take(ordinal);
            if result.broken.is_some() {
                return result;
            }
            result.met |= cursor.met();
        }
        WalkResult { broken: cursor.never_settles(), ..result }
    }

    /// Does the next `count` walks, and returns their results in order.
    fn walk_all(&self, count: u32, threads: usize) -> impl Iterator<Item = WalkResult> + use<> {
        let (results, next): (Vec<_>, _) = ((0..count).map(|_| Mutex::default()).collect(), AtomicU32::new(0));
        self.threads.run(threads, |_| {
            for at in core::iter::repeat_with(|| next.fetch_add(1, Ordering::Relaxed)).take_while(|at| *at < count) {
                *results[at as usize].lock().expect("a panic ends the search") = self.walk(self.ended + at);
            }
        });
        results.into_iter().flat_map(Mutex::into_inner)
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

impl AnySearch for Walks {
    fn advance(&mut self, states: usize, threads: usize) -> Option<End> {
        if let Some(found) = &self.broken_at_start {
            return Some(End::Broken(found.clone()));
        }
        let begin = self.states;
        while self.states - begin < states as u64 {
            if self.ended == self.walks {
                return Some(End::Limit(Limit::Walks));
            }
            // Several walks for each thread, because waking a thread takes time.
            let batch = u32::try_from(threads.max(1) * 16).unwrap_or(u32::MAX).min(self.walks - self.ended);
            for WalkResult { ordinals, met, broken } in self.walk_all(batch, threads) {
                let steps = u32::try_from(ordinals.len()).expect("at most the limit");
                self.ended += 1;
                self.states += u64::from(steps);
                self.deepest = self.deepest.max(steps);
                self.met |= met;
                if let Some(property) = broken {
                    return Some(End::Broken(Found { property, ordinals, is_shortest: false }));
                }
                if self.states >= self.limits.states.into() {
                    return Some(End::Limit(Limit::States));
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

    fn met(&self) -> u64 {
        self.met
    }
}
