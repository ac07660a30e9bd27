//! Tests of Raft: scripts with saved transcripts (`golden`), the sources' claims (`claims`), the buggy variants
//! (`variants`), random walks (`walks`), conditions for lessons (`predicates`), small searches (`searches`), reads that
//! bypass the log (`reads`), search methods (`methods`), searches with symmetry (`symmetry`), linearizability
//! (`single_copy`), the log (`log`), a leader's state (`state`), and timed runs (`scenarios`).
//! `harness` sets up their clusters.

mod claims;
mod first_program;
mod harness;
mod log;
mod methods;
mod predicates;
mod reads;
mod scenarios;
mod searches;
mod single_copy;
mod state;
mod symmetry;
mod variants;
mod walks;

quorum_testing::golden_tests! {
    harness::RaftFormat, "raft/testscripts", 20, "servers=3 clients=0";
}
