//! Tests of consistent hashing: scripts with saved transcripts (`golden`), the sources' claims (`claims`), the buggy
//! variants (`variants`), random walks (`walks`), conditions for lessons (`predicates`), what people see (`display`),
//! small searches (`searches`), the charts that compare schemes (`compared`), sets of nodes (`nodes`), and which keys
//! move under each scheme (`placements`). `harness` sets up their clusters.

mod claims;
mod compared;
mod display;
mod golden;
mod harness;
mod nodes;
mod placements;
mod predicates;
mod searches;
mod variants;
mod walks;
