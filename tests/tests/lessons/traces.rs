//! What a puzzle keeps on the stage, how it names the learner's moves, and when its time runs.

use quorum_scene::{Command, LessonSource, PuzzleView, Scene};
use quorum_tests::Ask;
use quorum_text::say;
use quorum_timed_engine::Engine;

use super::{file, find_step, lesson, pictures::win};
use crate::act_on as act;

/// Opens the lesson or the edition in this folder.
pub fn open_folder(folder: &str) -> (Engine, Scene) {
    crate::start(Command::OpenLesson(LessonSource::new(lesson(folder).id, file(&format!("{folder}/lesson.json")))))
}

pub fn open(id: &str, step: &str) -> (Engine, Scene) {
    let (folder, index) = find_step(id, step);
    let (mut engine, _) = open_folder(&folder);
    let scene = engine.ask(Command::StartAt { index }).expect("the step opens");
    (engine, scene)
}

pub fn puzzle(scene: Scene) -> PuzzleView {
    scene.lesson.and_then(|lesson| lesson.puzzle).expect("it's a puzzle")
}

fn traces(scene: &Scene) -> Vec<String> {
    scene.nodes.iter().filter_map(|node| Some(format!("{}: {}", node.id, say(&node.trace.as_ref()?.words)))).collect()
}

#[test]
fn a_fault_leaves_a_trace_on_its_node() {
    for (id, step, expected) in [
        ("appended-twice", "twice", &["n4: missed Apply"][..]),
        ("happened-before", "confuse-cy", &["c3: Post delayed"]),
        ("redlock-and-the-pause", "weakest-link", &["n3: restarted"]),
        ("fencing-tokens", "same-number", &["c1: was paused"]),
        ("physical-clocks", "turn-back", &["c2: clock -100 ms"]),
        ("returning-item", "book-is-back", &["c1: was cut off", "c2: was cut off"]),
        ("raft-bug-hunt", "warm-up", &["n1: early timeout", "n2: early timeout"]),
    ] {
        assert_eq!(traces(&win(id, step).1), expected, "{id}");
    }
}

#[test]
fn only_the_real_faults_of_a_start_leave_traces() {
    assert_eq!(traces(&open("eventual-consistency", "repair-it").1), ["n3: restarted"]);
    assert_eq!(traces(&open("raft-prevote", "one-link").1), [""; 0], "its start fires a timer");
}

#[test]
fn undoing_a_move_removes_its_trace() {
    let (mut engine, _) = open("appended-twice", "twice");
    assert_eq!(traces(&act(&mut engine, "drop n2>n4 Apply#1")).len(), 1);
    assert_eq!(traces(&engine.ask(Command::Undo).expect("there's a move")), [""; 0]);
}

#[test]
fn clients_show_their_last_request_with_its_value() {
    let asked: Vec<String> = win("quorums", "old-price").1.nodes.iter().flat_map(|node| &node.asked).map(say).collect();
    assert_eq!(asked, ["“put price 9”", "“get price via n2 → 1”"]);
}

#[test]
fn a_button_is_the_caption_of_its_move_and_other_cuts_name_their_nodes() {
    let pressed = act(&mut open("one-liar", "three-servers").0, "cut n1>n3");
    assert_eq!((say(&pressed.caption.lead[0]), pressed.caption.detail), ("lie-3".to_owned(), None));
    assert_eq!(say(&pressed.happened[0]), "The link from n1 to n3 was cut.");
    let cut = act(&mut open("raft-prevote", "one-link").0, "cut n1|n3");
    assert_eq!(say(&cut.caption.lead[0]), "The link between n1 and n3 was cut.");
}

#[test]
fn only_moves_with_a_message_start_time() {
    let (mut engine, _) = open("editions/2/commit-wait", "wrong-clock");
    assert!(!puzzle(act(&mut engine, "clock c2 -100ms")).continues);
    assert!(puzzle(act(&mut engine, "invoke c2 read")).continues);
    let last_move = puzzle(act(&mut open("zookeeper-watches", "closing-time").0, "crash c1"));
    assert!(last_move.verbs.is_empty() && !last_move.continues, "{last_move:?}");
}

#[test]
fn a_quiz_about_a_broken_run_says_what_broke() {
    let (mut engine, scene) = open("problems-remote-calls", "name-the-bug");
    assert_eq!(scene.broke.map(|broke| broke.property.id.to_string()).as_deref(), Some("rpc-at-most-once"));
    assert_eq!(engine.ask(Command::Back).expect("there are events").broke, None);
}

#[test]
fn a_node_that_has_done_more_since_is_not_said_to_have_done_the_same() {
    let (mut engine, _) = open("happened-before", "inflate");
    let captions = (0..3).map(|_| engine.ask(Command::Forward).expect("an event").caption);
    let at_cy: Vec<_> = captions.filter(|caption| caption.node == "c3".parse().ok()).collect();
    assert!(!at_cy.is_empty() && at_cy.iter().all(|caption| !caption.continues_beat), "{at_cy:#?}");
}
