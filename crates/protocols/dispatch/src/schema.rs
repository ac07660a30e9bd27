//! The JSON Schema for `lesson.json`, and the list of each protocol's conditions.

use quorum_lesson::schema::PredicateDoc;
use quorum_protocols::families::All;

/// The JSON Schema of `lesson.json`.
pub fn schema() -> serde_json::Value {
    quorum_lesson::schema::schema::<All>()
}

/// The predicates that lessons can use with a protocol. `None` if the protocol doesn't exist.
pub fn predicates(protocol: &str) -> Option<Vec<PredicateDoc>> {
    quorum_lesson::schema::predicates::<All>(protocol)
}
