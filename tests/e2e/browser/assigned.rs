//! A game from the level maker to the grades, a lecture and paper. `tests/tests/lessons/assigned.rs` tests the rules.

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use quorum_lesson::{HandIn, Lesson};
use serde_json::Value;

use crate::{
    board::{settle, solve},
    by_hand::{link, make, switch_rule},
    class::{empty_folder, enter_name, field},
    editor::write,
    sharing::unpack_link,
};

const HELP: &str = "[data-action=hint], [data-action=teach], [data-action=by-hand], [data-sandbox]";

/// All that the page says.
const SLIDE: &str = "one('.below-bar').textContent";

/// The lesson that travels in a link.
fn lesson_in(link: &str) -> Lesson {
    Lesson::parse(&unpack_link(link)).expect("a lesson")
}

/// Opens the level maker with two candidates, and with this rule for votes.
fn make_level(page: &Page, votes: Option<&str>) {
    page.go("#/board/raft");
    make(page, "timeout n2");
    make(page, "timeout n3");
    page.click("[data-tab=level]");
    page.choose("[name=goal]", "two-crowns");
    page.choose("[data-budget=timeout]", "0");
    page.see("[data-verdict=impossible]");
    if let Some(option) = votes {
        page.click("[data-tab=rules]");
        switch_rule(page, "elect", option);
        page.click("[data-tab=level]");
        page.see("[data-verdict=winnable]");
    }
}

/// Hands in the open lesson, and opens the file on the page for grading.
fn hand_in_and_grade(page: &Page, folder: &std::path::Path, file: &str) {
    page.click("[data-action=hand-in]");
    enter_name(page, "Ada");
    page.downloaded(&folder.join(file));
    page.go("#/grade");
    page.see("main.grades");
    page.drop_paths(&[&folder.join(file)]);
}

#[browser_test(LAPTOP.still())]
fn an_instructor_makes_a_game_assigns_it_grades_it_and_presents_it(page: &Page) {
    let folder = empty_folder("assigned-game");
    page.download_into(&folder);
    for (votes, title) in [(None, "No way"), (Some("every-candidate"), "Two kings"), (None, "Spare")] {
        make_level(page, votes);
        page.type_into("[name=story]", "a <b> c");
        page.click(if title == "No way" { "[data-action=new-lesson]" } else { "[data-action=add-to-draft]" });
        page.see(".desk [data-par]");
        write(page, "[name=title]", title);
    }
    page.click("[data-action=duplicate-step]");
    page.click("[data-action=remove-step]");
    page.choose("[name=rule-elect]", &page.text("[name=rule-elect] option:nth-child(3)"));
    page.see("[data-par='2']");
    page.click("[data-open-step='1']");
    page.choose("[name=repair]", &page.text("[name=repair] option:nth-child(2)"));
    page.see("[data-answer-id=every-candidate]");
    page.click("[data-action=move-up]");
    page.click("[data-open-step=lesson]");
    write(page, "[name=title]", "Votes");
    page.see(".review[data-problems='0']");
    page.must_be_accessible("a game in the editor");

    page.click("[data-action=assign]");
    page.click("[data-action=ungraded]");
    let original = page.download("[data-action=download-lesson]", &folder.join("Votes.json"));
    let for_students = field(page, "lesson-link");
    let game = Lesson::parse(&original).expect("a lesson");
    assert_eq!(Vec::from_iter(game.steps.iter().map(|step| step.par())), [Some(2), None, Some(2)]);

    page.go_to(&for_students);
    page.read(".talk", "a <b> c");
    page.see_no(HELP);
    solve(page, &game, 0, || {});
    page.click("[data-action=next]");
    for step in &game.steps[1..] {
        page.click(&format!("[data-step={}] [data-action=give-up]", step.id()));
        page.read(".talk", "Your answer");
        page.click("[data-action=next]");
    }
    page.see("[data-hand-in]");
    page.see_no(HELP);
    hand_in_and_grade(page, &folder, "Votes-Ada.json");
    page.read("thead", "1. Two kings");
    page.read("thead", "Points (of 2");
    page.read("tbody", "3. Spare: The answer was “It can’t be done”, but the level can be won in 2 moves");
    page.click("td.solved button");
    page.read("dialog .broken .alarm", "Two leaders");
    page.must_be_accessible("a student's run");

    page.go(&format!("#/lesson/{}?lecture", game.id));
    let mut slides = Vec::new();
    let slide = || {
        page.see(".game-view:not([data-busy]), .ending");
        page.value(SLIDE, Value::Null)
    };
    while page.count(".ending") == 0 {
        slides.push(slide());
        page.press(["PageDown", "ArrowRight"][slides.len() % 2]);
        assert!(slide() != slides[slides.len() - 1] && slides.len() < 99, "{slides:?}");
    }
    while let Some(earlier) = slides.pop() {
        page.press(["PageUp", "ArrowLeft"][slides.len() % 2]);
        assert_eq!(slide(), earlier);
    }
    page.press("n");
    page.see(&format!("[data-step={}]", game.steps[1].id()));

    page.go(&format!("#/lesson/{}?answer-key", game.id));
    page.see("[data-right=once-on-disk]");
    page.read("[data-impossible]", "It can’t be done");
}

#[browser_test(LAPTOP.still())]
fn a_level_that_was_shared_as_a_link_is_graded_with_that_link(page: &Page) {
    let folder = empty_folder("assigned-link");
    page.download_into(&folder);
    make_level(page, Some("every-candidate"));
    let level = link(page, "level-link");
    page.must_be_accessible("making a level");
    page.go_to(&level);
    page.read("[data-rule=elect]", "vote for all that ask");
    solve(page, &lesson_in(&level), 0, || {});
    page.read(".broken .alarm", "Two leaders");
    page.see("[data-rule=elect].lit");
    page.host_loses(Some(&format!("{}/lesson.json", lesson_in(&level).id)));
    hand_in_and_grade(page, &folder, &format!("{}-Ada.json", lesson_in(&level).id));
    page.see("[name=lesson-link]");
    page.choose("[name=lesson-link]", &level);
    page.see("td.solved");
}

#[browser_test(PHONE.still())]
fn an_assigned_game_only_has_the_hints_that_its_link_allows(page: &Page) {
    page.go("lessons/invent-raft/?assigned");
    page.see(".lanes .move");
    page.press("PageDown");
    settle(page);
    page.see("[data-action=undo]:disabled");
    page.see_no(HELP);

    page.go("lessons/invent-raft/?assigned&hints");
    page.click("[data-action=hint]");
    page.read(".advice", "You can still win");
    page.use_menu("forget");
    page.click("[data-action=start-over]");
    page.see_no(".advice");
    let key = format!("quorum.work.invent-raft.{}", crate::walk::lesson("invent-raft").edition());
    let work = HandIn::parse(page.value("localStorage[arg]", key).as_str().expect("a text")).expect("a hand-in");
    assert!(work.steps.values().any(|step| step.hint));
}

#[browser_test(LAPTOP.still())]
fn a_student_cannot_test_a_reason_on_the_page_for_grading(page: &Page) {
    const FILE: &str = "lessons/problems-replicated-log/lesson.json";
    page.host_gives(FILE, &quorum_lesson::student_copy(&page.site_file(FILE)));
    page.go("#/lesson/problems-replicated-log");
    enter_name(page, "Sam");
    page.click("[data-action=give-up]");
    page.click("[data-choice]");
    page.click("[data-action=hand-in]");
    page.go_to(&field(page, "hand-in-link"));
    page.read(".grades [role=alert]", "Only an instructor");
}

#[browser_test(LAPTOP.still())]
fn a_class_build_solves_no_position_that_a_student_has_rebuilt(page: &Page) {
    for id in ["what-can-go-wrong", "invent-raft"] {
        let file = format!("lessons/{id}/lesson.json");
        page.host_gives(&file, &quorum_lesson::student_copy(&page.site_file(&file)));
    }
    page.go("#/board/raft?make-level");
    page.read("#game-rules [role=alert]", "for a class");
    page.see_no("[name=goal]");
    page.click("[data-action=with-clock]");
    page.click(".sandbox [data-action=ask]");
    page.read("dialog [role=alert]", "for a class");
    page.see_no("[data-action=begin-search]");

    let draft = quorum_lesson::Bundle::new(page.site_file("lessons/invent-lock/lesson.json"));
    page.store("quorum.draft.invent-lock", &serde_json::to_string(&draft).expect("plain data"));
    page.go("#/edit/invent-lock");
    page.read("main", "for a class");
    page.see("[data-action=download-lesson]");
}

#[browser_test(LAPTOP.still())]
fn a_game_opens_from_a_file(page: &Page) {
    make_level(page, Some("every-candidate"));
    let level = link(page, "level-link");
    page.drop_text("level.json", &quorum_lesson::student_copy(&unpack_link(&level)));
    page.see("[data-action=hand-in]");
    solve(page, &lesson_in(&level), 0, || {});
    page.read(".broken .alarm", "Two leaders");
}
