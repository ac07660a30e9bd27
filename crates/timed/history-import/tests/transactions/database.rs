//! A simulated database that writes histories like Maelstrom's. The benchmark uses it too.

use std::{collections::BTreeMap, fmt::Write};

use quorum_kernel::digest;

/// Repeatable random numbers.
pub struct Random(pub u64);

impl Random {
    pub fn below(&mut self, bound: usize) -> usize {
        self.0 = digest(&self.0);
        (self.0 % bound as u64) as usize
    }
}

/// What the database guarantees.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Isolation {
    /// Transactions run at one moment.
    Strict,
    /// The same, but some that only read get an old snapshot.
    StaleReads,
    /// Transactions read the snapshot of their start, and the first committer wins.
    Snapshot,
    /// Each read gets a snapshot of its own, and no transaction aborts.
    ReadCommitted,
}

#[derive(Clone, Copy, Debug)]
pub struct Workload {
    pub isolation: Isolation,
    pub has_lists: bool,
    pub clients: usize,
    /// How many keys are in use at once.
    pub keys: usize,
    /// After this many writes, a key is replaced.
    pub writes_per_key: usize,
}

/// A key, and the value to write if it isn't a read.
type Step = (usize, Option<usize>);

#[derive(Clone)]
enum Client {
    Idle,
    Running(usize, Vec<Step>),
    Answered(&'static str, String),
}

/// Each key's writes, with the time of their commits.
type Store = BTreeMap<usize, Vec<(usize, usize)>>;

impl Workload {
    pub fn new(isolation: Isolation, has_lists: bool) -> Self {
        Self { isolation, has_lists, clients: 10, keys: 10, writes_per_key: 16 }
    }

    /// A history in EDN. One answer in a hundred is lost.
    pub fn run(&self, transactions: usize, seed: u64) -> String {
        let (mut random, mut store, mut edn, mut left) = (Random(seed), Store::new(), String::new(), transactions);
        let (mut clients, mut writes) = (vec![Client::Idle; self.clients], vec![0; self.keys]);
        for now in 0.. {
            let process = random.below(self.clients);
            let mut log = |kind: &str, steps: &str| {
                writeln!(edn, "{{:type :{kind}, :f :txn, :value [{steps}], :time {now}, :process {process}}}")
                    .expect("it's in memory");
            };
            clients[process] = match &clients[process] {
                Client::Idle if left == 0 && clients.iter().all(|client| matches!(client, Client::Idle)) => break,
                Client::Idle if left == 0 => continue,
                Client::Idle => {
                    left -= 1;
                    let steps = Vec::from_iter((0..=random.below(4)).map(|_| self.step(&mut random, &mut writes)));
                    log("invoke", &self.show(&steps, &mut |_| Vec::new()));
                    Client::Running(now, steps)
                }
                Client::Running(start, steps) => self.execute(steps, [*start, now], &mut store, &mut random),
                Client::Answered(kind, steps) => {
                    log(if random.below(100) == 0 { "info" } else { kind }, steps);
                    Client::Idle
                }
            };
        }
        edn
    }

    fn step(&self, random: &mut Random, writes: &mut [usize]) -> Step {
        // Some keys are used much more often than others.
        let bound = 1 + random.below(self.keys);
        let (slot, is_write) = (random.below(bound), random.below(2) == 0);
        let count = writes[slot];
        writes[slot] += usize::from(is_write);
        (count / self.writes_per_key * self.keys + slot, is_write.then_some(count % self.writes_per_key + 1))
    }

    fn execute(&self, steps: &[Step], [start, now]: [usize; 2], store: &mut Store, random: &mut Random) -> Client {
        let written = || steps.iter().filter_map(|(key, value)| Some((*key, (*value)?)));
        let age = if written().next().is_none() && random.below(4) == 0 { random.below(300) } else { 0 };
        let answer = self.show(steps, &mut |index| {
            let key = steps[index].0;
            let own = Vec::from_iter(steps[..index].iter().filter_map(|step| step.1.filter(|_| step.0 == key)));
            let time = match self.isolation {
                Isolation::StaleReads => now.saturating_sub(age),
                Isolation::Snapshot => start,
                Isolation::ReadCommitted if own.is_empty() => start + random.below(now - start),
                Isolation::Strict | Isolation::ReadCommitted => now,
            };
            let visible = store.get(&key).into_iter().flatten().filter(|(commit, _)| *commit <= time);
            visible.map(|(_, value)| *value).chain(own).collect()
        });
        let has_rival =
            |(key, _)| store.get(&key).and_then(|all| all.last()).is_some_and(|(commit, _)| *commit > start);
        if self.isolation == Isolation::Snapshot && written().any(has_rival) {
            return Client::Answered("fail", answer);
        }
        written().for_each(|(key, value)| store.entry(key).or_default().push((now, value)));
        Client::Answered("ok", answer)
    }

    /// `read` gives the writes that the step with an index has seen.
    fn show(&self, steps: &[Step], read: &mut dyn FnMut(usize) -> Vec<usize>) -> String {
        let step = |(index, (key, value)): (usize, &Step)| match value {
            Some(value) => format!("[:{} {key} {value}]", if self.has_lists { "append" } else { "w" }),
            None => match &read(index)[..] {
                [] => format!("[:r {key} nil]"),
                items if self.has_lists => format!("[:r {key} {items:?}]"),
                [.., last] => format!("[:r {key} {last}]"),
            },
        };
        Vec::from_iter(steps.iter().enumerate().map(step)).join(" ")
    }
}
