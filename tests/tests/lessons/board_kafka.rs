//! Kafka's board: both partitions with their leaders, and the order in which the chef has read them.

use super::board_parts::*;

const GAME: &str = "kafka-partitions";

#[test]
fn the_chef_keeps_her_reading_order_across_partitions_and_reads_each_offset_once() {
    let moves = [
        "request c2 produce cancel-soup",
        "deliver n3>n2 copy",
        "request c3 consume 1",
        "request c3 consume 1",
        "request c3 consume 0",
        "deliver n2>n3 copy",
        "request c3 consume 0",
    ];
    let stalled = frame_after(GAME, "cancel-the-soup", &moves[..5]);
    assert!(stalled.table.alarm.is_none());
    assert_eq!(say(&stalled.remarks[0].words), "I can’t show “soup” until it’s copied.");

    let table = frame_after(GAME, "cancel-the-soup", &moves).table;
    assert_eq!(items(&table.people[2].exhibits[0]), [("cancel-soup", ItemState::Open), ("soup", ItemState::Wrong)]);
    assert!(table.alarm.is_some() && table.people.iter().all(|person| person.mood == Mood::Hurt));
    assert_eq!(roles(&table), ["leads partition 0", "leads partition 1"]);
}

#[test]
fn a_crashed_leader_loses_its_record_and_the_new_one_ignores_the_late_copy() {
    let frame = frame_after(GAME, "new-leader", &["crash n2", "deliver n2>n3 copy"]);
    let [old, new] = &frame.table.columns[..] else { panic!("two brokers") };
    assert_eq!(shelf(&old.exhibits[0]).lost[0].value, "soup");
    assert!(new.is_leader && !old.is_leader && items(&new.exhibits[0]).is_empty());
    assert_eq!(say(&frame.remarks[0].words), "n2 no longer leads, so I ignore its copy.");
}
