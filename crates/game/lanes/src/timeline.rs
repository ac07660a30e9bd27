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

/// What the past is about.
#[derive(Clone, Copy)]
pub enum Telling<'a> {
    /// The run so far. A win has these moments.
    Run(&'a [Moment]),
    /// The moment at this step.
    CloseUp(usize),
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
    /// Fills the room between two places. Moments always stay. Steps after the `seen` ones are new.
    pub fn new(events: &[Event<'_>], telling: Telling<'_>, flow: Flow, (first, last): (i32, i32), seen: usize) -> Self {
        let is_key = |step: usize| match telling {
            Telling::Run(moments) => moments.iter().any(|moment| moment.step == step),
            Telling::CloseUp(own) => own == step,
        };
        let (is_win, is_close_up) = (!matches!(telling, Telling::Run([])), matches!(telling, Telling::CloseUp(_)));
        let wished = |step: usize, zoom: i32| match events[step].weight {
            // In a close-up, each arrow has room for its words.
            _ if is_close_up && is_key(step) => flow.pick(150, 72).min(last - first),
            _ if is_close_up && events[step].letter.is_some() => flow.pick(76, 36),
            _ if is_key(step) => flow.pick(80, 48) * zoom.max(75) / 100,
            // A move's stretch is a button, except in a win.
            Weight::Move if events[step].letter.is_some() && !is_win => (flow.pick(80, 0) * zoom / 100).max(TARGET),
            Weight::Move if !is_win => TARGET,
            weight if weight >= Weight::Remark && events[step].letter.is_some() => {
                (flow.pick(56, 26) * zoom / 100).max(flow.pick(34, 20))
            }
            _ => flow.pick(36, 24) * zoom / 100,
        };
        // A mark must not touch the one before it, which can be a large one.
        let needed = |event: &Event<'_>| match event.step.verb {
            Verb::Wait => flow.pick(36, 24),
            Verb::Deliver if event.change.is_none() => flow.pick(24, 18),
            _ => flow.pick(30, 22),
        };
        let zoomed = |step: usize, zoom: i32| wished(step, zoom).max(needed(&events[step]));
        let room = last - first;
        let with =
            |least: Weight| Vec::from_iter((0..events.len()).filter(|it| events[*it].weight >= least || is_key(*it)));
        // The steps move closer together before any of them goes, and closest in a win, which has to be complete.
        let closest = if is_win { 60 } else { 75 };
        let ways = [(Weight::Chatter, 100), (Weight::Reply, 100), (Weight::Reply, 85), (Weight::Reply, closest)];
        let fits =
            |(least, zoom): &(Weight, i32)| with(*least).iter().map(|it| zoomed(*it, *zoom)).sum::<i32>() <= room;
        let (least, zoom) = ways.into_iter().find(fits).unwrap_or(ways[3]);
        let (mut steps, span) = (with(least), |step: usize| zoomed(step, zoom));
        let total = |steps: &[usize]| steps.iter().map(|step| span(*step)).sum::<i32>();
        let oldest = steps.first().copied();
        match telling {
            // While the learner plays, the newest steps stay.
            Telling::Run([]) => {}
            Telling::Run(_) => steps[..].compact_sort_by_key(|step| rank(events, *step, is_key)),
            Telling::CloseUp(own) => steps[..].compact_sort_by_key(|step| usize::MAX - step.abs_diff(own)),
        }
        let mut left = room;
        let fitting = steps.iter().rev().take_while(|step| {
            left -= span(**step);
            left >= 0
        });
        let mut steps = steps.split_off(steps.len() - fitting.count());
        steps[..].compact_sort_by_key(|step| *step);

        let percent = (100 * room / total(&steps).max(1)).clamp(100, if is_win { 260 } else { 170 });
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

/// After its moments, a win tells what they have sent and what people were promised. Then come the changes.
fn rank(events: &[Event<'_>], step: usize, is_key: impl Fn(usize) -> bool) -> impl Ord {
    let event = &events[step];
    let is_own = event.step.move_number > 0 && event.step.verb != Verb::Wait;
    let is_from_key =
        event.letter.and_then(|letter| letter.cause).is_some_and(&is_key) && event.weight > Weight::Chatter;
    let is_promise = is_own && (event.step.is_answer || matches!(event.change, Some(Change::Prize(_))));
    (is_key(step), is_promise || is_from_key, is_own, event.change.is_some(), event.weight)
}
