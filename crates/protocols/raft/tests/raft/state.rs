//! The leader's view of its followers.

use quorum_kernel::NodeId;
use quorum_raft::raft::{Index, Role};

use super::harness::{Harness, Queries};

#[test]
fn finds_the_highest_index_stored_on_a_majority() {
    let leader = |matches: &[Index]| {
        let cluster = Harness::of(matches.len() as u8, 0).after("elect n1");
        let Role::Leader(mut leader) = cluster.server(1).role.clone() else { panic!("n1 isn't the leader") };
        for (number, index) in (1..).zip(matches) {
            leader.progress_of(NodeId::server(number)).match_index = *index;
        }
        leader
    };
    assert_eq!(leader(&[5, 8, 10, 0, 0]).on_majority(3), 5);
    assert_eq!(leader(&[10, 10, 0, 0, 0]).on_majority(3), 0);
    assert_eq!(leader(&[1, 2, 3, 4]).on_majority(3), 2);
    assert_eq!(leader(&[7]).on_majority(1), 7);
}
