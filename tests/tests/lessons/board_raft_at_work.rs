//! What *Raft at work* says about costs, clocks and timeouts.

use quorum_board::{Solution, format::Level, frame::Frame};
use quorum_scene::i18n::say;

use super::games::{frame_after, game};

const GAME: &str = "raft-at-work";

/// A level's board after more moves, with the rules that the learner has when it begins.
fn board(step: &str, moves: &[&str]) -> Frame {
    frame_after(GAME, step, moves)
}

fn status(frame: &Frame, person: usize) -> String {
    say(&frame.table.people[person].status)
}

#[test]
fn a_write_a_read_index_read_and_a_lease_read_cost_what_the_text_says() {
    let moves = ["request c1 put price 30 at n3", "deliver n3>n2 copy", "request c2 get price at n3"];
    let frame = board("ask-first", &moves);
    assert_eq!(status(&frame, 0), "cost: 1 round trip, 2 disk writes");
    assert_eq!(status(&frame, 1), "cost: 1 round trip, 0 disk writes");
    assert_eq!(status(&board("slow-clock", &["request c2 get price"]), 1), "cost: 0 round trips, 0 disk writes");
}

#[test]
fn a_lease_is_safe_unless_the_leaders_own_clock_goes_back() {
    let (game, board) = game(GAME);
    let level = game.steps[3].level().expect("the lease's level");
    for (clock, is_broken) in [("set-back n1", true), ("set-back n2", false), ("set-back n3", false)] {
        let mut level = Level { rules: game.options_at(3), ..level.clone() };
        level.verbs.remove("set-back");
        level.verbs.insert(clock.to_owned(), Some(1));
        let solution = game.appraise(board, &level).expect("a level").solution;
        assert!(solution != Solution::Unknown && matches!(solution, Solution::Moves(_)) == is_broken, "{clock}");
    }
}

#[test]
fn only_a_follower_that_has_lost_its_leader_times_out_and_bob_waits_for_a_working_one() {
    let timeouts = |step, moves: &[&str]| {
        let labels = board(step, moves).moves.into_iter().map(|offer| offer.label);
        Vec::from_iter(labels.filter_map(|label| Some(label.strip_prefix("timeout ")?.to_owned())))
    };
    assert_eq!(timeouts("old-leader", &["cut n1|n3"]), ["n3"]);
    assert_eq!(timeouts("pay-twice", &["request c2 append bob t"]), ["n1"]);
    assert_eq!(timeouts("pay-twice", &["request c2 append bob t", "crash n1"]), ["n2", "n3", "n4", "c2"]);
}

#[test]
fn each_attack_on_safety_ends_with_an_alarm() {
    let (game, board) = game(GAME);
    for (index, step) in game.steps.iter().enumerate().filter(|(_, step)| step.level().is_some()) {
        let arena = game.arena(board, index).expect("a level");
        let Solution::Moves(way) = arena.solve(&[]) else { continue };
        let alarm = arena.frames(&way).and_then(|mut frames| frames.pop()).expect("a frame").table.alarm;
        assert_eq!(alarm.is_some(), !["bad-link", "too-loyal"].contains(&step.id()), "{}", step.id());
    }
}
