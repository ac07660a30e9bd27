//! Tests for the Redis locks: scripts with saved transcripts (`golden`), the claims in the Redis documentation and the
//! two articles about it (`document`), timing (`time`), a script for each mutant (`mutants`), random walks (`walk`),
//! lesson predicates (`predicates`), and interface text (`texts`).

mod document;
mod golden;
mod harness;
mod mutants;
mod predicates;
mod searches;
mod store;
mod time;
mod walk;
