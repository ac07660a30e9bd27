//! The parts of a long lesson.

use std::ops::Range;

use crate::Lesson;

/// A run of steps that a learner plays without a break.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    /// Its number, from 1.
    pub number: usize,
    /// How many parts the lesson has.
    pub of: usize,
    /// The indexes of its steps.
    pub steps: Range<usize>,
}

impl Part {
    /// The part that has the step with this index. Most lessons only have one.
    pub fn around(lesson: &Lesson, step: u32) -> Self {
        let starts = (1..lesson.steps.len()).filter(|index| lesson.steps[*index].frame.new_part);
        let (before, after): (Vec<usize>, Vec<usize>) = starts.partition(|start| *start <= step as usize);
        Self {
            number: before.len() + 1,
            of: before.len() + after.len() + 1,
            steps: before.last().copied().unwrap_or(0)..after.first().copied().unwrap_or(lesson.steps.len()),
        }
    }

    /// Whether another part begins after this step.
    pub fn breaks_after(&self, step: u32) -> bool {
        self.number < self.of && step as usize + 1 == self.steps.end
    }
}
