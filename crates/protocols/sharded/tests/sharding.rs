//! Routing, scans and moves.

use quorum_checker::SweepJob;
use quorum_kernel::NodeId;
use quorum_sharded::sharding::{Sharding, hash_slot};
use quorum_testing::scripted::{Harness, StandardFormat};

type Cluster = quorum_testing::timed::Cluster<Sharding>;

#[test]
fn the_checksum_has_the_standard_check_value_and_braces_keep_keys_together() {
    assert_eq!(hash_slot("123456789"), 0x31C3);
    assert_eq!(hash_slot("{ada}.cart"), hash_slot("ada"));
    assert_ne!(hash_slot("{}.cart"), hash_slot("{}.orders"));
}

#[test]
fn ranges_make_a_hot_spot_of_rising_keys_and_hashes_make_a_scan_ask_every_shard() {
    for (hashes, busy_shards, asked) in [(0, 1, 1), (1, 3, 3)] {
        let mut cluster = Cluster::with(&format!("4 hashes={hashes}"));
        (10..40).for_each(|number| _ = cluster.play(&format!("invoke c1 put order{number} 1; 5")));
        assert_eq!(["n2", "n3", "n4"].iter().filter(|id| cluster.fact(id, "load") != ["0"]).count(), busy_shards);
        cluster.play("invoke c1 scan order29 order20; 5");
        assert_eq!((cluster.receivers("Scan").len(), cluster.fact("c1", "found")), (asked, vec!["10".to_owned()]));
    }
}

#[test]
fn a_client_with_an_old_map_is_refused_and_finds_the_new_owner() {
    let mut cluster = Cluster::with("3 clients=2");
    cluster.play("invoke c1 put apple 1; 5; invoke c2 move apple n3; 20; invoke c1 append apple 2; 20");
    assert_eq!(cluster.receivers("Request"), [2, 2, 3].map(NodeId::server));
    assert_eq!([cluster.fact("n2", "value apple"), cluster.fact("n3", "value apple")], [["1"], ["12"]]);
    assert!(cluster.holds(r#"{"all": [{"orphans": "n2"}, {"new-map": "c1"}, {"not": {"new-map": "c2"}}]}"#));
    assert!(cluster.play("300").fact("n2", "keys").is_empty());
}

#[test]
fn writes_and_deletions_during_the_copy_reach_the_recipient() {
    let mut cluster = Cluster::with("3 clients=2");
    cluster.play("invoke c1 put apple 1; invoke c1 put fig 1; 9; pause n3; invoke c2 move apple n3; 9");
    cluster.play("invoke c1 delete apple; invoke c1 put kiwi 1; 9; resume n3; 20");
    assert_eq!(cluster.fact("n3", "keys"), ["fig", "kiwi"]);
}

#[test]
fn a_move_survives_the_crash_of_each_groups_leader() {
    let mut cluster = Cluster::with("9");
    cluster.play("130; invoke c1 put apple 1; 9; invoke c1 move apple n7; 8; crash n1; crash n4; crash n7");
    cluster
        .play("invoke c1 count")
        .until(r#"{"all": [{"found": 1}, {"not": {"stores": {"node": "n5", "at-least": 1}}}]}"#);
    assert_eq!((cluster.fact("n8", "keys"), cluster.broken()), (vec!["apple".to_owned()], None));
}

#[test]
fn a_move_to_a_server_without_a_shard_changes_nothing() {
    let mut cluster = Cluster::with("3");
    cluster
        .play("invoke c1 move apple n1; invoke c1 move apple n9; invoke c1 move apple c1; invoke c1 move apple n2; 9");
    assert!(cluster.holds(r#"{"answered": {"client": "c1", "times": 4}}"#) && cluster.receivers("Donate").is_empty());
}

#[test]
fn sweeps_with_three_shards_and_a_replicated_directory_are_clean() {
    for servers in [4, 10] {
        let job = SweepJob { seeds: 0..200, servers: Some(servers), ..SweepJob::default() };
        let swept = quorum_sharded::Family::searcher().sweep("sharding", &job);
        assert!(matches!(swept, Some(Ok(None))), "{servers} servers");
    }
}

#[test]
fn a_scan_that_counts_a_deleted_key_isnt_exact() {
    let mut cluster = quorum_testing::timed::Cluster::<Sharding>::from_file("sharding-scan-counts-deleted-key.json");
    assert_eq!(cluster.play("2000").broken(), Some("exact-scans"));
}

/// The reply to the `put` has the same call number as the `count`.
#[test]
fn a_client_with_a_new_disk_answers_a_request_only_once() {
    let mut cluster = Harness::<StandardFormat<Sharding>>::with("3");
    cluster.run("invoke c1 put apple 1; deliver c1>n2 Request; wipe c1; restart c1; invoke c1 count; settle");
    assert_eq!(cluster.replies.len(), 1);
}
