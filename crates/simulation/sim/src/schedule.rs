//! A schedule: what's due, and when.

use quorum_kernel::NodeId;

use crate::{FlightName, Micros, Runnable};

/// Something that's due. If several things are due at the same time, the smallest comes first.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub(crate) enum Due<P: Runnable> {
    Arrive(FlightName),
    Lose(FlightName),
    Duplicate(FlightName),
    /// `nth` counts the closes, because a connection can close again before the receiver learns about it.
    Disconnect {
        from: NodeId,
        to: NodeId,
        nth: u32,
    },
    Fire {
        node: NodeId,
        timer: P::Timer,
    },
}

/// Everything that's due, sorted by time. If several items are due at the same time, the smallest comes first.
///
/// This is a vector and not a tree, because there are only a few dozen items, nearly every event changes two of them,
/// and every keyframe copies them all. The soonest item is at the end, where most changes happen.
#[derive(Clone, Debug)]
pub(crate) struct Schedule<D> {
    latest_first: Vec<(Micros, D)>,
}

impl<D: Ord> Schedule<D> {
    pub fn new() -> Self {
        Self { latest_first: Vec::new() }
    }

    /// The index of an item, or the index at which to insert it.
    fn position(&self, at: Micros, due: &D) -> usize {
        // Times are nearly always different and quick to compare, so search by time first.
        let start = self.latest_first.partition_point(|(other_at, _)| *other_at > at);
        let rest = &self.latest_first[start..];
        start + rest.iter().take_while(|(other_at, other)| *other_at == at && other > due).count()
    }

    fn is_at(&self, position: usize, at: Micros, due: &D) -> bool {
        self.latest_first.get(position).is_some_and(|(other_at, other)| *other_at == at && other == due)
    }

    /// Adds an item, unless it's already there.
    pub fn insert(&mut self, at: Micros, due: D) {
        let position = self.position(at, &due);
        if !self.is_at(position, at, &due) {
            self.latest_first.insert(position, (at, due));
        }
    }

    /// Removes an item, if it's there.
    pub fn remove(&mut self, at: Micros, due: &D) {
        // It's usually the soonest item, which has just happened.
        let soonest = self.latest_first.len().saturating_sub(1);
        let position = if self.is_at(soonest, at, due) { soonest } else { self.position(at, due) };
        if self.is_at(position, at, due) {
            self.latest_first.remove(position);
        }
    }

    /// Removes all items that match.
    pub fn remove_all(&mut self, unwanted: impl Fn(&D) -> bool) {
        self.latest_first.retain(|(_, due)| !unwanted(due));
    }

    /// Removes the soonest item that matches.
    pub fn remove_soonest(&mut self, wanted: impl Fn(&D) -> bool) {
        if let Some(position) = self.latest_first.iter().rposition(|(_, due)| wanted(due)) {
            self.latest_first.remove(position);
        }
    }

    /// All items, soonest first.
    pub fn iter(&self) -> impl Iterator<Item = (Micros, &D)> {
        self.latest_first.iter().rev().map(|(at, due)| (*at, due))
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use super::*;
    use crate::draw::{Purpose, below, draw};

    #[test]
    fn a_schedule_is_an_ordered_set() {
        let (mut schedule, mut model) = (Schedule::new(), BTreeSet::new());
        for turn in 0..20_000 {
            let pick = |what, bound| below(draw(1, Purpose::Fault, what, turn), bound);
            let (at, due) = (pick(1, 12), pick(2, 6));
            match pick(3, 9) {
                0..4 => {
                    schedule.insert(at, due);
                    model.insert((at, due));
                }
                4..7 => {
                    schedule.remove(at, &due);
                    model.remove(&(at, due));
                }
                7 => {
                    schedule.remove_soonest(|other| *other == due);
                    let soonest = model.iter().find(|(_, other)| *other == due).copied();
                    soonest.map(|soonest| model.remove(&soonest));
                }
                _ => {
                    schedule.remove_all(|other| *other == due);
                    model.retain(|(_, other)| *other != due);
                }
            }
            let all: Vec<_> = schedule.iter().map(|(at, due)| (at, *due)).collect();
            assert!(all.iter().eq(&model), "turn {turn}: {all:?} is not {model:?}");
        }
    }
}
