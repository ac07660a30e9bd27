//! Linearizability, for a service that numbers its changes.

use quorum_kernel::NodeId;
use serde::Serialize;

use crate::SmallMap;

/// Checks that the numbers in a service's answers, such as revisions, respect real time: a call that starts after another
/// one was answered can't take effect before it. If all servers also agree on the numbered changes, the calls are
/// linearizable.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct RealTimeOrder {
    /// The highest number in any answer.
    newest: u64,
    /// What that was when each client's current call started.
    at_start: SmallMap<NodeId, u64>,
}

impl RealTimeOrder {
    pub fn start(&mut self, client: NodeId) {
        self.at_start.insert(client, self.newest);
    }

    /// Takes in the number in an answer. `is_change` says whether the call itself made the change with that number.
    ///
    /// # Errors
    /// The number of an earlier answer that this one contradicts.
    pub fn answer(&mut self, client: NodeId, number: u64, is_change: bool) -> Result<(), u64> {
        let earlier = self.at_start.remove(&client).unwrap_or(0);
        self.newest = self.newest.max(number);
        if number >= earlier + u64::from(is_change) { Ok(()) } else { Err(earlier) }
    }

    /// The highest number in any answer.
    pub fn newest(&self) -> u64 {
        self.newest
    }
}
