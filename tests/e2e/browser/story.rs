//! During playback, each event gets a caption that stays long enough to read.

use quorum_e2e::{LAPTOP, PHONE, visit};
use serde_json::Value;

#[test]
fn playback_narrates_an_election() {
    for (screen, name) in [(LAPTOP, "story"), (PHONE, "story-on-a-phone")] {
        visit(name, screen, |page| {
            page.go("#/lesson/raft-election");
            page.see("[data-step=first-leader]");
            page.show("Stage");
            if screen.width == PHONE.width {
                page.hurry();
            }
            page.play();
            page.read(".story", "starts an election in term 1");
            page.read(".story", "votes for");
            page.see(".node.told");
            page.read(".story", "in term 1: 2 (needed: 3)");
            page.read(".story", "becomes leader of term 1");
            // Play stops at the goal, and the caption stays.
            page.see(".app[data-playing=false]");
            page.read(".story", "becomes leader of term 1");
            page.back();
            page.read(".story", "reached");
        });
    }
}

#[test]
fn real_time_playback_does_not_pause_for_captions() {
    visit("real-time", LAPTOP, |page| {
        page.open_sandbox();
        for _ in 0..7 {
            page.press("]");
        }
        page.play();
        page.until("two seconds of virtual time to pass", "one('.clock').dataset.us > 2e6", Value::Null);
        page.pause();
    });
}

#[test]
fn a_phone_scrolls_to_the_question_and_then_to_the_verdict() {
    const IN_VIEW: &str = "((box, pane) => box.top >= pane.top - 1 && box.bottom <= pane.bottom + 1)
        (one(arg).getBoundingClientRect(), one('.lesson .scroll').getBoundingClientRect())";
    visit("verdict-on-a-phone", PHONE.still(), |page| {
        page.go("#/lesson/raft-election");
        page.see(".lesson");
        page.full_speed();
        page.play();
        page.click(".foot [data-next]");
        page.until("the question to be in view from the start", IN_VIEW, ".ask");
        page.click(".read-on button");
        page.see(".expand[aria-expanded=true]");
        let is_uncovered = "one('.drawing').getBoundingClientRect().bottom <= one('.left').getBoundingClientRect().top";
        page.until("the picture to stay in view", is_uncovered, Value::Null);
        page.until("the first answer to be in view", IN_VIEW, "[data-answer]");
        page.click(".expand");
        page.click("[data-answer=never] input");
        page.see(".prose.then");
        page.until("the verdict to be in view", IN_VIEW, ".verdict-title");
    });
}

#[test]
fn a_run_that_ends_before_its_goal_says_what_to_do() {
    visit("stuck", LAPTOP.still(), |page| {
        page.value(
            "localStorage.setItem('quorum.progress.redlock-and-the-pause', arg)",
            r#"{"format":2,"done":["three-of-five"]}"#,
        );
        page.go("lessons/redlock-and-the-pause/");
        page.see("[data-step=one-crash]");
        page.full_speed();
        page.play();
        page.read(".stuck", "restart this step");
        page.click("[data-retry]");
        page.see_no(".stuck");
    });
}

#[test]
fn the_caption_leads_to_the_causes_of_its_event() {
    for screen in [LAPTOP, PHONE] {
        visit("caption-why", screen.still(), |page| {
            page.go("#/lesson/raft-election");
            page.see(".story");
            page.see_no(".story .why");
            page.forward();
            page.forward();
            page.read(".story", "votes for");
            page.click(".story .why");
            page.see("[data-why]");
            page.read("[data-why]", "starts an election");
            page.click("[data-why] h2 button");
            page.see(".lesson .foot");
            page.see_no(".inspector");
        });
    }
}

#[test]
fn after_fast_playback_the_caption_is_about_the_last_event() {
    visit("caption-after-real-time", LAPTOP.still(), |page| {
        page.open_sandbox();
        page.full_speed();
        page.play();
        page.until("two seconds of virtual time to pass", "one('.clock').dataset.us > 2e6", Value::Null);
        page.pause();
        page.until("the last event's caption", "one('.story').dataset.caption === one('.clock').dataset.event", "");
    });
}

#[test]
fn a_lesson_only_names_branches_in_its_details() {
    visit("branch-names", LAPTOP.still(), |page| {
        page.go("#/lesson/raft-election");
        page.forward();
        page.back();
        assert_eq!(page.text(".clock small"), "event 0 of 1");
        page.see_no(".branches");
        page.show("Inspector");
        page.read(".clock", "event 0 of 1, branch A");
        page.see(".branches");
    });
}
