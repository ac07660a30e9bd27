//! Generated levels: homework that can't be guessed, its grades, and endless practice.

use std::collections::BTreeSet;

use quorum_game::{
    AnyBoard, Arena, Difficulty, Game, Opening, Order, Press, Session, Solution, Stats,
    format::{BoardStep, Level},
    screen::{Advice, Saved, Task},
};
use quorum_lesson::{HandIn, Lesson, StepGrade, StepWork, student_copy};
use quorum_text::say;
use serde_json::{Value, json};

use super::{
    curriculum, file,
    games::{after, buttons},
    lesson,
};

pub const RAFT: &str = "problems-replicated-log";

fn sets() -> Vec<Lesson> {
    let games = curriculum().invent.iter().map(|id| lesson(id)).collect::<Vec<_>>();
    assert_eq!(games.len(), 6);
    games.iter().map(|game| lesson(game.practice.as_ref().expect("each game leads to its practice"))).collect()
}

pub fn board(set: &Lesson) -> AnyBoard {
    quorum_protocols::boards().into_iter().find(|board| board.id == set.scenario.protocol).expect("a board")
}

pub fn student(set: &Lesson, name: &str) -> (HandIn, Game) {
    let hand_in = HandIn { name: name.to_owned(), edition: set.edition(), ..HandIn::new(&set.id) };
    let game = set.clone().with_seed(hand_in.seed_in(set)).game().expect("a game");
    (hand_in, game)
}

fn students(set: &Lesson) -> impl Iterator<Item = (HandIn, Game)> {
    (0..).map(|number| student(set, &format!("Student {number}")))
}

fn level(game: &Game, index: usize) -> &Level {
    game.steps[index].level().expect("homework only has levels")
}

/// The first student whose first level can be won, or can't.
pub fn student_with(is_winnable: bool) -> (HandIn, Game) {
    students(&lesson(RAFT)).find(|(_, game)| level(game, 0).par.is_some() == is_winnable).expect("one")
}

fn open(set: &Lesson, game: Game, saved: Saved) -> Session {
    Session::open(board(set), Opening::new(game, saved)).expect("it opens")
}

/// Presses the button that `choose` picks from the turn and the number of buttons, until none is left.
fn is_won_by(arena: &dyn Arena, choose: fn(usize, usize) -> usize) -> bool {
    let mut moves = Vec::new();
    loop {
        let mut offered = buttons(arena, &moves);
        if offered.is_empty() {
            return arena.attempt(&moves).is_won;
        }
        moves.push(offered.swap_remove(choose(moves.len(), offered.len())));
    }
}

/// `test` gets each different level of a thousand students once.
fn for_a_thousand_students(mut test: impl FnMut(&str, &Level, &dyn Arena)) {
    for set in sets() {
        let mut seen = BTreeSet::new();
        for (_, game) in students(&set).take(1_000) {
            for index in 0..game.steps.len() {
                let own = level(&game, index);
                let name = format!("{} {} {:?} {:?}", set.id, own.id, own.rules, own.start);
                if seen.insert(name.clone()) {
                    test(&name, own, &*game.arena(board(&set), index).expect("a level"));
                }
            }
        }
        assert!(seen.len() >= 40, "{}: {}", set.id, seen.len());
    }
}

#[test]
fn no_student_wins_a_level_by_pressing_everything_in_order() {
    let (mut winnable, mut impossible) = (0, 0);
    for_a_thousand_students(|name, level, arena| {
        assert_eq!(level.reasons.len(), 4, "{name}");
        let Some(par) = level.par else { return impossible += 1 };
        winnable += 1;
        assert!(par >= 4, "{name}");
        let orders: [fn(usize, usize) -> usize; 3] = [|_, _| 0, |_, count| count - 1, |turn, count| turn % count];
        assert!(!orders.into_iter().any(|order| is_won_by(arena, order)), "{name}");
    });
    assert!(impossible > 50 && winnable > 2 * impossible, "{winnable} and {impossible}");
}

#[test]
#[ignore = "it plays each level 2,000 times"]
fn random_play_wins_under_two_percent_of_each_level() {
    for_a_thousand_students(|name, _, arena| {
        assert!(50 * arena.random_wins(Stats::RANDOM_GAMES) < Stats::RANDOM_GAMES, "{name}");
    });
}

#[test]
fn in_a_class_of_30_under_a_tenth_share_all_levels_with_somebody() {
    for set in sets() {
        let students = Vec::from_iter(students(&set).take(600).map(|(_, game)| game.steps));
        let sharing = super::problems::sharing_in_classes(&students);
        assert!(10 * sharing < students.len(), "{}: {sharing}", set.id);
    }
}

fn grade(hand_in: &HandIn, work: StepWork) -> StepGrade {
    let mut hand_in = hand_in.clone();
    hand_in.add(lesson(RAFT).steps[0].id(), work);
    let copy = student_copy(&file(&format!("{RAFT}/lesson.json")));
    quorum_dispatch::grade(&copy, &hand_in.write()).expect("it's graded").steps.swap_remove(0)
}

fn call(reason: &str) -> StepWork {
    StepWork { done: true, first_answer: Some(reason.to_owned()), right: Some(true), ..StepWork::default() }
}

#[test]
fn a_call_only_earns_its_point_with_the_right_reason() {
    let (hand_in, game) = student_with(false);
    let reasons = &level(&game, 0).reasons;
    let earning = reasons.iter().filter(|reason| grade(&hand_in, call(reason)) == StepGrade::Solved);
    assert_eq!(earning.count(), 1, "{reasons:?}");
    let without_reason = StepWork { first_answer: None, ..call("") };
    assert_eq!(grade(&hand_in, without_reason), StepGrade::Missing);
    assert!(matches!(grade(&hand_in, call("take-over")), StepGrade::NotSolved(_)), "it wasn't offered");
}

#[test]
fn a_win_is_replayed_in_the_students_own_position_unless_the_page_has_refuted_a_call_before_it() {
    let (set, (hand_in, game)) = (lesson(RAFT), student_with(true));
    let Solution::Moves(moves) = game.arena(board(&set), 0).expect("a level").solve(&[]) else { panic!("no win") };
    assert_eq!(grade(&hand_in, StepWork::of_moves(&moves)), StepGrade::Solved);
    assert_ne!(grade(&student_with(false).0, StepWork::of_moves(&moves)), StepGrade::Solved);
    for reason in &level(&game, 0).reasons {
        let work = StepWork { run: StepWork::of_moves(&moves).run, ..call(reason) };
        assert!(matches!(grade(&hand_in, work), StepGrade::NotSolved(_)), "{reason}");
    }
}

#[test]
fn a_call_shows_nothing_until_it_has_a_reason() {
    let set = lesson(RAFT);
    for is_winnable in [true, false] {
        let game = student_with(is_winnable).1;
        let reasons = level(&game, 0).reasons.clone();
        let wrong = reasons.iter().find(|id| game.is_reason(board(&set), 0, id) == Ok(false)).expect("one").clone();
        let mut session = open(&set, game.clone(), Saved::default());
        let called = after(&mut session, Press::GiveUp);
        assert!(matches!(called.task, Task::Reason { .. }) && called.first_answer.is_none() && !called.is_done);

        let answered = after(&mut session, Press::Choose(wrong.clone()));
        assert_eq!((answered.first_answer, answered.is_done), (Some(false), false));
        if is_winnable {
            assert!(matches!(answered.task, Task::Play { advice: Some(Advice::WrongCall), .. }));
            continue;
        }
        assert!(matches!(&answered.task, Task::Reason { options } if options.contains(&(wrong, true))));
        reasons.into_iter().for_each(|id| session.press(Press::Choose(id)));
        let found = session.screen();
        assert!(found.is_done && found.replay.is_some() && found.first_answer == Some(false));
        assert_eq!(open(&set, game, found.saved.clone()).screen(), found);
    }
}

#[test]
#[ignore = "takes several seconds"]
fn practice_finds_levels_of_each_difficulty_whose_claims_the_check_proves() {
    let mut impossible = 0;
    for set in sets() {
        let (mut game, mut starts) = (set.game().expect("a game"), BTreeSet::new());
        for (seed, difficulty) in (0..).zip([Difficulty::Easy, Difficulty::Medium, Difficulty::Hard].repeat(2)) {
            let found = game.practice(board(&set), Order { seed, difficulty });
            let (index, new) = found.unwrap_or_else(|| panic!("{}: {seed}", set.id));
            assert!(new.par.is_none_or(|par| difficulty.pars().contains(&(par as usize))), "{}: {new:?}", set.id);
            impossible += usize::from(new.par.is_none());
            starts.insert((new.rules.clone(), new.start.clone()));
            game.steps[index] = BoardStep::Level(Box::new(new));
            assert_eq!(game.check(board(&set), index), Ok(()), "{}", set.id);
        }
        assert!(starts.len() >= 5, "{}", set.id);
    }
    assert!(impossible > 0);
}

#[test]
fn a_practice_level_survives_a_reset_and_a_reload() {
    let (set, order) = (lesson(RAFT), Order { seed: 1, difficulty: Difficulty::Hard });
    let mut session = open(&set, set.game().expect("a game"), Saved::default());
    let first = after(&mut session, Press::Generate(order));
    let moved = after(&mut session, Press::Demonstrate);
    assert_ne!(moved, first);
    assert_eq!(open(&set, set.game().expect("a game"), moved.saved.clone()).screen(), moved);
    assert_eq!(after(&mut session, Press::Rewind(0)), first);
}

fn raft_with(pointer: &str, value: Value) -> Value {
    let mut json: Value = file(&format!("{RAFT}/lesson.json")).parse().expect("JSON");
    json["steps"].as_array_mut().expect("steps").truncate(1);
    json["steps"][0]["level"]["variations"].as_array_mut().expect("variations").truncate(1);
    *json["steps"][0]["level"].pointer_mut(pointer).expect(pointer) = value;
    json
}

#[test]
fn a_generator_that_finds_nothing_says_so_and_leaves_the_level_open() {
    let set = Lesson::parse(&raft_with("/verbs", json!({ "restart": 1 })).to_string()).expect("a lesson");
    let mut session = open(&set, set.game().expect("a game"), Saved::default());
    let screen = after(&mut session, Press::Generate(Order { seed: 1, difficulty: Difficulty::Easy }));
    assert!(matches!(screen.task, Task::Play { advice: Some(Advice::NothingGenerated), .. }));
    assert_eq!(screen.saved.order, None);
}

#[test]
fn the_check_says_what_is_wrong_with_a_generator_or_a_variation() {
    let impossible = level(&student_with(false).1, 0).clone();
    let two_wrong_ones =
        json!({ "rules": impossible.rules, "start": impossible.start, "par": null, "reasons": ["never", "no-gap"] });
    for (pointer, value, expected) in [
        ("/generator/bugs", json!(["typo"]), "generator.bugs: The sheet has no option “typo”"),
        ("/generator/start", json!(["restart n1"]), "generator.start[0]: “restart n1” isn’t possible"),
        ("/generator/moves", json!(200), "generator.moves:"),
        ("/variations/0/par", json!(40), "variations[0].par: The fewest moves"),
        ("/variations/0", two_wrong_ones, "variations[0].reasons: With exactly one"),
    ] {
        let errors: String =
            quorum_dispatch::check_json(&raft_with(pointer, value).to_string()).iter().map(say).collect();
        assert!(errors.contains(expected), "{pointer}: {errors}");
    }
}
