//! The branches of the history, with marks for their events.

use quorum_kernel::LabProtocol;
use quorum_sim::{Branch, Event, History};

use crate::{BranchView, Era, MarkView, Timeline, manual_action::is_manual};

/// The maximum number of marks on a branch. If there are more events, only every second, fourth, eighth… has a mark.
const MARKS_MAX: usize = 400;

/// The marks of each branch, kept from scene to scene because a branch only grows.
#[derive(Debug, Default)]
pub struct Marks(Vec<BranchMarks>);

#[derive(Debug)]
struct BranchMarks {
    marks: Vec<MarkView>,
    /// How many of the branch's own events have been processed.
    seen: usize,
    /// Every how many events there's a mark. Manual actions always have one.
    stride: usize,
}

impl BranchMarks {
    fn update<P: LabProtocol>(&mut self, branch: &Branch<P>) {
        for (at, event) in branch.events.iter().enumerate().skip(self.seen) {
            if at.is_multiple_of(self.stride) || is_manual(event) {
                let index = branch.base() + 1 + u32::try_from(at).unwrap_or(u32::MAX);
                self.marks.push(mark_view(index, event));
            }
        }
        self.seen = branch.events.len();
        while self.marks.len() > MARKS_MAX && self.stride < self.seen {
            self.stride *= 2;
            let (base, stride) = (branch.base(), self.stride);
            self.marks.retain(|mark| mark.is_manual || ((mark.event - base - 1) as usize).is_multiple_of(stride));
        }
    }
}

/// The mark for an event. `index` is the event's number.
pub fn mark_view<P: LabProtocol>(index: u32, event: &Event<P>) -> MarkView {
    MarkView { time_us: event.at, event: index, tone: event.look.map(|look| look.tone), is_manual: is_manual(event) }
}

pub fn timeline<P: LabProtocol>(history: &History<P>, marks: &mut Marks) -> Timeline {
    let branches = history.branches();
    marks.0.truncate(branches.len());
    marks.0.resize_with(branches.len(), || BranchMarks { marks: Vec::new(), seen: 0, stride: 1 });
    let mut views = Vec::with_capacity(branches.len());
    for (index, (branch, marks)) in branches.iter().zip(&mut marks.0).enumerate() {
        marks.update(branch);
        let id = |index: usize| u32::try_from(index).unwrap_or(u32::MAX);
        let first = branch.events.iter().find(|event| is_manual(event));
        views.push(BranchView {
            id: id(index),
            letter: letter(index),
            parent: branch.parent.map(|(parent, base)| (id(parent), base)),
            from_us: branch.from,
            to_us: branch.events.last().map_or(branch.from, |event| event.at),
            events: branch.len(),
            without: branch.without.clone(),
            made_by: branch.parent.and(first).map(|event| event.action.to_string()),
            marks: marks.marks.clone(),
        });
    }
    let end_us = views.iter().map(|branch| branch.to_us).max().unwrap_or(0);
    let eras = branches[history.branch()].eras.iter();
    let eras = eras.map(|(from_us, words)| Era { from_us: *from_us, words: words.clone() }).collect();
    Timeline { branches: views, end_us, eras }
}

/// The letter of a branch: A, B, … Z, AA, AB, …
pub fn letter(index: usize) -> String {
    let last = char::from(b'A' + u8::try_from(index % 26).unwrap_or(0));
    if index < 26 { last.to_string() } else { format!("{}{last}", letter(index / 26 - 1)) }
}

#[cfg(test)]
mod tests {
    #[test]
    fn branch_letters_continue_after_z() {
        assert_eq!([0, 25, 26, 27, 701, 702].map(super::letter), ["A", "Z", "AA", "AB", "ZZ", "AAA"]);
    }
}
