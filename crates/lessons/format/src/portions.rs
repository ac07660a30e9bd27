//! Cuts a route into portions of about 20 minutes, and spreads those over its days.

use std::ops::Range;

use crate::Summary;

const PORTION_MINUTES: u32 = 20;
/// Short lessons share a portion for as long as it takes at most this long.
const SHARED_MINUTES_MAX: u32 = 25;

/// What a learner does in one sitting.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Portion {
    /// The route's day, from 1.
    pub day: u32,
    /// About how long it takes.
    pub minutes: u32,
    /// The index of each lesson among those that were cut, with the indexes of its steps.
    pub parts: Vec<(usize, Range<usize>)>,
}

/// A long lesson is cut between two steps, and short ones are joined.
pub fn portions(lessons: &[&Summary], days: u32) -> Vec<Portion> {
    let mut all: Vec<Portion> = Vec::new();
    let mut has_room = false;
    for (index, lesson) in lessons.iter().enumerate() {
        let steps = lesson.steps.len();
        let count = ((lesson.minutes + PORTION_MINUTES / 2) / PORTION_MINUTES).clamp(1, steps.max(1) as u32) as usize;
        let minutes = lesson.minutes.div_ceil(count as u32);
        for nth in 0..count {
            let part = (index, steps * nth / count..steps * (nth + 1) / count);
            match all.last_mut().filter(|last| has_room && count == 1 && last.minutes + minutes <= SHARED_MINUTES_MAX) {
                Some(last) => {
                    last.minutes += minutes;
                    last.parts.push(part);
                }
                None => all.push(Portion { day: 0, minutes, parts: vec![part] }),
            }
        }
        has_room = count == 1;
    }
    let count = all.len() as u32;
    (0..).zip(&mut all).for_each(|(nth, portion)| portion.day = 1 + nth * days.min(count) / count);
    all
}
