//! How a client's users have fared.

use std::collections::VecDeque;

use serde::Serialize;

/// How many visits count as recent.
const RECENT: usize = 100;

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Score {
    pub served: u32,
    pub gave_up: u32,
    /// How long all served users have waited.
    #[serde(skip)]
    pub total_ms: u64,
    /// How long the last visits took, latest first. `None` if the user gave up.
    #[serde(skip)]
    recent: VecDeque<Option<u32>>,
}

impl Score {
    pub(super) fn add(&mut self, ms: Option<u32>) {
        *(if ms.is_some() { &mut self.served } else { &mut self.gave_up }) += 1;
        self.total_ms += u64::from(ms.unwrap_or(0));
        self.recent.truncate(RECENT - 1);
        self.recent.push_front(ms);
    }

    /// Whether each of the last users was served, oldest first.
    pub(super) fn latest(&self, users: usize) -> Vec<bool> {
        self.recent.iter().take(users).rev().map(Option::is_some).collect()
    }

    /// The mean time until a user was served, rounded down.
    pub fn mean_ms(&self) -> Option<u64> {
        self.total_ms.checked_div(self.served.into())
    }

    /// The percentage of the last visits that were served in time. It covers at most 100.
    pub fn percent_served(&self, last: u32, within_ms: u32) -> Option<usize> {
        let recent = self.recent.iter().take(last as usize);
        let all = recent.len();
        (100 * recent.flatten().filter(|ms| **ms <= within_ms).count()).checked_div(all)
    }
}
