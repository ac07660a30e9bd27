//! What learners take with them: a win's dialogs, the sheet, routes, and mistakes that come back.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use quorum_game::Solution;
use quorum_lesson::{HandIn, SavedProgress, StepWork};
use serde_json::json;

use crate::{
    board::{settle, solve},
    class::empty_folder,
    offline::first_visit,
    walk::{curriculum, lesson, progress_key},
};

const RAFT: &str = "invent-raft";

fn finish(page: &Page, step: &str) {
    let raft = lesson(RAFT);
    page.go(&format!("lessons/{RAFT}/?step={step}"));
    solve(page, &raft, raft.steps.iter().position(|it| it.id() == step).expect(step), || {});
}

#[browser_test(PHONE.still().dark())]
fn a_win_opens_as_a_challenge_that_gives_nothing_away(page: &Page) {
    finish(page, "deposed");
    assert!(page.requested().iter().all(|path| !path.contains("revision")));
    page.click("[data-action=challenge]");
    page.read(".dare", "I did it in 4 moves. Can you?");
    page.see_no(".dare .alarm");
    let message = page.value("one('[name=challenge-link]').value", "");
    let link = message.as_str().and_then(|it| it.rsplit(' ').next()).expect("a link").to_owned();
    page.value("(localStorage.clear(), sessionStorage.clear())", "");
    page.go_to(&link);
    page.read("[data-step=deposed][data-done=false] [data-notice]", "Your friend did it with 4 moves");
    page.go_to(&link.replace("deposed", "dep"));
    page.read("[data-notice]", "This link is damaged");
}

#[browser_test(PHONE.still())]
fn the_groups_cannot_be_kept_apart_and_the_argument_only_goes_in_one_order(page: &Page) {
    finish(page, "on-top");
    page.click("[data-action=why-safe]");
    page.read(".verdict", "Lima is in both groups.");
    page.click("[data-group='0'] [data-server=n2]");
    page.read(".verdict", "Now they’re apart.");
    page.click("[data-group='0'] [data-server=n3]");
    page.read(".region.both", "Pune");

    let steps = lesson(RAFT).revision.expect("it has one").argument;
    page.click(&format!(".argument [data-choice={}]", steps[1].id));
    page.read(".argument [role=status]", "Not yet");
    steps.iter().for_each(|step| page.click(&format!(".argument [data-choice={}]", step.id)));
    page.read(".argument [role=status]", "That’s the whole argument.");
    page.must_be_accessible("the argument");
    page.click(".argued a");
    page.see(&format!("[data-step={}]", steps[0].level));
}

#[browser_test(LAPTOP.still())]
fn the_sheet_grows_and_counts_what_a_booking_costs(page: &Page) {
    finish(page, "limbo");
    page.click("[data-action=costs]");
    page.click("[data-run=with-five] button");
    page.read("dialog .lanes", "Cork");
    page.must_be_accessible("the costs");
    page.press("Escape");
    page.click("[data-action=lesson-menu]");
    page.click("[data-action=sheet]");
    page.read("[data-rule=no-op] h3", "when your rule was still wrong");
    page.read("[data-rule=no-op]", "Leave Ada’s booking unsold");
    page.read("[data-rule=no-op] .callout", "its copies don’t count");
    page.see_no("[data-rule=commit]");
    assert_eq!(page.value("all('[data-run=with-five] td').map(it => it.textContent)", ""), json!(["1", "8", "5"]));
    page.must_be_accessible("the sheet");
}

#[browser_test(LAPTOP.still(), LAPTOP.still().chinese())]
#[ignore = "opens every game's whole sheet"]
fn each_whole_sheet_prints_on_two_pages(page: &Page) {
    for game in curriculum().lessons().map(lesson).filter(|it| it.revision.is_some()) {
        let board = quorum_protocols::boards().into_iter().find(|it| it.id == game.scenario.protocol).expect("a board");
        let mut work = HandIn { edition: game.edition(), ..HandIn::new(&game.id) };
        for (index, step) in game.steps.iter().enumerate().filter(|(_, step)| step.level().is_some()) {
            if let Solution::Moves(way) = game.game().expect("a game").arena(board, index).expect("a level").solve(&[])
            {
                work.add(step.id(), StepWork::of_moves(&way));
            }
        }
        let done = game.steps.iter().map(|step| step.id().to_owned()).collect();
        page.store(&progress_key(&game), &SavedProgress { done, ..SavedProgress::default() }.write());
        page.store(&progress_key(&game).replace("progress", "work"), &work.write());
        page.go(&format!("lessons/{}/?sheet", game.id));
        page.see(".cards .lanes");
        page.see_no(":is(section, li).missing");
        assert!((1..=2).contains(&page.printed_pages()), "{}", game.id);
    }
}

#[browser_test(PHONE.still())]
fn a_route_is_one_press_away_and_the_start_page_remembers_it(page: &Page) {
    page.click("[data-today=exam]");
    page.must_be_accessible("a route");
    page.click("[data-action=start-route]");
    page.see("[data-lesson=what-can-go-wrong]");
    finish(page, "deposed");
    page.click(".lesson-bar a");
    page.read(".welcome > :first-child", "Continue “Invent Raft”");
    page.see("[data-today=continue][href$='step=deposed']");
    page.read("[data-today=exam]", "Day 1 of 7");
    page.must_be_accessible("the start page of somebody who returns");
}

#[browser_test(LAPTOP.still())]
fn a_missed_exam_comes_back_on_a_later_day_until_it_is_solved(page: &Page) {
    const KEY: &str = "quorum.mistakes.invent-raft";
    page.go(&format!("lessons/{RAFT}/?step=exam-crowns"));
    page.click("[data-choice=pune]");
    page.see("[data-holds=false]");
    page.click(".lesson-bar a");
    page.see(".welcome");
    page.see_no("[data-today=mistakes]");

    page.value("localStorage[arg] = localStorage[arg].replace(/\\d{8}/, 20200101)", KEY);
    page.reload();
    page.click("[data-today=mistakes]");
    page.read(".talk", "Make this happen: ");
    settle(page);
    let seed = page.value("Number(/position=(\\d+)/.exec(location.href)[1])", "").as_u64().expect("a seed") as u32;
    let mut review = lesson(RAFT).review("exam-crowns", seed).expect("an exam");
    let board = quorum_protocols::boards().into_iter().find(|it| it.id == "raft").expect("a board");
    let order = quorum_game::Order { seed, difficulty: quorum_game::Difficulty::Review };
    let (index, level) = review.game().expect("a game").practice(board, order).expect("a position");
    review.steps[index] = quorum_game::format::BoardStep::Level(Box::new(level)).into();
    solve(page, &review, index, || {});
    page.click("[data-main=next]");
    page.see(".landing");
    assert!(page.value("localStorage.getItem(arg)", KEY).is_null());
}

#[browser_test(LAPTOP.still())]
fn the_puzzle_of_the_day_is_the_same_for_everybody(page: &Page) {
    page.click("[data-today=daily]");
    page.read(".lesson-bar", "Puzzle of the day");
    settle(page);
    let first = page.text(".game-view");
    page.value("sessionStorage.clear()", "");
    page.reload();
    settle(page);
    assert_eq!(page.text(".game-view"), first);
    page.click("[data-action=another]");
    page.until("an address without the day's position", "!location.href.includes('position')", "");
}

#[browser_test(PHONE.still().chinese())]
fn everything_opens_offline_after_one_visit_to_a_game(page: &Page) {
    first_visit(page, &format!("lessons/{RAFT}/"));
    page.host_is_down(true);
    finish(page, "limbo");
    for (action, content) in [("costs", ".costs"), ("challenge", ".dare")] {
        page.click(&format!("[data-action={action}]"));
        page.see(content);
        page.press("Escape");
    }
    page.go(&format!("lessons/{RAFT}/?sheet"));
    page.see(".lanes");
    let folder = empty_folder("sheet");
    page.download_into(&folder);
    page.click("[data-action=save-png]");
    assert!(page.downloaded_bytes(&folder.join("invent-raft-sheet.png")).starts_with(b"\x89PNG"));
    page.go(&format!("lessons/{RAFT}/?practice&position=20270131-medium"));
    page.see(".lanes");
    page.go("#/route/exam");
    page.see(".days");
}

#[browser_test(PHONE.still())]
fn a_route_or_a_mistake_that_cannot_be_stored_is_reported(page: &Page) {
    const FULL: &str = "Storage.prototype.setItem = () => { throw new DOMException('full', 'QuotaExceededError') }";
    page.click("[data-today=exam]");
    page.value(&format!("void ({FULL})"), "");
    page.click("[data-action=start-route]");
    page.read(".route [role=alert]", "storage is blocked or full");
    page.click("[data-action=start-route]");
    page.see("[data-lesson=what-can-go-wrong]");

    page.go(&format!("lessons/{RAFT}/?step=exam-crowns"));
    settle(page);
    page.value(&format!("void ({FULL})"), "");
    page.click("[data-choice=pune]");
    page.read("[data-notice]", "storage is blocked or full");
}
