//! Tests of SWIM: scripts with saved transcripts (`golden`), the sources' claims (`claims`), the buggy variants
//! (`variants`), what people see (`display`), and large clusters (`scaling`). `harness` sets up their clusters.

mod claims;
mod display;
mod golden;
mod harness;
mod scaling;
mod variants;
