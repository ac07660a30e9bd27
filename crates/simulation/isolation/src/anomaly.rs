//! What can be wrong with a history.

use crate::{History, Value};

/// A kind of anomaly. The codes are Adya's, as in section 6 of the Elle paper.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Kind {
    /// A read returns a value that no transaction wrote.
    GarbageRead,
    /// A list has an item twice.
    DuplicateItem,
    /// Two reads of a list disagree about its start.
    IncompatibleOrder,
    /// A list has an item, but not the one that the same transaction appended before it.
    MissingItem,
    /// A read contradicts its own transaction's writes.
    InternalRead,
    /// G1a: a read returns an aborted write.
    AbortedRead,
    /// G1b: a read returns a write that wasn't its transaction's last one to that key.
    IntermediateRead,
    /// G0: a cycle of overwrites.
    WriteCycle,
    /// G1c: a cycle of reads and overwrites.
    CircularFlow,
    /// A transaction reads a key and writes it, and misses another one's write in between.
    LostUpdate,
    /// G-single: a cycle with one missed write.
    ReadSkew,
    /// G-nonadjacent: a cycle with several missed writes, but never two in a row. A long fork is one.
    Nonadjacent,
    /// G2-item: a cycle with two missed writes in a row.
    WriteSkew,
    /// A transaction misses a write that ended before it began.
    StaleRead,
    /// A transaction sees a write, and misses another that ended before that one began.
    CausalReverse,
    /// Any other cycle that needs real time.
    TimeTravel,
}

/// Why one transaction has to come before another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Dependency {
    /// The earlier one writes the first value, and the later one writes the second value after it.
    WriteWrite(Value, Value),
    /// The later one reads this value from the earlier one.
    WriteRead(Value),
    /// The earlier one reads the first value, and the later one writes the second value after it.
    ReadWrite(Value, Value),
    /// The earlier one ends before the later one begins.
    RealTime,
}

impl Dependency {
    /// Its usual abbreviation.
    pub fn id(self) -> &'static str {
        match self {
            Self::WriteWrite(..) => "ww",
            Self::WriteRead(_) => "wr",
            Self::ReadWrite(..) => "rw",
            Self::RealTime => "real-time",
        }
    }

    /// The earlier and the later transaction's values.
    pub fn values(self) -> Option<[Value; 2]> {
        match self {
            Self::WriteWrite(first, second) | Self::ReadWrite(first, second) => Some([first, second]),
            Self::WriteRead(value) => Some([value; 2]),
            Self::RealTime => None,
        }
    }
}

/// A dependency between two transactions.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Edge {
    /// The one that has to come first.
    pub from: usize,
    /// The one that has to come later.
    pub to: usize,
    /// The reason.
    pub dependency: Dependency,
}

/// A read that's wrong in any order.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct BadRead {
    /// What's wrong with it.
    pub kind: Kind,
    /// The transaction, and the index of its step.
    pub read: (usize, usize),
    /// The write or the other read that it conflicts with. If there's none, it's the read itself.
    pub other: (usize, usize),
    /// The value that's wrong.
    pub value: Value,
}

/// Why no order explains a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Anomaly {
    /// A single read shows it.
    Read(BadRead),
    /// Each of some transactions has to come before the next one.
    Cycle {
        /// The kind of cycle.
        kind: Kind,
        /// Its dependencies, in order.
        edges: Vec<Edge>,
        /// Whether it assumes an order of writes that neither a read nor real time shows. Every other order has a cycle too.
        is_assumed: bool,
    },
}

impl Anomaly {
    /// Its kind.
    pub fn kind(&self) -> Kind {
        match self {
            Self::Read(BadRead { kind, .. }) | Self::Cycle { kind, .. } => *kind,
        }
    }

    /// Shortens a cycle, starts it at its first transaction, and names it.
    pub(crate) fn of_cycle(history: &History, cycle: Vec<Edge>, is_assumed: bool) -> Self {
        let key = |edge: &Edge| edge.dependency.values().map(|[value, _]| history.key_of(value));
        let is_miss = |edge: &Edge| matches!(edge.dependency, Dependency::ReadWrite(..));
        let start = cycle.iter().position(is_miss).unwrap_or(0);
        let mut edges = Vec::<Edge>::new();
        for edge in cycle[start..].iter().chain(&cycle[..start]) {
            // Whatever comes before a write also comes before the key's later writes.
            if let Dependency::WriteWrite(_, newer) = edge.dependency
                && let Some(last) = edges.last_mut().filter(|last| key(last) == key(edge) && last.from != edge.to)
                && let Dependency::WriteWrite(_, value) | Dependency::ReadWrite(_, value) = &mut last.dependency
                && matches!(edge.dependency, Dependency::WriteWrite(older, _) if older == *value)
            {
                (last.to, *value) = (edge.to, newer);
            } else {
                edges.push(*edge);
            }
        }
        let first = (0..edges.len()).min_by_key(|at| edges[*at].from).unwrap_or(0);
        edges.rotate_left(first);
        let count = |id| edges.iter().filter(|edge| edge.dependency.id() == id).count();
        let misses_twice = (0..edges.len()).any(|at| is_miss(&edges[at]) && is_miss(&edges[(at + 1) % edges.len()]));
        let kind = match ["ww", "wr", "rw", "real-time"].map(count) {
            [0, 0, 1, 1] => Kind::StaleRead,
            [0, 1, 1, 1] if edges.iter().any(|edge| is_miss(edge) && is_reader(&edges, edge.from)) => {
                Kind::CausalReverse
            }
            [.., timed] if timed > 0 => Kind::TimeTravel,
            [_, 0, 0, _] => Kind::WriteCycle,
            [_, _, 0, _] => Kind::CircularFlow,
            [1, 0, 1, _] | [0, 0, 2, _] if key(&edges[0]) == key(&edges[1]) => Kind::LostUpdate,
            [_, _, 1, _] => Kind::ReadSkew,
            _ if misses_twice => Kind::WriteSkew,
            _ => Kind::Nonadjacent,
        };
        Self::Cycle { kind, edges, is_assumed }
    }
}

fn is_reader(edges: &[Edge], transaction: usize) -> bool {
    edges.iter().any(|edge| edge.to == transaction && matches!(edge.dependency, Dependency::WriteRead(_)))
}
