//! An assignment is two files that are made from a lesson: the instructor's key, and the file for students.
//!
//! Both are lessons with an [`Assignment`](crate::Assignment). `quorum-lesson-runner` generates their positions.

mod key;
mod practice;
mod students;

use std::collections::BTreeMap;

use quorum_kernel::{Text, text};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::{Bundle, Lesson, LessonFault};
pub use key::{check_key, key_file};
pub use students::{for_students, sealed, sealed_payload, students_file};

/// What an instructor asks for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Order {
    /// The `lesson.json`, with its code attached.
    pub json: String,
    /// Its text, by language.
    pub texts: BTreeMap<String, String>,
    /// The secret seed.
    pub seed: u64,
    /// Whether students get hints.
    pub has_hints: bool,
    /// Whether the steps that are the same for everybody earn points too.
    pub counts_all: bool,
    /// Whether a lab gives a share of its point for each test that passes.
    pub gives_partial_credit: bool,
    /// Whether anybody can read the lesson's answers.
    pub is_public: bool,
    /// For a public lesson: its [`companion`], with its code attached.
    pub companion: Option<Bundle>,
}

/// An assignment while its steps are being made.
pub struct Making<'a> {
    /// What was asked for.
    pub order: &'a Order,
    /// The lesson as its author wrote it, and then the levels that it has borrowed.
    pub lesson: Lesson,
    json: Value,
    texts: BTreeMap<String, String>,
    /// The IDs of the levels from the game's problem set. They only stay if they get positions.
    borrowed: Vec<String>,
    /// The IDs of the steps whose positions were generated for this assignment.
    generated: Vec<String>,
    /// See [`Assignment::published`](crate::Assignment::published).
    pub published: Vec<Vec<u32>>,
}

impl Order {
    /// Reads the lesson.
    ///
    /// # Errors
    /// If it's damaged, or if it lacks its answers or its code.
    pub fn begin(&self) -> Result<Making<'_>, Text> {
        let lesson = Lesson::parse(&self.json).map_err(LessonFault::into_problem)?;
        if lesson.student_copy || lesson.assignment.is_some() {
            return Err(text!("assign-no-original"));
        }
        if let Some(name) = lesson.file_names().find(|name| !lesson.files.contains_key(*name)) {
            return Err(text!("assign-no-file", name));
        }
        let json = quorum_sim::saved::strict_json(&self.json).parse().expect("it's a lesson");
        let (texts, borrowed, generated, published) = (self.texts.clone(), Vec::new(), Vec::new(), Vec::new());
        let mut making = Making { order: self, lesson, json, texts, borrowed, generated, published };
        self.companion.iter().try_for_each(|set| making.borrow_levels(set))?;
        Ok(making)
    }
}

impl Making<'_> {
    /// The fields of the step with this index, as JSON.
    pub fn step(&mut self, index: usize) -> &mut Value {
        &mut self.json["steps"][index][self.lesson.steps[index].kind()]
    }

    /// The games whose answer keys anybody can print, if they're about this lesson's generated positions.
    pub fn public_games(&self) -> Vec<quorum_game::Game> {
        let Order { json, is_public, companion, .. } = self.order;
        let sources = companion.iter().map(|bundle| &bundle.json).chain([json]);
        let lessons = sources.filter(|_| *is_public && self.lesson.has_practice());
        lessons.filter_map(|json| Lesson::parse(json).ok()?.game()).collect()
    }

    /// Notes that a step's positions are new.
    pub fn mark_generated(&mut self, index: usize) {
        self.generated.push(self.lesson.steps[index].id().to_owned());
    }
}

/// The ID of another lesson that an assignment from one of the site's needs: a game's problem set, which has generators,
/// such a set's game, whose attacks can win in the set too, or a lab's repair tasks, whose servers solve the lab too.
pub fn companion(lesson: &Lesson) -> Option<String> {
    let game = || lesson.requires.first().filter(|_| lesson.has_practice()).cloned();
    lesson.practice.clone().or_else(game).or_else(|| Some(format!("repair-{}", lesson.id.strip_prefix("lab-")?)))
}

/// The fields of each step of this kind.
fn steps_of<'a>(lesson: &'a mut Value, kind: &'a str) -> impl Iterator<Item = &'a mut Value> {
    lesson["steps"].as_array_mut().into_iter().flatten().filter_map(move |step| step.get_mut(kind))
}

fn remove(object: &mut Value, fields: &[&str]) {
    if let Value::Object(object) = object {
        object.retain(|field, _| !fields.contains(&field.as_str()));
    }
}
