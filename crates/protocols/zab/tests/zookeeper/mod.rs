//! Tests of ZooKeeper: scripts with saved transcripts (`golden`), the sources' claims (`claims`), conditions and facts for
//! lessons (`predicates`), and a comparison with Apache ZooKeeper (`real_server`). `harness` sets up their clusters.

mod claims;
mod harness;
mod predicates;
mod real_server;

quorum_testing::golden_tests! {
    harness::ZooKeeperFormat, "zookeeper/testscripts", 4, "servers=2 clients=2";
}
