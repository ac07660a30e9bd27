//! Tracks each member's real incarnations, so that properties and measurements can recognize a false alarm.

use std::collections::BTreeMap;

use quorum_kernel::{NodeId, TraceEvent};
use serde::Serialize;

use crate::gossip::{Gossip, News, Write};

/// What really happened to each member's incarnations, which other members can't know.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Incarnations {
    /// The highest incarnation that each member has written, if that's above 1.
    highest: BTreeMap<NodeId, u32>,
    /// Each member's highest incarnation at its last crash.
    crashed: BTreeMap<NodeId, u32>,
}

impl Incarnations {
    pub fn observe(&mut self, event: &TraceEvent<Gossip>) {
        match *event {
            TraceEvent::Wrote { node, write: Write::Incarnation(new), .. } if new > self.highest(node) => {
                self.highest.insert(node, new);
            }
            TraceEvent::Crashed { node, .. } if !node.is_client() => {
                self.crashed.insert(node, self.highest(node));
            }
            _ => {}
        }
    }

    pub fn highest(&self, member: NodeId) -> u32 {
        self.highest.get(&member).copied().unwrap_or(1)
    }

    /// Whether the member has crashed during or after the incarnation that the news is about.
    pub fn has_crashed(&self, news: News) -> bool {
        self.crashed.get(&news.member).is_some_and(|crashed| news.belief.incarnation <= *crashed)
    }
}
