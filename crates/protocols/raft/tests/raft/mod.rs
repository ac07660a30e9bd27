//! Raft tests: scripts with saved transcripts (`golden`), the paper's claims (`paper`), buggy variants (`mutants`),
//! random walks (`walk`), conditions for lessons (`predicates`), reads that bypass the log (`reads`), and the
//! protocol's text (`texts`).

mod golden;
mod harness;
mod log;
mod methods;
mod mutants;
mod paper;
mod predicates;
mod reads;
mod searches;
mod single_copy;
mod state;
mod symmetry;
mod walk;
