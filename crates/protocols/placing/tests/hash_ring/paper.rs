//! One test for each claim in the sources: Karger et al. 1997, Dynamo (DeCandia et al. 2007), and ABD (Attiya, Bar-Noy
//! and Dolev 1995). The claims are paraphrased.

use quorum_hashing::Ring;
use quorum_kernel::{LabProtocol, NodeId, Property, Spec};
use quorum_placing::hash_ring::{HashRing, Message, Nodes, Placement, Places};

use crate::hash_ring::harness::{Harness, ONE, cluster, six};

fn nodes(numbers: impl IntoIterator<Item = u8>) -> Nodes {
    numbers.into_iter().map(NodeId::server).collect()
}

/// The cluster's key placement.
fn places(lab: &Harness) -> &Places {
    &lab.world.config().places
}

fn letters() -> impl Iterator<Item = String> {
    ('a'..='z').map(String::from)
}

// Karger et al.: consistent hashing.

/// A range ends at its owner's point and includes that point: (from, to].
#[test]
fn a_key_belongs_to_the_first_point_at_or_after_its_position() {
    let lab = six();
    let (places, members) = (places(&lab), nodes(2..=6));
    for key in letters().chain(["gngektv".to_owned()]) {
        let (points, place) = (places.points(members), Ring::place(quorum_hashing::key(key.as_bytes())));
        let end = points.iter().find(|point| point.at >= place).unwrap_or(&points[0]);
        let owner = places.owners(members, &key)[0];
        assert_eq!(u16::from(owner.number()), end.member, "{key}");
    }
    assert_eq!(places.owners(members, "gngektv")[0], NodeId::server(6), "the key is exactly at one of n6's points");
}

/// Monotonicity: a new node takes over some keys, and no key moves between the existing nodes.
#[test]
fn keys_move_only_to_the_node_that_joins() {
    let lab = six();
    let (before, after) = (nodes(2..=5), nodes(2..=6));
    let mut moved = 0;
    for key in (0..2_000).map(|n| n.to_string()) {
        let (old_owner, new_owner) = (places(&lab).owners(before, &key)[0], places(&lab).owners(after, &key)[0]);
        assert!(
            new_owner == old_owner || new_owner == NodeId::server(6),
            "{key} moved from {old_owner} to {new_owner}"
        );
        moved += usize::from(new_owner != old_owner);
    }
    // About one in five. The range is wide because there are only four virtual nodes per member.
    assert!((200..=600).contains(&moved), "{moved} of 2000");
}

// Dynamo.

/// §4.2: the more virtual nodes, the more even the load.
#[test]
fn virtual_nodes_make_the_load_even() {
    let largest_share = |virtual_nodes| {
        let lab = cluster(10, None, &[("virtual-nodes", virtual_nodes), ("spare", 0)]);
        let members = nodes(2..=10);
        members.iter().map(|node| places(&lab).share(members, node).0).max()
    };
    assert!(
        largest_share(1) > largest_share(16) && largest_share(16) > largest_share(256),
        "{:?} {:?} {:?}",
        largest_share(1),
        largest_share(16),
        largest_share(256)
    );
}

/// §4.2: when a node leaves, its keys are spread over the remaining nodes.
#[test]
fn a_leaving_nodes_keys_are_spread_over_many_nodes() {
    let lab = cluster(10, None, &[("virtual-nodes", 16), ("spare", 0)]);
    let (before, after) = (nodes(2..=10), nodes(3..=10));
    let keys = (0..4_000).map(|n| n.to_string());
    let orphans = keys.filter(|key| places(&lab).owners(before, key)[0] == NodeId::server(2));
    let successors: Nodes = orphans.map(|key| places(&lab).owners(after, &key)[0]).collect();
    assert!(successors.len() >= 6, "{successors}");
}

/// §4.3: replicas are on the next distinct nodes on the ring. Points of a node that already has a replica are skipped.
#[test]
fn replicas_are_on_distinct_nodes() {
    let lab = six();
    for key in letters() {
        let owners = places(&lab).owners(nodes(2..=5), &key);
        assert_eq!((owners.len(), owners.iter().copied().collect::<Nodes>().len()), (3, 3), "{key}");
    }
}

/// §4.5: a read majority and a write majority always share a replica, so one of three nodes can be down.
#[test]
fn a_write_can_be_read_with_any_one_node_down() {
    for down in 2..=4 {
        let mut lab = cluster(4, None, &[("spare", 0)]);
        lab.run(&format!("ask c1 put x 1\nsettle\ncrash n{down}\nask c2 get x\nsettle"));
        assert_eq!(lab.replies, ["done", "1"], "without n{down}");
    }
    let mut lab = cluster(4, None, &[("spare", 0)]);
    lab.run("ask c1 put x 1\nsettle\ncrash n2\ncrash n3\nask c2 get x\nsettle");
    assert_eq!(lab.replies, ["done"], "one of three isn't a majority");
}

/// §4.8.1: an administrator decides the membership. A crash doesn't change it.
#[test]
fn a_crash_does_not_change_the_membership() {
    let mut lab = six();
    lab.run("ask c1 put x 1\nsettle\ncrash n2\nask c1 put x 2\nsettle");
    assert_eq!((lab.epoch(3), lab.replies.len()), (1, 2));
}

/// §4.9: when a node joins, the old owners transfer the keys in its ranges and drop the keys they no longer own.
#[test]
fn a_joining_node_receives_its_ranges() {
    let mut lab = six();
    for key in letters() {
        lab.run(&format!("ask c1 put {key} {key}1\nsettle"));
    }
    lab.run("ask c2 join n6\nsettle");
    let after = nodes(2..=6);
    for key in letters() {
        let owners: Nodes = places(&lab).owners(after, &key).into_iter().collect();
        let holders = nodes(lab.holders(&key));
        // Each write went to three replicas and waited for two. By now, all three have it.
        assert_eq!(holders, owners, "{key}");
    }
    assert_eq!(lab.violated, None);
}

/// §4.9: the reverse happens when a node leaves.
#[test]
fn a_leaving_node_hands_over_all_its_keys() {
    let mut lab = six();
    for key in letters() {
        lab.run(&format!("ask c1 put {key} {key}1\nsettle"));
    }
    lab.run("ask c2 leave n2\nsettle");
    for key in letters() {
        let owners: Nodes = places(&lab).owners(nodes(3..=5), &key).into_iter().collect();
        assert_eq!(nodes(lab.holders(&key)), owners, "{key}");
    }
    assert!(lab.disk(2).items.is_empty() && lab.violated.is_none());
}

// ABD.

/// A read writes its value back before it returns, so no later read can return an older value.
#[test]
fn a_later_read_never_returns_an_older_value() {
    let mut lab = cluster(4, None, &[("spare", 0)]);
    // c1's write reaches only n2, and then c1 crashes.
    lab.run("ask c1 put x 1\ndeliver c1>n2 Query\ndeliver c1>n3 Query\ndeliver n2>c1 Value\ndeliver n3>c1 Value");
    lab.run("deliver c1>n2 Store\ncrash c1\ndrop-all\ncut c2>n4\nask c2 get x\nsettle");
    assert_eq!(lab.replies, ["1"]);
    // Now n2, the only node that got the original write, crashes too.
    lab.run("heal c2>n4\ncrash n2\nask c2 get x\nsettle");
    assert_eq!(lab.replies, ["1", "1"]);
}

/// If a majority already has the newest value, a read takes one round.
#[test]
fn a_read_is_one_round_if_a_majority_agrees() {
    let mut lab = cluster(4, None, &[("spare", 0)]);
    lab.run("ask c1 put x 1\nsettle\nask c2 get x");
    lab.run("deliver c2>n2 Query\ndeliver c2>n3 Query\ndeliver n2>c2 Value\ndeliver n3>c2 Value");
    assert_eq!(lab.replies, ["done", "1"]);
}

/// Two concurrent writers read the same version. Their client IDs break the tie, in the same way on every node.
#[test]
fn concurrent_writes_get_different_versions() {
    let mut lab = cluster(3, None, ONE);
    lab.run("ask c1 put a 1\nask c2 put a 2\ndeliver c1>n2 Query\ndeliver c2>n2 Query");
    lab.run("deliver n2>c2 Value\ndeliver c2>n2 Store\ndeliver n2>c1 Value\nsettle");
    assert_eq!((lab.value(2, "a"), lab.violated), (Some("2".to_owned()), None));
}

/// A client that loses its state in a crash never reuses a version.
#[test]
fn a_restarted_client_does_not_reuse_a_version() {
    let mut lab = cluster(4, None, &[("spare", 0)]);
    // c1's version 1 reaches n2, and c1 forgets it in a crash. Its next write finds no version on n3 or n4.
    lab.run("ask c1 put x 1\ndeliver c1>n3 Query\ndeliver c1>n4 Query\ndeliver n3>c1 Value\ndeliver n4>c1 Value");
    lab.run("deliver c1>n2 Store\ndrop-all\ncrash c1\nrestart c1\ncut c1>n2\nask c1 put x 2\nsettle");
    let version = |number: u8| lab.disk(number).items["x"].version.to_string();
    assert_eq!((version(2), version(3)), ("1/c1".to_owned(), "1/c1.2".to_owned()));
    lab.run("ask c2 get x\nsettle");
    assert_eq!(lab.replies, ["done", "2"]);
}

// The essay's additional claims.

/// Ownership switches last: the old owners keep answering until the new owners have the keys.
#[test]
fn ownership_switches_only_after_all_keys_are_copied() {
    let mut lab = cluster(3, None, ONE);
    lab.run(
        "ask c1 put a 1\nsettle\nask c2 join n3\ndeliver c2>n1 Change\ndeliver n1>n2 Announce\ndeliver n1>n3 Announce",
    );
    lab.run("drop n2>n3 Copy\nfire n1 resend\ndeliver n1>n2 Announce\ndeliver n2>n1 Ready");
    assert_eq!((lab.epoch(1), lab.value(3, "a")), (2, None));
    lab.run("ask c1 get a\ndeliver c1>n2 Query\ndeliver n2>c1 Stale\ndeliver c1>n2 Query\ndeliver n2>c1 Value");
    assert_eq!(lab.replies, ["done"], "the read also needs a quorum of the new owners");
    lab.run("settle");
    assert_eq!((lab.replies.contains(&"1".to_owned()), lab.epoch(1)), (true, 3));
}

/// With three replicas, a membership change finishes even if a member is down. With one replica, it waits for that
/// member.
#[test]
fn a_change_needs_a_majority_of_the_owners_of_every_key() {
    let mut lab = six();
    lab.run("ask c1 put x 1\nsettle\ncrash n4\nask c2 join n6\nsettle");
    assert_eq!((lab.epoch(1), lab.epoch(6)), (3, 3));
    let mut lab = cluster(6, None, &[("replicas", 1)]);
    lab.run("crash n4\nask c2 join n6\nsettle");
    assert_eq!(lab.epoch(1), 2);
    lab.run("restart n4\nfire n1 resend\nsettle");
    assert_eq!(lab.epoch(1), 3);
}

/// Membership changes happen one at a time. The coordinator ignores a second request during a change, and the client
/// retries.
#[test]
fn one_change_at_a_time() {
    let mut lab = cluster(4, None, &[("replicas", 1), ("spare", 2)]);
    lab.run("ask c1 join n3\ndeliver c1>n1 Change\nask c2 join n4\ndeliver c2>n1 Change");
    assert!(lab.in_flight("n1>c2", "Changed").is_empty());
    lab.run("settle\nfire c2 retry\nsettle");
    assert_eq!((lab.replies.as_slice(), lab.epoch(1)), (["settled".to_owned(), "settled".to_owned()].as_slice(), 5));
}

/// A duplicate request that arrives after newer ones isn't treated as a new request.
#[test]
fn an_old_request_for_a_change_is_ignored() {
    let mut lab = cluster(3, None, &[("replicas", 1)]);
    lab.run("ask c2 join n3\nduplicate c2>n1 Change\ndeliver c2>n1 Change\ndeliver n1>n2 Announce\ndeliver n2>n3 Copy");
    lab.run("deliver n3>n1 Ready\ndeliver n1>c2 Changed\nask c2 leave n3\ndeliver c2>n1 Change#2");
    lab.run("deliver n1>n3 Announce#3\ndeliver n3>n2 Copy\ndeliver n2>n1 Ready#2");
    assert_eq!(lab.epoch(1), 5, "n3 joined and left");
    lab.run("deliver c2>n1 Change#1\nsettle");
    assert_eq!((lab.epoch(1), lab.disk(1).settled.len()), (5, 2), "n3 didn't join again");
}

/// Keys that are sent in one view aren't accepted in the next.
#[test]
fn a_copy_that_arrives_after_the_switch_is_ignored() {
    let mut lab = cluster(3, Some("switches-early"), ONE);
    lab.run("ask c1 put a 1\nsettle\nask c2 join n3\ndeliver c2>n1 Change\ndeliver n1>n2 Announce");
    lab.run("deliver n2>n1 Ready\ndeliver n1>n3 Announce#2\ndeliver n2>n3 Copy");
    assert_eq!((lab.epoch(3), lab.value(3, "a")), (3, None));
}

/// All replies in a quorum have to be from the same view. n2's reply from view 1 doesn't count in view 2.
#[test]
fn replies_from_two_views_do_not_form_a_quorum() {
    let mut lab = cluster(3, None, ONE);
    lab.run("ask c1 get a\ndeliver c1>n2 Query\nask c2 join n3\ndeliver c2>n1 Change\ndeliver n1>n2 Announce");
    lab.run("fire c1 retry\ndeliver c1>n2 Query\ndeliver n2>c1 Stale\ndeliver n2>c1 Value#1");
    lab.run("deliver c1>n3 Query\ndeliver n3>c1 Value");
    assert!(lab.replies.is_empty());
    lab.run("deliver c1>n2 Query\ndeliver n2>c1 Value");
    assert_eq!(lab.replies, ["nothing"]);
}

/// A node rejects a request from another view, even if it owns the key in both.
#[test]
fn a_node_serves_one_view() {
    let mut lab = cluster(3, None, ONE);
    lab.run("ask c2 join n3\nsettle\nask c1 get d\ndeliver c1>n2 Query");
    assert!(
        matches!(lab.in_flight("n2>c1", "Stale").as_slice(), [Message::Stale { .. }]),
        "n2 rejects the old view although it still owns d"
    );
}

/// Every property is guaranteed under crashes and message loss, but not if a disk is lost.
#[test]
fn the_properties_tolerate_crashes_and_message_loss_but_not_a_lost_disk() {
    let config = HashRing::configure(&HashRing::default_choice()).expect("the default");
    let fault_model_of =
        |property: &Property<HashRing>| (property.fault_model)(&config).expect("a ring guarantees all of them");
    assert!(
        HashRing::properties()
            .iter()
            .map(fault_model_of)
            .all(|fault_model| fault_model.crash && fault_model.loss && !fault_model.wipe)
    );
    // Losing a disk does violate a property.
    let mut lab = cluster(3, None, ONE);
    lab.run("ask c1 put a 1\nsettle\nwipe n2");
    assert_eq!(lab.violated, Some("acknowledged-kept"));
}

#[test]
fn placements_are_numbered_as_the_setting_says() {
    let placement = |number: u32| places(&cluster(3, None, &[("placement", number)])).placement();
    let all = [Placement::Ring, Placement::Modulo, Placement::Rendezvous, Placement::Jump, Placement::Maglev];
    assert_eq!([0, 1, 2, 3, 4].map(placement), all);
}
