//! Sets of servers.

use quorum_kernel::NodeId;
use quorum_placing::hash_ring::*;

#[test]
fn set_operations_work() {
    let set = |numbers: &[u8]| numbers.iter().map(|number| NodeId::server(*number)).collect::<Nodes>();
    let (some, more) = (set(&[2, 3, 9]), set(&[3, 9, 16]));
    assert_eq!((some.or(more), some.and(more), some.minus(more)), (set(&[2, 3, 9, 16]), set(&[3, 9]), set(&[2])));
    assert!(set(&[3]).all_in(some) && !some.all_in(more) && Nodes::NONE.all_in(some));
    assert_eq!((some.len(), some.to_string()), (3, "n2 n3 n9".to_owned()));
    assert_eq!(some.with(NodeId::server(4)).without(NodeId::server(4)), some);
}
