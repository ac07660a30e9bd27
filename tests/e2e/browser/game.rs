//! Puzzles and fixes by mouse, touch and keyboard: held letters, undo, medals and challenge links.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test, visit};
use serde_json::{Value, json};

use crate::walk::screen::{STAGE_IS_BEHIND, answer, press_main};

const LESSON: &str = "#/lesson/test-shop";
const ORDER: &str = "c1>n1 Call#1";
const TICKET: &str = "n1>c1 Reply#1";

/// A way to use a button.
type Input = fn(&Page, &str);

fn keyboard(page: &Page, css: &str) {
    const IS_BEFORE_FOCUS: &str = "document.activeElement !== document.body
        && one(arg).compareDocumentPosition(document.activeElement) === Node.DOCUMENT_POSITION_FOLLOWING";
    page.see(css);
    if page.value(IS_BEFORE_FOCUS, css) == true {
        page.tab_back_to(css);
    } else if page.value("document.activeElement.matches(arg)", css) != true {
        page.tab_to(css);
    }
    page.press("Enter");
}

/// The page's title. A click on it comes before each other one, because two in one place would be a double click.
const TITLE: &str = ".lesson-bar > b, .hero h1";

fn mouse(page: &Page, css: &str) {
    page.click(TITLE);
    page.click(css);
}

fn touch(page: &Page, css: &str) {
    page.tap(TITLE);
    page.tap(css);
}

/// Presses the main button until time stands still with a visible match of this selector.
fn play_to(page: &Page, input: Input, css: &str) {
    // A new step has its buttons a moment before its stage, and a press would then let the first letter pass.
    let next = format!(
        "one('[data-playing]').dataset.playing === 'false' && !one('.floor:empty') && !{STAGE_IS_BEHIND}
        && (all(arg).some(visible) ? 'there' : one('[data-main=run]') && 'on')"
    );
    while page.until(css, &next, css) == "on" {
        input(page, "[data-main]");
    }
}

/// Plays until a letter is in the learner's hand, and makes a move with it. The verb `release` lets it pass.
fn make(page: &Page, input: Input, message: &str, verb: &str) {
    let letter = format!(".letter.in-hand[data-message='{message}']");
    play_to(page, input, ".step-view:has([data-main=run]) .letter.in-hand");
    page.see(&letter);
    page.until("the letter to land", "one('.hand > .envelope').getAnimations().length === 0", Value::Null);
    assert_eq!(page.value(COVERED, Value::Null), json!([]), "the buttons for {message} cover something");
    input(page, &if verb == "release" { "[data-main=run]".to_owned() } else { format!("[data-move={verb}]") });
    page.see_no(&letter);
}

/// The cards, letters and stakes that are behind a button, other than their own.
const COVERED: &str =
    "all('.seat, .letter.in-hand, .stake, .aim').filter(other => all('[data-move], [data-main]').some(button => {
    const [box, own] = [other, button].map(element => element.getBoundingClientRect());
    return !other.contains(button) && box.left < own.right && own.left < box.right && box.top < own.bottom && own.top < box.bottom;
})).map(other => other.outerHTML.slice(0, 80))";

fn win(page: &Page, input: Input) {
    // The button is there before the network has been measured, and a press would let the first letter pass unseen.
    page.see(".letter.in-hand");
    make(page, input, ORDER, "release");
    make(page, input, TICKET, "drop");
    make(page, input, "c1>n1 Call#2", "release");
    page.see("[data-outcome=won]");
    page.read(".aim[data-verdict=right]", "with one move");
}

fn open(page: &Page, step: &str) {
    page.go(&format!("{LESSON}?step={step}"));
    page.see(&format!("[data-step={step}] .seat"));
}

fn try_fix(page: &Page, input: Input, fix: &str) {
    play_to(page, input, ".answer-list");
    page.until("all fixes to be in view", FIXES_IN_VIEW, Value::Null);
    input(page, &format!("[data-answer={fix}]"));
}

const DELIVER_ORDER: &str = ".live [data-from=c1] [data-verb=deliver]:enabled";

/// Plays the start page's level until one more order wins it.
fn lose_the_ticket(page: &Page, input: Input) {
    input(page, DELIVER_ORDER);
    input(page, ".live [data-from=n1] [data-verb=drop]:enabled");
    page.see(DELIVER_ORDER);
}

#[test]
fn the_start_pages_level_only_stores_a_win_and_leads_to_the_second_level() {
    const STORED: &str = "Object.keys({ ...localStorage, ...sessionStorage }).filter(key => key.includes(arg))";
    for (name, screen, input) in
        [("mouse", LAPTOP, mouse as Input), ("touch", PHONE.dark(), touch), ("keys", LAPTOP.still(), keyboard)]
    {
        visit(&format!("game-start-{name}"), screen, |page| {
            page.see(DELIVER_ORDER);
            let are_in_view = "all('.live .move').every(it => it.getBoundingClientRect().bottom <= innerHeight)";
            assert_eq!(page.value(are_in_view, Value::Null), true, "the moves are on the first screen");
            page.must_be_accessible("the start page's level");
            lose_the_ticket(page, input);
            assert_eq!(page.value(STORED, "what-can-go-wrong"), json!([]), "a look isn't work in the lesson");
            input(page, DELIVER_ORDER);
            page.read(".live .alarm", "Charged twice!");
            page.see(".live [data-main=next]");
            page.must_fit("the win");
            // The button fades in, and is too pale until then.
            page.value("one('.live .dock').getAnimations({ subtree: true }).forEach(it => it.finish())", Value::Null);
            page.must_be_accessible("the win");
            assert_ne!(
                page.value("getComputedStyle(one('.live [data-main=next]')).backgroundColor", ""),
                "rgba(0, 0, 0, 0)"
            );
            let done = "JSON.parse(localStorage['quorum.progress.what-can-go-wrong.3']).done";
            assert_eq!(page.value(done, Value::Null), json!(["lost-ticket"]));
            input(page, "[data-main=next]");
            page.see(".screen[data-step=slow-order] .levels .gold");
        });
    }
}

#[browser_test(LAPTOP.still())]
fn a_miss_and_a_move_can_be_taken_back(page: &Page) {
    page.go(LESSON);
    make(page, mouse, ORDER, "release");
    make(page, mouse, TICKET, "release");
    page.read("[data-outcome=missed] .thought", "paid once");
    page.must_be_accessible("a miss");
    page.focus_on("[data-main=retry]");
    page.press("Enter");
    make(page, mouse, ORDER, "drop");
    play_to(page, mouse, ".letter.in-hand");
    page.read("[data-move=drop]", "1 left");
    page.click("[data-action=undo-move]");
    page.read("[data-move=drop]", "2 left");
    win(page, mouse);
}

#[test]
#[ignore = "takes over 15 seconds"]
fn a_challenge_has_the_score_but_not_the_solution() {
    for (name, screen, input) in
        [("mouse", LAPTOP, mouse as Input), ("touch", PHONE, touch), ("keys", LAPTOP, keyboard)]
    {
        visit(&format!("game-challenge-{name}"), screen.still(), |page| {
            page.go("lessons/test-shop/");
            make(page, input, ORDER, "drop");
            make(page, input, "c1>n1 Call#2", "release");
            make(page, input, TICKET, "drop");
            play_to(page, input, "[data-main=leave]");
            page.read(".aim[data-verdict=right]", "with 2 moves");
            page.read(".thought", "For gold, do it with one move.");
            page.must_be_accessible("a win");
            input(page, "[data-action=lesson-menu]");
            page.see("#screen-menu");
            if name == "keys" {
                keyboard(page, "[data-action=challenge]");
            } else {
                page.click("[data-action=challenge]");
            }
            let link = page.until("a link", "one('dialog [name=challenge-link]')?.value", Value::Null);
            let link = link.as_str().expect("an address");
            assert!(link.ends_with("/lessons/test-shop/?step=pay-twice&beat=2"), "{link}");
            page.value("localStorage.clear()", Value::Null);
            page.follow(link);
            play_to(page, input, "[data-main=run]");
            page.read(".thought", "Your friend did it with 2 moves");
            page.read("[data-move=drop]", "2 left");
            win(page, input);
            play_to(page, input, "[data-main=leave]");
            page.read(".thought", "You beat your friend, who needed 2.");
        });
    }
}

/// Whether nothing hides the middle of any fix. Their order is random.
const FIXES_IN_VIEW: &str = "all('[data-answer]').every(fix => (({ x, y, width, height }) =>
    fix.contains(document.elementFromPoint(x + width / 2, y + height / 2)))(fix.getBoundingClientRect()))";

/// Collects all that the narrator says in `thoughts`, because some of it is only there while time runs.
const RECORD_THOUGHTS: &str =
    "(window.thoughts = '', new MutationObserver(() => thoughts += one('.thought')?.textContent)
    .observe(one('.screen'), { subtree: true, childList: true, characterData: true }), true)";

#[test]
fn wrong_fixes_fall_and_the_right_one_holds() {
    for (name, screen, input) in
        [("mouse", LAPTOP.dark(), mouse as Input), ("touch", PHONE, touch), ("keys", LAPTOP, keyboard)]
    {
        visit(&format!("game-fix-{name}"), screen.still(), |page| {
            open(page, "pay-twice");
            page.full_speed();
            win(page, input);
            // The attack is still the learner's own on the next visit.
            page.until("the run to be stored", "localStorage['quorum.work.test-shop']?.includes('drop')", Value::Null);
            page.reload();
            page.go_to_step("fix-the-shop");
            page.full_speed();
            page.value(RECORD_THOUGHTS, Value::Null);
            try_fix(page, input, "wait-longer");
            play_to(page, input, "[data-answer=wait-longer] .tried");
            page.read(".aim[data-verdict=wrong]", "Broken again");
            page.until("the learner's own attack", "thoughts.includes('your attack once more')", Value::Null);
            page.see("[data-stake=wallet].broken");
            page.must_be_accessible("a fix that fell");
            page.must_fit("a fix that fell");
            page.see(".screen[data-done=false]");
            try_fix(page, input, "numbers");
            page.read(".aim[data-verdict=right]", "It holds");
            play_to(page, input, "[data-main=leave]");
            page.until("the search's result", "thoughts.includes('None of them breaks your fix')", Value::Null);
            page.see(".screen[data-done=true]");
        });
    }
}

#[browser_test(LAPTOP.still())]
fn the_run_that_the_search_finds_can_be_watched(page: &Page) {
    open(page, "fix-the-shop");
    answer(page, "never-again");
    page.see("[data-main=watch]");
    page.read(".thought", "the gremlin has found another one");
    page.see_no("[data-stake].broken");
    press_main(page, "watch");
    page.see(".aim[data-verdict=wrong]");
    page.see("[data-stake=wallet].broken");
}

#[browser_test(PHONE.still())]
fn a_message_can_be_copied_and_delayed(page: &Page) {
    open(page, "clean-her-out");
    page.tap("[data-move=duplicate]:enabled");
    page.read("[data-move=duplicate]", "2 left");
    make(page, touch, ORDER, "delay");
    play_to(page, touch, ".letter.in-hand");
    page.read("[data-move=delay]", "2 left");
    page.see(".letter.in-hand:not([data-message$='Call#1'])");
}

#[test]
fn a_button_performs_all_of_its_actions_as_one_move_and_par_earns_gold() {
    for screen in [LAPTOP.still(), LAPTOP] {
        visit("game-button", screen, |page| {
            open(page, "amnesia");
            page.full_speed();
            make(page, mouse, ORDER, "release");
            play_to(page, mouse, ".letter.in-hand");
            page.read("[data-stake=notes]", "#1");
            page.click("[data-move=reboot]");
            page.read("[data-stake=notes]", "None");
            page.node_is("n1", "up");
            make(page, mouse, TICKET, "drop");
            play_to(page, mouse, "[data-outcome=won]");
            page.read(".aim", "with 2 moves");
            page.see(".aim [data-medal=gold]");
            let moves = "getComputedStyle(one('.narration .medal')).animationName !== 'none'";
            assert_eq!(page.value(moves, Value::Null), !screen.still, "the medal only moves for those who want motion");
        });
    }
}

#[browser_test(LAPTOP.still())]
fn medals_stay_on_the_map(page: &Page) {
    let lesson = crate::walk::lesson("what-can-go-wrong");
    let done: Vec<&str> = lesson.steps.iter().map(|step| step.id()).collect();
    let best = json!({ "lost-ticket": 4, "slow-order": 4, "power-cut": 5, "dead-battery": 5 });
    page.store(
        &crate::walk::progress_key(&lesson),
        &json!({ "format": 2, "done": done, "best": best, "first-answers": { "every-trick": true } }).to_string(),
    );
    page.go("");
    page.click("[data-station=remote-calls]");
    page.see("[data-card=what-can-go-wrong] [data-medal=solved]");
    lose_the_ticket(page, mouse);
    mouse(page, DELIVER_ORDER);
    page.see("[data-card=what-can-go-wrong] [data-medal=gold]");
    page.reload();
    page.click("[data-station=remote-calls]");
    page.see("[data-card=what-can-go-wrong] [data-medal=gold]");
}

#[browser_test(LAPTOP.still())]
fn handing_in_is_in_a_menu_unless_the_lesson_is_assigned(page: &Page) {
    page.go(LESSON);
    win(page, mouse);
    let is_shown = "all('[data-action=hand-in]').some(visible)";
    assert_eq!(page.value(is_shown, Value::Null), false);
    page.click("[data-action=lesson-menu]");
    page.until("Hand in", is_shown, Value::Null);
    page.go("lessons/test-shop/?assigned");
    page.until("Hand in", is_shown, Value::Null);
}
