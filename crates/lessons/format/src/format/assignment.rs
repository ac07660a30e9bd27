//! What makes a lesson an assignment, and which steps earn points.

use serde::{Deserialize, Serialize};

use super::{Lesson, Step};

/// What an assignment's key fixes besides its steps. The file for students only has the points.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields, default)]
pub struct Assignment {
    /// The secret seed from which its positions were generated.
    pub seed: String,
    /// The indexes of the steps that earn a point.
    pub points: Vec<usize>,
    /// The indexes of the levels whose repair earns a point.
    pub rules: Vec<usize>,
    /// A fingerprint of each published solution of a lab.
    pub published: Vec<Vec<u32>>,
}

impl Lesson {
    /// Whether it's an assignment's file for students.
    pub fn is_assigned(&self) -> bool {
        self.assignment.is_some() && self.student_copy
    }

    /// Whether it's an assignment's key.
    pub fn is_key(&self) -> bool {
        self.assignment.is_some() && !self.student_copy
    }

    /// Whether the step with this index earns a point.
    pub fn earns_point(&self, index: usize) -> bool {
        self.assignment.as_ref().map_or_else(|| self.steps[index].is_graded(), |terms| terms.points.contains(&index))
    }

    /// The levels whose repair earns a point, each with its index.
    pub fn graded_rules(&self) -> impl Iterator<Item = (usize, &Step)> {
        let is_graded = |index: &usize| self.assignment.as_ref().is_some_and(|terms| terms.rules.contains(index));
        self.steps.iter().enumerate().filter(move |(index, _)| is_graded(index))
    }

    /// The indexes of the steps in which each student has their own position, and earns a point for it.
    pub fn own_positions(&self) -> impl Iterator<Item = usize> {
        (0..self.steps.len()).filter(|index| self.earns_point(*index) && self.steps[*index].is_personal())
    }

    /// How many of their own positions a student has to win before their rules count, which are the same for everybody. It's
    /// more than half, so that one lucky guess isn't enough.
    pub fn wins_for_rules(&self) -> usize {
        let own = self.own_positions().count();
        own.min(own / 2 + 1)
    }

    /// The highest possible number of points.
    pub fn points(&self) -> usize {
        (0..self.steps.len()).filter(|index| self.earns_point(*index)).count() + self.graded_rules().count()
    }
}
