//! Writes an attack as the JSON of a task.

use serde_json::{Value, json};

use super::attacks::Target;

/// The moves that play a plan, from one time to another.
pub fn moves(plan: &[(u64, String)], mut now: u64, end: u64) -> Vec<Value> {
    let mut moves = Vec::new();
    for (at, action) in plan.iter().map(|(at, action)| (*at, Some(action))).chain([(end, None)]) {
        moves.extend((at > now).then(|| json!({ "run-for-ms": at - now })));
        moves.extend(action.map(|action| json!({ "act": action })));
        now = at;
    }
    moves
}

pub fn task(target: &Target<'_>, start: &[(u64, String)], end: u64) -> Value {
    json!({ "cluster": { "mutant": target.scenario.mutant }, "start": moves(start, 0, end) })
}
