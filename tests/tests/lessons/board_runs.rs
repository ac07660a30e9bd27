//! The sandbox by hand: the site's runs, their file format, and what the checker says about a new level.

use std::collections::BTreeSet;

use quorum_game::{
    Appraisal, Solution,
    frame::{Frame, Letter, Verb},
};
use quorum_kernel::digest;
use quorum_lesson::{BoardRun, PreparedRun, Question};
use quorum_scene::Command;
use quorum_tests::Ask;
use quorum_text::say;
use serde_json::json;

use super::{file, games::game, lesson};

fn all() -> Vec<PreparedRun> {
    serde_json::from_str(&file("runs.json")).expect("a list of runs")
}

fn prepared(id: &str) -> BoardRun {
    all().into_iter().find(|it| it.id == id).expect(id).run
}

fn frame(run: &BoardRun) -> Frame {
    let (game, board) = game(&run.lesson);
    let mut sandbox = game.sandbox(board, &run.position()).unwrap_or_else(|fault| panic!("{}: {fault:?}", run.name));
    sandbox.frames.pop().expect("a frame")
}

fn at_end(run: &BoardRun) -> Frame {
    frame(&BoardRun { at: run.moves.len(), ..run.clone() })
}

fn with_rule(run: &BoardRun, option: &str) -> BoardRun {
    BoardRun { rules: game(&run.lesson).0.with_option(run.rules.clone(), option), ..run.clone() }
}

#[test]
fn every_board_has_a_run_to_start_from_and_every_run_has_moves_and_a_translation() {
    let ids = BTreeSet::from_iter(all().into_iter().map(|it| it.id));
    assert!(quorum_protocols::boards().iter().all(|board| ids.contains(board.id)));
    for PreparedRun { id, run, translations } in all() {
        assert_eq!(BoardRun::parse(&run.write()).as_ref(), Ok(&run), "{id}");
        assert_eq!(usize::from(run.edition), lesson(&run.lesson).edition(), "{id}");
        assert_eq!(translations["zh"].len(), 1 + run.captions.len(), "{id}");
        assert!(frame(&run).moves.iter().filter(|offer| offer.is_possible).count() > 1, "{id}");
    }
}

#[test]
fn every_blank_shows_the_option_that_is_running() {
    for PreparedRun { id, run, .. } in all() {
        let (game, board) = game(&run.lesson);
        let shown = game.sandbox(board, &run.position()).expect(&id).rules;
        for (rule, view) in game.rules().iter().zip(&shown).filter(|(rule, _)| !rule.options.is_empty()) {
            let option = view.option.as_ref().unwrap_or_else(|| panic!("{id}: the blank of {} is empty", rule.id));
            assert_eq!(at_end(&with_rule(&run, option)), at_end(&run), "{id}: {option}");
        }
        assert_eq!(shown.len(), game.rules().len(), "{id}");
    }
    // It isn't always a rule's first option, because the run's own cluster counts too.
    let running = |run: BoardRun, rule: &str| {
        let (game, board) = game(&run.lesson);
        let rules = game.sandbox(board, &BoardRun { rules: Vec::new(), at: 0, ..run }.position()).expect(rule).rules;
        rules.into_iter().find(|view| view.id == rule).and_then(|view| view.option).expect(rule)
    };
    let mut banks = prepared("two-phase-commit");
    assert_eq!(running(banks.clone(), "help"), "alone");
    banks.cluster.options.insert("cooperative".to_owned(), 1);
    assert_eq!(running(banks, "help"), "tells-outcome");
    let mut raft = prepared("raft");
    assert_eq!(running(raft.clone(), "save"), "save-first");
    raft.cluster.mutant = Some("sends-before-write".to_owned());
    assert_eq!(running(raft, "save"), "answer-first");
}

#[test]
fn a_story_begins_at_its_first_caption_or_the_first_own_move() {
    let mut run = prepared("raft");
    let given = run.at;
    ["crash n1", "timeout n2"].into_iter().for_each(|label| run.play(label.to_owned()));
    run.captions.insert(run.at, "the end".to_owned());
    assert_eq!((run.beginning(), BoardRun { given: None, ..run.clone() }.beginning()), (given, 0));
    run.captions.insert(1, "the start".to_owned());
    assert_eq!(run.beginning(), 1);
}

#[test]
fn each_move_of_a_classic_happens_and_its_last_caption_is_true() {
    for PreparedRun { id, run, .. } in all().into_iter().filter(|it| !it.run.captions.is_empty()) {
        for at in 1..=run.moves.len() {
            let sentence = frame(&BoardRun { at, ..run.clone() }).last_move.expect("a sentence");
            assert_ne!(sentence.id, "board-did-nothing", "{id}: {at}");
        }
    }
    for (id, repair) in [("figure-8", "own-term"), ("frozen-holder", "redis-counts")] {
        assert!(at_end(&prepared(id)).table.alarm.is_some(), "{id}");
        assert_eq!(at_end(&with_rule(&prepared(id), repair)).table.alarm, None, "{id}");
    }
    let duel = at_end(&prepared("dueling-proposers")).table;
    assert!(duel.rows.len() == 4 && duel.columns.iter().flat_map(|it| &it.cells).all(|cell| cell.token.is_none()));
}

#[test]
fn figure_8_takes_18_moves_on_five_servers_once_two_rules_are_switched() {
    let mut run = with_rule(&with_rule(&prepared("raft-five"), "any-majority"), "wait");
    let first = run.at;
    for label in [
        "request c1 put ada 1 at n1, deliver n1>n2 copy",
        "timeout n5, deliver n5>n3 ask, deliver n5>n4 ask, request c2 put bob 1 at n5",
        "deliver n5>n1 ask, timeout n1, deliver n1>n2 ask, deliver n1>n3 ask, deliver n1>n2 copy, deliver n1>n3 copy",
        "deliver n1>n5 ask, timeout n5, deliver n5>n2 ask, deliver n5>n3 ask, deliver n5>n2 copy, deliver n5>n3 copy",
    ]
    .into_iter()
    .flat_map(|part| part.split(", "))
    {
        assert!(frame(&run).moves.iter().any(|offer| offer.is_possible && offer.label.starts_with(label)), "{label}");
        run.play(label.to_owned());
    }
    let end = frame(&run);
    assert_eq!((run.at - first, end.table.alarm.as_ref().map(say)), (18, Some("Seat 1 is sold twice!".to_owned())));
    assert!(end.details.iter().any(|(_, words)| say(words) == "matchIndex 1"));
}

#[test]
fn letting_go_does_not_end_a_run_and_a_move_in_the_past_replaces_the_later_ones() {
    let mut run = prepared("raft");
    run.play("let-go".to_owned());
    assert!(frame(&run).moves.iter().any(|offer| offer.is_possible && offer.label == "crash n1"));
    run.captions.extend([(1, "earlier".to_owned()), (run.at, "later".to_owned())]);
    run.at = 1;
    run.play("restart n2".to_owned());
    assert_eq!((run.moves.len(), run.captions.len()), (2, 1));
    assert_eq!(frame(&run).last_move.expect("a sentence").id, "board-did-nothing");
}

fn appraise(run: &BoardRun, goal: &str, verbs: serde_json::Value) -> Appraisal {
    let (game, board) = game(&run.lesson);
    let verbs = serde_json::from_value(verbs).expect("verbs");
    let run =
        BoardRun { question: Question { goals: vec![goal.to_owned()], verbs, ..Question::default() }, ..run.clone() };
    game.appraise(board, &run.level(&game)).expect("a level")
}

#[test]
fn the_checker_tells_a_level_from_one_that_is_impossible_already_won_or_too_large() {
    let mut run = prepared("raft");
    ["restart n2", "timeout n2", "timeout n3"].into_iter().for_each(|label| run.play(label.to_owned()));
    let (weak, verbs) = (with_rule(&run, "every-candidate"), json!({ "deliver": null }));
    let Appraisal { start, solution, random_wins } = appraise(&weak, "two-crowns", verbs.clone());
    let Solution::Moves(way) = solution else { panic!("{solution:?}") };
    assert!(way.len() == 2 && random_wins > 0 && start.len() == run.moves.len() - 1, "{way:?}");
    assert!(matches!(appraise(&run, "two-crowns", verbs.clone()).solution, Solution::Impossible(_)));

    let mut won = weak;
    way.into_iter().for_each(|label| won.play(label));
    assert_eq!(appraise(&won, "two-crowns", verbs).solution, Solution::Moves(Vec::new()));
    assert_eq!(appraise(&run, "two-crowns", json!({ "timeout": null })).solution, Solution::Unknown);
}

#[test]
fn a_broken_run_gets_an_error_and_an_odd_one_is_repaired() {
    let with = |field: &str, value| {
        let mut json = json!(prepared("raft"));
        json[field] = value;
        BoardRun::parse(&json.to_string())
    };
    for (field, value, expected) in [
        ("board-run", json!(2), "has format 2"),
        ("lesson", json!("../secret"), "damaged"),
        ("moves", json!("all"), "damaged: line 1"),
        ("moves", json!(["let-go"; 32].repeat(7)), "at most 200 moves"),
        ("name", json!("x".repeat(300_000)), "too large"),
    ] {
        let error = say(&with(field, value).expect_err(field));
        assert!(error.contains(expected), "{error}");
    }
    assert_eq!(with("at", json!(999)).map(|run| run.at), Ok(prepared("raft").moves.len()));
    let stranger = with("moves", json!(["crash n9", "crash n1"])).expect("it can be read");
    let (game, board) = game(&stranger.lesson);
    assert!(say(&game.sandbox(board, &stranger.position()).expect_err("no such node").problem).contains("“n9”"));
}

#[test]
fn a_run_goes_on_with_the_clock_from_the_same_position() {
    for PreparedRun { id, run, .. } in all() {
        let (game, board) = game(&run.lesson);
        let more = Verb::ALL.iter().filter(|(verb, _)| ![Verb::Request, Verb::Wait].contains(verb));
        let verbs = more.map(|(_, word)| (*word).to_owned()).chain(run.verbs.clone()).collect();
        let mut run = BoardRun { at: run.moves.len(), verbs, ..run };
        for turn in 0..25 {
            let recording = run.recording(&lesson(&run.lesson), &game, game.script(board, &run.position()).expect(&id));
            let json = serde_json::to_string(&recording).expect("plain data");
            let scene = quorum_tests::engine().ask(Command::OpenRecording { json, lesson: None }).expect(&id);
            let replayed = (scene.departure.as_ref().map(say), scene.clock.event);
            assert_eq!(replayed, (None, recording.events), "{id}: {:?}", run.moves);

            let Frame { letters, moves, .. } = frame(&run);
            let is_waiting =
                |letter: &Letter| scene.flights.iter().any(|it| (it.from, it.to) == (letter.from, letter.to));
            let mut among_servers = letters.iter().filter(|letter| !letter.from.is_client() && !letter.to.is_client());
            assert!(among_servers.all(is_waiting), "{id}");
            let possible = Vec::from_iter(moves.into_iter().filter(|offer| offer.is_possible));
            run.play(possible[digest(&(&id, turn)) as usize % possible.len()].label.clone());
        }
    }
}

#[test]
fn the_makers_suggestion_becomes_small_enough_to_search() {
    let mut run = prepared("raft");
    let (game, board) = game(&run.lesson);
    let level = game.steps.iter().filter_map(|step| step.level()).find(|it| it.id == "two-crowns").expect("a level");
    run.question.goals = vec![level.id.clone()];
    run.allow_moves_for(level, &game);
    run.question.verbs.insert("timeout".to_owned(), None);
    let mut searches = 0;
    while game.appraise(board, &run.level(&game)).expect("a level").solution == Solution::Unknown {
        searches += 1;
        assert!(run.question.lower_budgets(), "{:?}", run.question.verbs);
    }
    assert!((1..=3).contains(&searches), "{searches}");
    assert!((0..20).any(|_| !run.question.lower_budgets()) && run.question.verbs.values().all(|it| *it == Some(1)));
}

#[test]
fn the_maker_only_adds_timeouts_if_servers_have_timers() {
    for (id, has_timers) in [("invent-lock", false), ("invent-raft", true)] {
        let (lesson, (game, _)) = (lesson(id), game(id));
        let mut levels =
            game.steps.iter().filter_map(|step| step.level()).filter(|it| !it.verbs.contains_key("timeout"));
        let adds_timeouts = levels.any(|level| {
            let mut run = BoardRun::of_level(&lesson, &level.id).expect("a level");
            run.allow_moves_for(level, &game);
            run.question.verbs.contains_key("timeout")
        });
        assert_eq!(adds_timeouts, has_timers, "{id}");
    }
}
