//! Finds the other half of a violation. If two servers disagree, the first one's decision isn't a cause of the second
//! one's, but the property wouldn't be false without it.

use litemap::LiteMap;
use quorum_kernel::{Arg, CompactSort, NodeId, Text, Trace, TraceEvent};

use super::{WINDOW, ledger::actor};
use crate::{AnyWorld, History, Runnable, seam::Machine};

impl<P: Runnable> History<P> {
    /// For a property that became false at `event`: the last event that it depends on at each other node, oldest first.
    ///
    /// If its verdict names other nodes, only those count. An event counts if the property has remembered something
    /// about it. For a named node without such an event, its last write counts.
    pub fn witnesses(&self, property: &str, event: u32) -> Vec<u32> {
        let Some(property) = self.run().property_index(property) else { return Vec::new() };
        let first = event.saturating_sub(WINDOW);
        let (mut run, mut trace) = (self.run_at(first), Trace::default());
        let (mut remembered, mut wrote, mut node) = (LiteMap::new_vec(), LiteMap::new_vec(), None);
        for index in first + 1..=event {
            let (before, next) = (run.clone(), self.event(self.branch(), index).expect("within the branch"));
            run.perform(next.at, &next.action, next.origin, &mut trace).expect("the event has happened before");
            node = actor(&next.action);
            let Some(node) = node else { continue };
            if before.machine.ghost_address(property) != run.machine.ghost_address(property) {
                remembered.insert(node, index);
            }
            if trace.happened.iter().any(|it| matches!(it, TraceEvent::Wrote { .. })) {
                wrote.insert(node, index);
            }
        }
        let detail = run.machine.verdict(property).detail;
        let others = || run.world().members().iter().filter(|other| Some(*other) != node);
        let named: Vec<NodeId> = others().filter(|other| names(&detail, &other.to_string())).collect();
        let mut witnesses: Vec<u32> = if named.is_empty() {
            others().filter_map(|other| remembered.get(&other).copied()).collect()
        } else {
            named.iter().filter_map(|other| remembered.get(other).or(wrote.get(other)).copied()).collect()
        };
        witnesses.compact_sort();
        witnesses
    }
}

fn names(text: &Text, node: &str) -> bool {
    fn is_in(arg: &Arg, node: &str) -> bool {
        match arg {
            Arg::Number(_) => false,
            Arg::Data(data) => data == node,
            Arg::Text(text) => names(text, node),
            Arg::List(items) => items.iter().any(|item| is_in(item, node)),
        }
    }
    text.args.iter().any(|(_, arg)| is_in(arg, node))
}
