//! Tests of the complete Raft: scripts with saved transcripts (`golden`), the dissertation's claims (`claims`), progress
//! while faults last (`liveness`), and etcd's test cases for quorums (`real_quorums`). `harness` sets up their clusters.

mod claims;
mod harness;
mod late_requests;
mod liveness;
mod real_quorums;

quorum_testing::golden_tests! {
    harness::RaftFormat, "raft_complete/testscripts", 6, "servers=3";
}
