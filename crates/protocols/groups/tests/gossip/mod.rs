//! Tests of SWIM: scripts with saved transcripts (`golden`), the sources' claims (`claims`), the buggy variants
//! (`variants`), what people see (`display`), and large clusters (`scaling`). `harness` sets up their clusters.

mod claims;
mod display;
mod harness;
mod scaling;
mod variants;

quorum_testing::golden_tests! {
    harness::GossipFormat, "gossip/testscripts", 5, "";
}
