//! Raft tests: scripts with saved transcripts (`golden`), the paper's claims (`paper`), buggy variants (`mutants`),
//! random walks (`walk`), conditions for lessons (`predicates`), reads that bypass the log (`reads`), and the
//! protocol's text (`texts`).

#[path = "../common/mod.rs"]
mod common;
mod golden;
mod lab;
mod mutants;
mod paper;
mod predicates;
mod reads;
mod texts;
mod walk;
