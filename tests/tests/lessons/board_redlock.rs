//! What *Redlock at work* says about costs and alarms.

use quorum_scene::i18n::say;

use super::games::frame_after;

const GAME: &str = "redlock-at-work";

#[test]
fn a_voted_token_costs_disk_writes_and_a_used_one_a_second_round_trip() {
    let status = |step, moves: &[&str], at: usize| say(&frame_after(GAME, step, moves).table.people[at].status);
    assert_eq!(status("sleeping-dog", &["wait", "timeout c1"], 0), "lock: 1 round trip, 0 disk writes");
    let moves = ["wait", "freeze c1", "wait", "wait", "request c2 increment", "wait", "wait", "timeout c2"];
    assert_eq!(status("still-two", &moves, 1), "lock: 2 round trips, 2 disk writes");
}

#[test]
fn the_alarm_names_the_seat_that_was_sold_twice() {
    let alarm = frame_after(GAME, "one-yes", &["request c2 increment", "deliver c2>n2 set#1", "let-go"]).table.alarm;
    assert_eq!(alarm.as_ref().map(say).as_deref(), Some("Seat 1 sold twice!"));
}
