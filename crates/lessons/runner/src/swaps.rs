//! Makes a task from another one, by letting some nodes trade places. A task is a step's variation as JSON.

use std::collections::BTreeSet;

use serde_json::{Value, json};

/// The task with each of the `nodes` replaced by the one at its place in `order`.
pub fn swapped(task: &Value, nodes: &[String], order: &[&str]) -> Value {
    renamed(&task.to_string(), nodes, order).parse().expect("only names have changed")
}

/// The same for any text, such as a move's label.
pub fn renamed(text: &str, nodes: &[String], order: &[&str]) -> String {
    let is_boundary = |c: char| !c.is_alphanumeric();
    let rename = |piece: &str| {
        let (word, rest) = piece.split_at(piece.trim_end_matches(is_boundary).len());
        [nodes.iter().position(|node| node == word).map_or(word, |index| order[index]), rest].concat()
    };
    text.split_inclusive(is_boundary).map(rename).collect()
}

/// What tells tasks apart. The solution doesn't, and neither does the order of cuts in a row, or of a link's two ends.
pub fn essence(task: &Value) -> String {
    let link = |one: &Value| {
        let link = one["act"].as_str()?.strip_prefix("cut ")?;
        Some(BTreeSet::from_iter(link.split('|').map(str::to_owned)))
    };
    let unordered = |moves: &[Value]| {
        let links: Option<BTreeSet<_>> = moves.iter().map(link).collect();
        links.map_or_else(|| json!(moves), |links| json!(links))
    };
    let start = task["start"].as_array().map_or(&[][..], Vec::as_slice);
    let mut task = task.clone();
    task["start"] = start.chunk_by(|a, b| link(a).and(link(b)).is_some()).map(unordered).collect();
    task["solution"] = Value::Null;
    task.to_string()
}
