//! Makes more tasks from the ones that an author has written, by letting some nodes trade places.

use std::collections::BTreeSet;

use anyhow::{Context, Result, ensure};
use quorum_kernel::NodeId;
use quorum_lesson_runner::swaps::{essence, swapped};
use serde_json::{Value, json};

use super::template::{Template, in_turn};

/// The fields of a task in which the nodes trade places.
const SCRIPTS: [&str; 3] = ["start", "moves", "solution"];
/// The format allows a step and 100 variations.
const TASKS_MAX: usize = 101;
/// Every order of the nodes is tried.
const NODES_MAX: usize = 6;

/// The lesson's steps with more variations. A step without a `start` stays as it is.
pub fn steps(lesson: &Value, nodes: &[NodeId]) -> Result<Vec<Value>> {
    let nodes = Vec::from_iter(BTreeSet::from_iter(nodes).into_iter().map(NodeId::to_string));
    ensure!((2..=NODES_MAX).contains(&nodes.len()), "--swap needs 2 to {NODES_MAX} different nodes, such as n2,n3");
    let steps = lesson["steps"].as_array().filter(|steps| !steps.is_empty());
    let steps = steps.context("--swap needs a lesson with steps. Write one task for each first")?;
    steps.iter().map(|step| vary(lesson, step, &nodes)).collect()
}

fn vary(lesson: &Value, step: &Value, nodes: &[String]) -> Result<Value> {
    let Some((kind, fields)) = step.as_object().into_iter().flatten().find(|(_, fields)| fields["start"].is_array())
    else {
        return Ok(step.clone());
    };
    let mut common = fields.clone();
    let variations = common.as_object_mut().and_then(|fields| fields.remove("variations")).unwrap_or_default();
    let template = Template { lesson, kind, common };
    let mut tasks = vec![json!({})];
    tasks.extend(variations.as_array().into_iter().flatten().cloned());
    for task in &mut tasks {
        let works = task.is_object() && template.checked(task).is_some();
        ensure!(works, "step {} doesn't pass the check. To see why, run: quorum lesson check", fields["id"]);
        for name in SCRIPTS {
            if task[name].is_null() && !fields[name].is_null() {
                task[name] = fields[name].clone();
            }
        }
    }
    let (orders, mut seen) = (orders(nodes), BTreeSet::from_iter(tasks.iter().map(essence)));
    let others = in_turn(tasks.iter().map(|task| orders.iter().map(move |order| swapped(task, nodes, order))));
    let others = others.filter(|task| seen.insert(essence(task)) && template.checked(task).is_some());
    let others = Vec::from_iter(others.take(TASKS_MAX.saturating_sub(tasks.len())));
    Ok(template.step(&[tasks, others].concat()).unwrap_or_else(|| step.clone()))
}

fn orders(nodes: &[String]) -> Vec<Vec<&str>> {
    let mut orders = vec![Vec::new()];
    for (count, node) in nodes.iter().enumerate() {
        let places = orders.iter().flat_map(|order: &Vec<&str>| (0..=count).map(move |at| order.split_at(at)));
        orders = places.map(|(before, after)| [before, &[node.as_str()], after].concat()).collect();
    }
    orders
}
