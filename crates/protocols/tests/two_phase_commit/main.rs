//! Tests for two-phase commit: scripts with saved transcripts (`golden`), the claims in the sources (`paper`), a crash
//! after every effect (`crashes`), a script for each mutant (`mutants`), random walks (`walk`), lesson predicates
//! (`predicates`), and interface text (`texts`).

#[path = "../common/mod.rs"]
mod common;
mod crashes;
mod golden;
mod lab;
mod mutants;
mod paper;
mod predicates;
mod texts;
mod walk;
