//! Reads, plays, checks and grades lessons: `quorum-lesson-core` with every family of protocols.

pub use quorum_lesson_core::*;

/// The JSON Schema for `lesson.json`, and the list of each protocol's conditions.
#[cfg(feature = "schema")]
pub mod schema {
    pub use quorum_lesson_core::schema::*;
    use quorum_protocols::families::All;

    /// The JSON Schema of `lesson.json`.
    pub fn schema() -> serde_json::Value {
        quorum_lesson_core::schema::schema::<All>()
    }

    /// The predicates that lessons can use with a protocol. `None` if the protocol doesn't exist.
    pub fn predicates(protocol: &str) -> Option<Vec<PredicateDoc>> {
        quorum_lesson_core::schema::predicates::<All>(protocol)
    }
}
