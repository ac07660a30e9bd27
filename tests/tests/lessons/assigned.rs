//! Games as assigned work: what a student's page gives away, what the grader finds out, and what the table says.

use quorum_game::{
    Opening, Press, Screen, Session, Solution,
    screen::{Advice, Saved, Task},
};
use quorum_gradebook::{Assignment, Gradebook, GradedFile, Roster, with_titles};
use quorum_lesson::{
    HandIn, Lesson, StepGrade, StepWork,
    author::{Answer, Request, Work},
    prose::Prose,
    student_copy,
};
use quorum_text::say;
use serde_json::{Value, json};

use super::{
    file,
    games::after,
    homework::{RAFT, board, student, student_with},
    lesson, source,
};

fn graded(id: &str, name: &str, step: &str) -> Session {
    let saved = Saved { step: step.to_owned(), ..Saved::default() };
    let copy = Lesson::parse(&student_copy(&source(id))).expect("a lesson");
    let opening = Opening::new(student(&copy, name).1, saved);
    Session::open(board(&lesson(id)), Opening { is_graded: true, ..opening }).expect("it opens")
}

/// Everything on a screen that could tell a right answer from a wrong one.
fn verdict(screen: &Screen) -> impl PartialEq + std::fmt::Debug + use<> {
    (screen.par, screen.first_answer, screen.is_done, screen.replay.clone())
}

#[test]
fn the_page_treats_every_call_and_every_reason_alike() {
    let mut verdicts = Vec::new();
    for name in [true, false].map(|is_winnable| student_with(is_winnable).0.name) {
        let mut session = graded(RAFT, &name, "two-winners");
        let start = session.screen();
        assert_eq!(after(&mut session, Press::Demonstrate), start, "the checker makes no move");
        let Task::Reason { options } = after(&mut session, Press::GiveUp).task else { panic!("no reasons") };
        for (id, _) in options {
            session.press(Press::GiveUp);
            let called = after(&mut session, Press::Choose(id.clone()));
            assert_eq!(called.task, Task::Called { reason: Some(id) });
            verdicts.push(verdict(&called));
            assert_eq!(after(&mut session, Press::Rewind(0)), start);
        }
    }
    for (step, is_impossible) in [("first-vote", false), ("late-bob", true)] {
        let mut session = graded("invent-paxos", "", step);
        session.press(Press::Hint);
        let is_hopeless = matches!(session.screen().task, Task::Play { advice: Some(Advice::Hopeless { .. }), .. });
        assert_eq!(is_hopeless, is_impossible, "a hint that's allowed needs no par");
        let called = after(&mut session, Press::GiveUp);
        assert_eq!(called.task, Task::Called { reason: None });
        verdicts.push(verdict(&called));
    }
    assert!(verdicts.len() == 10 && verdicts.iter().all(|it| *it == verdicts[0]), "{verdicts:?}");
}

#[test]
fn the_finale_shows_no_attack_on_a_level_that_the_student_has_not_won() {
    let mut session = graded("invent-paxos", "", "whole-sheet");
    let first_options = session.screen().rules.into_iter().filter_map(|rule| rule.choices.into_iter().next());
    first_options.for_each(|id| session.press(Press::Choose(id)));
    let cases = [(5, 0), (5, 1), (5, 2), (5, 3), (9, 0), (9, 1)];
    cases.into_iter().for_each(|(level, case)| session.press(Press::Decide { level, case, choice: 0 }));
    let attacked = after(&mut session, Press::Attack);
    assert!(matches!(attacked.task, Task::Sheet { report: Some(_), .. }) && !attacked.is_done);
    assert_eq!(attacked.replay, None);
}

#[test]
fn a_copy_for_students_does_not_say_which_levels_can_be_won() {
    for id in [RAFT, "invent-paxos", "invent-two-phase-commit"] {
        let copy = student_copy(&source(id));
        let pars = Vec::from_iter(copy.split("\"par\": ").skip(1));
        assert!(pars.len() > 5 && pars.iter().all(|rest| rest.starts_with('0')) && !copy.contains("blocker"), "{id}");
    }
}

#[test]
fn how_a_name_is_written_does_not_change_its_problems() {
    let levels = |name: &str| student(&lesson(RAFT), name).1.steps;
    for name in ["cheat, carl", "CARL  CHEAT.", "Carl-Cheat", "CheatCarl"] {
        assert!(levels(name) == levels("Carl Cheat"), "{name}");
    }
    assert!(levels("Carla Cheat") != levels("Carl Cheat") && levels("s1234") != levels("s1243"));
}

/// Grades with the lesson and with its copy for students, which have to agree. Returns the table and Gradescope's file.
fn table(id: &str, class: &[HandIn]) -> (String, String) {
    let prose = Prose::parse(&file(&format!("{id}/en.md"))).expect("a text");
    let [original, copy] = [source(id), student_copy(&source(id))].map(|json| {
        let grade =
            |it: &HandIn| GradedFile { file: it.name.clone(), grade: quorum_dispatch::grade(&json, &it.write()) };
        let files = Vec::from_iter(class.iter().map(grade));
        let (lesson, files) = with_titles(&Lesson::parse(&json).expect("a lesson"), Some(&prose), &files);
        let book = Gradebook { lesson: &lesson, files: &files };
        (book.csv() + &book.import(None, None).csv, book.gradescope(&files[0]))
    });
    assert_eq!(original, copy);
    original
}

fn call(answer: &str) -> StepWork {
    StepWork { first_answer: Some(answer.to_owned()), ..StepWork::default() }
}

#[test]
fn the_last_call_counts_until_the_level_is_won_and_the_table_has_the_feedback() {
    let [(mut winner, game), (mut caller, impossible)] = [true, false].map(student_with);
    let (raft, step) = (board(&lesson(RAFT)), "two-winners");
    let reasons = impossible.steps[0].level().expect("a level").reasons.iter();
    let (right, wrong): (Vec<_>, Vec<_>) = reasons.partition(|id| impossible.is_reason(raft, 0, id) == Ok(true));
    winner.add(step, call(wrong[0]));
    [right[0], wrong[0]].into_iter().for_each(|reason| caller.add(step, call(reason)));
    let (csv, gradescope) = table(RAFT, &[winner.clone(), caller.clone()]);
    for expected in ["1. Two winners (replayed)", "can be won in", "the reason was wrong. A rule with “"] {
        assert!(csv.contains(expected), "{expected}: {csv}");
    }
    assert!(!csv.contains(step) && !csv.contains(&format!("“{}”", right[0])), "{csv}");
    assert_eq!(gradescope.matches("after_published").count(), 4);

    let Solution::Moves(moves) = game.arena(raft, 0).expect("a level").solve(&[]) else { panic!("no win") };
    [StepWork::of_moves(&moves), call(wrong[0])].into_iter().for_each(|work| winner.add(step, work));
    [call(right[0]), StepWork { hint: true, ..StepWork::default() }].into_iter().for_each(|it| caller.add(step, it));
    for hand_in in [&winner, &caller] {
        let grade = quorum_dispatch::grade(&source(RAFT), &hand_in.write()).expect("a grade");
        assert_eq!(grade.steps[0], StepGrade::Solved);
    }
    assert!(table(RAFT, &[caller]).0.contains("\"1\",\"0\",\"1. Two winners\""), "a point, and a hint");
}

#[test]
fn calling_every_level_impossible_earns_nothing_and_identical_long_runs_are_pointed_out() {
    let (id, paxos) = ("invent-paxos", board(&lesson("invent-paxos")));
    let [(mut ada, game), (mut bob, _), (mut cy, _)] = ["Ada", "Bob", "Cy"].map(|name| student(&lesson(id), name));
    let mut long = 0;
    for (index, step) in game.steps.iter().enumerate().filter(|(_, step)| step.level().is_some()) {
        cy.add(step.id(), call(StepWork::CALL));
        if let Solution::Moves(moves) = game.arena(paxos, index).expect("a level").solve(&[]) {
            long += usize::from(moves.len() >= 6);
            [&mut ada, &mut bob].into_iter().for_each(|it| it.add(step.id(), StepWork::of_moves(&moves)));
        }
    }
    let csv = table(id, &[ada, bob, cy]).0;
    assert!(long > 0 && csv.matches("2 students have won with exactly these moves").count() == 2 * long, "{csv}");
    assert!(csv.contains("\"Cy\",\"Cy\",\"0\",") && !csv.contains("(of 0"), "{csv}");
}

#[test]
fn canvas_gets_the_assignment_with_the_lessons_title() {
    let assignment = |title: &str| Assignment { title: title.to_owned(), hundredths: 1_000 };
    let roster =
        Roster { assignments: ["Quiz (101)", "Problems: Raft (102)"].map(assignment).into(), ..Roster::default() };
    assert_eq!(roster.assignment_for(RAFT, "Problems: Raft"), Some(&roster.assignments[1]));
}

#[test]
fn back_takes_back_each_press_of_a_lecture() {
    let paxos = lesson("invent-paxos");
    let opening = Opening::new(paxos.game().expect("a game"), Saved::default());
    let mut session = Session::open(board(&paxos), opening).expect("it opens");
    let mut screens = vec![session.screen()];
    loop {
        let last = screens.last().expect("there's a first one");
        let press = match last.replay.as_ref().filter(|it| it.at < it.of) {
            Some(replay) => Press::Seek(replay.at + 1),
            None if !last.is_done => Press::Demonstrate,
            None if last.step + 1 < paxos.steps.len() => Press::Open(last.step + 1),
            None => break,
        };
        screens.push(after(&mut session, press));
        session.press(Press::Open(usize::MAX));
    }
    assert!(screens.len() > 100);
    for screen in screens.iter().rev().skip(1).chain(&screens[..1]) {
        assert!(after(&mut session, Press::Back) == *screen, "{:?}", screen.saved);
    }
}

/// The first level of a game after the editor's work.
fn edited(lesson: &Value, work: Work) -> Result<Value, String> {
    let request = Request { lesson: lesson.clone(), step: 0, predicates: Vec::new(), work };
    match quorum_protocols::jobs().author(&request).map_err(|why| say(&why))? {
        Answer::Step(step) => Ok(step),
        Answer::Choices(_) => panic!("nobody has asked for those"),
    }
}

#[test]
fn the_editor_gets_a_levels_par_and_its_repair_from_the_checker() {
    let mut set: Value = source(RAFT).parse().expect("JSON");
    set["steps"].as_array_mut().expect("steps").truncate(1);
    set["steps"][0]["level"]
        .as_object_mut()
        .expect("a level")
        .retain(|name, _| !["variations", "generator", "reasons"].contains(&&**name));
    let check = |lesson: &Value| String::from_iter(quorum_dispatch::check_json(&lesson.to_string()).iter().map(say));
    assert!(edited(&set, Work::Repair("any-newer".to_owned())).is_err_and(|why| why.contains("can still be won")));
    let mut repaired = set.clone();
    repaired["steps"][0] = edited(&set, Work::Repair("once-on-disk".to_owned())).expect("a repair");
    assert!(repaired["steps"][0]["level"]["repair"]["wrong"].to_string().contains("once-in-memory"));
    assert_eq!(check(&repaired), "");
    for (rule, is_winnable) in [("every-candidate", true), ("once-on-disk", false)] {
        set["steps"][0]["level"]["rules"] = json!([rule]);
        assert_ne!(check(&set), "", "{rule}");
        set["steps"][0] = edited(&set, Work::Settle).expect("a level");
        assert_eq!((check(&set), set["steps"][0]["level"]["par"].is_number()), (String::new(), is_winnable));
    }
}
