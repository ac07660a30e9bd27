//! What tells the story of a run: the captions and the stage in the sandbox, and the narrator in a lesson.

use quorum_e2e::{LAPTOP, PHONE, Page, Screen, browser_test, site_file, visit};
use quorum_lesson::Lesson;
use quorum_scene::{Command, LessonSource, Recording, Reply};
use quorum_tests::Ask;
use serde_json::Value;

use crate::walk::{
    perform,
    screen::{go_on_until, wait_for_stop},
};

/// Opens the sandbox with the run at which a lesson's step starts.
pub fn open_in_sandbox(page: &Page, lesson: &str, step: &str) {
    let json = site_file(&format!("lessons/{lesson}/lesson.json"));
    let index = Lesson::parse(&json).expect("a lesson").steps.iter().position(|other| other.id() == step).expect(step);
    let mut lab = quorum_tests::engine();
    lab.ask(Command::OpenLesson(LessonSource::new(lesson, &json))).expect("it opens");
    let scene = lab.ask(Command::Step { index: index as u32 }).expect("the step");
    let Ok(Reply::Recording(saved)) = lab.handle(Command::Save) else { panic!("no recording") };
    let run = Recording { lesson: None, step: None, step_from: None, ..Recording::parse(&saved).expect("a run") };
    page.go("#/nowhere");
    page.see_no(".screen");
    page.drop_text("run.json", &serde_json::to_string(&run).expect("JSON"));
    page.until("the step's run", "one('.sandbox').dataset.digest === arg", scene.digest.as_str());
    page.see(".scene [data-node]");
}

/// Opens five Raft servers in the sandbox, of which n3 starts the first election.
fn open_election(page: &Page) {
    open_in_sandbox(page, "test-election", "first-leader");
}

#[browser_test(LAPTOP.still())]
fn a_run_that_ends_before_its_goal_says_what_to_do(page: &Page) {
    page.go("lessons/test-redlock/");
    page.see("[data-step=one-crash] .seat");
    page.full_speed();
    go_on_until(page, "the end of the run", "main === 'wait'");
    page.read("[data-hint]", "New hint");
    page.click("[data-hint]");
    page.read(".thought", "Restart this step");
    page.click("[data-action=retry]");
    page.see_no("[data-hint-words]");
    wait_for_stop(page);
    page.see("[data-main=run]");
}

#[browser_test(LAPTOP.still(), PHONE.still())]
fn the_caption_says_how_long_the_wait_was_and_leads_to_the_causes_of_its_event(page: &Page) {
    open_election(page);
    page.see(".story");
    page.see_no(".story .why");
    page.forward();
    page.read(".story .later", " ms later");
    page.forward();
    page.read(".story", "votes for");
    page.see_no(".story .later");
    page.click(".story .why");
    page.see("[data-why]");
    page.read("[data-why]", "starts an election");
    page.read("#asked-words", "RequestVote, which n3 sent");
    page.click("[data-why] h2 button");
    page.see_no("[data-why]");
}

#[browser_test(LAPTOP.still())]
fn after_fast_playback_the_caption_is_about_the_last_event(page: &Page) {
    page.open_sandbox();
    page.full_speed();
    page.play();
    page.until("two seconds of virtual time to pass", "one('.screen').dataset.us > 2e6", Value::Null);
    page.pause();
    page.until("the last event's caption", "one('.story').dataset.caption === one('.screen').dataset.event", "");
}

#[browser_test(LAPTOP.still())]
fn a_lesson_only_names_branches_in_its_drawer(page: &Page) {
    page.open_step("test-election", "first-leader");
    page.press("ArrowRight");
    page.at_event(1);
    page.see_no(".branches");
    page.open_drawer("timeline");
    page.read(".drawer [data-branch]", "A");
}

#[browser_test(PHONE.still())]
fn a_click_on_a_server_answers_a_prediction(page: &Page) {
    page.open_step("test-election", "split-vote");
    wait_for_stop(page);
    page.see(".answer-list");
    assert_eq!(page.count(".seat .tap"), 2, "only n2 and n5 are answers");
    page.full_speed();
    page.click("[data-node=n5] .tap");
    page.see("[data-verdict=wrong]");
    page.see_no(".seat .tap");
}

#[browser_test(LAPTOP.still(), PHONE.still())]
fn a_clients_card_says_which_servers_it_cannot_reach(page: &Page) {
    open_in_sandbox(page, "test-redlock", "one-crash");
    page.read("[data-node=c1][data-status=deaf]", "can’t hear n4 and n5");
    page.read("[data-node=c2][data-status=deaf]", "can’t hear n1 and n2");
}

#[browser_test(LAPTOP.still())]
fn fast_playback_stops_at_a_violation_that_is_over_after_a_moment(page: &Page) {
    page.open_step("test-redlock", "one-crash");
    perform(page, "crash n3");
    perform(page, "restart n3");
    page.see_no("[data-verdict]");
    page.hurry();
    page.full_speed();
    go_on_until(page, "the win", "one('[data-verdict=right]') != null");
    page.open_drawer("state");
    page.read("[data-property=one-holder][data-status=no]", "c1 and c2");
}

#[test]
fn each_protocol_places_its_nodes_by_their_roles() {
    // The nodes from top to bottom, with a bar between two heights.
    const ROWS: &str = "Object.values(Object.groupBy(all('.seat'), card => card.matches('.upper > *')))
        .map(row => row.map(node => node.dataset.node).join(' ')).join(' | ')";
    for (lesson, step, rows) in [
        ("test-paxos", "order-pizza", "c1 n1 n2 c2 | n3 n4 n5"),
        ("test-redlock", "leases", "c1 n6 c2 | n1 n2 n3 n4 n5"),
    ] {
        visit("places", LAPTOP.still(), |page| {
            open_in_sandbox(page, lesson, step);
            assert_eq!(page.value(ROWS, Value::Null), rows, "{lesson}");
        });
    }
    visit("places", LAPTOP.still(), |page| {
        page.open_ready_sandbox("two-phase-commit");
        page.set_up(3, 1, "");
        assert_eq!(page.value(ROWS, Value::Null), "c1 n1 | n2 n3", "two-phase commit");
    });
}

#[browser_test(Screen { width: 320, ..PHONE }.still())]
fn long_code_wraps_in_a_lessons_text(page: &Page) {
    page.open_step("test-ring", "nobody-is-asked");
    go_on_until(page, "the code", "one('.thought pre') != null");
    page.value("all('.thought code').forEach(code => code.append('_and_a_long_name'.repeat(8)))", Value::Null);
    let too_wide = "all('.narration, .thought, .thought pre').filter(box => box.scrollWidth > box.clientWidth).length";
    assert_eq!(page.value(too_wide, Value::Null), 0);
}
