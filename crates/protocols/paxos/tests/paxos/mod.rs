//! Paxos tests: scripts with saved transcripts (`golden`), the paper's claims (`paper`), buggy variants (`mutants`),
//! random walks (`walk`), conditions for lessons (`predicates`), and the protocol's text (`texts`).

mod ballot;
mod config;
mod golden;
mod harness;
mod mutants;
mod paper;
mod predicates;
mod searches;
mod walk;
