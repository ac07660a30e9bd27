//! What people see: text, timestamps and slots.

use quorum_groups::causal_broadcast::CausalBroadcast;
use quorum_kernel::{Inspect, NodeId};

use crate::causal_broadcast::harness::{ANSWER_FIRST, run};

#[test]
fn the_order_decides_which_timestamp_a_message_shows() {
    for (order, expected) in [("fifo", "1"), ("causal", "[0,1,0]"), ("total", "1")] {
        let cluster = run(order, "invoke c2 post A");
        let timestamp = CausalBroadcast::tag(cluster.world().config(), &cluster.in_flight("c2>c1", "Post")[0]);
        assert_eq!(timestamp.as_deref(), Some(expected));
    }
}

#[test]
fn slots_end_with_the_hold_back_queue() {
    let cluster = run("causal", &format!("{ANSWER_FIRST}; {}invoke c3 post Anybody?", "invoke c3 post Hi; ".repeat(3)));
    let slots = CausalBroadcast::slots(None, cluster.world().node(NodeId::client(3)).disk);
    let slots: Vec<_> = slots.iter().map(|slot| (slot.position, &*slot.text, slot.settled)).collect();
    assert_eq!(slots, [(2, "Hi", true), (3, "Hi", true), (4, "Anybo…", true), (5, "A", false)]);
}
