//! Kafka's board with one partition: who's in sync, and what a lost or doubled order costs Ada.

use super::board_parts::*;

#[test]
fn a_woken_follower_leads_without_the_order_that_it_slept_through() {
    let moves = ["freeze n3", "freeze n4", "request c1 produce order", "freeze n2", "thaw n3"];
    let leaderless = frame_after("kafka-campaign", "any-broker-leads", &moves[..4]).table;
    assert!(leaderless.alarm.is_none(), "the frozen leader still has the order");

    let Frame { table, remarks, .. } = frame_after("kafka-campaign", "any-broker-leads", &moves);
    assert_eq!(roles(&table), ["out of sync", "leader, 1 in sync", "out of sync"]);
    assert!(table.alarm.is_some() && table.people[0].mood == Mood::Hurt);
    assert!(remarks.iter().any(|remark| say(&remark.words) == "I lead now, and my log has no orders."));
}

#[test]
fn ada_can_only_retry_once_her_confirmation_is_lost() {
    let moves = ["deliver c1>n2 produce", "deliver n2>n3 copy", "deliver n2>n4 copy", "drop n2>c1 confirmation"];
    for count in 1..=moves.len() {
        let frame = frame_after("kafka-acks", "price-of-a-retry", &moves[..count]);
        assert_eq!(frame.moves.iter().any(|offer| offer.label == "timeout c1"), count == moves.len(), "{count}");
    }
}
