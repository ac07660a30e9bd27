//! Tests of the quorum store: scripts with their transcripts (`golden`), the paper's claims and their limits (`paper`),
//! the buggy variants (`mutants`), what lessons and the stage see (`predicates`), and the text (`texts`).

mod golden;
mod harness;
mod mutants;
mod paper;
mod predicates;
