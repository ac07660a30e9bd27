//! Tests of etcd: scripts with saved transcripts (`golden`), its documented behavior (`claims`), the lessons' conditions
//! (`predicates`), and a comparison with a real server (`real_server`). `harness` sets up their clusters.

mod claims;
mod harness;
mod predicates;
mod real_server;
mod timed;

quorum_testing::golden_tests! {
    harness::EtcdFormat, "etcd/testscripts", 6, "servers=4 clients=2";
}
