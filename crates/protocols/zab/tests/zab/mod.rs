//! Tests of Zab: scripts with saved transcripts (`golden`), the sources' claims (`claims`), the buggy variants
//! (`variants`), random walks (`walks`), conditions for lessons (`predicates`), and histories (`history`). `harness`
//! sets up their clusters.

mod claims;
mod golden;
mod harness;
mod history;
mod predicates;
mod variants;
mod walks;
