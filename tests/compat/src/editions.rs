//! A released edition of a lesson keeps its steps, because progress, links and hand-ins refer to them.

use std::fs;

use quorum_game::format::BoardStep;
use quorum_lesson::{Lesson, StepTask, edition_file, task_digest};
use serde_json::{Value, json};

use crate::release::repository;

fn read(file: &str) -> Option<(Lesson, String)> {
    let json = fs::read_to_string(repository(&format!("lessons/{file}"))).ok()?;
    Some((Lesson::parse(&json).ok()?, json))
}

/// A lesson on today's site, and the text of its `lesson.json`.
pub fn site_lesson(id: &str) -> Option<(Lesson, String)> {
    read(&format!("{id}/lesson.json"))
}

/// The same for one of its editions, which can be the current one.
pub fn site_edition(id: &str, edition: usize) -> Option<(Lesson, String)> {
    let current = site_lesson(id).filter(|(lesson, _)| lesson.edition() == edition);
    current.or_else(|| read(&edition_file(id, edition)))
}

/// Each step of an edition on today's site: its ID, a digest of its task, and the answers that count as right. A level has
/// its par instead, which decides the medal.
pub fn steps(id: &str, edition: usize) -> Value {
    let Some((lesson, json)) = site_edition(id, edition) else { return json!("missing") };
    let mut steps = Vec::new();
    for (index, step) in lesson.steps.iter().enumerate() {
        let right = match (&step.ask, step.on_board()) {
            (_, Some(BoardStep::Level(level))) => json!(level.par),
            (_, Some(BoardStep::Exam(exam))) => json!([exam.right]),
            (StepTask::Quiz { right, .. }, _) => json!([right]),
            (StepTask::Fix { fixes, .. }, _) => fixes.iter().filter(|fix| fix.holds).map(|fix| &*fix.id).collect(),
            _ => json!([]),
        };
        steps.push(json!([step.id(), task_digest(&json, index, None), right]));
    }
    steps.into()
}
