//! Homework and practice on the board. `tests/tests/lessons/homework.rs` tests their levels and grades.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use quorum_game::{Order, format::BoardStep};
use quorum_lesson::HandIn;

use crate::{
    board::{settle, solve},
    class::enter_name,
    walk::lesson,
};

const SET: &str = "problems-replicated-log";

#[browser_test(PHONE.still())]
fn homework_has_no_hints_and_hands_in_a_call_without_judging_it(page: &Page) {
    let set = lesson(SET);
    let own = |name: &String| set.clone().with_seed(HandIn { name: name.clone(), ..HandIn::new(SET) }.seed_in(&set));
    let name =
        (0..).map(|number| format!("Student {number}")).find(|name| own(name).steps[0].par().is_none()).expect("one");
    let (step, game) = (set.steps[0].id(), own(&name).game().expect("a game"));
    let board = quorum_protocols::boards().into_iter().find(|board| board.id == "raft").expect("a board");
    let reasons = &game.steps[0].level().expect("a level").reasons;
    let wrong = reasons.iter().find(|id| game.is_reason(board, 0, id) == Ok(false)).expect("one");
    page.go(&format!("#/lesson/{SET}"));
    enter_name(page, &name);
    page.see(".lanes .move");
    page.see_no("[data-action=hint]");
    page.press("PageDown");
    settle(page);
    page.see("[data-action=undo]:disabled");
    page.click("[data-action=give-up]");
    page.must_be_accessible("the reasons");
    page.click(&format!("[data-choice={wrong}]"));
    page.read(".talk", "Your answer");
    page.see_no("[data-holds], [data-medal]");
    page.click("[data-action=take-back]");
    solve(page, &own(&name), 0, || {});
    page.click("[data-action=hand-in]");
    page.read(&format!("[data-work={step}]"), "it can’t be done, but could with");
    let stored = page.value("localStorage[arg]", format!("quorum.work.{SET}.{}", set.edition()));
    let work = HandIn::parse(stored.as_str().expect("a text")).expect("a hand-in");
    assert!(work.steps[step].first_answer.as_ref().is_some_and(|id| game.is_reason(board, 0, id) == Ok(true)));
}

#[browser_test(LAPTOP.still())]
fn practice_needs_no_name_keeps_its_level_after_a_reload_and_has_another_one(page: &Page) {
    let order = "JSON.parse(Object.entries(sessionStorage).find(([key]) => key.endsWith(' place'))[1]).order";
    page.go(&format!("#/lesson/{SET}"));
    page.click("[data-practice]");
    page.see("[data-action=hint]");
    page.choose("[name=difficulty]", "Easy");
    page.until("an easy level", &format!("{order}.difficulty === arg"), "Easy");
    let first = page.value(order, "");
    page.reload();
    page.see("[data-action=hint]");
    assert_eq!(page.value(order, ""), first);
    let order_now: Order = serde_json::from_value(first.clone()).expect("an order");
    let (mut set, raft) = (lesson(SET), quorum_game::AnyBoard::of::<quorum_protocols::raft::Raft>());
    let (index, level) = set.game().and_then(|game| game.practice(raft, order_now)).expect("a level");
    set.steps[index] = BoardStep::Level(Box::new(level)).into();
    solve(page, &set, index, || {});
    page.read("[data-action=next]", "Another one");
    page.click("[data-action=next]");
    page.until("another level", &format!("{order}.seed !== arg"), first["seed"].clone());
    assert_eq!(page.value("Object.keys(localStorage).filter(key => key.includes(arg)).length", SET), 0);
}
