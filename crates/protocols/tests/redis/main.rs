//! Tests for the Redis locks: scripts with saved transcripts (`golden`), the claims in the Redis documentation and the
//! two articles about it (`document`), timing (`time`), a script for each mutant (`mutants`), random walks (`walk`),
//! lesson predicates (`predicates`), and interface text (`texts`).

#[path = "../common/mod.rs"]
mod common;
mod document;
mod golden;
mod lab;
mod mutants;
mod predicates;
mod texts;
mod time;
mod walk;
