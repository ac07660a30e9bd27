//! Searches for an order of the writes whose order no read shows. That's NP-complete, but real histories are close to
//! real time, so the search starts from that order and repairs it.
//!
//! A *chain* is a sequence of one key's values that are known to follow each other. The search walks along the order
//! until a chain begins while the key's previous chain is still being written or read. It then chooses which of the
//! two comes first. If either way closes a cycle, it reverses the latest guess that those cycles depend on, and keeps
//! all unrelated choices (dynamic backtracking).

use std::collections::BTreeSet;

use crate::{Dependency, Value, Verdict, dependencies::Dependencies, graph::Arrow};

/// What it costs to store an arrow or a guess, so that the limit on steps also limits memory.
const STORING_STEPS: u64 = 20;

#[derive(Clone, Copy)]
struct Chain {
    first: Value,
    last: Value,
}

/// Two chains of one key, the earlier one first.
type Pair = [Chain; 2];
/// The numbers of some choices that were guessed.
type Guesses = BTreeSet<u32>;

struct Choice {
    pair: Pair,
    /// The guesses that force it. A guess has only itself.
    guesses: Guesses,
}

/// Some nodes that have to come before another one, and why.
struct Demand(Vec<u32>, u32, Dependency);

struct Search<'a> {
    known: Dependencies<'a>,
    /// The chains that each transaction begins.
    chains: Vec<Vec<Chain>>,
    /// Up to this rank, the order explains all reads.
    cursor: usize,
    /// Each key's chains that begin before the cursor.
    begun: Vec<Vec<Chain>>,
    /// The choices by their numbers. `None` was taken back.
    choices: Vec<Option<Choice>>,
}

pub fn search(mut known: Dependencies<'_>, steps: u64) -> Verdict {
    if let Err(anomaly) = known.sort() {
        return Verdict::Forbidden(anomaly);
    }
    let (versions, history) = (known.versions, known.versions.history);
    let mut chains = vec![Vec::new(); history.transactions.len()];
    versions.unplaced().for_each(|(writer, first)| chains[writer].push(Chain { first, last: versions.last(first) }));
    let begun = vec![Vec::new(); history.keys().len()];
    let mut search = Search { known, chains, cursor: 0, begun, choices: Vec::new() };
    while let Some(pair) = search.next_overlap() {
        if let Err(verdict) = search.separate(pair, steps) {
            return verdict;
        }
    }
    Verdict::Allowed(search.known.commits())
}

impl Search<'_> {
    fn key(&self, chain: Chain) -> usize {
        self.known.versions.history.key_of(chain.first).index()
    }

    fn writer(&self, value: Value) -> usize {
        self.known.versions.writer(value).expect("a chain's values were written")
    }

    /// The earlier chain's last value is written and read before the later chain's first one is written.
    fn demands(&self, [earlier, later]: Pair) -> [Demand; 2] {
        let (known, old, new) = (&self.known, earlier.last, later.first);
        let readers = known.versions.readers(old).map(|reader| known.start(reader)).collect();
        [
            Demand(
                vec![known.commit(self.writer(old))],
                known.start(self.writer(new)),
                Dependency::WriteWrite(old, new),
            ),
            Demand(readers, known.commit(self.writer(new)), Dependency::ReadWrite(old, new)),
        ]
    }

    /// How far nodes would have to move to meet a pair's demands.
    fn distance(&mut self, [earlier, later]: Pair) -> usize {
        let (known, writer) = (&self.known, self.writer(later.first));
        let gap = |from, to| known.graph.rank(from).saturating_sub(known.graph.rank(to));
        let reads = known.versions.readers(earlier.last).map(|reader| gap(known.start(reader), known.commit(writer)));
        let steps = 1 + reads.len() as u64;
        let distance = reads.fold(gap(known.commit(self.writer(earlier.last)), known.start(writer)), usize::max);
        self.known.graph.steps += steps;
        distance
    }

    /// Moves the cursor to the next two chains that overlap, and returns them in their likelier order.
    fn next_overlap(&mut self) -> Option<Pair> {
        loop {
            if let Some(writer) = self.known.committer(*self.known.graph.order.get(self.cursor)?) {
                for index in 0..self.chains[writer].len() {
                    let new = self.chains[writer][index];
                    let Some(&old) = self.begun[self.key(new)].last() else { continue };
                    let distance = self.distance([old, new]);
                    if distance > 0 {
                        let stays = self.known.is_earlier(old.first, new.first)
                            || !self.known.is_earlier(new.first, old.first) && distance <= self.distance([new, old]);
                        return Some(if stays { [old, new] } else { [new, old] });
                    }
                }
                for chain in &self.chains[writer] {
                    let key = self.key(*chain);
                    self.begun[key].push(*chain);
                }
            }
            self.cursor += 1;
        }
    }

    fn rewind(&mut self, rank: usize) {
        while self.cursor > rank {
            self.cursor -= 1;
            self.known.graph.steps += 1;
            let Some(writer) = self.known.committer(self.known.graph.order[self.cursor]) else { continue };
            for chain in &self.chains[writer] {
                let key = self.key(*chain);
                self.known.graph.steps += 1;
                self.begun[key].pop();
            }
        }
    }

    /// Orders two chains, or reverses an earlier guess. Fails with the verdict if the search has ended.
    fn separate(&mut self, pair @ [first, second]: Pair, steps: u64) -> Result<(), Verdict> {
        let reversed = [second, first];
        let (mut next, mut guesses) = match (self.obstacle(pair), self.obstacle(reversed)) {
            (None, None) => (pair, Guesses::from([self.choices.len() as u32])),
            (None, Some(guesses)) => (pair, guesses),
            (Some(guesses), _) => (reversed, guesses),
        };
        let mut first_cycle = None;
        while self.known.graph.steps <= steps {
            let Some(more) = self.obstacle(next) else {
                self.choose(next, guesses);
                return Ok(());
            };
            let cycle = first_cycle.get_or_insert_with(|| self.clearest_cycle(pair));
            guesses.extend(more);
            let latest = guesses.pop_last().ok_or_else(|| Verdict::Forbidden(self.known.anomaly(cycle)))?;
            let [first, second] = self.take_back(latest);
            next = [second, first];
        }
        Err(Verdict::OutOfSteps)
    }

    /// If this order closes a cycle, the guesses that the cycle depends on.
    fn obstacle(&mut self, pair: Pair) -> Option<Guesses> {
        let demands = self.demands(pair);
        let guesses = |arrow: &Arrow| Some(&self.choices[arrow.choice? as usize].as_ref()?.guesses);
        let is_guessed = |arrow: &Arrow| guesses(arrow).is_some_and(|guesses| !guesses.is_empty());
        let graph = &mut self.known.graph;
        let (path, _) = demands.iter().find_map(|Demand(earlier, later, _)| graph.path(*later, earlier, is_guessed))?;
        Some(path.iter().filter_map(guesses).flatten().inspect(|_| graph.steps += 1).copied().collect())
    }

    /// The cycle to show if neither order of a pair works. If only a read is in the way of one order, it's that order's.
    fn clearest_cycle(&mut self, pair @ [first, second]: Pair) -> Vec<Arrow> {
        let choice = Some(self.choices.len() as u32);
        let mut cycle = |pair| {
            self.demands(pair).into_iter().enumerate().find_map(|(index, Demand(earlier, later, dependency))| {
                let (mut path, from) = self.known.graph.path(later, &earlier, |arrow| arrow.dependency.is_some())?;
                path.push(Arrow { from, dependency: Some(dependency), choice });
                Some((index, path))
            })
        };
        let cycles = [cycle([second, first]), cycle(pair)].into_iter().flatten();
        cycles.max_by_key(|(index, _)| *index).expect("both orders close a cycle").1
    }

    fn choose(&mut self, pair: Pair, guesses: Guesses) {
        let choice = Some(self.choices.len() as u32);
        for Demand(earlier, later, dependency) in self.demands(pair) {
            self.rewind(self.known.graph.rank(later));
            let graph = &mut self.known.graph;
            graph.move_before(&earlier, later);
            graph.steps += STORING_STEPS * (earlier.len() + guesses.len()) as u64;
            let arrows = earlier.into_iter().map(|from| Arrow { from, dependency: Some(dependency), choice });
            graph.incoming[later as usize].extend(arrows);
        }
        self.choices.push(Some(Choice { pair, guesses }));
    }

    /// Removes a guess and the choices that depend on it. The order stays valid, because the graph only loses arrows.
    fn take_back(&mut self, guess: u32) -> Pair {
        let guessed = self.choices[guess as usize].as_ref().expect("no choice outlives its guesses").pair;
        for number in guess..self.choices.len() as u32 {
            self.known.graph.steps += 1;
            let Some(choice) = self.choices[number as usize].take_if(|choice| choice.guesses.contains(&guess)) else {
                continue;
            };
            for Demand(_, later, _) in self.demands(choice.pair) {
                self.known.graph.incoming[later as usize].retain(|arrow| arrow.choice != Some(number));
            }
        }
        guessed
    }
}
