//! The branches of the history, with marks for their events.

use quorum_kernel::Text;
use quorum_sim::{Branch, Event, History};

use crate::{BranchView, Era, MarkView, Timeline, manual_action::is_manual};

/// The maximum number of marks on a branch. If there are more events, only every second, fourth, eighth… has a mark.
const MARKS_MAX: usize = 400;
/// How many names of eras fit on a wide timeline.
const NAMES_MAX: usize = 16;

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
    fn update(&mut self, branch: &Branch) {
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
pub fn mark_view(index: u32, event: &Event) -> MarkView {
    MarkView { time_us: event.at, event: index, tone: event.look.map(|look| look.tone), is_manual: is_manual(event) }
}

pub fn timeline(history: &History, marks: &mut Marks) -> Timeline {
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
            first_action: branch.parent.and(first).map(|event| history.protocol().label(&event.action)),
            marks: marks.marks.clone(),
        });
    }
    let end_us = views.iter().map(|branch| branch.to_us).max().unwrap_or(0);
    let eras: Vec<_> = branches[history.branch()].eras.iter().collect();
    Timeline { branches: views, end_us, eras: visible_eras(&eras, history.at(), end_us) }
}

/// The eras that could have room for their names. A cluster that can't elect a leader has dozens per second.
fn visible_eras(eras: &[&(u64, Text)], cursor_us: u64, end_us: u64) -> Vec<Era> {
    let cursor = eras.partition_point(|(from_us, _)| *from_us <= cursor_us);
    let view = |(index, (from_us, words)): (usize, &&(u64, Text))| {
        let to_us = eras.get(index + 1).map(|(next_us, _)| *next_us);
        // The timeline always shows the cursor, so it has to zoom out to show an era that's far from it.
        let distance_us = cursor_us.abs_diff(*from_us);
        let is_long = to_us.unwrap_or(end_us).saturating_sub(*from_us) > distance_us / NAMES_MAX as u64;
        (is_long || index.abs_diff(cursor) < NAMES_MAX).then(|| Era { from_us: *from_us, to_us, words: words.clone() })
    };
    eras.iter().enumerate().filter_map(view).collect()
}

/// The letter of a branch: A, B, … Z, AA, AB, …
pub fn letter(index: usize) -> String {
    let last = char::from(b'A' + u8::try_from(index % 26).unwrap_or(0));
    if index < 26 { last.to_string() } else { format!("{}{last}", letter(index / 26 - 1)) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn short_eras_are_only_listed_near_the_cursor() {
        let eras: Vec<_> = [0].into_iter().chain(5_000..10_000).map(|us| (us, Text::new("era"))).collect();
        let visible = visible_eras(&eras.iter().collect::<Vec<_>>(), 7_000, 10_000);
        assert!(visible.len() < 40, "{}", visible.len());
        for span in [(0, Some(5_000)), (7_000, Some(7_001))] {
            assert!(visible.iter().any(|era| (era.from_us, era.to_us) == span), "{span:?}");
        }
    }

    #[test]
    fn branch_letters_continue_after_z() {
        assert_eq!([0, 25, 26, 27, 701, 702].map(letter), ["A", "Z", "AA", "AB", "ZZ", "AAA"]);
    }
}
