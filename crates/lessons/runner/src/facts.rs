//! The facts about a node that stakes can show: the protocol's own, and what a client was told.

use quorum_kernel::{
    NodeId,
    operation::{AnswerValue, KeyValueVerb, Meaning},
};
use quorum_sim::Run;

/// The facts that come from a client's requests, in every protocol that has keys and values.
pub const OF_CLIENTS: [(&str, &str); 2] = [
    ("read KEY", "The value that a client last read from this key."),
    ("wrote KEY", "The value of a client's last `put` or `append` to this key that was acknowledged."),
];

/// A fact about a node in a run. It has no items if the run doesn't have this node.
pub(crate) fn read(run: &Run, id: NodeId, name: &str, key: &str) -> Vec<String> {
    if !matches!(name, "read" | "wrote") {
        return run.fact(id, name, key);
    }
    let mut answered = run.answers().into_iter().rev().filter(|(client, _)| *client == id).map(|(_, meaning)| meaning);
    let value = answered.find_map(|meaning| match &meaning {
        Meaning::KeyValue(call, Some(_)) if *call.key == *key => match (name, &call.verb, meaning.answer_value()) {
            ("read", KeyValueVerb::Get, Some(AnswerValue::Value(value))) => Some(value.to_string()),
            // The key had no value, which differs from not having read it.
            ("read", KeyValueVerb::Get, _) => Some("nothing".to_owned()),
            ("wrote", KeyValueVerb::Put(value) | KeyValueVerb::Append(value), _) => Some(value.to_string()),
            _ => None,
        },
        _ => None,
    });
    value.into_iter().collect()
}
