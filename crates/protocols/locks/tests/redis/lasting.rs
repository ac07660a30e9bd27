//! A limit whose harm is too rare for random runs.

use quorum_locks::redis::{RedisLock, Redlock};
use quorum_testing::timed::Cluster;

#[test]
fn a_new_disk_grants_a_held_lock_again() {
    for (fault, broken) in [("crash", None), ("wipe", Some("one-holder"))] {
        let script = format!("invoke c1 increment; 10; {fault} n1; restart n1; invoke c2 increment; 10");
        assert_eq!(Cluster::<RedisLock>::with("2 work=200").play(&script).broken(), broken);
        // c1 only has two of three masters.
        assert_eq!(Cluster::<Redlock>::with("4 work=200").play("cut c1|n3").play(&script).broken(), broken);
    }
}
