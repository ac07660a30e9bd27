//! Builds a step with variations from tasks.

use std::collections::VecDeque;

use quorum_lesson::Lesson;
use serde_json::{Value, json};

/// What all tasks of a step have in common.
pub struct Template<'a> {
    pub lesson: &'a Value,
    pub kind: &'a str,
    pub common: Value,
}

impl Template<'_> {
    /// The step with this task as its own.
    pub fn with(&self, task: &Value) -> Value {
        let mut step = self.common.clone();
        for (name, value) in task.as_object().into_iter().flatten() {
            let place = if name == "patience-ms" { &mut step["puzzle"] } else { &mut step };
            place[name] = value.clone();
        }
        json!({ self.kind: step })
    }

    /// A `lesson.json` that has the `earlier` steps, and then this task.
    pub fn lesson_after(&self, earlier: &[Value], task: &Value) -> String {
        let fields = self.lesson.as_object().into_iter().flatten().filter(|(name, _)| *name != "steps");
        let mut lesson = Value::from_iter(fields.map(|(name, value)| (name.clone(), value.clone())));
        lesson["steps"] = earlier.iter().cloned().chain([self.with(task)]).collect();
        lesson.to_string()
    }

    /// The lesson that only has this task, if it passes the check.
    pub fn checked(&self, task: &Value) -> Option<Lesson> {
        Lesson::parse(&self.lesson_after(&[], task)).ok().filter(|alone| quorum_dispatch::check(alone).is_ok())
    }

    /// The step with the first task as its own, and the others as its variations. `None` if there are no others.
    pub fn step(&self, tasks: &[Value]) -> Option<Value> {
        crate::progress::hidden(|| println!("step {}: {} tasks", self.common["id"], tasks.len()));
        let (first, others) = tasks.split_first().filter(|(_, others)| !others.is_empty())?;
        let mut step = self.with(first);
        step[self.kind]["variations"] = others.into();
        Some(step)
    }
}

/// Takes one item from each source in turn, so that each bug gets its share of a step's tasks.
pub fn in_turn<I: Iterator>(sources: impl Iterator<Item = I>) -> impl Iterator<Item = I::Item> {
    let mut sources = VecDeque::from_iter(sources);
    std::iter::from_fn(move || {
        loop {
            let mut source = sources.pop_front()?;
            if let Some(item) = source.next() {
                sources.push_back(source);
                return Some(item);
            }
        }
    })
}
