//! Tests of Zab: scripts with saved transcripts (`golden`), the sources' claims (`claims`), the buggy variants
//! (`variants`), random walks (`walks`), conditions for lessons (`predicates`), and histories (`history`). `harness`
//! sets up their clusters.

mod claims;
mod harness;
mod history;
mod predicates;
mod variants;
mod walks;

quorum_testing::golden_tests! {
    harness::ZabFormat, "zab/testscripts", 20, "servers=3 clients=0";
}
