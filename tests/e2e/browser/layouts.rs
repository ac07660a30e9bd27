//! A lesson at a linked step, on a projector, in a frame and on paper.

use quorum_e2e::{LAPTOP, Page, Screen, browser_test, visit};
use serde_json::Value;

use crate::walk::screen::{must_be_readable, prepare, wait_for_stop};

/// What the audience of a lecture sees: the step, the event, the narrator's words and the main button.
const SLIDE: &str = "[one('.screen').dataset.step, one('.screen').dataset.event,
    ...['.aim', '.thought', '[data-main]'].map(css => one(css).textContent)].join(' | ')";

#[browser_test(LAPTOP.still())]
fn a_link_opens_any_step(page: &Page) {
    page.go("lessons/test-election/?step=crash-the-leader");
    page.see("[data-step=crash-the-leader]");
    page.use_menu("share");
    page.until("the same link", "one('[name=step-link]').value === location.href", Value::Null);
    // This quiz is about the previous step's run.
    page.go("#/lesson/test-election?step=one-leader-a-term");
    page.read("[data-node=n3] .head", "leads term 1");
    page.see("[data-step=one-leader-a-term]");
    assert_eq!(page.count(".steps .done"), 0);
    page.go("#/lesson/test-election?step=gone");
    page.read("[data-notice]", "no such step");
}

#[browser_test(LAPTOP.still())]
fn a_lecture_advances_with_keys_and_saves_nothing(page: &Page) {
    page.go("lessons/test-election/");
    page.see("[data-main]");
    page.use_menu("teach");
    page.click("[data-action=lecture]");
    page.see("[data-layout=lecture][data-step=first-leader]");
    wait_for_stop(page);
    for (event, caption) in [(1, "timer expired first"), (2, "n1 votes for")] {
        page.press("ArrowRight");
        page.read(&format!(".screen[data-playing=false][data-event='{event}'] .thought"), caption);
    }
    page.must_be_accessible("a lecture");
    page.press("n");
    page.see("[data-step=one-leader-a-term]");
    wait_for_stop(page);
    page.click("[data-answer=never]");
    page.see("[data-verdict=right]");
    wait_for_stop(page);
    page.press("ArrowRight");
    page.see("[data-step=crash-the-leader]");
    assert_eq!(page.count("[data-go-step]:disabled"), 0);
    assert_eq!(page.value("Object.keys(localStorage).some(key => key.includes('test-election'))", Value::Null), false);
    page.click("[data-action=exit]");
    page.see(".screen:not([data-layout])[data-step=crash-the-leader]");
}

fn press_on_until(page: &Page, result: &str) {
    for _ in (0..60).take_while(|_| page.count(result) == 0) {
        page.press("ArrowRight");
        page.see(".screen[data-playing=false]");
    }
    page.see(result);
}

#[browser_test(LAPTOP.still())]
fn one_key_gets_through_a_prediction_a_task_and_a_quiz(page: &Page) {
    page.go("lessons/test-paxos/?step=only-n3-is-up&lecture");
    page.see("[data-step=only-n3-is-up] .seat");
    page.full_speed();
    press_on_until(page, "[data-step=only-n3-is-up][data-done=true]");
    assert_eq!(page.count("[data-verdict=wrong]"), 0, "nobody has made a prediction");
    page.read(".thought", "Make a promise,");
    for step in ["bring-one-back", "after-phase-1"] {
        press_on_until(page, &format!("[data-step={step}] [data-verdict=right]"));
    }
}

/// Presses a key of a presentation remote, and returns the slide at which the lecture waits next.
fn turn_page(page: &Page, key: &str) -> Value {
    const PRESS: &str = "document.activeElement.dispatchEvent(new KeyboardEvent('keydown', { key: arg, bubbles: true, cancelable: true }))";
    let before = page.value(SLIDE, Value::Null);
    page.value(PRESS, key);
    let has_changed = format!("one('.screen').dataset.playing === 'false' && {SLIDE} !== arg");
    page.until(&format!("{key} to leave {before}"), &has_changed, before);
    page.value(SLIDE, Value::Null)
}

/// Pages down from the start of a step until `goal` appears. Then checks that Page Up shows the same slides in reverse.
/// The first way ends right after a move. The second leads from a run through a quiz to a step with a run of its own.
#[test]
fn page_up_undoes_each_page_down() {
    for (step, goal) in [("crash-the-leader", "[data-status=down]"), ("first-leader", "[data-step=crash-the-leader]")] {
        visit(&format!("lecture-back-{step}"), LAPTOP.still(), |page| {
            page.go(&format!("lessons/test-election/?step={step}&lecture"));
            page.see(&format!("[data-step={step}] .seat"));
            page.full_speed();
            let mut slides = vec![page.value(SLIDE, Value::Null)];
            while page.count(goal) == 0 {
                assert!(slides.len() < 60, "Page Down doesn't reach {goal}: {slides:#?}");
                slides.push(turn_page(page, "PageDown"));
            }
            for (index, slide) in slides.iter().enumerate().rev().skip(1) {
                assert_eq!(turn_page(page, "PageUp"), *slide, "slide {index} of {slides:#?}");
            }
        });
    }
}

#[browser_test(LAPTOP.still())]
fn page_up_goes_back_from_the_last_page(page: &Page) {
    page.go("lessons/test-election/?step=how-many-may-crash&lecture");
    page.see("[data-step=how-many-may-crash] .seat");
    page.full_speed();
    let mut slides = vec![page.value(SLIDE, Value::Null)];
    while page.count("[data-main=leave]") == 0 {
        assert!(slides.len() < 60, "Page Down doesn't reach the end: {slides:#?}");
        slides.push(turn_page(page, "PageDown"));
    }
    page.press("PageDown");
    page.see("[data-ending]");
    page.press("PageUp");
    page.see("[data-main=leave]");
    assert_eq!(Some(page.value(SLIDE, Value::Null)), slides.pop());
    assert_eq!(Some(turn_page(page, "PageUp")), slides.pop());
}

/// The second size is a Full HD screen at 200% zoom.
#[test]
fn a_frame_and_a_zoomed_projector_have_the_stage_next_to_the_text() {
    const BESIDE: &str = "((box, text) => box.height >= 300 && box.width >= innerWidth / 2 && box.bottom <= innerHeight
        && (box.left >= text.right || box.right <= text.left))
        (...['.scene', '.thought'].map(css => one(css).getBoundingClientRect()))";
    for (width, height, query) in [(800, 640, "?embed"), (960, 480, "")] {
        visit("low-screen", Screen { width, height, ..LAPTOP.still() }, |page| {
            page.go(&format!("lessons/test-election/{query}"));
            page.until("a large stage next to the text", BESIDE, Value::Null);
            prepare(page);
            wait_for_stop(page);
            must_be_readable(page);
            page.must_be_accessible("the lesson");
            assert_eq!(page.count("[data-action=exit][target=_blank]"), u64::from(!query.is_empty()));
        });
    }
}

#[browser_test(LAPTOP.still())]
fn only_the_answer_key_has_answers(page: &Page) {
    for (query, answers, solutions) in [("handout", 0, 0), ("answer-key", 5, 3)] {
        page.go(&format!("#/lesson/test-election?{query}"));
        page.read("h1", if answers > 0 { "Answer key" } else { "A test election" });
        page.until("all pictures", "all('figure:has(.seat)').length === 8", Value::Null);
        assert_eq!(
            ["[data-printed]", "[data-right]", ".solution"].map(|css| page.count(css)),
            [10, answers, solutions]
        );
    }
    page.see("[data-printed=crash-the-leader] [data-node=n3][data-status=down]");
    page.must_be_accessible("the answer key");
}

#[browser_test(LAPTOP.still())]
fn the_guides_links_work(page: &Page) {
    const BROKEN: &str = "Promise.all(all('main a').map(async link =>
        (link.hash ? one(link.hash) : (await fetch(link.href)).ok) ? '' : link.href)).then(links => links.join(''))";
    page.click("a[href$='guide/']");
    page.read("h1", "Guide for instructors");
    assert_eq!(page.value(BROKEN, Value::Null), "");
    page.must_be_accessible("the guide");
}
