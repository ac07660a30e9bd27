//! Repair tasks: `write` steps that start from a server with a planted bug.

use serde::{Deserialize, Serialize};

use super::Lesson;

/// The bugs of a repair task, and how much the learner can change.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct Repair {
    /// How many lines the learner can add, remove or change.
    pub lines: u8,
    /// The bugs. Each student's name chooses one.
    pub bugs: Vec<PlantedBug>,
    /// Whether copies for students contain the buggy servers. If so, only the first bug of each file is used, because
    /// comparing two would show both fixes.
    #[serde(default)]
    pub assigned: bool,
}

/// A change that adds one bug to a correct server. Only a copy for students can leave out fields.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "schema", derive(schemars::JsonSchema))]
#[serde(deny_unknown_fields)]
pub struct PlantedBug {
    /// Its ID. Its `Hint` and its `Then` are in the section with the same name.
    pub id: String,
    /// The file with the server.
    pub file: Option<String>,
    /// A piece of code that appears once in the file.
    #[serde(default)]
    pub replace: String,
    /// What takes its place.
    #[serde(default)]
    pub with: String,
    /// The ID of the first test that fails.
    #[serde(default)]
    pub fails: String,
}

impl Repair {
    /// The bugs that a student can get.
    pub(crate) fn choices(&self) -> Vec<&PlantedBug> {
        let is_first = |bug: &PlantedBug| self.bugs.iter().find(|other| other.file == bug.file) == Some(bug);
        self.bugs.iter().filter(|bug| bug.file.is_some() && (!self.assigned || is_first(bug))).collect()
    }
}

impl PlantedBug {
    /// The server with this bug. `None` if its file isn't attached to the lesson.
    pub fn code(&self, lesson: &Lesson) -> Option<String> {
        Some(lesson.files.get(self.file.as_ref()?)?.join("\n").replacen(&self.replace, &self.with, 1))
    }
}
