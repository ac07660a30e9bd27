//! Puzzles and fixes by mouse, touch and keyboard: grabbing messages, undo, medals and challenge links.

use quorum_e2e::{LAPTOP, PHONE, Page, visit};
use serde_json::{Value, json};

const LESSON: &str = "#/lesson/what-can-go-wrong";
const ORDER: &str = "c1>n1 Call#1";
const TICKET: &str = "n1>c1 Reply#1";

/// A way to use a button.
type Input = fn(&Page, &str);

fn keyboard(page: &Page, css: &str) {
    page.see(css);
    if page.value("document.activeElement.matches(arg)", css) != true {
        page.tab_to(css);
    }
    page.press("Enter");
}

/// Waits until a message is in the learner's hand, and makes a move with it.
fn make(page: &Page, input: Input, message: &str, verb: &str) {
    let hand = format!(".hand[data-hand='{message}']");
    page.see(&hand);
    assert_eq!(page.value(COVERED, Value::Null), json!([]), "the buttons for {message} cover something");
    input(page, &format!("{hand} [data-move={verb}]"));
    page.see_no(&hand);
}

/// The nodes, messages and stakes that are behind the buttons of a held message.
const COVERED: &str = "(hand => all('.node-disc, .flight.selected .flight-ring, .stake, .quest .aim').filter(other => {
    const box = other.getBoundingClientRect();
    return box.left < hand.right && hand.left < box.right && box.top < hand.bottom && hand.top < box.bottom;
}).map(other => other.outerHTML.slice(0, 80)))(one('.hand').getBoundingClientRect())";

fn win(page: &Page, input: Input) {
    make(page, input, ORDER, "release");
    make(page, input, TICKET, "drop");
    make(page, input, "c1>n1 Call#2", "release");
    page.see("[data-outcome=won]");
}

#[test]
#[ignore = "takes over 15 seconds"]
fn the_first_puzzle_can_be_won_on_the_start_page_in_every_way() {
    for (name, screen, input) in [
        ("mouse", LAPTOP, Page::click as Input),
        ("touch", PHONE.dark(), Page::tap),
        ("keys", LAPTOP.still(), keyboard),
    ] {
        visit(&format!("game-start-{name}"), screen, |page| {
            page.see(".hand");
            assert_eq!(page.value("one('.hand').getBoundingClientRect().bottom < innerHeight", Value::Null), true);
            page.until("the buttons to fade in", "getComputedStyle(one('.hand')).opacity === '1'", Value::Null);
            page.must_be_accessible("a held message");
            win(page, input);
            page.read("[data-stake=wallet].broken", "Charged twice!");
            assert_eq!(page.count("[data-stake=wallet] .gone"), 2);
            page.see("[data-outcome] [data-medal=gold]");
            let moves = "all('.confetti i').some(piece => piece.checkVisibility())";
            assert_eq!(page.value(moves, Value::Null), !screen.still, "confetti is only for those who want motion");
            page.must_fit("the win");
            input(page, "[data-action=next-puzzle]");
            page.see(".lesson[data-step=fix-the-shop]");
        });
    }
}

#[test]
fn a_message_is_dropped_by_pulling_it_off_its_way() {
    visit("game-drag", LAPTOP.still(), |page| {
        page.go(LESSON);
        page.see(".hand");
        let middle = "(box => [box.x + box.width / 2, box.y + box.height / 2])(one('.flight.selected .flight-ring').getBoundingClientRect())";
        let [x, y] = [0, 1].map(|axis| page.value(middle, Value::Null)[axis].as_f64().expect("a number"));
        page.drag((x, y), (x + 10.0, y + 10.0));
        page.see(&format!(".hand[data-hand='{ORDER}']"));
        page.drag((x, y), (x + 120.0, y + 120.0));
        page.see(".moves[data-moves='1']");
    });
    visit("game-swipe", PHONE.still(), |page| {
        page.go(LESSON);
        page.see(".hand");
        page.swipe(".flight.selected .flight-ring", -100);
        page.see(".moves[data-moves='1']");
    });
}

#[test]
fn a_miss_and_a_move_can_be_taken_back() {
    visit("game-undo", LAPTOP.still(), |page| {
        page.go(LESSON);
        make(page, Page::click, ORDER, "release");
        make(page, Page::click, TICKET, "release");
        page.read("[data-outcome=missed]", "paid once");
        page.must_be_accessible("a miss");
        page.focus_on("[data-action=try-again]");
        page.press("Enter");
        make(page, Page::click, ORDER, "drop");
        page.see(".hand");
        page.read("[data-left=drops]", "×1");
        page.click("[data-action=undo-move]");
        page.read("[data-left=drops]", "×2");
        win(page, Page::click);
        page.see("[data-outcome] [data-medal=gold]");
    });
}

#[test]
#[ignore = "takes over 15 seconds"]
fn a_challenge_has_the_score_but_not_the_solution() {
    for (name, screen, input) in
        [("mouse", LAPTOP, Page::click as Input), ("touch", PHONE, Page::tap), ("keys", LAPTOP, keyboard)]
    {
        visit(&format!("game-challenge-{name}"), screen.still(), |page| {
            page.go(LESSON);
            make(page, input, ORDER, "drop");
            make(page, input, "c1>n1 Call#2", "release");
            make(page, input, TICKET, "drop");
            page.see("[data-outcome=won] [data-medal=solved]");
            page.must_be_accessible("a win");
            input(page, "[data-action=challenge]");
            let link = page.until("a link", "one('dialog [name=challenge-link]')?.value", Value::Null);
            let link = link.as_str().expect("an address");
            assert!(link.ends_with("/lessons/what-can-go-wrong/?step=pay-twice&beat=2"), "{link}");
            page.value("localStorage.clear()", Value::Null);
            page.follow(link);
            page.see("[data-beat='2']");
            page.see(".moves[data-moves='0']");
            win(page, input);
            page.read("[data-outcome=won]", "2");
            page.see("[data-outcome=won] [data-medal=gold]");
        });
    }
}

/// Whether nothing hides the middle of any fix. Their order is random.
const FIXES_IN_VIEW: &str = "all('[data-answer]').every(fix => (({ x, y, width, height }) =>
    fix.contains(document.elementFromPoint(x + width / 2, y + height / 2)))(fix.getBoundingClientRect()))";

#[test]
fn wrong_fixes_fall_and_the_right_one_holds() {
    for (name, screen, input) in
        [("mouse", LAPTOP.dark(), Page::click as Input), ("touch", PHONE, Page::tap), ("keys", LAPTOP, keyboard)]
    {
        visit(&format!("game-fix-{name}"), screen.still(), |page| {
            page.go(LESSON);
            page.full_speed();
            win(page, input);
            // The attack is still the learner's own on the next visit.
            page.until(
                "the run to be stored",
                "localStorage['quorum.work.what-can-go-wrong.2']?.includes('drop')",
                Value::Null,
            );
            page.reload();
            page.click(".steps [data-go-step=fix-the-shop]");
            page.full_speed();
            page.read("[data-fix]", "Your own attack");
            page.until("all fixes to be in view", FIXES_IN_VIEW, Value::Null);
            input(page, "[data-answer=wait-longer]");
            page.read("[data-fix=fell-to-attack]", "your attack still works");
            page.see("[data-stake=wallet].broken");
            page.must_be_accessible("a fix that fell");
            page.must_fit("a fix that fell");
            page.see(".lesson[data-done=false]");
            page.value("one('[data-answer=numbers]').scrollIntoView()", Value::Null);
            input(page, "[data-answer=numbers]");
            page.see("[data-fix=holds]");
            page.read(".trial", "It tried all");
            page.see(".lesson[data-done=true]");
        });
    }
}

#[test]
fn the_run_that_the_search_finds_can_be_watched() {
    visit("game-found", LAPTOP.still(), |page| {
        page.go(&format!("{LESSON}?step=fix-the-shop"));
        page.click("[data-answer=never-again]");
        page.see("[data-fix=fell-to-search]");
        page.see("[data-stake=wallet].broken");
        page.click("[data-action=show-found]");
        page.see_no("[data-stake].broken");
        page.see("[data-stake=wallet].broken");
    });
}

#[test]
fn a_message_can_be_copied_and_delayed() {
    visit("game-tricks", PHONE.still(), |page| {
        page.go(&format!("{LESSON}?step=clean-her-out"));
        page.tap(".hand [data-move=duplicate]");
        page.read("[data-left=duplicates]", "×2");
        make(page, Page::tap, ORDER, "delay");
        page.read("[data-left=delays]", "×2");
        page.see(".hand:not([data-hand$='Call#1'])");
    });
}

#[test]
fn a_button_performs_all_of_its_actions() {
    visit("game-button", LAPTOP.still(), |page| {
        page.go(&format!("{LESSON}?step=amnesia"));
        make(page, Page::click, ORDER, "release");
        page.read("[data-stake=notes]", "#1");
        page.click("[data-button=reboot]");
        page.read("[data-stake=notes]", "None");
        page.node_is("n1", "up");
        page.see(".moves[data-moves='1']");
    });
}

#[test]
fn medals_stay_on_the_map() {
    visit("game-medals", LAPTOP.still(), |page| {
        let lesson = crate::walk::lesson("what-can-go-wrong");
        let done: Vec<&str> = lesson.steps.iter().map(|step| step.id()).collect();
        let best = json!({ "pay-twice": 2, "clean-her-out": 1, "amnesia": 1 });
        page.store(
            &crate::walk::progress_key(&lesson),
            &json!({ "format": 2, "done": done, "best": best }).to_string(),
        );
        page.go("");
        page.click("[data-unit=remote-calls] summary");
        page.see("[data-card=what-can-go-wrong] [data-medal=solved]");
        win(page, Page::click);
        page.see("[data-card=what-can-go-wrong] [data-medal=gold]");
        page.reload();
        page.see("[data-path=what-can-go-wrong] [data-medal=gold]");
    });
}

#[test]
fn handing_in_is_in_a_menu_unless_the_lesson_is_assigned() {
    visit("game-hand-in", LAPTOP.still(), |page| {
        page.go(LESSON);
        win(page, Page::click);
        let is_shown = "all('[data-action=hand-in]').some(visible)";
        assert_eq!(page.value(is_shown, Value::Null), false);
        page.click("[data-action=lesson-menu]");
        page.until("Hand in", is_shown, Value::Null);
        page.go("lessons/what-can-go-wrong/?assigned");
        page.until("Hand in", is_shown, Value::Null);
    });
}
