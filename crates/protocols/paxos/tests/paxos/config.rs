//! The roles that a cluster's settings give its servers.

use quorum_kernel::{BadChoice, LabProtocol, NodeId};
use quorum_paxos::paxos::*;
use quorum_testing::scripted::choice_of;

fn choose(servers: u8, options: &[(&str, u32)]) -> Result<Config, BadChoice> {
    Paxos::correct(&choice_of(servers, 1, None, options))
}

#[test]
fn by_default_servers_have_all_roles_and_settings_separate_them() {
    let all = choose(3, &[]).expect("a choice");
    assert!(all.members.server_ids().all(|id| all.proposes(id) && all.accepts(id)));
    let split = choose(5, &[("proposers", 2), ("acceptors", 3)]).expect("a choice");
    let roles: Vec<_> = split.members.server_ids().map(|id| (split.proposes(id), split.accepts(id))).collect();
    assert_eq!(roles, [(true, false), (true, false), (false, true), (false, true), (false, true)]);
    assert!(split.acceptor_ids().all(|id| split.accepts(id)) && split.acceptor_ids().count() == 3);
    assert_eq!((split.quorum(), split.majority()), (2, 2));
    let c1 = NodeId::client(1);
    assert!(!all.proposes(c1) && !all.accepts(c1));
}

#[test]
fn a_role_cannot_have_more_servers_than_the_cluster() {
    assert_eq!(choose(3, &[("proposers", 4)]).err(), Some(BadChoice::Range { id: "proposers", min: 0, max: 3 }));
    assert!(choose(3, &[("proposers", 3)]).is_ok());
}

#[test]
fn backoff_grows_up_to_a_limit_and_can_be_turned_off() {
    let config = choose(3, &[]).expect("a choice");
    let longest = |failures| config.backoff(failures).map(|range| *range.end());
    assert_eq!([1, 2, 3, 5, 6, 255].map(longest), [50, 100, 200, 800, 800, 800].map(Some));
    assert_eq!(choose(3, &[("backoff", 0)]).expect("a choice").backoff(1), None);
}

#[test]
fn proposers_can_be_kept_from_accepting_unless_no_other_server_is_left() {
    let acceptors = |servers, proposers, acceptors| {
        let options = [("proposers", proposers), ("acceptors", acceptors), ("proposers-accept", 0)];
        choose(servers, &options).expect("a choice").acceptors
    };
    assert_eq!([acceptors(3, 2, 0), acceptors(7, 2, 0), acceptors(7, 2, 3), acceptors(3, 0, 0)], [1, 5, 3, 3]);
}
