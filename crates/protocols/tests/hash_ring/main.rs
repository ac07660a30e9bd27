//! Tests for consistent hashing: scripts with saved transcripts (`golden`), the claims in the sources (`paper`), which
//! keys move under each hashing scheme (`placements`), a script for each mutant (`mutants`), random walks (`walk`),
//! lesson predicates (`predicates`), the display (`shown`), the charts that compare schemes (`compared`), and interface
//! text (`texts`).

#[path = "../common/mod.rs"]
mod common;
mod compared;
mod golden;
mod lab;
mod mutants;
mod paper;
mod placements;
mod predicates;
mod shown;
mod texts;
mod walk;
