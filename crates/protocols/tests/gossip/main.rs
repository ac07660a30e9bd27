//! Tests of SWIM: scripts with their transcripts (`golden`), the paper's rules (`paper`), its claims about scale
//! (`scaling`), the buggy variants (`mutants`), conditions and views (`shown`), and the protocol's text (`texts`).

#[path = "../common/mod.rs"]
mod common;

mod golden;
mod lab;
mod mutants;
mod paper;
mod scaling;
mod shown;
mod texts;
