//! The MapReduce job of the contract `map-reduce`. The learner's server is its coordinator, and the clients are its workers.

use std::collections::BTreeSet;

use quorum_kernel::{Display, NodeId, Text, text};
use serde::Serialize;
use serde_json::Value;

/// The job's tasks, in order.
pub const TASKS: [Task; 5] = [Task("map", 0), Task("map", 1), Task("map", 2), Task("reduce", 0), Task("reduce", 1)];

/// A task's type and its index.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Display)]
#[display("{_0} {_1}")]
pub struct Task(pub &'static str, pub u8);

impl Task {
    /// The task that a reply names, if it exists.
    pub fn in_reply(reply: &Value) -> Option<Self> {
        TASKS.into_iter().find(|Task(kind, index)| reply["type"] == *kind && reply["index"] == *index)
    }
}

pub fn says_done(reply: &Value) -> bool {
    reply["type"] == "done"
}

/// The tasks whose work a worker has completed.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Finished(pub BTreeSet<Task>);

impl Finished {
    /// Why a worker shouldn't have got this reply to its request for a task.
    pub fn objection(&self, worker: NodeId, reply: &Value) -> Option<Text> {
        let missing = TASKS.iter().find(|task| !self.0.contains(task));
        match Task::in_reply(reply) {
            Some(task @ Task("reduce", _)) => missing
                .filter(|missing| missing.0 == "map")
                .map(|map| text!("node-reduce-too-early", worker, task = task.to_string(), map = map.to_string())),
            Some(_) => None,
            None if says_done(reply) => {
                missing.map(|task| text!("node-done-too-early", worker, task = task.to_string()))
            }
            None => Some(text!("node-no-such-task", worker, reply = reply.to_string())),
        }
    }
}
