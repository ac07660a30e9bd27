//! Tests of at-most-once remote procedure calls: scripts with saved transcripts (`golden`), the sources' claims
//! (`claims`), small searches (`searches`), and the tutorial (`tutorial`). `harness` sets up their clusters.

mod claims;
mod harness;
mod tutorial;

quorum_testing::golden_tests! {
    harness::RpcFormat, "rpc/testscripts", 7, "clients=2";
}
