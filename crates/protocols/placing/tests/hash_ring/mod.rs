//! Tests for consistent hashing: scripts with saved transcripts (`golden`), the claims in the sources (`paper`), which
//! keys move under each hashing scheme (`placements`), a script for each mutant (`mutants`), random walks (`walk`),
//! lesson predicates (`predicates`), the display (`shown`), the charts that compare schemes (`compared`), and interface
//! text (`texts`).

mod compared;
mod golden;
mod harness;
mod mutants;
mod nodes;
mod paper;
mod placements;
mod predicates;
mod searches;
mod shown;
mod walk;
