//! Recognizes the workloads of Jepsen and Maelstrom that no check here models, so that none is taken for another one.

use quorum_kernel::{Text, text};

use super::pairs::Operation;

/// Each workload's name, and the operations that give it away.
const WORKLOADS: [(&str, &[&str]); 6] = [
    ("bank", &["transfer"]),
    ("broadcast", &["broadcast"]),
    ("echo", &["echo"]),
    ("kafka", &["send", "poll", "assign", "subscribe"]),
    ("queue", &["enqueue", "dequeue", "drain"]),
    ("unique-ids", &["generate"]),
];

pub fn refusal(name: &str) -> Text {
    text!("history-other-workload", name)
}

/// Fails if the operation belongs to such a workload.
pub fn check(operation: &Operation) -> Result<(), Text> {
    // Kafka's sends and polls can be steps of a transaction.
    let verb = operation.invoke.value[0][0].as_str().filter(|_| operation.is_transaction()).unwrap_or(operation.f());
    WORKLOADS.iter().find(|(_, verbs)| verbs.contains(&verb)).map_or(Ok(()), |(name, _)| Err(refusal(name)))
}
