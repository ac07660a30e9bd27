//! Tests of SWIM: scripts with their transcripts (`golden`), the paper's rules (`paper`), its claims about scale
//! (`scaling`), the buggy variants (`mutants`), conditions and views (`shown`), and the protocol's text (`texts`).

mod golden;
mod harness;
mod mutants;
mod paper;
mod scaling;
mod shown;
