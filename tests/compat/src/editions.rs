//! A released edition of a lesson keeps its steps, because progress, links and hand-ins refer to them.

use std::fs;

use quorum_lesson::{Lesson, StepTask, edition_folder, task_digest};
use serde_json::{Value, json};

use crate::release::repository;

/// A lesson on today's site, and the text of its `lesson.json`. `folder` starts in `lessons/`.
pub fn site_lesson(folder: &str) -> Option<(Lesson, String)> {
    let json = fs::read_to_string(repository(&format!("lessons/{folder}/lesson.json"))).ok()?;
    Some((Lesson::parse(&json).ok()?, json))
}

/// Each step of an edition on today's site: its ID, a digest of its task, and the answers that count as right.
pub fn steps(id: &str, edition: usize) -> Value {
    let current = site_lesson(id).filter(|(lesson, _)| lesson.edition() == edition);
    let Some((lesson, json)) = current.or_else(|| site_lesson(&edition_folder(id, edition))) else {
        return json!("missing");
    };
    let mut steps = Vec::new();
    for (index, step) in lesson.steps.iter().enumerate() {
        let right = match &step.ask {
            StepTask::Quiz { right, .. } => vec![right],
            StepTask::Fix { fixes, .. } => fixes.iter().filter(|fix| fix.holds).map(|fix| &fix.id).collect(),
            _ => Vec::new(),
        };
        steps.push(json!([step.id(), task_digest(&json, index, None), right]));
    }
    steps.into()
}
