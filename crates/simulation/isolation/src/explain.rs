//! Anomalies in words. Each sentence quotes steps that are in the history.

use quorum_kernel::{Text, shorten, text};

use crate::{Anomaly, BadRead, Dependency, Edge, History, Kind, Step, Value};

/// How many dependencies of a cycle are spelled out.
const EDGES_SHOWN: usize = 8;
/// How many items of a list are shown on either side of the one that matters.
const ITEMS_SHOWN: usize = 4;

impl Kind {
    /// Its ID, such as `write-skew`, and its code if it has one, such as `G2-item`.
    pub fn names(self) -> (&'static str, Option<&'static str>) {
        match self {
            Self::GarbageRead => ("garbage-read", None),
            Self::DuplicateItem => ("duplicate-item", None),
            Self::IncompatibleOrder => ("incompatible-order", None),
            Self::MissingItem => ("missing-item", None),
            Self::InternalRead => ("internal-read", None),
            Self::AbortedRead => ("aborted-read", Some("G1a")),
            Self::IntermediateRead => ("intermediate-read", Some("G1b")),
            Self::WriteCycle => ("write-cycle", Some("G0")),
            Self::CircularFlow => ("circular-flow", Some("G1c")),
            Self::LostUpdate => ("lost-update", None),
            Self::ReadSkew => ("read-skew", Some("G-single")),
            Self::Nonadjacent => ("nonadjacent", Some("G-nonadjacent")),
            Self::WriteSkew => ("write-skew", Some("G2-item")),
            Self::StaleRead => ("stale-read", None),
            Self::CausalReverse => ("causal-reverse", None),
            Self::TimeTravel => ("time-travel", None),
        }
    }

    /// Its name, for people.
    pub fn text(self) -> Text {
        let (id, code) = self.names();
        let name = Text::new(format!("anomaly-{id}"));
        if let Some(code) = code { text!("anomaly-with-code", name, code) } else { name }
    }
}

impl Anomaly {
    /// Its name and its evidence, in sentences.
    pub fn explain(&self, history: &History) -> Text {
        let steps = match self {
            Self::Read(read) => read.explain(history),
            Self::Cycle { edges, is_assumed, .. } => {
                let steps = chain(edges, &|edge| edge.explain(history));
                if *is_assumed { text!("anomaly-assumed", steps) } else { steps }
            }
        };
        text!("anomaly", kind = self.kind().text(), steps)
    }

    /// The same for learners, without codes and values. `name` names the transaction with an index.
    pub fn summarize(&self, history: &History, name: &dyn Fn(usize) -> Text) -> Text {
        let key = |value| &**history.key_name(history.key_of(value));
        let step = |&Edge { from, to, dependency }: &Edge| {
            let (first, second) = (name(from), name(to));
            match dependency {
                Dependency::RealTime => text!("dependency-real-time", first, second),
                Dependency::WriteWrite(value, _) => text!("dependency-write-write", first, second, key = key(value)),
                Dependency::WriteRead(value) => text!("dependency-write-read", first, second, key = key(value)),
                Dependency::ReadWrite(value, _) => text!("dependency-read-write", first, second, key = key(value)),
            }
        };
        let steps = match self {
            Self::Read(bad) => text!("dependency-bad-read", second = name(bad.read.0), key = key(bad.value)),
            Self::Cycle { edges, .. } => chain(edges, &step),
        };
        text!("anomaly", kind = Text::new(format!("anomaly-{}", self.kind().names().0)), steps)
    }
}

fn chain(edges: &[Edge], words: &dyn Fn(&Edge) -> Text) -> Text {
    let rest = edges.len().checked_sub(EDGES_SHOWN + 1).map(|more| text!("dependency-more", n = more + 1));
    let steps = edges.iter().take(EDGES_SHOWN).map(words).chain(rest);
    steps.reduce(|earlier, later| text!("dependency-and", earlier, later)).expect("a cycle has edges")
}

impl BadRead {
    fn explain(&self, history: &History) -> Text {
        let index = match &history.transactions[self.read.0].steps[self.read.1] {
            Step::Read(_, values) => values.iter().rposition(|value| *value == self.value),
            Step::Write(..) => None,
        };
        let (read, other) = (history.deed(self.read, index), history.deed(self.other, index));
        let value = printable(history.value_name(self.value));
        match self.kind {
            Kind::GarbageRead => text!("bad-read-garbage", read, value),
            Kind::DuplicateItem => text!("bad-read-duplicate", read, value),
            Kind::IncompatibleOrder => text!("bad-read-order", read, other),
            Kind::MissingItem => text!("bad-read-missing", read, other, value),
            Kind::AbortedRead => text!("bad-read-aborted", read, other),
            Kind::IntermediateRead => text!("bad-read-intermediate", read, other, value),
            _ if self.read < self.other => text!("bad-read-future", read, other),
            _ => text!("bad-read-own", read, other),
        }
    }
}

impl Edge {
    /// The indexes of the earlier and the later transaction's steps that cause it. Real time has none.
    pub fn steps(&self, history: &History) -> Option<[usize; 2]> {
        let [first, second] = self.dependency.values()?;
        let find = |at: usize, value: Value, is_read: bool| {
            let is_it = |step: &Step| history.newest(step) == value && matches!(step, Step::Read(..)) == is_read;
            history.transactions[at].steps.iter().position(is_it).expect("a dependency comes from two steps")
        };
        Some([
            find(self.from, first, matches!(self.dependency, Dependency::ReadWrite(..))),
            find(self.to, second, matches!(self.dependency, Dependency::WriteRead(_))),
        ])
    }

    /// Why the earlier transaction comes first.
    pub fn explain(&self, history: &History) -> Text {
        let Some([first, second]) = self.steps(history) else {
            let [first, second] = [self.from, self.to].map(|at| history.transactions[at].place());
            return text!("dependency-real-time", first, second);
        };
        text!(
            if matches!(self.dependency, Dependency::ReadWrite(..)) {
                "dependency-missed"
            } else {
                "dependency-before"
            },
            first = history.deed((self.from, first), None),
            second = history.deed((self.to, second), None)
        )
    }
}

impl History {
    /// A step as a file writes it: `append x 3`.
    pub fn show(&self, step: &Step) -> String {
        let (verb, key, value) = self.words(step, None);
        format!("{verb} {key} {value}")
    }

    /// A step as a sentence.
    fn deed(&self, (at, step): (usize, usize), index: Option<usize>) -> Text {
        let (verb, key, value) = self.words(&self.transactions[at].steps[step], index);
        text!(format!("transaction-{verb}"), who = self.transactions[at].place(), key, value)
    }

    /// A step's verb, key and value. A long list only has the items around `index`, or its last ones.
    fn words(&self, step: &Step, index: Option<usize>) -> (&'static str, String, String) {
        let (name, newest) = (|value: &Value| printable(self.value_name(*value)), self.newest(step));
        let (verb, value) = match step {
            Step::Read(key, items) if self.is_list(*key) => {
                let index = index.unwrap_or(items.len().saturating_sub(1)).min(items.len());
                let (from, to) = (index.saturating_sub(ITEMS_SHOWN), items.len().min(index + ITEMS_SHOWN + 1));
                let shown = Vec::from_iter(items[from..to].iter().map(name)).join(" ");
                let (before, after) = (if from > 0 { "… " } else { "" }, if to < items.len() { " …" } else { "" });
                ("r", format!("[{before}{shown}{after}]"))
            }
            Step::Read(..) => ("r", name(&newest)),
            Step::Write(key, _) => (if self.is_list(*key) { "append" } else { "w" }, name(&newest)),
        };
        (verb, printable(self.key_name(self.key_of(newest))), value)
    }
}

/// A name from a stranger's file must not fill the screen or control the terminal.
fn printable(name: &str) -> String {
    shorten(name.replace(char::is_control, "\u{fffd}"))
}
