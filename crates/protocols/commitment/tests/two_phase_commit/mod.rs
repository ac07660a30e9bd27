//! Tests for two-phase commit: scripts with saved transcripts (`golden`), the claims in the sources (`paper`), a crash
//! after every effect (`crashes`), a script for each mutant (`mutants`), random walks (`walk`), lesson predicates
//! (`predicates`), and interface text (`texts`).

mod bank;
mod crashes;
mod golden;
mod harness;
mod mutants;
mod paper;
mod predicates;
mod searches;
mod walk;
