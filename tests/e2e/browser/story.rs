//! During playback, each event gets a caption that stays long enough to read.

use quorum_e2e::{LAPTOP, PHONE, Screen, visit};
use serde_json::Value;

#[test]
#[ignore = "takes over 15 seconds"]
fn playback_narrates_an_election() {
    for (screen, name) in [(LAPTOP, "story"), (PHONE, "story-on-a-phone")] {
        visit(name, screen, |page| {
            page.go("#/lesson/raft-election?edition=1");
            page.see("[data-step=first-leader]");
            page.show("Stage");
            if screen.width == PHONE.width {
                page.hurry();
            }
            page.play();
            page.read(".story", "starts an election in term 1");
            page.read("[data-live]", "n3 starts an election in term 1");
            page.read(".story", "votes for");
            page.see(".node.in-caption");
            page.read(".story", "in term 1: 2 of the 3 needed");
            page.read(".story", "becomes leader of term 1");
            // Play stops at the goal, and the caption stays.
            page.see(".app[data-playing=false]");
            page.read(".story", "becomes leader of term 1");
            page.read(".story", "3 of 5. That’s a majority");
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
        page.go("#/lesson/raft-election?edition=1");
        page.see(".lesson");
        page.full_speed();
        page.play();
        page.click(".foot [data-next]");
        page.until("the question to be in view from the start", IN_VIEW, ".ask");
        page.see(".expand[aria-expanded=true]");
        page.until("the last answer to be in view", IN_VIEW, "[data-answer=never]");
        page.click(".expand");
        page.click(".read-on button");
        page.see(".expand[aria-expanded=true]");
        page.click(".expand");
        page.click("[data-answer=never] input");
        page.see(".prose.then");
        page.until("the verdict to be in view", IN_VIEW, ".verdict-title");
    });
}

#[test]
fn a_phone_shows_the_stage_its_caption_and_the_question_together() {
    // Nothing covers the top, the middle or the bottom of any of these, and they're all on the screen.
    const ARE_IN_VIEW: &str = "['.drawing', '.story .lead', arg].map(css => one(css)).every(element => {
        const { left, width, top, height } = element.getBoundingClientRect();
        const isAt = y => element.contains(document.elementFromPoint(left + width / 2, y));
        return height > 12 && [top + 2, top + height / 2, top + height - 2].every(isAt);
    })";
    let steps = [
        ("first-leader", ".goal"),
        ("one-leader-a-term", ".ask"),
        ("crash-the-leader", ".goal"),
        ("split-vote", ".ask"),
    ];
    for (index, (step, task)) in steps.into_iter().enumerate() {
        visit("together-on-a-phone", PHONE.still(), |page| {
            page.open_step("raft-election", &steps.map(|(step, _)| step)[..index], step);
            for has_more_text in [true, false] {
                page.see(&format!(".expand[aria-expanded={has_more_text}]"));
                page.until(&format!("everything to be in view in {step}"), ARE_IN_VIEW, task);
                page.click(".expand");
            }
        });
    }
}

#[test]
fn a_run_that_ends_before_its_goal_says_what_to_do() {
    visit("stuck", LAPTOP.still(), |page| {
        page.store("quorum.progress.redlock-and-the-pause", r#"{"format":2,"done":["three-of-five"]}"#);
        page.go("lessons/redlock-and-the-pause/?edition=1");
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
            page.go("#/lesson/raft-election?edition=1");
            page.see(".story");
            page.see_no(".story .why");
            page.forward();
            page.forward();
            page.read(".story", "votes for");
            page.click(".story .why");
            page.see("[data-why]");
            page.read("[data-why]", "starts an election");
            page.read("#asked-words", "RequestVote, which n3 sent");
            page.see_no(".event-row");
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
        page.go("#/lesson/raft-election?edition=1");
        page.forward();
        page.back();
        assert_eq!(page.text(".clock small"), "event 0 of 1");
        page.see_no(".branches");
        page.show("Inspector");
        page.read(".clock", "event 0 of 1, branch A");
        page.see(".branches");
    });
}

#[test]
fn a_click_on_a_server_answers_a_prediction_until_it_is_submitted() {
    visit("answer-by-click", PHONE.still(), |page| {
        page.open_step("raft-election", &["first-leader", "one-leader-a-term", "crash-the-leader"], "split-vote");
        page.see(".expand[aria-expanded=true]");
        assert_eq!(page.count(".node.answer"), 2, "only n2 and n5 are answers");
        page.click("[data-node=n5] .node-body");
        page.see("[data-answer=n5] input:checked");
        page.see(".chosen[data-node=n5][aria-pressed=true]");
        page.see_no("[data-retry]");
        page.see_no("[data-card]");
        page.full_speed();
        page.click("[data-go]");
        page.see("[data-verdict=wrong]");
        page.see(".expand[aria-expanded=false]");
        page.open_card("[data-node=n5]");
    });
}

#[test]
fn a_phones_card_leaves_its_server_in_view() {
    const IS_UNCOVERED: &str = "((node, card) => node.bottom <= card.top || node.top >= card.bottom)
        (one(`[data-node=${arg}] .node-body`).getBoundingClientRect(), one('[data-card]').getBoundingClientRect())";
    visit("card-on-a-phone", PHONE.still(), |page| {
        page.open_step("raft-election", &[], "first-leader");
        for server in ["n1", "n3"] {
            page.open_card(&format!("[data-node={server}]"));
            page.until(&format!("{server} to be uncovered"), IS_UNCOVERED, server);
            page.click(".card-close");
        }
    });
}

#[test]
fn shaded_areas_show_which_servers_each_client_reaches() {
    const SERVERS_IN_AREA: &str = "all('.node[data-node^=n]').filter(node => {
        const { e: x, f: y } = new DOMMatrix(getComputedStyle(node).transform);
        return one(`[data-reach=${arg}]`).isPointInStroke(new DOMPoint(x, y));
    }).map(node => node.dataset.node).join(' ')";
    for screen in [LAPTOP, PHONE] {
        visit("reach", screen.still(), |page| {
            page.open_step("redlock-and-the-pause", &["three-of-five"], "one-crash");
            assert_eq!(page.value(SERVERS_IN_AREA, "c1"), "n1 n2 n3");
            assert_eq!(page.value(SERVERS_IN_AREA, "c2"), "n3 n4 n5");
            assert_eq!(page.count(".reach.tone-lead[data-reach=c1], .node.tone-lead"), 5, "c1, its area and its keys");
            page.see_no(".story.violation");
            for key in ['x', 'r'] {
                page.open_card("[data-node=n3]");
                page.press_action(key);
            }
            // The violation is over after a moment, so fast playback has to stop at it.
            page.hurry();
            page.full_speed();
            page.play();
            page.read(".story.violation .lead", "c1 and c2");
        });
    }
}

#[test]
fn a_note_leaves_the_stage_when_the_run_has_moved_on() {
    visit("old-note", LAPTOP.still(), |page| {
        page.open_step("raft-election", &["first-leader", "one-leader-a-term", "crash-the-leader"], "split-vote");
        page.hurry();
        page.click("[data-answer=nobody] input");
        page.click("[data-go]");
        page.see(".bubble[data-note=tie]");
        page.full_speed();
        page.see("[data-verdict=right]");
        page.see_no(".bubble");
        page.see("[data-note-words=tie]");
    });
}

#[test]
fn a_caption_says_how_long_the_wait_before_it_was() {
    visit("later", LAPTOP.still(), |page| {
        page.open_step("raft-election", &[], "first-leader");
        page.forward();
        page.read(".story .later", " ms later");
        page.forward();
        page.see_no(".story .later");
    });
}

#[test]
fn each_protocol_places_its_nodes_by_their_roles() {
    // The nodes from top to bottom, with a bar between two heights.
    const ROWS: &str = "Object.values(Object.groupBy(all('.drawing [data-node]'), node => Math.round(new DOMMatrix(getComputedStyle(node).transform).f)))
        .map(row => row.map(node => node.dataset.node).join(' ')).join(' | ')";
    for (lesson, step, rows) in [
        ("paxos-one-value", "two-phases", "c1 c2 | n1 n2 | n3 n4 n5"),
        ("redlock-and-the-pause", "three-of-five", "n1 n2 n3 n4 n5 | c1 c2 | n6"),
        ("two-phase-commit", "can-you", "n2 n3 | n1 | c1"),
    ] {
        visit("places", LAPTOP.still(), |page| {
            page.open_step(lesson, &[], step);
            assert_eq!(page.value(ROWS, Value::Null), rows, "{lesson}");
        });
    }
}

#[test]
fn long_code_wraps_in_a_lessons_text() {
    visit("long-code", Screen { width: 320, ..PHONE }.still(), |page| {
        page.open_step("modulo-vs-ring", &[], "nobody-is-asked");
        page.value("all('.prose code').forEach(code => code.append('_and_a_long_name'.repeat(8)))", Value::Null);
        let too_wide = "all('.lesson .scroll, .prose pre').filter(box => box.scrollWidth > box.clientWidth).length";
        assert_eq!(page.value(too_wide, Value::Null), 0);
    });
}
