//! Summaries of lessons, for their cards on the start page. A built site has one file of them per language, so that the start
//! page doesn't have to download every lesson.

use serde::{Deserialize, Serialize};

use crate::{Lesson, prose::Prose};

/// The path of a built site's list of summaries in a language. A lesson that's missing there is read from its own files.
pub fn summaries_file(language: &str) -> String {
    format!("lessons/summaries/{language}.json")
}

/// The content of a lesson's card.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Summary {
    /// The lesson's ID.
    pub id: String,
    /// The lesson's title.
    pub title: String,
    /// The text under the title, without formatting.
    pub text: String,
    /// About how long the lesson takes.
    pub minutes: u32,
    /// The IDs of the lessons that it builds on.
    pub requires: Vec<String>,
    /// The IDs of its steps, in order.
    pub steps: Vec<String>,
    /// Whether it's in English although the reader chose another language.
    #[serde(skip)]
    pub in_english: bool,
}

impl Summary {
    /// Summarizes a lesson.
    pub fn of(lesson: &Lesson, prose: &Prose) -> Self {
        Self {
            id: lesson.id.clone(),
            title: prose.title.clone(),
            text: crate::prose::plain(&prose.summary),
            minutes: lesson.minutes,
            requires: lesson.requires.clone(),
            steps: lesson.steps.iter().map(|step| step.id().to_owned()).collect(),
            in_english: false,
        }
    }

    /// The IDs of the steps, in order.
    pub fn step_ids(&self) -> Vec<&str> {
        self.steps.iter().map(String::as_str).collect()
    }
}
