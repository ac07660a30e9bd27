//! The games on the board: their form, a learner's way through them, and the check's errors.

use quorum_game::{
    AnyBoard, Arena, Game, Opening, Playable, Press, Screen, Session, Solution, Stats, actions_of,
    format::{Blocker, Level},
    frame::Frame,
    screen::{Advice, Saved, Task, Verdict},
};
use quorum_kernel::{NodeId, Text};
use quorum_lesson::{HandIn, StepGrade, StepWork, prose::Prose, prose::plain};
use quorum_protocols::{
    boards, hash_ring::HashRing, paxos::Paxos, raft::Raft, redis::RedisLock, two_phase_commit::TwoPhaseCommit, zab::Zab,
};
use quorum_sim::{History, Scenario};
use quorum_text::{known, say};
use serde_json::{Value, json};

use super::{curriculum, file, lesson};

pub const GAMES: [&str; 12] = [
    "invent-paxos",
    "invent-raft",
    "invent-zab",
    "invent-two-phase-commit",
    "invent-lock",
    "invent-ring",
    "raft-at-work",
    "zookeeper-at-work",
    "beyond-two-phase-commit",
    "dynamo-ring",
    "redlock-at-work",
    "multi-paxos",
];

/// The IDs of all games, including the short ones. `homework.rs` tests the problem sets.
pub fn all_games() -> Vec<String> {
    curriculum().lessons().map(lesson).filter(|it| it.is_game() && !it.has_variations()).map(|it| it.id).collect()
}

pub fn game(id: &str) -> (Game, AnyBoard) {
    let lesson = lesson(id);
    let board = boards().into_iter().find(|board| board.id == lesson.scenario.protocol).expect("a board");
    (lesson.game().expect("a game"), board)
}

pub fn levels(game: &Game) -> impl Iterator<Item = (usize, &Level)> {
    game.steps.iter().enumerate().filter_map(|(index, step)| Some((index, step.level()?)))
}

pub fn last_frame(arena: &dyn Arena, moves: &[String]) -> Frame {
    arena.frames(moves).and_then(|mut frames| frames.pop()).expect("the moves are possible")
}

/// The moves that are possible after these.
pub fn buttons(arena: &dyn Arena, moves: &[String]) -> Vec<String> {
    last_frame(arena, moves).moves.into_iter().filter(|offer| offer.is_possible).map(|offer| offer.label).collect()
}

pub fn reopen(id: &str, saved: Saved) -> Session {
    let (game, board) = game(id);
    let opening = Opening::new(game, saved);
    Session::open(board, opening).expect("it opens")
}

pub fn open(id: &str, step: &str) -> Session {
    reopen(id, Saved { step: step.to_owned(), ..Saved::default() })
}

/// Makes moves, which have to be possible.
pub fn play(session: &mut Session, moves: &[&str]) -> Screen {
    for label in moves {
        let before = session.screen().saved.moves.len();
        let now = after(session, Press::Move((*label).to_owned())).saved.moves.len();
        assert_eq!(now, before + 1, "{label}");
    }
    session.screen()
}

/// The last frame after these moves in a level.
pub fn frame_after(id: &str, step: &str, moves: &[&str]) -> Frame {
    play(&mut open(id, step), moves).frames.pop().expect("a frame")
}

pub fn after(session: &mut Session, press: Press) -> Screen {
    session.press(press);
    session.screen()
}

fn choose(session: &mut Session, id: &str) -> Screen {
    after(session, Press::Choose(id.to_owned()))
}

fn advice(screen: Screen) -> Advice {
    let Task::Play { advice: Some(advice), .. } = screen.task else { panic!("{:?}", screen.task) };
    advice
}

#[test]
#[ignore = "plays each level 2,000 times"]
fn games_are_mostly_decisions_and_random_play_rarely_wins() {
    for id in GAMES {
        let Stats { presses, decisions, levels, .. } = quorum_protocols::jobs().stats(&lesson(id)).expect(id);
        assert!(10 * decisions >= 7 * presses, "{id}: {decisions} of {presses}");
        let (count, long, impossible) = if GAMES[..2].contains(&id) { (10..=14, 4, 2) } else { (8..=12, 3, 1) };
        assert!(count.contains(&levels.len()), "{id}");
        assert!(levels.iter().filter(|level| level.par >= Some(6)).count() >= long, "{id}");
        assert!(levels.iter().filter(|level| level.par.is_none()).count() >= impossible, "{id}");
        assert!(levels[0].random_wins > 0, "{id}: random play does try");
        for level in &levels[if id.starts_with("invent") { 3 } else { 2 }..] {
            assert!(20 * level.random_wins < Stats::RANDOM_GAMES, "{id}: {level:?}");
        }
    }
}

#[test]
#[ignore = "plays each level 2,000 times"]
fn a_short_game_is_mostly_decisions_too_and_gets_harder() {
    let short = Vec::from_iter(all_games().into_iter().filter(|id| !GAMES.contains(&id.as_str())));
    assert!(short.len() >= 19, "{short:?}");
    for id in &short {
        let Stats { presses, decisions, levels, .. } = quorum_protocols::jobs().stats(&lesson(id)).expect(id);
        assert!(10 * decisions >= 6 * presses, "{id}: {decisions} of {presses}");
        assert!(levels.iter().any(|level| level.par.is_none()), "{id}");
        for level in &levels[2..] {
            assert!(level.par.is_none_or(|par| par >= 3), "{id}: {level:?}");
            assert!(10 * level.random_wins < Stats::RANDOM_GAMES, "{id}: {level:?}");
        }
    }
}

#[test]
fn equal_letters_on_a_closing_connection_can_be_dropped_in_any_order() {
    let (mut game, board) = game("unheard-order");
    let index = game.steps.iter().position(|step| step.id() == "swapped-steps").expect("the level");
    let quorum_game::format::BoardStep::Level(level) = &mut game.steps[index] else { panic!("it's a level") };
    level.verbs.extend([("deliver".to_owned(), None), ("drop".to_owned(), Some(2))]);
    level.misses.clear();
    assert!(game.arena(board, index).expect("it opens").random_wins(Stats::RANDOM_GAMES) > 0);
}

#[test]
fn a_story_has_at_most_40_words_and_a_rule_has_its_blank() {
    for id in &all_games() {
        let (game, _) = game(id);
        let sheet = game.steps.iter().find(|step| step.word() == "sheet").expect("a sheet").id();
        for language in ["en", "zh"] {
            let prose = Prose::parse(&file(&format!("{id}/{language}.md"))).expect("a valid text");
            for section in &prose.sections {
                assert!(language != "en" || plain(&section.body).split(' ').count() <= 40, "{id}: {}", section.id);
            }
            for rule in game.rules() {
                let note = prose.section(sheet).and_then(|sheet| sheet.note(&rule.id)).expect("a sentence");
                assert_eq!(plain(&note.text).contains("___"), !rule.options.is_empty(), "{id}: {}", rule.id);
            }
        }
    }
}

/// Fails if a message that the screen names is missing, or lacks an argument.
fn assert_has_words(json: &Value) {
    if let Ok(text) = serde_json::from_value::<Text>(json.clone())
        && json.get("args").is_some()
    {
        assert!(known(&text).is_some(), "{text}");
    }
    json.as_array()
        .into_iter()
        .flatten()
        .chain(json.as_object().into_iter().flat_map(|all| all.values()))
        .for_each(assert_has_words);
}

#[test]
fn a_clicker_finishes_each_game_and_every_frame_has_its_words() {
    for id in &all_games() {
        let mut session = open(id, "");
        for index in 0..lesson(id).steps.len() {
            let mut screen = after(&mut session, Press::Open(index));
            for presses in 0.. {
                for at in 0..=screen.replay.as_ref().map_or(0, |replay| replay.of) {
                    assert_has_words(&json!(after(&mut session, Press::Seek(at)).frames));
                }
                if screen.is_done {
                    break;
                }
                assert!(presses < 20, "{id}: {}", screen.saved.step);
                screen = after(&mut session, Press::Demonstrate);
            }
        }
        assert!(session.screen().rules.iter().all(|rule| rule.is_earned), "{id}");
    }
}

/// The search leaves out moves and merges positions. This tries every sequence of the moves that the page shows.
#[test]
fn trying_every_button_confirms_the_short_pars() {
    for id in &all_games() {
        let (game, board) = game(id);
        for (index, level) in levels(&game).filter(|(_, level)| level.par.is_some_and(|par| par <= 4)) {
            let (arena, mut sequences) = (game.arena(board, index).expect("a level"), vec![Vec::new()]);
            for length in 1..=level.par.expect("it has one") {
                let extend = |moves: &Vec<String>| {
                    Vec::from_iter(buttons(&*arena, moves).into_iter().map(|label| [&moves[..], &[label]].concat()))
                };
                sequences = sequences.iter().flat_map(extend).collect();
                let is_won = sequences.iter().any(|moves| arena.attempt(moves).is_won);
                assert_eq!(is_won, Some(length) == level.par, "{}: {length} moves", level.id);
            }
        }
    }
}

fn assert_wins_are_recordings<P: Playable>(id: &str) {
    let (game, board) = game(id);
    for (index, level) in levels(&game) {
        let Solution::Moves(moves) = game.arena(board, index).expect("a level").solve(&[]) else { continue };
        let choice = game.choice(&level.cluster, &game.options_at(index));
        let scenario = Scenario::with::<P>(&choice, 1);
        let timing = P::timing(&P::configure(&choice).expect("a cluster"));
        let actions = actions_of::<P>(choice, &level.challenge(), &moves).expect("a level");
        let mut history = History::<P>::new(scenario).expect("a scenario");
        history.follow(timing, &actions).unwrap_or_else(|why| panic!("{}: {why:?}", level.id));
        for property in level.goal.iter().filter_map(|milestone| milestone.breaks.as_deref()) {
            let verdicts = history.run().verdicts();
            assert!(verdicts.iter().any(|(it, verdict)| it.id == property && !verdict.holds), "{}", level.id);
        }
    }
}

#[test]
fn a_win_is_an_ordinary_run_that_breaks_the_same_property() {
    assert_wins_are_recordings::<Paxos>("invent-paxos");
    assert_wins_are_recordings::<Raft>("invent-raft");
    assert_wins_are_recordings::<Zab>("invent-zab");
    assert_wins_are_recordings::<TwoPhaseCommit>("invent-two-phase-commit");
    assert_wins_are_recordings::<TwoPhaseCommit>("beyond-two-phase-commit");
    assert_wins_are_recordings::<RedisLock>("invent-lock");
    assert_wins_are_recordings::<HashRing>("invent-ring");
    assert_wins_are_recordings::<HashRing>("dynamo-ring");
    assert_wins_are_recordings::<quorum_protocols::raft_complete::RaftComplete>("raft-at-work");
    assert_wins_are_recordings::<quorum_protocols::zookeeper::ZooKeeper>("zookeeper-at-work");
    assert_wins_are_recordings::<quorum_protocols::redis::Redlock>("redlock-at-work");
    assert_wins_are_recordings::<quorum_protocols::multi_paxos::MultiPaxos>("multi-paxos");
}

#[test]
fn a_hint_names_the_move_that_lost_and_why() {
    let mut session = open("invent-paxos", "leftovers");
    assert_eq!(advice(after(&mut session, Press::Hint)), Advice::Winnable { moves: 7, next: None });
    play(&mut session, &["timeout c1", "deliver c1>n3 ask", "deliver c2>n4 propose", "deliver c1>n5 ask"]);
    let Advice::Lost { at, why } = advice(after(&mut session, Press::Hint)) else { panic!("it's lost") };
    let why: Vec<_> = why.iter().map(|(_, words)| say(words)).collect();
    assert_eq!((at, why), (3, vec!["c2’s letter reaches n4.".to_owned(), "I vote sushi.".to_owned()]));

    session.press(Press::Rewind(at - 1));
    session.press(Press::Hint);
    let next = Some("deliver c1>n4 ask#2".to_owned());
    assert_eq!(advice(after(&mut session, Press::Hint)), Advice::Winnable { moves: 5, next });
}

const TWO_DINNERS: [&str; 2] = ["deliver c1>n3 propose", "deliver c2>n4 propose"];

#[test]
fn a_wrong_call_or_a_shown_move_costs_the_gold_medal() {
    let is_gold = |first: &[Press]| {
        let mut session = open("invent-paxos", "first-vote");
        first.iter().for_each(|press| session.press(press.clone()));
        matches!(play(&mut session, &TWO_DINNERS).task, Task::Repair { is_gold: true, .. })
    };
    assert!(is_gold(&[]) && is_gold(&[Press::Hint]));
    assert!(!is_gold(&[Press::Hint, Press::Hint]) && !is_gold(&[Press::GiveUp, Press::Rewind(0)]));
}

#[test]
fn exactly_one_server_stops_you_unless_the_level_names_none() {
    let mut blockers = Vec::new();
    for id in &all_games() {
        for (_, level) in levels(&game(id).0).filter(|(_, level)| level.par.is_none()) {
            let called = after(&mut open(id, &level.id), Press::GiveUp);
            assert_eq!(called.is_done, level.blocker == Blocker::NoServer, "{}", level.id);
            if called.is_done {
                assert_eq!((called.first_answer, reopen(id, called.saved).screen().is_done), (Some(true), true));
                continue;
            }
            let stops = |server: &NodeId| {
                let mut session = open(id, &level.id);
                session.press(Press::GiveUp);
                let pointed = after(&mut session, Press::Point(*server));
                assert_eq!(pointed.replay, None);
                assert_eq!(after(&mut session, Press::Point(*server)).replay.is_some(), pointed.is_done);
                pointed.is_done
            };
            let found: Vec<_> = called.frames[0].table.columns.iter().map(|it| it.node).filter(stops).collect();
            assert_eq!(found.len(), 1, "{}: {found:?}", level.id);
            blockers.push((id.clone(), found[0].to_string()));
        }
    }
    // In Paxos and Raft, it's the server that is in both majorities.
    let of = |game: &str| Vec::from_iter(blockers.iter().filter(|(id, _)| id == game).map(|(_, node)| node.as_str()));
    assert_eq!([of("invent-paxos"), of("invent-raft")].concat(), ["n3", "n4", "n5", "n1", "n3", "n2"]);
}

#[test]
fn the_gremlin_repeats_your_attack_before_it_searches_and_a_lucky_guess_still_sees_a_failure() {
    let verdict = |screen: &Screen| match &screen.task {
        Task::Repair { report: Some(report), .. } => (report.verdict, report.survived.clone()),
        task => panic!("{task:?}"),
    };
    let mut session = open("invent-paxos", "first-vote");
    play(&mut session, &TWO_DINNERS);
    let lucky = choose(&mut session, "majority");
    assert!(matches!(verdict(&lucky), (Verdict::Holds(2..), survived) if survived == [0]) && !lucky.is_done);
    let tempting = choose(&mut session, "all-votes");
    assert!(verdict(&tempting).0 == Verdict::Stuck && tempting.is_done);
    let crashed = after(&mut session, Press::Seek(1));
    assert_eq!((crashed.frames[0].down.len(), crashed.replay.map(|replay| replay.of)), (1, Some(2)));

    session.press(Press::Open(1));
    play(&mut session, &["crash n5", "deliver c2>n4 propose", "let-go"]);
    assert_eq!(verdict(&choose(&mut session, "give-in")).0, Verdict::Repeated(1));
}

#[test]
fn a_rule_that_no_level_has_broken_is_broken_in_the_finale() {
    let mut session = open("invent-paxos", "whole-sheet");
    (0..6).for_each(|_| session.press(Press::Demonstrate));
    let held = after(&mut session, Press::Attack);
    assert!(matches!(&held.task, Task::Sheet { unseen: Some(id), .. } if id == "same-numbers") && !held.is_done);
    for id in ["same-numbers", "in-memory"] {
        let broken = choose(&mut session, id);
        let end = after(&mut session, Press::Seek(broken.replay.expect("the gremlin's run").of));
        assert!(end.is_done && end.frames.last().is_some_and(|frame| frame.table.alarm.is_some()), "{id}");
    }
    let again = after(&mut session, Press::Attack);
    assert!(again.is_done && again.rules == held.rules && again.saved.answers == held.saved.answers);
}

#[test]
fn a_tour_waits_after_each_part() {
    let mut session = open("invent-paxos", "in-the-paper");
    let waits = |at| matches!(after(&mut session, Press::Seek(at)).task, Task::Tour { is_waiting: true, .. });
    assert_eq!((0..4).map(waits).collect::<Vec<_>>(), [true, true, false, true]);
    assert!(!session.screen().is_done && after(&mut session, Press::Seek(9)).is_done);
}

#[test]
fn a_reload_gives_the_same_screen_and_edited_moves_are_left_out() {
    let mut session = open("invent-paxos", "first-vote");
    play(&mut session, &TWO_DINNERS);
    let screen = choose(&mut session, "pune-alone");
    assert_eq!(reopen("invent-paxos", screen.saved.clone()).screen(), screen);

    let moves = ["crash n3", "deliver n9>n1 x#0", "", "deliver c1>n3 propose#1"].map(str::to_owned).to_vec();
    let answers = vec![Press::Open(99), Press::Seek(usize::MAX), Press::Point(NodeId::server(9)), Press::Attack];
    let edited = reopen("invent-paxos", Saved { moves, answers, ..screen.saved }).screen();
    assert_eq!(edited.saved.moves, ["deliver c1>n3 propose#1"]);
}

#[test]
fn the_grader_replays_a_levels_moves() {
    let grade = |moves: &[&str]| {
        let mut hand_in = HandIn { edition: lesson("invent-paxos").edition(), ..HandIn::new("invent-paxos") };
        hand_in.add("first-vote", StepWork::of_moves(&moves.iter().map(|it| (*it).to_owned()).collect::<Vec<_>>()));
        let copy = quorum_lesson::student_copy(&file("invent-paxos/lesson.json"));
        quorum_dispatch::grade(&copy, &hand_in.write()).expect("it's graded").steps.swap_remove(0)
    };
    assert_eq!(grade(&TWO_DINNERS), StepGrade::Solved);
    assert!(matches!(grade(&TWO_DINNERS[..1]), StepGrade::NotSolved(_)));
    assert!(matches!(grade(&["wipe n3", TWO_DINNERS[0], TWO_DINNERS[1]]), StepGrade::NoReplay(_)));
}

/// The guide's example, with some fields of its level replaced.
fn example_with(changes: &Value) -> String {
    let guide = file(&super::teaching("levels.md"));
    let mut lesson: Value = super::blocks(&guide, "```json\n")[0].parse().expect("JSON");
    for (field, value) in changes.as_object().expect("an object") {
        lesson["steps"][0]["level"][field] = value.clone();
    }
    format!("{lesson:#}")
}

/// Ada can try again forever, and the goal is never reached.
fn unbounded() -> Value {
    let verbs = json!({ "deliver": null, "timeout": null });
    json!({ "start": ["request c1 propose pizza"], "verbs": verbs, "goal": [{ "breaks": "validity" }] })
}

#[test]
fn the_check_says_what_is_wrong_with_a_level_and_where() {
    let errors =
        |changes: &Value| quorum_dispatch::check_json(&example_with(changes)).iter().map(say).collect::<String>();
    assert_eq!(errors(&json!({})), "");
    for (changes, place, advice) in [
        (json!({ "par": 9 }), "par", "Set `par` to 5"),
        (json!({ "par": null }), "par", "Set `par` to 5"),
        (json!({ "verbs": { "deliver": null } }), "par", "Set `par` to null"),
        (json!({ "verbs": { "deliver": null }, "par": null }), "par", "Allow the moves"),
        (json!({ "verbs": { "explode": 1 } }), "verbs", "Use one of deliver, drop"),
        (json!({ "verbs": { "crash n8": 1 } }), "verbs", "“n8” isn’t in this cluster"),
        (json!({ "verbs": { "deliver c1>n3 ask": 1 } }), "verbs", "only lists verbs"),
        (json!({ "verbs": { "request c2": 1 } }), "verbs", "request c1 propose A"),
        (json!({ "verbs": {} }), "verbs", "1"),
        (json!({ "start": ["deliver c1>n3 ask"] }), "start[0]", "No letter is waiting"),
        (json!({ "waits": ["postcard"] }), "waits", "Use one of ask"),
        (json!({ "goal": [{ "when": { "knows": { "node": "n1" } } }] }), "goal", "already true"),
        (json!({ "goal": [{ "when": { "knows": { "node": "n8" } } }] }), "goal[0]", "“n8” isn’t in this cluster"),
        (json!({ "goal": [{ "breaks": "peace" }] }), "goal[0]", "agreement"),
        (json!({ "repair": { "right": "a", "wrong": ["b"] } }), "repair.right", "this game has none"),
        (unbounded(), "verbs", "smaller budgets"),
    ] {
        let errors = errors(&changes);
        assert!(
            errors.starts_with("line ") && errors.contains(&format!("steps[0].level.{place}:")),
            "{changes}: {errors}"
        );
        assert!(errors.contains(advice), "{changes}: {errors}");
    }
}

#[test]
fn a_search_that_gives_up_says_unknown() {
    let lesson = quorum_lesson::Lesson::parse(&example_with(&unbounded())).expect("a lesson");
    let (game, saved) = (lesson.game().expect("a game"), Saved::default());
    let opening = Opening::new(game, saved);
    let mut session = Session::open(AnyBoard::of::<Paxos>(), opening).expect("it opens");
    let called = after(&mut session, Press::GiveUp);
    assert_eq!((called.first_answer, advice(called)), (None, Advice::Unknown));
}

#[test]
fn the_check_refuses_a_repair_whose_right_option_falls_or_whose_wrong_one_holds() {
    for (pointer, value, expected) in [
        ("/steps/0/level/repair/right", json!("pune-alone"), "fall to the gremlin’s attack: crash n5"),
        ("/steps/0/level/repair/wrong", json!(["majority"]), "finds no attack on “majority”"),
        ("/steps/0/level/repair/wrong", json!(["oldest"]), "isn’t an option of the rule “quorum”"),
    ] {
        let mut json: Value = file("invent-paxos/lesson.json").parse().expect("JSON");
        *json.pointer_mut(pointer).expect(pointer) = value;
        let game = quorum_lesson::Lesson::parse(&json.to_string()).expect("a lesson").game().expect("a game");
        let problem = say(&game.check(AnyBoard::of::<Paxos>(), 0).expect_err(pointer).problem);
        assert!(problem.contains(expected), "{problem}");
    }
}

#[test]
fn a_level_goes_on_until_the_learner_has_made_its_last_move() {
    let tie = ["timeout n1", "timeout n2", "deliver n1>n3 ask#1", "deliver n2>n4 ask#1"];
    let mut session = open("invent-raft", "split-vote");
    let decided = play(&mut session, &tie);
    assert!(matches!(decided.task, Task::Play { .. }), "no order of deliveries can lose, but they're still to be made");
    assert_eq!(after(&mut session, Press::Back).saved.moves.len(), 3);

    let (game, board) = game("invent-raft");
    let saved = Saved { step: "split-vote".to_owned(), ..Saved::default() };
    let mut graded = Session::open(board, Opening { is_graded: true, ..Opening::new(game, saved) }).expect("it opens");
    assert_eq!(play(&mut graded, &tie).saved.moves.len(), 4);
}
