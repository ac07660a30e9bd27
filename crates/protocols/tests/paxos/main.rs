//! Paxos tests: scripts with saved transcripts (`golden`), the paper's claims (`paper`), buggy variants (`mutants`),
//! random walks (`walk`), conditions for lessons (`predicates`), and the protocol's text (`texts`).

#[path = "../common/mod.rs"]
mod common;
mod golden;
mod lab;
mod mutants;
mod paper;
mod predicates;
mod texts;
mod walk;
