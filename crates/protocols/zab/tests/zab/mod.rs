//! Zab tests: scripts with saved transcripts (`golden`), the paper's claims (`paper`), buggy variants (`mutants`),
//! random walks (`walk`), conditions for lessons (`predicates`), and the protocol's text (`texts`).

mod golden;
mod harness;
mod history;
mod mutants;
mod paper;
mod predicates;
mod walk;
