//! Checks the claims that only the text of `redlock-and-the-pause` makes.

use quorum_kernel::LabProtocol;
use quorum_lesson::Player;
use quorum_protocols::redis::Redlock;
use quorum_sim::History;
use serde_json::{Value, json};

use super::{
    Move, StepText, act, check, play,
    redis_lock::{all, holds, key, not, phase, value, writes},
    run_for_ms, until,
};

/// The owners of the keys on n1 to n5.
fn keys(five: [Option<&str>; 5]) -> Value {
    all(five.iter().zip(1..).map(|(owner, number)| key(&format!("n{number}"), *owner)).collect::<Vec<_>>())
}

#[test]
fn text_of_redlock_and_the_pause_matches_its_runs() {
    let two = || json!({"holders-at-least": 2});
    let (c1, c2) = (Some("c1"), Some("c2"));
    let by_three = || all([holds("c1"), keys([c1, c1, c1, None, None])]);
    let steps: [StepText<Redlock>; 6] = [
        StepText::of(
            "three-of-five",
            all([json!({"down": {"node": "n4"}}), json!({"down": {"node": "n5"}}), value(0)]),
            value(1),
        )
        .passing_through([all([holds("c1"), json!({"keys-at-least": {"owner": "c1", "count": 3}})])]),
        StepText::of("one-crash", all([by_three(), phase("c2", "trying")]), all([two(), keys([c1, c1, c2, c2, c2])]))
            .passing_through([all([key("n3", None), holds("c1")])])
            // A later crash works too. Another server's crash doesn't, nor does n3's without a restart.
            .or_else([run_for_ms(100), act("crash n3"), act("restart n3"), until(&two())], value(0))
            .or_else([act("crash n1"), act("restart n1"), run_for_ms(200)], not(holds("c2")))
            .or_else([act("crash n3"), run_for_ms(200)], not(holds("c2"))),
        StepText::of("delayed-restart", by_three(), all([not(holds("c2")), keys([c1, c1, None, c2, c2])]))
            // c2 deletes its keys, and gets the lock later.
            .or_else(
                [act("crash n3"), act("restart n3"), until(&phase("c2", "waiting")), run_for_ms(20)],
                keys([c1, c1, None, None, None]),
            )
            .or_else([act("crash n3"), act("restart n3"), until(&holds("c2"))], not(holds("c1"))),
        StepText::of("clock", by_three(), all([two(), keys([c1, c1, c2, c2, c2])])).passing_through([all([
            key("n3", None),
            key("n1", c1),
            holds("c1"),
        ])]),
        StepText::of(
            "late-answers",
            all([json!({"paused": {"node": "c1"}}), holds("c2"), phase("c1", "trying")]),
            all([holds("c2"), not(holds("c1"))]),
        ),
        StepText::of("pause", all([phase("c1", "checked"), value(0), keys([c1; 5])]), all([writes(2), value(1)]))
            .passing_through([
                all([json!({"paused": {"node": "c1"}}), holds("c2"), holds("c1"), value(0)]),
                all([json!({"paused": {"node": "c1"}}), writes(1), value(1)]),
            ])
            // Nothing is lost without the pause, or if it ends before the keys expire.
            .or_else([until(&value(2))], writes(2))
            .or_else([act("pause c1"), run_for_ms(30), act("resume c1"), until(&value(2))], writes(2)),
    ];
    check("redlock-and-the-pause", &steps);
}

/// Plays `moves` from the start of a `break` step. Then lets the run continue, and panics if a note stops it before the
/// step's property is false.
pub fn runs_until_broken<P: LabProtocol>(lesson: &str, step: &str, moves: &[Move]) {
    let lesson = super::read_lesson::<P>(lesson);
    let place = lesson.steps.iter().position(|other| other.id == step).expect("the step exists");
    let mut history = History::<P>::new(lesson.steps[place].scenario.clone()).expect("the scenario is valid");
    let mut player = Player::new(lesson, &quorum_lesson::SavedProgress::default());
    player.open(place, &mut history).expect("the start can be played");
    play(moves, &mut history).expect("the moves can be played");
    player.observe(&mut history).expect("nothing is pending");
    while player.broken(&history).expect("it is a `break` step").holds {
        assert!(history.forward().expect("nothing is refused"), "{step}: the run ended and the property still holds");
        player.observe(&mut history).expect("nothing is pending");
        let broken = !player.broken(&history).expect("it is a `break` step").holds;
        assert!(broken || !player.pauses(&history), "{step}: a note stopped the run before the property was false");
    }
}

/// A learner can resume c1 as soon as c2 has written 1, or later.
#[test]
fn nothing_stops_the_run_between_the_pause_and_the_lost_write() {
    for wait_ms in [0, 5, 10, 15, 100] {
        let moves = [act("pause c1"), until(&value(1)), run_for_ms(wait_ms), act("resume c1")];
        runs_until_broken::<Redlock>("redlock-and-the-pause", "pause", &moves);
    }
}
