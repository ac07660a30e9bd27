//! Using the site with a mouse: electing a leader, crashing it, forking the run, and making a prediction.

use quorum_e2e::{LAPTOP, Page, visit};
use serde_json::Value;

/// A lesson with the timeline, a prediction and a quiz.
pub const LESSON: &str = "#/lesson/raft-election?edition=1";

/// The same lesson's link on the start page.
pub const LINK: &str = ".tracks a[href$='/lessons/raft-election/']";

/// Makes [`LINK`] open the first edition, as it does for a learner with work in it.
pub fn begin_first_edition(page: &Page) {
    page.see(".tracks a");
    page.value("one(arg).closest('.unit').open = true", LINK);
    page.store("quorum.work.raft-election", &quorum_lesson_core::HandIn::new("raft-election").write());
}

#[test]
#[ignore = "takes over 15 seconds"]
fn a_learner_crashes_the_leader_forks_the_past_and_predicts() {
    visit("learner-with-a-mouse", LAPTOP, |page| {
        page.go(LESSON);
        page.see("[data-lesson=raft-election][data-step=first-leader]");
        page.press("]");
        page.press("]");
        page.speed_is("4×");
        page.show("Inspector");

        page.hurry();
        page.play();
        page.see("[data-goal=reached]");
        let Some(first) = page.leader() else { page.fail("a leader", "the goal was reached without one") };

        page.open_card(&format!("[data-node={}]", first.node));
        page.press_action('x');
        page.just_did(&format!("crash {}", first.node));
        page.node_is(&first.node, "down");
        let crash = page.clock().event;

        page.play();
        let second = page.leader_after(first.term);
        page.pause();
        assert_ne!(second.node, first.node, "the crashed server is still the leader");
        let (trunk, end) = (page.branches()[0].id, page.clock().events);

        // The list only shows the latest events, so filter it to find the crash.
        page.click("[data-filter]");
        page.type_in("crash");
        page.click(&format!("[data-event='{crash}']"));
        page.at_event(crash);
        page.click("[data-filter]");
        (0.."crash".len()).for_each(|_| page.press("Backspace"));
        page.back();
        page.node_is(&first.node, "up");
        assert_eq!(page.leader(), Some(first.clone()), "it was the leader before it crashed");
        while page.reachable_message("Vote").is_none() {
            page.back();
        }

        let branches = page.branches().len();
        let vote = page.reachable_message("Vote").unwrap_or_else(|| page.fail("a vote", "it was there a moment ago"));
        page.open_card(&format!("[data-message='{vote}']"));
        page.press_action('x');
        page.just_did(&format!("drop {vote}"));
        let fork = page.new_branch(branches + 1);
        assert!(fork.tooltip.contains(&format!("drop {vote}")), "the tooltip names the action: {}", fork.tooltip);
        page.see(&format!("[data-message='{vote}'][data-status=lost]"));
        page.play();
        let third = page.leader_after(0);
        page.pause();

        page.go_to_branch(trunk);
        page.at_event(end);
        page.node_is(&first.node, "down");
        assert_eq!(page.leader(), Some(second), "the first run is unchanged");
        page.go_to_branch(fork.id);
        page.node_is(&first.node, "up");
        assert_eq!(page.leader(), Some(third), "the fork is unchanged");
        assert!(!page.events().iter().any(|label| label.starts_with("crash")), "the crash is in the other branch");

        predict(page);
    });
}

/// Continues to the lesson's first prediction, and answers it incorrectly, then correctly.
fn predict(page: &Page) {
    page.click(".foot [data-next]");
    page.see("[data-step=one-leader-a-term]");
    page.click("[data-answer=timers] input");
    page.see("[data-verdict=wrong]");
    page.click("[data-answer=never] input");
    page.see("[data-verdict=right]");

    page.click(".foot [data-next]");
    page.see("[data-step=crash-the-leader]");
    page.node_is("n3", "up");
    page.click("[data-go]");
    page.node_is("n3", "down");
    page.see("[data-goal=reached]");

    page.click(".foot [data-next]");
    page.see("[data-step=split-vote]");
    page.see("[data-go]:disabled");
    page.click("[data-answer=n2] input");
    page.click("[data-go]");
    page.see("[data-verdict=wrong]");
    page.see("[data-answer=n2].wrong");
    page.see("[data-answer=nobody].correct");
    // The run has revealed the answer, so the step is done. The wrong prediction is still recorded.
    page.see("[data-step=split-vote][data-done=true]");
    page.see(".foot [data-next]");
    page.see("[data-go-step=split-vote][aria-label*='your first answer was wrong']");

    page.click("[data-retry]");
    page.see_no("[data-verdict]");
    page.click("[data-answer=nobody] input");
    page.click("[data-go]");
    page.see("[data-verdict=right]");
    page.see("[data-go-step=split-vote][aria-label*='your first answer was wrong']");
    page.see(".foot [data-next]");
}

/// Follows the instructions in every step, up to the last page.
#[test]
fn the_whole_lesson_works_with_a_mouse() {
    visit("whole-lesson", LAPTOP, |page| {
        page.go(LESSON);
        page.see("[data-step=first-leader]");
        for _ in 0..5 {
            page.press("]");
        }
        page.play();
        next(page, "one-leader-a-term");
        page.click("[data-answer=never] input");
        next(page, "crash-the-leader");
        page.click("[data-go]");
        for (step, truth) in
            [("split-vote", "nobody"), ("cut-off-a-minority", "in-vain"), ("minority-returns", "steps-down")]
        {
            next(page, step);
            page.click(&format!("[data-answer={truth}] input"));
            page.click("[data-go]");
            if step == "minority-returns" {
                page.see("[data-note-words=higher-term]");
                page.see(".app[data-playing=false]");
                page.play();
            }
            page.see("[data-verdict=right]");
        }
        next(page, "cut-off-the-leader");
        for (server, side) in [("n1", "n1 and n5 can’t"), ("n2", "n1, n2 and n5 can’t")] {
            page.open_card(&format!("[data-node={server}]"));
            page.press_action('s');
            page.read(".story", side);
        }
        page.play();
        next(page, "heal");
        page.click("[data-hint]");
        page.see(".hint");
        page.click(".partition");
        page.see_no(".partition");
        page.play();
        next(page, "no-more-leaders");
        for server in ["n3", "n4", "n5"] {
            page.open_card(&format!("[data-node={server}]"));
            page.press_action('x');
        }
        page.play();
        next(page, "how-many-may-crash");
        page.click("[data-answer=one] input");
        page.click(".foot [data-next]");
        page.see("[data-ending]");
        page.click(".brand");
        page.read(".tracks", "finished");
    });
}

/// Waits until the current step is done, and moves to the next one.
fn next(page: &Page, step: &str) {
    page.see(".lesson[data-done=true]");
    page.click(".foot [data-next]");
    page.see(&format!(".lesson[data-step={step}]"));
}

/// If the learner has already done what the step's button does, the page says how to restart the step.
#[test]
#[ignore = "takes over 15 seconds"]
fn a_stuck_step_can_be_restarted() {
    visit("step-again", LAPTOP.still(), |page| {
        page.go(LESSON);
        page.see("[data-step=first-leader]");
        while page.count("[data-goal=reached]") == 0 {
            page.forward();
        }
        next(page, "one-leader-a-term");
        page.click("[data-answer=never] input");
        next(page, "crash-the-leader");
        page.show("Inspector");
        page.click("[data-inspect=n3]");
        page.click(".acts [data-act='wipe n3']");
        page.just_did("wipe n3");
        // The engine is slow, so the clock asks for the next event before the error has arrived.
        page.value("window.engineDelayMs = arg", 1_000);
        page.click("[data-go]");
        page.value("window.engineDelayMs = arg", 0);
        page.read(".toast", "Restart this step to try again.");
        page.click("[data-retry]");
        page.node_is("n3", "up");
        page.click("[data-go]");
        page.node_is("n3", "down");
        page.see("[data-goal=reached]");
    });
}

#[test]
fn a_lesson_resumes_where_the_learner_left_off() {
    visit("lesson-resumed", LAPTOP.still(), |page| {
        page.go(LESSON);
        page.see("[data-step=first-leader]");
        while page.count("[data-goal=reached]") == 0 {
            page.forward();
        }
        page.click(".foot [data-next]");
        page.see("[data-step=one-leader-a-term]");
        page.reload();
        page.see("[data-step=one-leader-a-term]");
        page.click(".brand");
        page.read(".tracks", "2 of 10");
    });
}

/// Leaving the page ends the run. The browser's Back and Forward buttons leave no state behind.
#[test]
fn the_back_button_stops_a_running_lesson() {
    visit("way-back", LAPTOP, |page| {
        page.see(".hero");
        page.go(LESSON);
        page.see("[data-step=first-leader]");
        page.play();
        page.see("[data-message][data-status=flying]");
        page.value("history.back()", Value::Null);
        page.see(".hero");
        for key in ["k", "ArrowRight", "End", "?"] {
            page.press(key);
        }
        page.see_no("dialog");
        page.value("history.forward()", Value::Null);
        page.see("[data-step=first-leader]");
        page.at_event(0);
        page.see(".app[data-playing=false]");
    });
}
