//! What *Dynamo's ring* says about costs and damage.

use quorum_board::Solution;
use quorum_scene::i18n::say;

use super::games::{frame_after, game};

#[test]
fn a_substitute_costs_one_more_round_trip() {
    let status = |step, moves: &[&str]| say(&frame_after("dynamo-ring", step, moves).table.people[0].status);
    let save = "request c1 put food sushi";
    assert_eq!(status("closed", &["crash n3", save]), "2 round trips, 2 disks");
    assert_eq!(status("yesterdays-menu", &[save, "timeout c1"]), "3 round trips, 2 disks");
}

#[test]
fn each_win_ends_with_an_alarm_that_says_the_damage() {
    let (game, board) = game("dynamo-ring");
    let alarm = |index| {
        let arena = game.arena(board, index).expect("a level");
        let Solution::Moves(way) = arena.solve(&[]) else { return None };
        Some(arena.frames(&way)?.pop()?.table.alarm?.id.replace("hash-ring-board-alarm-", ""))
    };
    let alarms = Vec::from_iter((0..8).filter_map(alarm));
    assert_eq!(alarms, ["offline", "offline", "old", "lost", "old", "old", "missing"]);
}
