//! The layout of the timeline's branches, one per row.

use quorum_kernel::inspect::Tone;
use quorum_scene::{BranchView, MarkView, Timeline};

use crate::timed::details::views::Scale;

/// The height of a row in pixels, with room for a label above its line.
pub const ROW: f64 = 30.0;
/// The distance from the top of a row to its line.
pub const LINE: f64 = 21.0;
/// The width of the curve at a fork. It's narrow, because the branch begins at the moment of the fork.
const CURVE: f64 = 8.0;
/// The minimum distance between two marks. Closer ones would look like one.
const MARK_PX_MIN: f64 = 2.5;

/// The branches of the timeline, one per row.
pub struct BranchRows<'a> {
    timeline: &'a Timeline,
    /// The current branch, its parent, and so on back to the first branch, as indices into the timeline.
    lineage: Vec<usize>,
}

impl<'a> BranchRows<'a> {
    /// Lays out a timeline. `current` is the ID of the branch with the cursor.
    pub fn new(timeline: &'a Timeline, current: u32) -> Self {
        let place = |id: u32| timeline.branches.iter().position(|branch| branch.id == id);
        let mut lineage = Vec::new();
        let mut next = place(current);
        // No branch is its own ancestor, so this ends. The check keeps a broken list from hanging the page.
        while let Some(at) = next.filter(|at| !lineage.contains(at)) {
            lineage.push(at);
            next = timeline.branches[at].parent.and_then(|(parent, _)| place(parent));
        }
        Self { timeline, lineage }
    }

    /// The y coordinate of a row's line.
    pub fn y(row: usize) -> f64 {
        row as f64 * ROW + LINE
    }

    /// The row that the current run is on at a moment.
    pub fn row_at(&self, us: u64) -> usize {
        let carries = |at: &&usize| self.timeline.branches[**at].from_us <= us;
        self.lineage.iter().find(carries).or(self.lineage.last()).copied().unwrap_or(0)
    }

    /// The row of the branch's parent.
    pub fn parent_row(&self, branch: &BranchView) -> Option<usize> {
        let (parent, _) = branch.parent?;
        self.timeline.branches.iter().position(|other| other.id == parent)
    }

    /// The moment until which the current run uses this branch: when it forks off, or `u64::MAX` if it never does.
    /// `None` if the run doesn't use the branch.
    pub fn shared_until(&self, row: usize) -> Option<u64> {
        let at = self.lineage.iter().position(|other| *other == row)?;
        match at.checked_sub(1) {
            Some(child) => Some(self.timeline.branches[self.lineage[child]].from_us),
            None => Some(u64::MAX),
        }
    }

    /// The SVG path of a branch between two moments, with a curve if it starts at the fork. Empty if it's out of view.
    pub fn line(&self, scale: &Scale, row: usize, from_us: u64, to_us: u64) -> String {
        let branch = &self.timeline.branches[row];
        let (start, end) = (scale.x(from_us as f64), scale.x(to_us as f64));
        if end < 0.0 || start > scale.width || to_us < from_us {
            return String::new();
        }
        let (y, right) = (Self::y(row), end.min(scale.width));
        match self.parent_row(branch).filter(|_| from_us == branch.from_us && start >= 0.0) {
            Some(parent) => {
                let (above, bend) = (Self::y(parent), start + CURVE);
                format!(
                    "M{start:.1} {above:.1}C{start:.1} {:.1} {start:.1} {y:.1} {bend:.1} {y:.1}H{:.1}",
                    (above + y) / 2.0,
                    right.max(bend)
                )
            }
            None => format!("M{:.1} {y:.1}H{right:.1}", start.max(0.0)),
        }
    }
}

/// Draws the marks that `pick` selects as a single SVG path. A run has hundreds of marks, and the page redraws them
/// after every event.
pub fn marks(scale: &Scale, row: usize, marks: &[MarkView], pick: &dyn Fn(&MarkView) -> bool) -> String {
    let stroke = format!(" {:.1}v10", BranchRows::y(row) - 5.0);
    let mut path = String::new();
    let mut last = f64::NEG_INFINITY;
    for mark in marks.iter().filter(|mark| pick(mark)) {
        let x = scale.x(mark.time_us as f64);
        if x >= 0.0 && x <= scale.width && x - last >= MARK_PX_MIN {
            // Integers are much faster to format.
            let tenths = (x * 10.0).round() as u32;
            path += &format!("M{}.{}{stroke}", tenths / 10, tenths % 10);
            last = x;
        }
    }
    path
}

/// The tones that marks are drawn in.
pub const TONES: [Tone; 7] = [Tone::Calm, Tone::Ask, Tone::Grant, Tone::Refuse, Tone::Lead, Tone::Report, Tone::Client];

#[cfg(test)]
mod tests {
    use super::*;

    fn branch(id: u32, parent: Option<(u32, u32)>, from_us: u64, to_us: u64) -> BranchView {
        BranchView {
            id,
            letter: String::new(),
            parent,
            from_us,
            to_us,
            events: 0,
            first_action: None,
            without: None,
            marks: vec![],
        }
    }

    fn forked() -> Timeline {
        let branches = vec![
            branch(0, None, 0, 2_000),
            branch(1, Some((0, 3)), 1_000, 3_000),
            branch(2, Some((0, 5)), 1_500, 1_600),
            branch(3, Some((1, 9)), 2_000, 4_000),
        ];
        Timeline { branches, end_us: 4_000, eras: vec![] }
    }

    #[test]
    fn the_current_run_is_followed_across_rows() {
        let timeline = forked();
        let rows = BranchRows::new(&timeline, 3);
        let at: Vec<usize> = [0, 999, 1_000, 1_999, 2_000, 9_000].map(|us| rows.row_at(us)).to_vec();
        assert_eq!(at, [0, 0, 1, 1, 3, 3]);
        assert_eq!(rows.shared_until(0), Some(1_000));
        assert_eq!(rows.shared_until(1), Some(2_000));
        assert_eq!(rows.shared_until(2), None, "branch 2 isn't part of this run");
        assert_eq!(rows.shared_until(3), Some(u64::MAX));
    }

    #[test]
    fn a_branch_curves_away_from_its_parent_and_continues_straight() {
        let timeline = forked();
        let rows = BranchRows::new(&timeline, 1);
        let scale = Scale { from_us: 0, span_us: 5_000, width: 516.0 };
        let line = rows.line(&scale, 1, 1_000, 3_000);
        assert!(line.starts_with("M108.0 21.0C") && line.ends_with("51.0H308.0"), "{line}");
        assert_eq!(rows.line(&scale, 0, 0, 1_000), "M8.0 21.0H108.0");
    }

    #[test]
    fn crowded_marks_are_thinned_out() {
        let scale = Scale { from_us: 0, span_us: 1_000_000, width: 116.0 };
        let crowd: Vec<MarkView> =
            (0..1000).map(|i| MarkView { time_us: i * 1000, event: 0, tone: None, is_manual: false }).collect();
        let drawn = marks(&scale, 0, &crowd, &|_| true).matches('M').count();
        assert!((20..=50).contains(&drawn), "{drawn} marks on 100 px");
    }
}
