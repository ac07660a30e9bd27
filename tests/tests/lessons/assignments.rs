//! Assignments: their positions, what the file for students leaves out, and what earns a point.

use std::{collections::BTreeSet, sync::LazyLock};

use quorum_game::{
    Arena, Assigned, Game, Opening, Press, Session, Solution,
    format::Level,
    generator::{looks, possible_moves},
    gist,
    screen::{Saved, Task, Told},
};
use quorum_gradebook::{Gradebook, GradedFile, Roster, RosterMember, refuse_classmates_files};
use quorum_lesson::read_lesson;
use quorum_lesson::{
    Bundle, HandIn, Lesson, Receipt, StepGrade, StepWork,
    assignment::{Order, check_key, companion, for_students},
    grader_copy,
};
use quorum_text::say;
use serde_json::{Value, json};

use super::{curriculum, file, games::after, homework::board, lesson, source};

const GAME: &str = "invent-lock";
const SET: &str = "problems-locks";
static GAME_KEY: LazyLock<String> = LazyLock::new(|| assign(&order(GAME)));
static SET_KEY: LazyLock<String> = LazyLock::new(|| assign(&order(SET)));

fn bundle(id: &str) -> Bundle {
    let mut bundle = Bundle::new(source(id));
    ["en.md", "zh.md"].iter().for_each(|name| bundle.add_text(name, &file(&format!("{id}/{name}"))));
    bundle.attach(|name| Some(file(&format!("{id}/{name}"))));
    bundle
}

fn order(id: &str) -> Order {
    let (Bundle { json, texts }, companion) = (bundle(id), companion(&lesson(id)).map(|id| bundle(&id)));
    Order {
        json,
        texts,
        seed: 1,
        has_hints: false,
        counts_all: false,
        gives_partial_credit: false,
        is_public: true,
        companion,
    }
}

fn assign(order: &Order) -> String {
    let is_lab = parse(&order.json).runs_programs();
    let key = if is_lab { quorum_javascript::assign(order) } else { quorum_dispatch::assign(order) };
    key.unwrap_or_else(|why| panic!("{}", say(&why)))
}

fn parse(json: &str) -> Lesson {
    Lesson::parse(json).expect("a lesson")
}

/// An empty hand-in, and its student's game.
fn student(key: &Lesson, id: &str) -> (HandIn, Game) {
    let receipt = Some(Receipt::default());
    let hand_in = HandIn { name: "Ada".to_owned(), student: id.to_owned(), receipt, ..HandIn::new(&key.id) };
    let game = key.clone().with_seed(hand_in.seed_in(key)).game().expect("a game");
    (hand_in, game)
}

fn win(key: &Lesson, game: &Game, index: usize) -> Vec<String> {
    let Solution::Moves(moves) = game.arena(board(key), index).expect("a level").solve(&[]) else { panic!("no win") };
    moves
}

fn grade(key: &str, hand_in: &HandIn) -> Vec<StepGrade> {
    quorum_dispatch::grade(key, &hand_in.write()).expect("a grade").steps
}

/// A level's own position and its variations.
fn positions(level: &Level) -> Vec<Level> {
    let own = Level { variations: Vec::new(), ..level.clone() };
    level.variations.iter().map(|variation| level.with(variation.clone())).chain([own]).collect()
}

/// The key passes the check, and both files open in both languages.
fn assert_works(key: &str) {
    let id = parse(key).id;
    assert_eq!(Vec::from_iter(quorum_dispatch::check_json(key).iter().map(say)), [""; 0], "{id}");
    assert_opens(key);
}

fn assert_opens(key: &str) {
    let id = parse(key).id;
    for Bundle { json, texts } in [key.to_owned(), for_students(key)].map(Bundle::new) {
        assert_eq!(texts.len(), 2, "{id}");
        for (language, text) in &texts {
            let fault = read_lesson(&id, &json, language, text).map_or_else(Some, |(.., fault)| fault);
            assert_eq!(fault.as_ref().map(say), None, "{id}");
        }
    }
}

#[test]
fn a_set_gets_positions_that_no_public_page_has_and_that_the_check_proves() {
    let (key, public) = (parse(&SET_KEY), lesson(SET));
    assert_works(&SET_KEY);
    assert_eq!(key.points(), 3);
    let seen = |lesson: &Lesson, index: usize| {
        let mut game = lesson.game().expect("a game");
        Vec::from_iter(positions(lesson.steps[index].level().expect("a level")).into_iter().map(|level| {
            let rules = level.rules.clone();
            game.steps[index] = quorum_game::format::BoardStep::Level(Box::new(level));
            (rules, looks(&*game.arena(board(lesson), index).expect("a level")))
        }))
    };
    for index in 0..key.steps.len() {
        let (own, known) = (seen(&key, index), seen(&public, index));
        assert!(own.len() >= 6 && own.iter().all(|position| !known.contains(position)), "level {index}");
    }
}

/// Tries every letter of the right kind for each move, and skips a move if there's none.
fn wins_with_any_numbers(arena: &dyn Arena, made: &[String], attack: &[String]) -> bool {
    let Some((next, rest)) = attack.split_first().filter(|_| !arena.attempt(made).is_won) else {
        return arena.attempt(made).is_won;
    };
    let mut similar = possible_moves(arena, made);
    similar.retain(|label| gist(label) == gist(next));
    similar.is_empty() && wins_with_any_numbers(arena, made, rest)
        || similar.into_iter().any(|label| wins_with_any_numbers(arena, &[made, &[label]].concat(), rest))
}

#[test]
fn no_attack_from_a_public_answer_key_wins_an_assigned_position() {
    let (set, mut attacks) = ("problems-replicated-log", Vec::new());
    for public in [set, "invent-raft"].map(lesson) {
        let game = public.game().expect("a game");
        let winnable = super::games::levels(&game).filter(|(_, level)| level.par.is_some());
        attacks.extend(winnable.map(|(index, _)| win(&public, &game, index)));
    }
    let trade = |label: &String| label.replace("n2", "n?").replace("n3", "n2").replace("n?", "n3");
    attacks.extend(Vec::from_iter(attacks.iter().map(|moves| moves.iter().map(trade).collect())));
    let copied_wins = |lesson: &Lesson| {
        let (mut game, mut wins) = (lesson.game().expect("a game"), 0);
        for index in lesson.own_positions() {
            for level in positions(lesson.steps[index].level().expect("a level")) {
                game.steps[index] = quorum_game::format::BoardStep::Level(Box::new(level));
                let arena = game.arena(board(lesson), index).expect("a level");
                wins += usize::from(attacks.iter().any(|moves| wins_with_any_numbers(&*arena, &[], moves)));
            }
        }
        wins
    };
    let key = parse(&assign(&order(set)));
    assert!(key.points() >= 2 && copied_wins(&lesson(set)) > 10);
    assert_eq!(copied_wins(&key), 0);
}

#[test]
fn a_lab_whose_solution_is_public_only_counts_as_done() {
    let solution = file("lab-lock/solution.js");
    // It has the solution's design in other words, so it's no copy.
    let rewritten = solution.replace(") {\n", ") { void 0;\n").replace("op.kind", "`${op.kind}`");
    let limited = rewritten.replace("queue.push(client)", "queue.length < 20 && queue.push(client)");
    for (counts_all, expected) in [(false, StepGrade::Done), (true, StepGrade::Solved)] {
        let key = assign(&Order { counts_all, gives_partial_credit: true, ..order("lab-lock") });
        let grade = |code: &String| {
            let mut hand_in = HandIn { student: "s1".to_owned(), ..HandIn::new(&parse(&key).id) };
            hand_in.add_code("lock", code.clone());
            quorum_javascript::grade(&key, &hand_in.write()).expect("a grade").steps.swap_remove(0)
        };
        assert_eq!((parse(&key).points(), grade(&rewritten)), (usize::from(counts_all), expected));
        assert_eq!(grade(&limited).hundredths() > 0, counts_all);
    }
}

#[test]
fn neither_the_reasons_nor_the_order_says_whether_a_position_can_be_won() {
    let mut places = BTreeSet::new();
    for step in parse(&SET_KEY).steps {
        let all = positions(step.level().expect("a level"));
        let reasons = |is_winnable: bool| {
            BTreeSet::from_iter(all.iter().filter(|it| it.par.is_some() == is_winnable).map(|it| &it.reasons))
        };
        assert!(reasons(false).is_empty() || reasons(false) == reasons(true), "{}", step.id());
        places.extend(all.iter().enumerate().filter(|(_, it)| it.par.is_none()).map(|(at, _)| 2 * at / all.len()));
    }
    assert_eq!(places, BTreeSet::from([0, 1]), "both halves have positions that can't be won");
}

#[test]
fn a_games_public_solutions_earn_nothing_and_a_level_that_everybody_gets_is_only_done() {
    assert_opens(&GAME_KEY);
    let own = Vec::from_iter(parse(&GAME_KEY).own_positions());
    assert_eq!((own, parse(&GAME_KEY).graded_rules().count()), (vec![10, 11, 12], 5), "the levels of its problem set");
    let (key, public) = (parse(&GAME_KEY), lesson(GAME).game().expect("a game"));
    let (mut hand_in, _) = student(&key, "s1");
    for (index, level) in super::games::levels(&public).filter(|(_, level)| level.par.is_some()) {
        hand_in.add(&level.id, StepWork { rule: right_rule(level), ..StepWork::of_moves(&win(&key, &public, index)) });
    }
    let results = grade(&GAME_KEY, &hand_in);
    assert!(
        !results.contains(&StepGrade::Solved) && results[key.steps.len()..] == [const { StepGrade::Done }; 5],
        "{results:?}"
    );

    let private = parse(&assign(&Order { is_public: false, ..order("what-can-go-wrong") }));
    assert_eq!((private.points(), private.graded_rules().count()), (2, 2), "only its rules count");
    let key = assign(&order("what-can-go-wrong"));
    let (lesson, everything) = (parse(&key), assign(&Order { counts_all: true, ..order("what-can-go-wrong") }));
    let shared = lesson.steps.iter().position(|step| step.is_graded() && !step.is_personal()).expect("a small level");
    for (key, expected) in [(key, StepGrade::Done), (everything, StepGrade::Solved)] {
        let (mut hand_in, game) = student(&parse(&key), "s1");
        hand_in.add(lesson.steps[shared].id(), StepWork::of_moves(&win(&lesson, &game, shared)));
        assert_eq!(grade(&key, &hand_in)[shared], expected);
    }
}

/// A win, or else the reason why there's none.
fn right_answer(key: &Lesson, game: &Game, index: usize) -> StepWork {
    let mut reasons = game.steps[index].level().expect("a level").reasons.iter();
    match reasons.find(|id| game.is_reason(board(key), index, id) == Ok(true)) {
        Some(reason) => StepWork { first_answer: Some(reason.clone()), ..StepWork::default() },
        None => StepWork::of_moves(&win(key, game, index)),
    }
}

fn right_rule(level: &Level) -> Option<String> {
    let repair = level.repair.as_ref()?;
    Some(repair.table.as_ref().map_or(repair.right.clone(), |it| it.spell(&repair.right_cases().expect("a table"))))
}

fn open(json: &str, hand_in: &HandIn, saved: Saved) -> Session {
    let lesson = parse(json);
    let game = lesson.clone().with_seed(hand_in.seed_in(&lesson)).game().expect("a game");
    let assigned = Some(Assigned { has_hints: lesson.allow_hints });
    Session::open(board(&lesson), Opening { assigned, ..Opening::new(game, saved) }).expect("it opens")
}

#[test]
fn a_student_writes_each_rule_without_a_verdict_and_the_grader_attacks_it() {
    let (key, theirs) = (parse(&GAME_KEY), for_students(&GAME_KEY));
    let (empty, game) = student(&key, "s1");
    let (mut kinds, mut others_won) = (BTreeSet::new(), empty.clone());
    for (index, step) in key.steps.iter().enumerate().filter(|(_, step)| step.is_personal()) {
        others_won.add(step.id(), right_answer(&key, &game, index));
    }
    for (nth, (index, step)) in key.graded_rules().enumerate() {
        let repair = step.level().and_then(|level| level.repair.as_ref()).expect("a repair");
        let mut session = open(&theirs, &empty, Saved { step: step.id().to_owned(), ..Saved::default() });
        win(&key, &game, index).into_iter().for_each(|label| session.press(Press::Move(label)));
        let decide = |cases: Option<Vec<u8>>| {
            let cases = cases.expect("a table").into_iter().enumerate();
            Vec::from_iter(cases.map(|(case, choice)| Press::Decide { level: index, case, choice }))
        };
        let [wrong, right] = match &repair.table {
            Some(table) => [table.read(&table.tempting), repair.right_cases()].map(decide),
            None => [&repair.wrong[0], &repair.right].map(|id| vec![Press::Choose(id.clone())]),
        };
        kinds.insert(repair.table.is_some());
        let mut screens = Vec::new();
        for (presses, holds) in [(wrong, false), (right, true)] {
            presses.into_iter().for_each(|press| session.press(press));
            let screen = after(&mut session, Press::Attack);
            let Task::Rule { answer, .. } = screen.task.clone() else { panic!("{:?}", screen.task) };
            assert_eq!(open(&theirs, &empty, screen.saved.clone()).screen(), screen);
            let mut hand_in = others_won.clone();
            hand_in.steps.insert(step.id().to_owned(), StepWork { rule: answer.clone(), ..StepWork::default() });
            assert_ne!(grade(&GAME_KEY, &hand_in)[key.steps.len() + nth], StepGrade::Solved, "it needs a win");
            hand_in.add(step.id(), StepWork::of_moves(&screen.saved.moves));
            assert_eq!(grade(&GAME_KEY, &hand_in)[key.steps.len() + nth] == StepGrade::Solved, holds, "{answer:?}");
            hand_in.steps.retain(|id, _| id == step.id() && !step.is_personal());
            assert_ne!(grade(&GAME_KEY, &hand_in)[key.steps.len() + nth], StepGrade::Solved, "it needs own wins");
            screens.push((screen.frames, screen.rules, screen.is_done, screen.first_answer, screen.replay));
        }
        assert!(screens[0] == screens[1], "{}", step.id());
        let rule = session.screen().saved.tables;
        assert_eq!(after(&mut session, Press::Rewind(0)).saved.tables, rule, "playing again keeps the rule");
    }
    assert_eq!(kinds.len(), 2, "tables and choices");
}

#[test]
fn rules_need_more_than_half_of_a_students_own_positions() {
    let mut key = parse(&GAME_KEY);
    for expected in [2, 2, 1, 0] {
        assert_eq!(key.wins_for_rules(), expected);
        key.assignment.as_mut().expect("its terms").points.pop();
    }
}

#[test]
fn the_file_for_students_has_no_answers() {
    for key in [&*GAME_KEY, &*SET_KEY] {
        let (theirs, key) = (for_students(key), parse(key));
        let seed = &key.assignment.as_ref().expect("its terms").seed;
        for secret in [seed, "generator", "\"attacks\"", "\"published\"", "#### Hint", "#### Miss", "\"> (", "blocker"]
        {
            assert!(!theirs.contains(secret), "{secret}");
        }
        assert!(theirs.split("\"par\":").skip(1).all(|rest| rest.starts_with('0')));
        let tables = Vec::from_iter(parse(&theirs).steps.iter().filter_map(|it| Some(it.level()?.table()?.1.clone())));
        assert!(tables.iter().all(|table| table.holds.is_empty() && table.tempting.is_empty()));
    }
    let captioned = GAME_KEY.replace("#### Goal", r"#### Moments\n- (crash n1) The winning move\n#### Goal");
    assert!(captioned.contains("The winning move") && !for_students(&captioned).contains("The winning move"));
    // A repair looks the same whichever option holds.
    let mut other: Value = GAME_KEY.parse().expect("JSON");
    let repair = &mut other["steps"][0]["level"]["repair"];
    (repair["right"], repair["wrong"][0]) = (repair["wrong"][0].take(), repair["right"].take());
    let first_level = |key: &str| parse(&for_students(key)).steps.swap_remove(0);
    assert!(first_level(&other.to_string()) == first_level(&GAME_KEY));
}

#[test]
fn stored_work_brings_no_hint_and_no_verdict_unless_hints_are_allowed() {
    let (theirs, (hand_in, _)) = (for_students(&SET_KEY), student(&parse(&SET_KEY), "s1"));
    let step = parse(&SET_KEY).steps[0].id().to_owned();
    for told in [Told::Hint, Told::SecondHint, Told::WrongCall] {
        let mut session = open(&theirs, &hand_in, Saved { step: step.clone(), told: Some(told), ..Saved::default() });
        assert_eq!(after(&mut session, Press::Hint).advice(), None);
    }
    let with_hints = for_students(&SET_KEY.replace("\"allow-hints\":false", "\"allow-hints\":true"));
    assert!(with_hints.contains("#### Hint"));
    assert!(after(&mut open(&with_hints, &hand_in, Saved::default()), Press::Hint).advice().is_some());
}

#[test]
fn only_the_id_picks_a_students_positions() {
    let key = parse(&SET_KEY);
    let (ada, _) = student(&key, "0A17");
    for same in [HandIn { name: "Ada B.".to_owned(), ..ada.clone() }, HandIn { format: 1, ..ada.clone() }] {
        assert_eq!(same.seed_in(&key), ada.seed_in(&key));
    }
    assert_eq!(student(&key, "a17").1, student(&key, "0A17").1);
    let class = BTreeSet::from_iter((0..30).map(|id| format!("{:?}", student(&key, &format!("s{id}")).1.steps)));
    assert!(class.len() >= 28, "{}", class.len());
}

#[test]
fn only_its_own_unchanged_key_grades_a_hand_in() {
    let (key, (hand_in, _)) = (parse(&SET_KEY), student(&parse(&SET_KEY), "s1"));
    for wrong in [source(SET), for_students(&SET_KEY), GAME_KEY.clone()] {
        let why = say(&quorum_dispatch::grade(&wrong, &hand_in.write()).expect_err("no grade"));
        assert!(why.contains(&format!("with its own key: {}-key.json", key.id)), "{why}");
    }
    let nameless = HandIn { student: "00".to_owned(), ..hand_in };
    assert_eq!(quorum_dispatch::grade(&SET_KEY, &nameless.write()).expect_err("no grade").id, "hand-in-no-id");

    let mut json: Value = SET_KEY.parse().expect("JSON");
    for same in [format!("\u{feff}{json:#}").replace('\n', "\r\n"), grader_copy(&SET_KEY)] {
        assert_eq!(check_key(&parse(&same), &same), Ok(()));
    }
    json["steps"][0]["level"]["verbs"]["wait"] = json!(2);
    assert!(check_key(&parse(&json.to_string()), &json.to_string()).is_err());
}

/// The points of each row, after the checks of IDs.
fn rows(files: &[(&str, &HandIn)], roster: Option<&Roster>) -> Vec<String> {
    let grade = |(file, hand_in): &(&str, &HandIn)| GradedFile {
        file: (*file).to_owned(),
        grade: quorum_dispatch::grade(&SET_KEY, &hand_in.write()),
    };
    let mut files = Vec::from_iter(files.iter().map(grade));
    refuse_classmates_files(&mut files, roster);
    let score = |graded: &GradedFile| graded.grade.as_ref().map_or_else(|why| why.id.to_string(), |_| graded.score());
    Gradebook { lesson: &parse(&SET_KEY), files: &files }.students().iter().map(|it| score(it.best)).collect()
}

#[test]
fn sending_every_reason_gains_nothing() {
    let key = parse(&SET_KEY);
    let is_impossible = |step: &quorum_game::format::BoardStep| step.level().is_some_and(|it| it.par.is_none());
    let mut class = (0..).map(|id| student(&key, &format!("s{id}")));
    let (empty, game) = class.find(|(_, game)| game.steps.iter().any(is_impossible)).expect("a student");
    let level = game.steps.iter().find(|step| is_impossible(step)).and_then(|step| step.level()).expect("a level");
    let mut scores = Vec::new();
    for last in &level.reasons {
        let files = Vec::from_iter(level.reasons.iter().map(|reason| {
            let receipt = Some(Receipt { at_ms: 5 + u64::from(reason == last), ..Receipt::default() });
            let mut hand_in = HandIn { receipt, ..empty.clone() };
            hand_in.add(&level.id, StepWork { first_answer: Some(reason.clone()), ..StepWork::default() });
            hand_in
        }));
        scores.extend(rows(&Vec::from_iter(files.iter().map(|it| ("a.json", it))), None));
    }
    scores.sort();
    assert_eq!(scores, ["0", "0", "0", "1"]);
}

#[test]
fn an_id_has_to_be_its_uploaders() {
    let key = parse(&SET_KEY);
    let member = |(name, id): (&str, &str)| RosterMember {
        name: name.into(),
        key: id.into(),
        ids: vec![id.into()],
        ..RosterMember::default()
    };
    let members = [("Ada Byron", "s1"), ("Bob Kahn", "s2")].map(member).into();
    let roster = Roster { key_title: Some("ID".to_owned()), members, ..Roster::default() };
    let by = |name: &str, id: &str| HandIn { name: name.to_owned(), ..student(&key, id).0 };
    let paths = ["Ada Byron_1_assignsubmission_file/a.json", "Bob Kahn_2_assignsubmission_file/b.json"];
    for (bobs, with_roster, without) in [
        (by("Bob Kahn", "s2"), ["0", "0"], ["0", "0"]),
        (by("Robbie", "S2"), ["0", "0"], ["0", "grades-other-uploader"]),
        (by("Bob Kahn", "s1"), ["0", "grades-other-id"], ["grades-shared-id"; 2]),
        (by("Bob Kahn", "s9"), ["0", "grades-unknown-id"], ["0", "0"]),
    ] {
        let files = [(paths[0], &by("Ada Byron", "s1")), (paths[1], &bobs)];
        assert_eq!([rows(&files, Some(&roster)), rows(&files, None)], [with_roster, without], "{}", bobs.student);
    }
}

#[test]
fn a_set_with_the_clock_gets_tasks_of_its_own_and_gradescope_hides_every_result() {
    assert_eq!(parse(&assign(&order("problems-time"))).points(), 0, "the public solutions work with other names");
    let key = assign(&Order { counts_all: true, ..order("problems-time") });
    assert_works(&key);
    let (lesson, public) = (parse(&key), lesson("problems-time"));
    assert_eq!(lesson.points(), 2);
    for index in (0..lesson.steps.len()).filter(|index| lesson.earns_point(*index)) {
        let starts = |lesson: &Lesson| {
            let frame = &lesson.steps[index].frame;
            let others = frame.variations.iter().map(|it| format!("{:?}", (&it.start, &it.cluster, &it.controls)));
            BTreeSet::from_iter(others.chain([format!("{:?}", (&frame.start, &frame.cluster, &frame.controls))]))
        };
        assert!(starts(&lesson).len() >= 8 && starts(&lesson).is_disjoint(&starts(&public)));
    }
    let hand_in = HandIn { student: "s1".to_owned(), ..HandIn::new(&lesson.id) };
    let files = [GradedFile { file: String::new(), grade: quorum_dispatch::grade(&key, &hand_in.write()) }];
    let results = Gradebook { lesson: &lesson, files: &files }.gradescope(&files[0]);
    assert_eq!(results.matches("after_published").count(), lesson.steps.len());
}

#[test]
fn a_labs_key_fixes_its_tests_whatever_a_hand_ins_format_is() {
    let key = assign(&Order { is_public: false, gives_partial_credit: true, ..order("lab-lock") });
    let code = file("lab-lock/solution.js").replace("queue.push(client)", "queue.length < 20 && queue.push(client)");
    assert_opens(&key);
    let mut hand_in = HandIn { format: 1, student: "s1".to_owned(), ..HandIn::new(&parse(&key).id) };
    hand_in.add_code("lock", code);
    let grade = quorum_javascript::grade(&key, &hand_in.write()).expect("a grade");
    let is_caught = |failed: &[String]| failed.iter().any(|test| test == "many-waiting");
    assert!(matches!(&grade.steps[0], StepGrade::PartlySolved { failed, .. } if is_caught(failed)), "{grade:?}");
}

#[test]
#[ignore = "it assigns all lessons"]
fn every_lesson_can_be_assigned_and_each_one_with_generators_has_points() {
    for id in curriculum().lessons() {
        let key = assign(&order(id));
        assert_opens(&key);
        if id.starts_with("problems-") || lesson(id).practice.is_some() {
            assert_works(&key);
            assert_eq!(parse(&key).points() > 0, lesson(id).is_game(), "{id}");
        }
    }
}
