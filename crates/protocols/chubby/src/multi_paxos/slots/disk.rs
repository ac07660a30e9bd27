//! What survives a crash: the promise, the accepted proposals and the chosen entries.

use std::{
    collections::BTreeMap,
    fmt::{self, Display},
    sync::Arc,
};

use quorum_common::{
    log::{Index, Log},
    session::{Call, is_zero},
};
use quorum_paxos::paxos::{Ballot, Round};
use serde::{Serialize, Serializer};

/// What can be chosen for a slot: a call, or the no-op that "leaves the state unchanged" (§3).
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Entry<C>(pub Option<Arc<Call<C>>>);

impl<C: Display> Display for Entry<C> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match &self.0 {
            Some(call) => call.command.fmt(f),
            None => f.write_str("no-op"),
        }
    }
}

impl<C: Display> Serialize for Entry<C> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(self)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(bound = "C: Display")]
pub struct Proposal<C> {
    pub ballot: Ballot,
    pub entry: Entry<C>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(bound = "C: Display")]
pub struct Disk<C: Clone + Ord> {
    /// One promise covers all slots.
    pub promised: Option<Ballot>,
    /// The round of this server's last ballot, so that it never uses a ballot twice (§2.5).
    #[serde(skip_serializing_if = "is_zero")]
    pub tried: Round,
    /// The last accepted proposal in each slot, until the server learns what's chosen there.
    pub accepted: BTreeMap<Index, Proposal<C>>,
    /// The chosen entries before the first gap.
    pub chosen: Log<Entry<C>>,
    pub chosen_after_gap: BTreeMap<Index, Entry<C>>,
}

impl<C: Clone + Ord> Default for Disk<C> {
    fn default() -> Self {
        let (accepted, chosen_after_gap) = (BTreeMap::new(), BTreeMap::new());
        Self { promised: None, tried: 0, accepted, chosen: Log::default(), chosen_after_gap }
    }
}

/// A change to a disk. All of them are forced.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
#[serde(bound = "C: Display")]
pub enum Write<C> {
    Try(Round),
    Promise(Ballot),
    Accept(Index, Proposal<C>),
    Learn(Index, Entry<C>),
}

impl<C: Clone + Ord> Disk<C> {
    pub fn write(&mut self, write: &Write<C>) {
        match write {
            Write::Try(round) => self.tried = *round,
            Write::Promise(ballot) => self.promised = Some(*ballot),
            Write::Accept(slot, proposal) => drop(self.accepted.insert(*slot, proposal.clone())),
            Write::Learn(slot, entry) => {
                self.accepted.remove(slot);
                self.chosen_after_gap.insert(*slot, entry.clone());
                while let Some(next) = self.chosen_after_gap.remove(&self.first_open()) {
                    self.chosen.push(next);
                }
            }
        }
    }

    /// The first slot whose chosen entry this server doesn't know.
    pub fn first_open(&self) -> Index {
        self.chosen.last_index() + 1
    }

    /// The last slot whose chosen entry this server knows, or 0.
    pub fn last_chosen(&self) -> Index {
        self.chosen_after_gap.last_key_value().map_or(self.chosen.last_index(), |(slot, _)| *slot)
    }

    /// The last slot in which this server has anything, or 0.
    pub fn last_used(&self) -> Index {
        self.accepted.last_key_value().map_or(0, |(slot, _)| *slot).max(self.last_chosen())
    }

    pub fn chosen_in(&self, slot: Index) -> Option<&Entry<C>> {
        self.chosen.get(slot).or_else(|| self.chosen_after_gap.get(&slot))
    }

    /// The chosen entry, or else the accepted one.
    pub fn entry_in(&self, slot: Index) -> Option<&Entry<C>> {
        self.chosen_in(slot).or_else(|| Some(&self.accepted.get(&slot)?.entry))
    }

    /// The entries that this server knows to be chosen, from the slot `first` on.
    pub fn chosen_from(&self, first: Index) -> BTreeMap<Index, Entry<C>> {
        (first..=self.last_chosen()).filter_map(|slot| Some((slot, self.chosen_in(slot)?.clone()))).collect()
    }
}
