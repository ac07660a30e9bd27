//! The dependencies that a history shows, as a graph whose cycles are exactly the ones that a level forbids.
//!
//! A transaction is one node. For snapshot isolation, it's two: it reads at its start, and writes at its commit. Two
//! missed writes in a row then form no path, which allows write skew.

use crate::{
    Anomaly, Dependency, Edge, Level, Value,
    graph::{Arrow, Graph},
    versions::Versions,
};

pub struct Dependencies<'a> {
    pub versions: &'a Versions<'a>,
    pub level: Level,
    pub graph: Graph,
    /// The number of nodes per transaction.
    width: usize,
}

/// An order in which no transaction reads or overwrites a later one's write. G0 is reported before G1c.
pub fn read_committed(versions: &Versions<'_>) -> Result<Vec<usize>, Anomaly> {
    let mut found = Dependencies::empty(versions, Level::ReadCommitted);
    found.add_writes();
    found.sort()?;
    found.add_reads();
    found.sort()?;
    Ok(found.commits())
}

impl<'a> Dependencies<'a> {
    fn empty(versions: &'a Versions<'a>, level: Level) -> Self {
        let width = if level == Level::Snapshot { 2 } else { 1 };
        Self { versions, level, graph: Graph::new(width * versions.history.transactions.len()), width }
    }

    pub fn new(versions: &'a Versions<'a>, level: Level) -> Self {
        let mut found = Self::empty(versions, level);
        match level {
            Level::Strict => found.add_real_time(),
            Level::Snapshot => {
                versions.committed().for_each(|at| found.graph.add(found.start(at), found.commit(at), None))
            }
            Level::Serializable | Level::ReadCommitted => {}
        }
        found.add_reads();
        found.add_writes();
        found
    }

    pub fn start(&self, transaction: usize) -> u32 {
        (transaction * self.width) as u32
    }

    pub fn commit(&self, transaction: usize) -> u32 {
        self.start(transaction + 1) - 1
    }

    /// `None` for a helper node.
    fn transaction(&self, node: u32) -> Option<usize> {
        Some(node as usize / self.width).filter(|at| *at < self.versions.history.transactions.len())
    }

    /// The transaction that commits at this node.
    pub fn committer(&self, node: u32) -> Option<usize> {
        self.transaction(node).filter(|at| self.commit(*at) == node)
    }

    /// The transactions in the order of their commits.
    pub fn commits(&self) -> Vec<usize> {
        self.graph.order.iter().filter_map(|node| self.committer(*node)).collect()
    }

    fn add_reads(&mut self) {
        let versions = self.versions;
        for value in versions.history.values() {
            let Some(writer) = versions.writer(value) else { continue };
            for reader in versions.readers(value) {
                self.graph.add(self.commit(writer), self.start(reader), Some(Dependency::WriteRead(value)));
            }
        }
    }

    /// A value's writer and readers come before the writers of later values.
    fn add_writes(&mut self) {
        let (versions, history) = (self.versions, self.versions.history);
        for old in history.values() {
            let Some((new, writer)) = versions.next(old).and_then(|new| Some((new, versions.writer(new)?))) else {
                continue;
            };
            self.add_overwrite(old, new, writer);
            for reader in versions.readers(old).filter(|reader| *reader != writer) {
                self.add_miss(self.start(reader), old, new, writer);
            }
        }
        // All other values come after those that are known to be a key's first ones. A helper node represents the
        // readers of the last of those, so that there's no arrow from each reader to each writer.
        let mut known = vec![None; history.keys().len()];
        for (writer, new) in versions.unplaced() {
            let key = history.key_of(new);
            let (old, readers) = *known[key.index()].get_or_insert_with(|| {
                let (old, readers) = (versions.last(history.initial(key)), self.graph.add_node());
                versions.readers(old).for_each(|reader| self.graph.add(self.start(reader), readers, None));
                (old, readers)
            });
            self.add_overwrite(old, new, writer);
            self.add_miss(readers, old, new, writer);
        }
    }

    fn add_overwrite(&mut self, old: Value, new: Value, writer: usize) {
        if let Some(earlier) = self.versions.writer(old).filter(|earlier| *earlier != writer) {
            self.graph.add(self.commit(earlier), self.start(writer), Some(Dependency::WriteWrite(old, new)));
        }
    }

    fn add_miss(&mut self, reader: u32, old: Value, new: Value, writer: usize) {
        if self.level != Level::ReadCommitted {
            self.graph.add(reader, self.commit(writer), Some(Dependency::ReadWrite(old, new)));
        }
    }

    /// A transaction comes after those that ended before it began (Elle, section 5.1). A line of helper nodes represents
    /// the moments at which transactions end.
    fn add_real_time(&mut self) {
        let (versions, all) = (self.versions, &self.versions.history.transactions);
        let mut ends = Vec::from_iter(versions.committed().filter_map(|at| Some((all[at].end()?, self.commit(at)))));
        ends.sort_unstable();
        let mut moments = Vec::new();
        for (_, commit) in &ends {
            let moment = self.graph.add_node();
            moments.last().into_iter().chain([commit]).for_each(|from| self.graph.add(*from, moment, None));
            moments.push(moment);
        }
        for at in versions.committed() {
            if let Some(last) = ends.partition_point(|(end, _)| *end < all[at].start()).checked_sub(1) {
                self.graph.add(moments[last], self.start(at), Some(Dependency::RealTime));
            }
        }
    }

    /// Sorts the graph into an order that's close to real time.
    pub fn sort(&mut self) -> Result<(), Anomaly> {
        let all = &self.versions.history.transactions;
        let timed = |at: usize| (all[at].end().unwrap_or(all[at].start()), self.commit(at));
        let mut commits = Vec::from_iter(self.versions.committed().map(timed));
        commits.sort_unstable();
        let sorted = self.graph.sort(&Vec::from_iter(commits.into_iter().map(|(_, node)| node)));
        sorted.map_err(|cycle| self.anomaly(&cycle))
    }

    /// Turns a cycle of nodes into one of transactions.
    pub fn anomaly(&self, cycle: &[Arrow]) -> Anomaly {
        let mut from =
            cycle.iter().rev().find_map(|arrow| self.transaction(arrow.from)).expect("helpers form no cycle");
        let (mut edges, mut is_assumed) = (Vec::new(), false);
        for (arrow, next) in cycle.iter().zip(cycle.iter().cycle().skip(1)) {
            from = self.transaction(arrow.from).unwrap_or(from);
            if let (Some(dependency), Some(to)) = (arrow.dependency, self.transaction(next.from)) {
                edges.push(Edge { from, to, dependency });
                let is_timed = |[old, new]: [Value; 2]| self.level == Level::Strict && self.is_earlier(old, new);
                is_assumed |= arrow.choice.is_some() && !dependency.values().is_some_and(is_timed);
            }
        }
        Anomaly::of_cycle(self.versions.history, edges, is_assumed)
    }

    /// Whether one value's writer ended before the other's began.
    pub fn is_earlier(&self, one: Value, other: Value) -> bool {
        let writer = |value| self.versions.writer(value).map(|at| &self.versions.history.transactions[at]);
        writer(one).and_then(|one| one.end()).zip(writer(other)).is_some_and(|(end, other)| end < other.start())
    }
}
