//! The data for the map: where each lesson is, how far the learner is in it, and which lesson comes next.

use quorum_kernel::Text;
use quorum_lesson_core::{SavedProgress, Summary};

use super::layout::{Spot, place};
use crate::{
    hooks::{Loaded, load_progress},
    pages::catalog::CatalogUnit,
};

/// How far the learner is in a lesson.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonStatus {
    /// The lesson is still loading, or it's broken.
    Unknown,
    /// Not started.
    Open,
    /// Started. The learner continues at the step with this index.
    Begun(usize),
    /// Finished.
    Done,
}

/// A lesson on the map.
#[derive(Clone, Debug, PartialEq)]
pub struct Stop {
    pub id: String,
    /// The index of its unit.
    pub unit: usize,
    /// Its summary, once it has loaded.
    pub summary: Loaded<Summary>,
    /// The saved progress, or the reason why it can't be read.
    pub saved: Result<SavedProgress, Text>,
    /// How far the learner is.
    pub status: LessonStatus,
    /// The indices of the earlier lessons that it builds on.
    pub requires: Vec<usize>,
    pub spot: Spot,
}

impl Stop {
    /// Its summary, if it has loaded.
    pub fn ready(&self) -> Option<&Summary> {
        if let Loaded::Ready(summary) = &self.summary { Some(summary) } else { None }
    }

    /// Its title, or its ID until the title has loaded.
    pub fn title(&self) -> &str {
        self.ready().map_or(&self.id, |summary| &summary.title)
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Plan {
    /// The IDs of the units.
    pub units: Vec<String>,
    /// The lessons, unit by unit.
    pub stops: Vec<Stop>,
    /// The index of the lesson to do next. `None` if all are done, or while lessons are still loading.
    pub next: Option<usize>,
}

impl Plan {
    /// Creates the map from the units and the progress that's stored in the browser now.
    pub fn of(listed: &[CatalogUnit]) -> Self {
        let mut stops: Vec<Stop> = Vec::new();
        for (unit, listed) in listed.iter().enumerate() {
            for (id, summary) in &listed.lessons {
                let mut stop = stop(unit, id, summary);
                let requires = stop.ready().map(|summary| summary.requires.clone()).unwrap_or_default();
                // The lesson check reports requirements that come later or don't exist. The map ignores them.
                stop.requires =
                    requires.iter().filter_map(|id| stops.iter().position(|before| before.id == *id)).collect();
                stops.push(stop);
            }
        }
        let ways: Vec<(usize, &[usize])> = stops.iter().map(|stop| (stop.unit, stop.requires.as_slice())).collect();
        let spots = place(&ways);
        let known = stops.iter().all(|stop| stop.summary != Loaded::Loading);
        let statuses: Vec<_> = stops.iter().map(|stop| (stop.status, stop.requires.as_slice())).collect();
        let next = known.then(|| next(&statuses)).flatten();
        for (stop, spot) in stops.iter_mut().zip(spots) {
            stop.spot = spot;
        }
        Self { units: listed.iter().map(|unit| unit.id.clone()).collect(), stops, next }
    }

    pub fn columns(&self) -> usize {
        self.stops.iter().map(|stop| stop.spot.column + 1).max().unwrap_or(1)
    }

    /// The lessons of a unit, each with its index in the map.
    pub fn of_unit(&self, unit: usize) -> impl Iterator<Item = (usize, &Stop)> {
        self.stops.iter().enumerate().filter(move |(_, stop)| stop.unit == unit)
    }

    /// The lines of the map: from a lesson to one in the same unit that builds on it.
    pub fn links(&self) -> Vec<(usize, usize)> {
        let in_unit = |stop: &Stop| {
            let requires = stop.requires.iter().copied();
            requires.filter(|before| self.stops[*before].unit == stop.unit).collect::<Vec<_>>()
        };
        let requires: Vec<Vec<usize>> = self.stops.iter().map(in_unit).collect();
        links(&requires)
    }

    /// Whether lines show all the lessons that this one builds on.
    pub fn is_drawn(&self, stop: &Stop) -> bool {
        stop.requires.iter().all(|before| self.stops[*before].unit == stop.unit)
    }

    /// The first lesson, which the start page links to once all lessons are done.
    pub fn finished(&self) -> Option<&Stop> {
        let known = self.stops.iter().all(|stop| stop.summary != Loaded::Loading);
        self.stops.iter().find(|stop| stop.ready().is_some()).filter(|_| known)
    }

    /// The duration of all lessons, in minutes.
    pub fn minutes(&self) -> u32 {
        self.stops.iter().filter_map(|stop| Some(stop.ready()?.minutes)).sum()
    }
}

fn stop(unit: usize, id: &str, summary: &Loaded<Summary>) -> Stop {
    let (saved, status) = match summary {
        Loaded::Ready(summary) => {
            let steps = summary.step_ids();
            let saved = load_progress(id, &steps);
            let status = saved.as_ref().map_or(LessonStatus::Open, |saved| status(saved, &steps));
            (saved, status)
        }
        Loaded::Loading | Loaded::Failed(_) => (Ok(SavedProgress::default()), LessonStatus::Unknown),
    };
    let (requires, spot) = (Vec::new(), Spot::default());
    Stop { id: id.to_owned(), unit, summary: summary.clone(), saved, status, requires, spot }
}

fn status(saved: &SavedProgress, steps: &[&str]) -> LessonStatus {
    match saved.resume(steps) {
        Some(step) => LessonStatus::Begun(step),
        None if saved.count(steps) == steps.len() => LessonStatus::Done,
        None => LessonStatus::Open,
    }
}

/// A lesson's status, and the lessons that it builds on.
type LessonSoFar<'a> = (LessonStatus, &'a [usize]);

/// The index of the lesson to do next: the first one that was started, or else the next new one whose requirements are
/// done, or else the first new one. Lessons that the learner has skipped come last.
fn next(lessons: &[LessonSoFar<'_>]) -> Option<usize> {
    let is_open = |lesson: &LessonSoFar<'_>| lesson.0 == LessonStatus::Open;
    // A broken lesson doesn't block those that build on it.
    let is_met = |before: &usize| matches!(lessons[*before].0, LessonStatus::Done | LessonStatus::Unknown);
    let begun = lessons.iter().position(|lesson| matches!(lesson.0, LessonStatus::Begun(_)));
    let furthest = lessons.iter().rposition(|lesson| lesson.0 == LessonStatus::Done).unwrap_or(0);
    let is_ready = |at: &usize| is_open(&lessons[*at]) && lessons[*at].1.iter().all(is_met);
    let ready = || (furthest..lessons.len()).chain(0..furthest).find(is_ready);
    begun.or_else(ready).or_else(|| lessons.iter().position(is_open))
}

/// The lines between lessons, given the earlier lessons that each one builds on. There's no line between two lessons
/// that a longer chain of lines already connects.
fn links(requires: &[Vec<usize>]) -> Vec<(usize, usize)> {
    let mut ancestors: Vec<Vec<usize>> = Vec::new();
    let mut links = Vec::new();
    for (to, before) in requires.iter().enumerate() {
        let implied: Vec<usize> = before.iter().flat_map(|at| &ancestors[*at]).copied().collect();
        links.extend(before.iter().filter(|at| !implied.contains(at)).map(|from| (*from, to)));
        ancestors.push([before.as_slice(), &implied].concat());
    }
    links
}

#[cfg(test)]
mod tests {
    use super::{
        LessonStatus::{Begun, Done, Open, Unknown},
        *,
    };

    #[test]
    fn a_started_lesson_comes_before_a_new_one_whose_requirements_are_done() {
        assert_eq!(next(&[(Open, &[]), (Open, &[0])]), Some(0));
        assert_eq!(
            next(&[(Open, &[]), (Begun(2), &[0])]),
            Some(1),
            "a started lesson wins, even if its prerequisite isn't done"
        );
        assert_eq!(next(&[(Done, &[]), (Open, &[2]), (Open, &[0])]), Some(2));
        assert_eq!(next(&[(Unknown, &[]), (Open, &[0])]), Some(1), "a broken lesson blocks nothing");
        assert_eq!(next(&[(Open, &[]), (Done, &[]), (Open, &[1])]), Some(2), "the first one was skipped");
        assert_eq!(next(&[(Done, &[]), (Done, &[])]), None);
        assert_eq!(next(&[]), None);
    }

    #[test]
    fn a_line_is_left_out_if_a_longer_chain_connects_the_same_lessons() {
        assert_eq!(links(&[vec![], vec![0], vec![0, 1], vec![0]]), [(0, 1), (1, 2), (0, 3)]);
        assert_eq!(links(&[vec![], vec![0], vec![1], vec![2, 0]]), [(0, 1), (1, 2), (2, 3)]);
    }

    #[test]
    fn the_status_follows_from_the_steps_that_are_done() {
        let saved = |done: &[&str]| SavedProgress {
            done: done.iter().map(|id| (*id).to_owned()).collect(),
            ..SavedProgress::default()
        };
        assert_eq!(status(&saved(&[]), &["a", "b"]), Open);
        assert_eq!(status(&saved(&["a"]), &["a", "b"]), Begun(1));
        assert_eq!(status(&saved(&["b", "a"]), &["a", "b"]), Done);
    }
}
