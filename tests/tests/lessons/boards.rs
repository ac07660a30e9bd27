//! What only some boards have: a clock, connections, crash points, a second world and a ring.

use quorum_game::{
    Press, Screen,
    frame::{Frame, Verb},
    screen::Task,
    table::{CellState, Exhibit, Lease},
};
use quorum_text::say;

use super::games::{after, open, play};

fn frame(screen: Screen) -> Frame {
    screen.frames.into_iter().next_back().expect("a frame")
}

#[test]
fn a_lease_drains_while_its_holder_is_frozen_and_she_only_notices_if_she_still_has_to_look() {
    let lease = |frame: &Frame| match frame.table.columns[0].exhibits[0] {
        Exhibit::Key { lease, .. } => lease,
        ref other => panic!("{other:?}"),
    };
    let mut early = open("invent-lock", "worst-moment");
    assert_eq!(lease(&frame(play(&mut early, &["freeze c1", "wait"]))), Some(Lease { left: 2, of: 3 }));
    let expired = frame(play(&mut early, &["wait", "wait"]));
    assert!(lease(&expired).is_none() && expired.table.people[0].prize.is_some(), "she still believes in her key");
    assert!(matches!(play(&mut early, &["thaw c1"]).task, Task::Play { miss: Some(id), .. } if id == "noticed"));

    let moves = ["wait", "freeze c1", "wait", "wait", "thaw c1"];
    let late = frame(play(&mut open("invent-lock", "worst-moment"), &moves));
    assert!(late.moves.iter().any(|offer| offer.label == "timeout c1" && offer.is_possible));
}

#[test]
fn a_server_that_is_interrupted_has_taken_its_steps_up_to_there() {
    let crash_after = |step: &str| {
        let mut session = open("invent-two-phase-commit", "said-not-saved");
        let offers = frame(play(&mut session, &["deliver n2>n1 yes"])).moves;
        let offer = offers.iter().find(|offer| offer.after.as_ref().is_some_and(|words| say(words).contains(step)));
        let crashed = frame(play(&mut session, &[&offer.expect(step).label]));
        (crashed.down.len(), crashed.letters.len(), crashed.table.columns[0].cells[0].state)
    };
    assert_eq!(crash_after("to n2"), (1, 1, CellState::Empty));
    assert_eq!(crash_after("to n3"), (1, 2, CellState::Empty));
    assert_eq!(crash_after("disk"), (1, 2, CellState::Filled));
}

#[test]
fn a_guess_that_is_right_in_one_world_breaks_the_other() {
    let mut broken = Vec::new();
    for guess in ["commit", "abort"] {
        let mut session = open("invent-two-phase-commit", "rent-day");
        let start = frame(session.screen());
        let twin = start.twin.as_ref().expect("a second world");
        assert!(start.table.columns[1..] == twin.table.columns[1..] && start.table != twin.table);
        let ended = play(&mut session, &[&format!("request c1 {guess}")]);
        assert!(matches!(ended.task, Task::Play { miss: Some(_), .. }), "{guess}");
        let end = frame(ended);
        broken.push([end.table.alarm.is_some(), end.twin.is_some_and(|twin| twin.table.alarm.is_some())]);
    }
    broken.sort_unstable();
    assert_eq!(broken, [[false, true], [true, false]]);
}

#[test]
fn on_a_connection_no_letter_overtakes_and_a_drop_loses_those_behind_it() {
    let mut session = open("invent-zab", "half");
    let start = frame(session.screen());
    let to_n1 = |frame: &Frame| frame.letters.iter().filter(|it| it.name.starts_with("n3>n1")).count();
    let deliveries = start.moves.iter().filter(|offer| offer.verb == Verb::Deliver && offer.label.contains("n3>n1"));
    assert_eq!(deliveries.map(|offer| offer.is_possible).collect::<Vec<_>>(), [true, false]);
    let first = start.letters.iter().find(|it| it.name.starts_with("n3>n1")).expect("a letter");
    assert_eq!(to_n1(&frame(play(&mut session, &[&format!("drop {}", first.name)]))), 0);
    assert_eq!(to_n1(&frame(after(&mut session, Press::Rewind(0)))), 2);
}

#[test]
fn a_server_that_joins_the_ring_only_takes_keys_from_the_next_one() {
    let mut session = open("invent-ring", "rush-hour");
    let before = frame(session.screen()).table.ring.expect("a ring");
    let ring = frame(play(&mut session, &["request c2 join n5"])).table.ring.expect("a ring");
    assert_eq!(ring.servers.iter().map(|it| it.kept.len() + it.gained.len()).sum::<usize>(), 1_000);
    let gained = ring.servers.iter().flat_map(|server| &server.gained);
    assert!(ring.moved > 0 && gained.clone().count() == ring.moved as usize && ring.needless == 0);
    let givers = before.servers.iter().filter(|server| gained.clone().any(|key| server.kept.contains(key)));
    assert_eq!(givers.map(|server| server.node.to_string()).collect::<Vec<_>>(), ["n4"]);
}
