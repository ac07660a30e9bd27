//! What *Multi-Paxos* says about costs and damage.

use quorum_board::{Solution, table::Table};
use quorum_scene::i18n::say;

use super::games::game;

/// The board after a level's shortest win.
fn won(step: &str) -> Table {
    let (game, board) = game("multi-paxos");
    let index = game.steps.iter().position(|it| it.id() == step).expect(step);
    let arena = game.arena(board, index).expect("a level");
    let Solution::Moves(way) = arena.solve(&[]) else { panic!("{step} can be won") };
    arena.frames(&way).and_then(|mut frames| frames.pop()).expect("a frame").table
}

#[test]
fn a_stable_leader_saves_a_round_trip_and_four_disk_writes() {
    assert_eq!(say(&won("two-trips").people[0].status), "cost: 2 round trips, 7 disk writes");
    let costs = Vec::from_iter(won("rush-hour").people.iter().map(|person| say(&person.status)));
    assert_eq!(costs, ["cost: 1 round trip, 3 disk writes"; 2]);
}

#[test]
fn an_alarm_names_the_damage_and_a_no_op_is_none() {
    let alarm = |step| won(step).alarm.as_ref().map(say).unwrap_or_default();
    assert_eq!(alarm("no-questions"), "n3 has lost c1’s order!");
    assert_eq!(alarm("two-crowns"), "n1 has lost c2’s order!");
    assert_eq!(alarm("old-vote"), "n1 has lost c2’s order!");
    assert_eq!(alarm("jump-the-queue"), "c1 and c2 got the same place in line!");
    assert_eq!(alarm("second-helping"), "");
}
