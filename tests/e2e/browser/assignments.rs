//! An assignment from *Teach* to the grades. `tests/tests/lessons/assignments.rs` tests its rules.

use std::{fs, path::Path};

use quorum_e2e::{LAPTOP, PHONE, Page, browser_test};
use quorum_game::Solution;
use quorum_lesson::{
    Bundle, HandIn, Lesson,
    assignment::{Order, for_students, key_file, sealed, students_file},
};
use serde_json::Value;

use crate::{
    board::settle,
    class::{empty_folder, field, quorum},
    labs,
};

const HELP: &str = "[data-action=hint], [data-action=teach], [data-action=by-hand], [data-sandbox], [data-practice]";

/// Makes an assignment in the open dialog. Returns its key, which is in the folder, and the link for students.
fn assign(page: &Page, folder: &Path) -> (Lesson, String) {
    page.download_into(folder);
    page.click("[data-action=make-assignment]");
    page.wait_while("dialog progress");
    let id = page.until("the assignment", "one('[data-assignment]')?.dataset.assignment", Value::Null);
    let key = page.downloaded(&folder.join(key_file(id.as_str().expect("an ID"))));
    (Lesson::parse(&key).expect("a key"), field(page, "assignment-link"))
}

fn begin(page: &Page) {
    page.type_into("[name=student]", "Ada");
    page.see("[data-action=begin]:disabled");
    page.type_into("[name=student-id]", "s1");
    page.press("Enter");
}

/// Wins Ada's own position in the open level, or says why it can't be won.
fn win(page: &Page, key: &Lesson, index: usize) {
    let seed = HandIn { student: "s1".to_owned(), ..HandIn::new(&key.id) }.seed_in(key);
    let game = key.clone().with_seed(seed).game().expect("a game");
    let board = quorum_protocols::boards().into_iter().find(|it| it.id == key.scenario.protocol).expect("a board");
    let Solution::Moves(moves) = game.arena(board, index).expect("a level").solve(&[]) else {
        let mut reasons = game.steps[index].level().expect("a level").reasons.iter();
        let reason = reasons.find(|id| game.is_reason(board, index, id) == Ok(true)).expect("a reason");
        page.click("[data-action=give-up]");
        page.click(&format!("[data-choice={reason}]"));
        return page.see("[data-action=take-back]");
    };
    for label in moves {
        page.until(&label, "one(arg) != null && (one(arg).click(), true)", format!("[data-move='{label}']"));
        settle(page);
    }
}

/// Forgets everything, as if somebody else used another browser.
fn change_browser(page: &Page) {
    page.value("(localStorage.clear(), sessionStorage.clear())", Value::Null);
    page.in_new_tab("#/grade");
    page.see("main.grades");
}

#[browser_test(PHONE.still())]
fn a_student_hands_in_a_rule_without_a_verdict_and_no_address_helps(page: &Page) {
    let mut bundle = Bundle::new(page.site_file("lessons/invent-raft/lesson.json"));
    bundle.add_text("en.md", &page.site_file("lessons/invent-raft/en.md"));
    let mut game: Value = bundle.json.parse().expect("JSON");
    game["steps"].as_array_mut().expect("steps").drain(1..12);
    let (json, texts, companion) = (game.to_string(), bundle.texts, None);
    let order = Order {
        json,
        texts,
        seed: 1,
        has_hints: false,
        counts_all: false,
        gives_partial_credit: false,
        is_public: true,
        companion,
    };
    let json = quorum_dispatch::assign(&order).expect("a key");
    let (key, payload) = (Lesson::parse(&json).expect("a key"), quorum_sim::link::pack(&for_students(&json)));

    page.go("#/sandbox");
    page.see(".screen");
    page.drop_text(&students_file(&key.id), &sealed(&key.id, &payload));
    begin(page);
    page.click("[data-action=give-up]");
    page.click("[data-action=take-back]");
    page.read("[data-answer]", "it can’t be done");
    for query in ["lecture", "answer-key", "assigned&hints", "practice"] {
        page.go(&format!("#/open/{payload}?{query}"));
        page.see("[data-answer]");
        page.see_no(HELP);
    }
    win(page, &key, 0);
    page.click("[data-action=repair]");
    page.click("[data-rule-answer] [data-choice]");
    page.see("[data-choice][aria-pressed=true]");
    page.see_no("[data-holds], [data-medal]");
    page.must_fit("a rule in an assignment");
    page.must_be_accessible("a rule in an assignment");
    page.click("[data-action=again]");
    page.read("[data-answer]", "and the rule");
    page.see("[data-action=give-up]:disabled");
}

#[browser_test(LAPTOP.still())]
fn a_game_is_assigned_and_only_its_key_grades_it(page: &Page) {
    let folder = empty_folder("assignment-of-a-game");
    page.go("lessons/invent-lock/");
    page.see(".lanes .move");
    page.use_menu("teach");
    let (key, link) = assign(page, &folder);
    page.must_be_accessible("an assignment");

    change_browser(page);
    page.follow(&link);
    begin(page);
    page.see(".lanes .move");
    for (index, step) in key.steps.iter().enumerate().filter(|(index, _)| *index == 2 || *index >= 10) {
        page.click(&format!("[data-go-step={}]", step.id()));
        page.see(&format!("[data-step={}] .lanes .move", step.id()));
        win(page, &key, index);
        let Some((repair, _)) = step.level().and_then(|level| level.table()) else { continue };
        page.click("[data-action=repair]");
        for (case, choice) in repair.right_cases().expect("a table").into_iter().enumerate() {
            page.click(&format!("[data-case='{case}'] [data-pick='{choice}']"));
            page.see(&format!("[data-case='{case}'] [aria-pressed=true]"));
        }
    }
    page.click("[data-action=hand-in]");
    let own = field(page, "hand-in-link");
    page.follow(&own);
    page.read("[data-receipt]", "a win in");
    page.see_no("table");
    page.must_be_accessible("a receipt");

    page.drop_paths(&[&folder.join(key_file(&key.id))]);
    page.see("td.solved");
    page.see_no("td.not-solved, td.no-replay, [data-receipt]");
    page.read("thead", "the rule");
    page.go("#/grade");
    page.reload();
    page.see("td.solved");
    fs::write(folder.join("link"), own).expect("written");
    quorum(&folder, &["lesson", "grade", "link", "--key", &key_file(&key.id)]);
    let csv = page.download("[data-action=download-csv]", &folder.join(format!("{}-grades.csv", key.id)));
    assert_eq!(csv, fs::read_to_string(folder.join("grades/grades.csv")).expect("grades.csv"));

    page.click("[data-action=clear]");
    page.click(&format!("[data-key={}]", key.id));
    assert_eq!(field(page, "assignment-link"), link, "the key gives the same link again");
}

#[browser_test(LAPTOP.still())]
fn a_set_with_the_clock_is_assigned_without_a_name_and_has_no_search(page: &Page) {
    page.go("lessons/problems-time/");
    page.click("[data-action=teach]");
    page.click("[name=count-all]");
    let (key, link) = assign(page, &empty_folder("assignment-of-a-set"));
    assert_eq!(key.points(), 2);
    page.follow(&format!("{link}?step=choose-one"));
    begin(page);
    page.see("[data-step=choose-one] [data-move]");
    page.open_drawer("state");
    page.see(".inspector-state");
    page.see_no("[data-action=search], [data-action=teach], [data-action=share]");
}

#[browser_test(LAPTOP.still())]
fn a_labs_published_solution_earns_nothing_and_each_assignment_has_its_own_table(page: &Page) {
    let folder = empty_folder("assignment-of-a-lab");
    page.go("lessons/lab-lock/");
    page.see(".workshop .editor");
    page.use_menu("teach");
    page.read("dialog", "the grades will only say what’s done");
    page.see_no("[name=partial-credit]");
    page.click("[name=count-all]");
    page.see("[name=partial-credit]");
    page.follow(&assign(page, &folder).1);
    begin(page);
    labs::paste(page, &page.site_file("lessons/repair-lock/tickets.js"));
    page.until("the code", "Object.keys(localStorage).some(key => key.includes(arg))", "other-code");
    page.click("[data-action=hand-in]");
    page.follow(&field(page, "hand-in-link"));
    page.read("tbody", "published with the lab");

    page.go("lessons/what-can-go-wrong/");
    page.see(".game-view");
    page.use_menu("teach");
    let game = assign(page, &folder).0;
    page.go("#/grade");
    page.see("main.grades");
    page.drop_text("bob.json", &HandIn { name: "Bob".into(), student: "s2".into(), ..HandIn::new(&game.id) }.write());
    page.click(&format!("[data-grade={}]", game.id));
    page.read("[data-file='bob.json']", "Bob");
    page.see_no("[data-file=link]");
}

#[browser_test(LAPTOP.still())]
#[ignore = "it starts every family's engine"]
fn a_game_on_each_board_can_be_assigned(page: &Page) {
    let curriculum = quorum_lesson::Curriculum::parse(&page.site_file("lessons/index.json")).expect("an index");
    let games = Vec::from_iter(curriculum.lessons().map(crate::walk::lesson).filter(|it| it.is_game()));
    let folder = empty_folder("assignments");
    for board in quorum_protocols::boards() {
        let on_board = games.iter().filter(|it| it.scenario.protocol == board.id && !it.has_variations());
        let Some(game) = on_board.min_by_key(|it| it.steps.len()) else { continue };
        page.go(&format!("lessons/{}/", game.id));
        page.see(".game-view");
        page.use_menu("teach");
        assert!(assign(page, &folder).0.id.starts_with(&game.id));
    }
}
