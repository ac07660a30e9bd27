//! Using the site with a keyboard. The tests also check where the focus is along the way.

use quorum_e2e::{LAPTOP, Page, visit};

#[test]
#[ignore = "takes over 15 seconds"]
fn a_learner_crashes_the_leader_forks_and_predicts_by_keyboard() {
    visit("learner-with-a-keyboard", LAPTOP, |page| {
        super::learner::begin_first_edition(page);
        page.tab_to(super::learner::LINK);
        page.press("Enter");
        page.see("[data-step=first-leader]");
        page.press("]");
        page.press("]");
        page.speed_is("4×");

        page.hurry();
        page.press("Space");
        page.see("[data-goal=reached]");
        page.see(".app[data-playing=false]");
        let Some(first) = page.leader() else { page.fail("a leader", "the goal was reached without one") };
        let crash = crash(page, &first.node);

        page.press("k");
        let second = page.leader_after(first.term);
        page.press("k");
        page.see(".app[data-playing=false]");
        assert_ne!(second.node, first.node, "the crashed server is still the leader");
        let end = page.clock().events;

        page.tab_to("[data-timeline]");
        while page.clock().event >= crash {
            step_back(page);
        }
        page.node_is(&first.node, "up");
        assert_eq!(page.leader(), Some(first.clone()), "it was the leader before it crashed");
        while page.reachable_message("Vote").is_none() {
            step_back(page);
        }
        page.focus_on("[data-timeline]");

        let branches = page.branches().len();
        let vote = page.reachable_message("Vote").unwrap_or_else(|| page.fail("a vote", "it was there a moment ago"));
        page.tab_back_to(&format!("[data-message='{vote}']"));
        page.press("Enter");
        page.focus_on(".card [data-shortcut=d]");
        page.press("ArrowDown");
        page.focus_on(".card [data-shortcut=x]");
        page.press("Enter");
        page.see_no(".card");
        page.just_did(&format!("drop {vote}"));
        let fork = page.new_branch(branches + 1);
        page.press("k");
        let third = page.leader_after(0);
        page.press("k");
        page.see(".app[data-playing=false]");

        page.tab_to("[data-action=details]");
        page.press("Enter");
        page.tab_to("[data-branch='0']");
        page.press("Enter");
        page.see("[data-branch='0'][aria-pressed=true]");
        page.at_event(end);
        assert_eq!(page.leader(), Some(second), "the first run is unchanged");
        page.focus_on("[data-branch='0']");
        page.tab_to(&format!("[data-branch='{}']", fork.id));
        page.press("Enter");
        page.see(&format!("[data-branch='{}'][aria-pressed=true]", fork.id));
        page.node_is(&first.node, "up");
        assert_eq!(page.leader(), Some(third), "the fork is unchanged");

        predict(page);
    });
}

/// Moves the focus to a node, crashes it from its card, and returns the crash's event number.
fn crash(page: &Page, node: &str) -> u64 {
    let at = format!("[data-node={node}]");
    page.tab_to("[data-node=n1]");
    while page.value("document.activeElement.matches(arg)", at.as_str()) == false {
        page.press("ArrowRight");
    }
    page.press("Enter");
    page.focus_on(".card button");
    page.press("Escape");
    page.see_no(".card");
    page.focus_on(&at);
    page.press("Enter");
    page.focus_on(".card button");
    page.press("x");
    page.see_no(".card");
    page.just_did(&format!("crash {node}"));
    page.node_is(node, "down");
    page.focus_on(&at);
    page.clock().event
}

fn step_back(page: &Page) {
    let before = page.clock().event;
    page.press("ArrowLeft");
    page.at_event(before - 1);
}

fn predict(page: &Page) {
    // At the end of the page, the focus wraps around to the top.
    page.tab_to(".foot [data-next]");
    page.press("Enter");
    page.see("[data-step=one-leader-a-term]");
    page.focus_on(".lesson h1");
    choose(page, "never");
    page.see("[data-verdict=right]");

    page.tab_to(".foot [data-next]");
    page.press("Enter");
    page.see("[data-step=crash-the-leader]");
    page.tab_to("[data-go]");
    page.press("Space");
    page.node_is("n3", "down");
    page.see("[data-goal=reached]");

    page.tab_to(".foot [data-next]");
    page.press("Enter");
    page.see("[data-step=split-vote]");
    choose(page, "n2");
    page.tab_to("[data-go]");
    page.press("Enter");
    page.see("[data-verdict=wrong]");

    page.tab_to("[data-retry]");
    page.press("Enter");
    page.see_no("[data-verdict]");
    page.tab_back_to("[data-answer] input");
    choose_here(page, "nobody");
    page.tab_to("[data-go]");
    page.press("Enter");
    page.see("[data-verdict=right]");
}

/// Tabs to the answers and selects one.
pub fn choose(page: &Page, answer: &str) {
    page.tab_to("[data-answer] input");
    choose_here(page, answer);
}

/// Selects the focused answer, then presses the down arrow until `answer` is selected.
fn choose_here(page: &Page, answer: &str) {
    let wanted = format!("[data-answer={answer}] input:checked");
    page.press("Space");
    for _ in 0..page.count("[data-answer]") {
        if page.count(&wanted) == 1 {
            return;
        }
        page.press("ArrowDown");
    }
    page.fail(&wanted, "the arrow keys don't reach it");
}

/// Also checks where the focus is after each key press.
#[test]
fn the_whole_lesson_works_with_a_keyboard() {
    visit("whole-lesson-by-keyboard", LAPTOP.still(), |page| {
        const H1: &str = ".lesson h1";
        let press = |key: &str, then: &str| {
            page.press(key);
            page.focus_on(then);
        };
        let next_step = |step: &str| {
            page.see(".lesson[data-done=true]");
            page.tab_to(".foot [data-next]");
            page.press("Enter");
            page.see(&format!("[data-step={step}]"));
            page.focus_on(H1);
        };
        super::learner::begin_first_edition(page);
        page.tab_to(super::learner::LINK);
        press("Enter", H1);
        page.see("[data-step=first-leader]");
        for _ in 0..5 {
            press("]", H1);
        }
        press("Space", H1);
        page.see("[data-goal=reached]");
        page.focus_on(H1);

        next_step("one-leader-a-term");
        choose(page, "never");
        // The answers are now disabled, so the focus moves to the form with the verdict.
        page.focus_on("form.question");

        next_step("crash-the-leader");
        page.tab_to("[data-go]");
        press("Space", H1);
        page.node_is("n3", "down");
        page.see("[data-goal=reached]");

        for (step, answer) in [("split-vote", "nobody"), ("cut-off-a-minority", "elect"), ("minority-returns", "stays")]
        {
            next_step(step);
            choose(page, answer);
            page.focus_on(&format!("[data-answer={answer}] input"));
            page.tab_to("[data-go]");
            press("Enter", H1);
            if step == "minority-returns" {
                page.see("[data-note-words=higher-term]");
                page.see(".app[data-playing=false]");
                press("k", H1);
            }
            page.see("[data-verdict]");
            page.focus_on(H1);
        }

        next_step("cut-off-the-leader");
        for (server, side) in [("n1", "n1, n5"), ("n2", "n1, n2, n5")] {
            page.value("one(arg).focus()", format!("[data-node={server}]"));
            page.press("s");
            page.see(&format!("[data-wall][aria-label$='to {side}']"));
        }
        page.press("k");
        page.see("[data-goal=reached]");

        next_step("heal");
        page.tab_to("[data-hint]");
        press("Enter", "[data-hint]");
        page.see(".hint");
        page.tab_to("[data-action=details]");
        press("Enter", "[data-action=details]");
        page.tab_to("#faults-title ~ button");
        press("Enter", ".inspector");
        page.see_no(".faults");
        press("k", ".inspector");
        page.see(".lesson[data-done=true]");

        next_step("no-more-leaders");
        for server in ["n1", "n2", "n3"] {
            page.value("one(arg).focus()", format!("[data-node={server}]"));
            page.press("x");
            page.node_is(server, "down");
        }
        page.press("k");
        page.see(".lesson[data-done=true]");

        next_step("how-many-may-crash");
        choose(page, "one");
        page.focus_on("form.question");
        page.tab_to(".foot [data-next]");
        press("Enter", ".ending h1");
        page.tab_to(".ending a[href$='#/']");
        press("Enter", ".hero h1");
        page.read(".tracks", "finished");
    });
}

/// A card's letter shortcuts also work without the card, while the node, message or link has the focus.
#[test]
fn letter_shortcuts_act_on_the_focused_element() {
    visit("letters", LAPTOP.still(), |page| {
        page.open_sandbox();
        page.tab_to("[data-node=n1]");
        for (key, act) in [("p", "pause n1"), ("p", "resume n1"), ("i", "isolate n1"), ("i", "rejoin n1")] {
            page.press(key);
            page.just_did(act);
        }
        for (key, act) in [("x", "crash n1"), ("r", "restart n1"), ("w", "wipe n1"), ("r", "restart n1")] {
            page.press(key);
            page.just_did(act);
        }
        page.press("t");
        page.just_did("fire n1 election");
        page.focus_on("[data-node=n1]");

        let in_flight = |to: &str| format!("[data-message='n1>{to} RequestVote#1'][data-status=flying]");
        page.tab_to(&in_flight("n2"));
        page.press("c");
        page.just_did("duplicate n1>n2 RequestVote#1");
        page.press("l");
        page.just_did("delay n1>n2 RequestVote#1 50000us");
        page.press("d");
        page.just_did("deliver n1>n2 RequestVote#1");
        page.tab_to(&in_flight("n3"));
        page.press("x");
        page.just_did("drop n1>n3 RequestVote#1");

        page.tab_to("[data-link='n1|n4']");
        for (key, act) in [("1", "cut n1>n4"), ("2", "cut n4>n1"), ("h", "heal n1|n4"), ("x", "cut n1|n4")] {
            page.press(key);
            page.just_did(act);
        }
        page.focus_on("[data-link='n1|n4']");
    });
}

/// The event list is one tab stop. Arrow keys move between rows. Enter goes to a past event or runs a pending one.
#[test]
fn the_event_list_works_with_a_keyboard() {
    visit("event-list-keys", LAPTOP.still(), |page| {
        page.open_sandbox();
        page.tab_to(".event.next");
        let label = page.text(".event.next:focus .label");
        page.press("Enter");
        page.just_did(&label);
        for event in 2..=5 {
            page.press("ArrowRight");
            page.at_event(event);
        }
        page.tab_back_to("[data-filter]");
        page.tab_to("[data-event='5']");
        page.press("ArrowDown");
        page.press("ArrowDown");
        page.focus_on("[data-event='3']");
        page.press("Enter");
        page.at_event(3);
        page.focus_on("[data-event='3']");
        page.press("ArrowUp");
        page.focus_on("[data-event='4']");
    });
}

#[test]
fn shortcuts_work_after_clicks_but_not_in_text_fields() {
    visit("shortcuts", LAPTOP.still(), |page| {
        page.open_sandbox();
        page.click("[data-action=forward]");
        page.at_event(1);
        page.press("Space");
        page.see(".app[data-playing=true]");
        page.press("Space");
        page.see(".app[data-playing=false]");
        page.click("[data-inspect=n2]");
        page.press("Home");
        page.at_event(0);
        page.press("ArrowRight");
        page.at_event(1);
        page.press("ArrowRight");
        page.at_event(2);
        page.press("ArrowLeft");
        page.at_event(1);
        page.press("End");
        page.until("the end", "one('.clock').dataset.event === one('.clock').dataset.events", serde_json::Value::Null);
        page.press("4");
        page.see("[data-inspect=n4][aria-pressed=true]");

        page.press("/");
        page.focus_on("[data-filter]");
        let before = page.clock();
        page.type_in("k 4");
        page.press("Home");
        page.read("[data-inspect=n4][aria-pressed=true]", "n4");
        assert_eq!(page.clock(), before, "keys in a field moved the run");
        page.see(".app[data-playing=false]");
    });
}

/// The dialog opens with a key, takes the focus, and returns it.
#[test]
fn the_list_of_shortcuts_opens_and_closes() {
    visit("shortcuts-dialog", LAPTOP.still(), |page| {
        page.open_sandbox();
        page.tab_to("[data-action=play]");
        page.press("?");
        page.see("dialog[open]");
        page.read("dialog[open]", "Keyboard shortcuts");
        page.focus_on("dialog *");
        // After the dialog's only button, the focus leaves the page. Keys have no effect behind the dialog.
        page.press("Tab");
        page.press("Space");
        page.press("ArrowRight");
        page.see("dialog[open]");
        page.see(".app[data-playing=false]");
        page.at_event(0);
        page.press("Escape");
        page.see_no("dialog");
        page.focus_on("[data-action=play]");
    });
}

#[test]
fn a_number_opens_a_lessons_details_with_that_node() {
    visit("number-in-lesson", LAPTOP.still(), |page| {
        page.go("lessons/raft-election/?edition=1");
        page.see("[data-node=n3]");
        page.press("3");
        page.forward();
        page.see("[data-inspect=n3][aria-pressed=true]");
    });
}
