//! The charts that compare the hashing schemes.

use std::collections::BTreeMap;

use quorum_kernel::{LabProtocol, inspect::Tone};
use quorum_placing::hash_ring::HashRing;

use crate::hash_ring::harness::{Harness, new_cluster};

/// A chart's values, by hashing scheme.
fn bars(cluster: &Harness, chart: &str) -> BTreeMap<String, u64> {
    let bars = HashRing::chart(cluster.world(), cluster.monitor(), chart).bars;
    bars.into_iter().map(|bar| (bar.label.id.replace("hash-ring-bar-", ""), bar.value)).collect()
}

fn expected(cluster: &Harness, chart: &str) -> Vec<Option<u64>> {
    HashRing::chart(cluster.world(), cluster.monitor(), chart).bars.into_iter().map(|bar| bar.expected).collect()
}

/// Four members with many virtual nodes, and a spare server that can join.
fn four_and_a_spare() -> Harness {
    new_cluster(6, None, &[("spare", 1), ("virtual-nodes", 64)])
}

#[test]
fn nothing_has_moved_before_the_members_change() {
    let cluster = four_and_a_spare();
    assert!(bars(&cluster, "placements").values().all(|moved| *moved == 0));
    assert_eq!(expected(&cluster, "placements"), [Some(0); 6]);
}

#[test]
fn modulo_moves_most_keys_and_the_other_schemes_move_about_a_fair_share() {
    let mut cluster = four_and_a_spare();
    cluster.run("invoke c2 join n6\nsettle");
    assert_eq!(expected(&cluster, "placements"), [Some(200); 6], "a fifth of 1,000 keys");
    let joined = bars(&cluster, "placements");
    assert!((760..=840).contains(&joined["modulo"]), "{joined:?}");
    for monotone in ["ring", "rendezvous", "jump"] {
        assert!((150..=250).contains(&joined[monotone]), "{joined:?}");
    }
    assert!((160..=320).contains(&joined["maglev"]), "{joined:?}");
    assert!(joined["bounded"] >= joined["ring"], "{joined:?}");
    // n2 isn't the last member, so every member after it gets a new rank.
    cluster.run("invoke c2 leave n2\nsettle");
    assert_eq!(expected(&cluster, "placements"), [Some(400); 6]);
    let left = bars(&cluster, "placements");
    let moved_by_leave = |name: &str| left[name] - joined[name];
    assert!(moved_by_leave("jump") > 700 && moved_by_leave("modulo") > 700, "{left:?}");
    assert!(
        (150..=250).contains(&moved_by_leave("ring")) && (150..=250).contains(&moved_by_leave("rendezvous")),
        "{left:?}"
    );
}

#[test]
fn each_scheme_balances_the_load_as_expected() {
    let cluster = new_cluster(9, None, &[("spare", 0), ("virtual-nodes", 1)]);
    assert_eq!(expected(&cluster, "fullest"), [Some(125); 6], "1,000 keys on eight members");
    let fullest = bars(&cluster, "fullest");
    // With one point per member, the load is uneven. Virtual nodes exist to fix that.
    assert!(fullest["ring"] > 200, "{fullest:?}");
    assert!((125..=138).contains(&fullest["bounded"]), "at most 1.1 times the mean: {fullest:?}");
    for scheme in ["modulo", "rendezvous", "jump", "maglev"] {
        assert!((125..=165).contains(&fullest[scheme]), "{fullest:?}");
    }
}

#[test]
fn the_clusters_own_scheme_is_highlighted() {
    for (placement, name) in [(0, "ring"), (1, "modulo"), (2, "rendezvous"), (3, "jump"), (4, "maglev")] {
        let cluster = new_cluster(6, None, &[("placement", placement)]);
        let bars = HashRing::chart(cluster.world(), cluster.monitor(), "fullest").bars;
        let lead: Vec<&str> =
            bars.iter().filter(|bar| bar.tone == Tone::Lead).map(|bar| bar.label.id.as_str()).collect();
        assert_eq!(lead, [format!("hash-ring-bar-{name}")]);
    }
}
