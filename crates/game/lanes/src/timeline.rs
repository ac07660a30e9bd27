//! Which steps of the past are drawn, and where. The newest one is next to the present, and the oldest ones fold away.

use quorum_game::frame::Verb;
use quorum_kernel::CompactSort;

use crate::{
    events::{Change, Event, Weight},
    geometry::{Flow, TARGET},
    moments::Moment,
};

/// How long a letter flies at most, and how long all letters of one move do, in milliseconds.
const FLIGHT_MS: (i32, i32) = (420, 1_300);

/// A step that's drawn. No other one happens from `from` to `at`, so its arrow can cross lanes there.
#[derive(Clone, Copy)]
pub struct Stop {
    pub step: usize,
    pub from: i32,
    pub at: i32,
    /// If it's new, when its letter leaves, in milliseconds.
    pub delay: Option<i32>,
}

pub struct Timeline {
    pub stops: Vec<Stop>,
    /// Where the first stop begins.
    pub start: i32,
    /// Whether steps before that are left out for lack of room.
    pub is_folded: bool,
    /// How long each new letter flies, in milliseconds.
    pub flight: i32,
}

impl Timeline {
    /// Fills the room between two places. The `moments` always stay. Steps after the `seen` ones are new.
    pub fn new(events: &[Event<'_>], moments: &[Moment], flow: Flow, (first, last): (i32, i32), seen: usize) -> Self {
        let is_key = |step: usize| moments.iter().any(|moment| moment.step == step);
        let span = |step: usize| match events[step].weight {
            _ if is_key(step) => flow.pick(80, 48),
            // A move's stretch is a button, except in a win.
            Weight::Move if events[step].letter.is_some() && moments.is_empty() => flow.pick(80, TARGET),
            Weight::Move if moments.is_empty() => flow.pick(48, TARGET),
            weight if weight >= Weight::Remark && events[step].letter.is_some() => flow.pick(56, 26),
            _ => flow.pick(36, 24),
        };
        let room = last - first;
        let total = |steps: &[usize]| steps.iter().map(|step| span(*step)).sum::<i32>();
        let with =
            |least: Weight| Vec::from_iter((0..events.len()).filter(|it| events[*it].weight >= least || is_key(*it)));
        let all = [Weight::Chatter, Weight::Reply].map(with).into_iter().find(|steps| total(steps) <= room);
        let mut steps = all.unwrap_or_else(|| {
            with(if moments.is_empty() { flow.pick(Weight::Reply, Weight::Remark) } else { Weight::Reply })
        });
        let oldest = steps.first().copied();
        // A win keeps what matters most. While the learner plays, the newest steps stay.
        if !moments.is_empty() {
            steps[..].compact_sort_by_key(|step| rank(&events[*step], is_key(*step)));
        }
        let mut left = room;
        let fitting = steps.iter().rev().take_while(|step| {
            left -= span(**step);
            left >= 0
        });
        let mut steps = steps.split_off(steps.len() - fitting.count());
        steps[..].compact_sort_by_key(|step| *step);

        let percent = (100 * room / total(&steps).max(1)).clamp(100, if moments.is_empty() { 170 } else { 260 });
        let start = last - steps.iter().map(|step| span(*step) * percent / 100).sum::<i32>();
        let old = steps.iter().filter(|step| **step < seen).count() as i32;
        let flight = FLIGHT_MS.0.min(FLIGHT_MS.1 / (steps.len() as i32 - old).max(1));
        let mut at = start;
        let stop = |(index, step): (i32, &usize)| {
            let from = at;
            at += span(*step) * percent / 100;
            Stop { step: *step, from, at, delay: (index >= old).then_some((index - old) * flight) }
        };
        Self {
            is_folded: oldest != steps.first().copied(),
            stops: (0..).zip(&steps).map(stop).collect(),
            start,
            flight,
        }
    }

    pub fn stop(&self, step: usize) -> Option<&Stop> {
        self.stops.iter().find(|stop| stop.step == step)
    }

    /// The place of any step. One that isn't drawn is just after the last one that is.
    pub fn time_of(&self, step: Option<usize>) -> i32 {
        match self.stops.iter().rfind(|stop| Some(stop.step) <= step) {
            Some(stop) if Some(stop.step) == step => stop.at,
            Some(stop) => stop.at + 10,
            None => self.start,
        }
    }

    /// When the new steps up to this one are over, in milliseconds. `None` if none of them is new.
    pub fn delay_after(&self, step: usize) -> Option<i32> {
        Some(self.stops.iter().rfind(|stop| stop.step <= step)?.delay? + self.flight)
    }
}

/// After its moments, a win tells what people were promised, and then the learner's own moves.
fn rank(event: &Event<'_>, is_key: bool) -> impl Ord + use<> {
    let is_own = event.step.move_number > 0;
    (
        is_key,
        is_own && matches!(event.change, Some(Change::Prize(_))),
        is_own && event.step.verb != Verb::Wait,
        event.weight,
    )
}
