//! Tests of Paxos: scripts with saved transcripts (`golden`), the sources' claims (`claims`), the buggy variants
//! (`variants`), random walks (`walks`), conditions for lessons (`predicates`), small searches (`searches`), ballots
//! (`ballot`), and the configuration (`config`). `harness` sets up their clusters.

mod ballot;
mod claims;
mod config;
mod harness;
mod predicates;
mod searches;
mod variants;
mod walks;

quorum_testing::golden_tests! {
    harness::PaxosFormat, "paxos/testscripts", 20, "servers=3 clients=2";
}
