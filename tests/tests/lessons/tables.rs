//! Rules that learners write as tables: the gremlin's verdicts, the blame, the finale and the check's errors.

use quorum_game::{
    Press, Screen, Session,
    screen::{Saved, Stage, Task, Verdict, Writing},
};
use quorum_testing::random::Random;
use quorum_text::say;
use serde_json::{Value, json};

use super::{
    file,
    games::{GAMES, after, game, open, reopen},
    lesson,
};

const RAFTS_VOTE: &str = "refuse refuse refuse, refuse vote vote, vote vote vote";

fn index_of(id: &str, step: &str) -> usize {
    lesson(id).steps.iter().position(|other| other.id() == step).expect(step)
}

/// A level that's won, with an empty table.
fn won(id: &str, step: &str) -> Session {
    let ((game, board), mut session) = (game(id), open(id, step));
    let way = game.shortest_way(board, index_of(id, step)).expect(step).into_iter().map(|(press, _)| press);
    way.take_while(|press| matches!(press, Press::Move(_))).for_each(|press| session.press(press));
    session
}

fn decide(session: &mut Session, id: &str, step: &str, rule: &str) {
    let level = index_of(id, step);
    let cases = game(id).0.table(level).and_then(|(_, table)| table.read(rule)).expect(rule);
    (0..).zip(cases).for_each(|(case, choice)| session.press(Press::Decide { level, case, choice }));
}

/// The screen after the gremlin has attacked a rule.
fn write(id: &str, step: &str, rule: &str) -> (Session, Screen) {
    let mut session = won(id, step);
    decide(&mut session, id, step, rule);
    let screen = after(&mut session, Press::Attack);
    assert_eq!(reopen(id, screen.saved.clone()).screen().task, screen.task, "after a reload");
    (session, screen)
}

/// The stage, the verdict, and the position in which the rule has failed or else its option.
fn state(screen: &Screen) -> (Stage, Verdict, &str) {
    let Task::Write { report: Some(report), .. } = &screen.task else { panic!("{:?}", screen.task) };
    let name = report.position.as_ref().or(report.option.as_ref()).expect("one of them");
    (screen.saved.writing.stage, report.verdict, name)
}

#[test]
fn a_read_from_the_old_owner_falls_in_a_position_whose_cards_do_not_show_the_goal_yet() {
    let (_, screen) = write("invent-ring", "open-for-business", "old, both, both");
    assert_eq!(state(&screen), (Stage::Breaking, Verdict::Found, "behind"));
    let table = &screen.frames.last().expect("a frame").table;
    let ada = say(&table.people[0].status);
    assert!(ada.contains("saved pizza"), "the goal is to let Ada see pizza, and her card says: {ada}");
    let cells = table.columns.iter().flat_map(|column| &column.cells);
    let versions = cells.filter_map(|cell| cell.token.as_ref()?.words.as_ref()).map(say);
    assert_eq!(Vec::from_iter(versions), ["v1", "v2"]);
}

fn is_gold(screen: &Screen) -> bool {
    screen.is_done && matches!(screen.task, Task::Write { is_gold: true, .. })
}

#[test]
fn a_learner_breaks_their_own_rule_blames_its_case_and_corrects_it() {
    let longer_wins = "refuse refuse vote, refuse vote vote, vote vote vote";
    let (mut session, mut screen) = write("invent-raft", "empty-log", longer_wins);
    assert!(matches!(state(&screen), (Stage::Breaking, Verdict::Found, _)) && screen.replay.is_none());
    while screen.saved.writing.stage == Stage::Breaking {
        session.press(Press::Hint);
        let advice = after(&mut session, Press::Hint).advice().cloned();
        let Some(quorum_game::screen::Advice::Winnable { next: Some(label), .. }) = advice else { panic!() };
        screen = after(&mut session, Press::Move(label));
    }
    assert!(screen.frames.last().is_some_and(|frame| frame.table.alarm.is_some()));
    let blamed = |case| after(&mut reopen("invent-raft", screen.saved.clone()), Press::Blame(case)).saved.writing.stage;
    assert_eq!(Vec::from_iter((0..9).filter(|case| blamed(*case) == Stage::Deciding)), [2]);

    // That also changes the case, because it only has one other choice.
    session.press(Press::Blame(2));
    let held = after(&mut session, Press::Attack);
    assert!(matches!(state(&held), (Stage::Held, Verdict::Holds(_), "term-then-length")) && is_gold(&held));
    assert!(held.replay.is_some(), "their attack is shown again, and fails");
}

#[test]
fn a_rule_that_is_too_strict_is_stuck_and_a_wrong_blame_costs_the_gold_medal() {
    let (mut session, screen) = write("invent-raft", "empty-log", &["refuse"; 9].join(" "));
    assert_eq!(state(&screen), (Stage::Blaming, Verdict::Stuck, "all-empty"));
    // This case is wrong too, but the run doesn't need it.
    assert_eq!(after(&mut session, Press::Blame(8)).saved.writing.stage, Stage::Blaming);
    session.press(Press::Blame(4));
    decide(&mut session, "invent-raft", "empty-log", RAFTS_VOTE);
    let held = after(&mut session, Press::Attack);
    assert!(held.is_done && !is_gold(&held));
}

#[test]
fn another_right_rule_gets_its_name_and_a_lucky_first_try_still_meets_a_wrong_one() {
    let (mut session, screen) = write("invent-paxos", "two-votes", "4, 2");
    assert!(matches!(state(&screen), (Stage::Held, Verdict::Holds(_), "flexible")) && !screen.is_done);
    assert_eq!(state(&after(&mut session, Press::Attack)), (Stage::Quiz, Verdict::Stuck, "one-down"));
    assert!(!after(&mut session, Press::Blame(0)).is_done && after(&mut session, Press::Blame(1)).is_done);
}

/// Any press that a table's screen has, with indexes that can be too large.
fn any_press(random: &mut Random, level: usize, cases: usize) -> Press {
    match random.below(8) {
        0 | 1 => Press::Attack,
        2 => [Press::Watch, Press::Rewrite, Press::Seek(random.below(9))][random.below(3)].clone(),
        3 => Press::Blame(random.below(cases + 1)),
        _ => Press::Decide { level, case: random.below(cases + 1), choice: random.below(6) as u8 },
    }
}

#[test]
#[ignore = "writes 60 rules for each table"]
fn each_game_has_two_tables_in_which_random_presses_rarely_earn_gold() {
    for id in GAMES {
        let (game, stats) = (game(id).0, quorum_protocols::jobs().stats(&lesson(id)).expect(id));
        let tables = Vec::from_iter(stats.repairs.iter().filter(|repair| repair.rules >= 16));
        assert!(tables.len() >= 2 && tables.iter().all(|table| table.hold > 0), "{id}");
        for step in tables.iter().map(|repair| &repair.id) {
            let (level, start) = (index_of(id, step), won(id, step).screen().saved);
            let cases = game.table(level).expect("a table").1.cases();
            let earns_gold = |seed: &u64| {
                let (mut random, mut session) = (Random(*seed), reopen(id, start.clone()));
                let mut screens = (0..200).map(|_| after(&mut session, any_press(&mut random, level, cases)));
                screens.find(|it| it.is_done || it.first_answer.is_some()).is_some_and(|it| is_gold(&it))
            };
            let golds = (0..60).filter(earns_gold).count();
            assert!(golds <= 9, "{id}/{step}: {golds} of 60");
        }
    }
}

#[test]
fn edited_work_cannot_make_a_rule_hold() {
    let saved = won("invent-lock", "not-your-key").screen().saved;
    for (stage, judged) in [(Stage::Held, vec![1; 4]), (Stage::Held, vec![9; 99]), (Stage::Blaming, Vec::new())] {
        let writing = Writing { stage, judged, moves: vec![String::new()], blamed: vec![usize::MAX], failures: 1 };
        let tables = vec![vec![Some(200); 99]; 99];
        let screen = reopen("invent-lock", Saved { writing, tables, ..saved.clone() }).screen();
        assert_eq!((screen.is_done, screen.saved.writing.stage), (false, Stage::Deciding));
    }
}

#[test]
fn the_finale_starts_blank_blames_a_wrong_table_and_takes_any_right_one() {
    let mut session = open("invent-raft", "whole-sheet");
    let report = |session: &mut Session| match after(session, Press::Attack).task {
        Task::Sheet { report, .. } => report.map(|report| (report.option, matches!(report.verdict, Verdict::Holds(_)))),
        task => panic!("{task:?}"),
    };
    for id in ["one-leader", "once-on-disk", "save-first", "any-newer", "same-term", "add-no-op", "term-then-length"] {
        session.press(Press::Choose(id.to_owned()));
    }
    decide(&mut session, "invent-raft", "figure-8", "wait wait sell, wait sell sell");
    assert_eq!(report(&mut session), None, "the vote can't be chosen as a sentence");
    decide(&mut session, "invent-raft", "empty-log", "refuse vote vote, refuse vote vote, refuse vote vote");
    assert_eq!(report(&mut session), Some((Some("term-then-length:011011011".to_owned()), false)));
    decide(&mut session, "invent-raft", "empty-log", RAFTS_VOTE);
    assert_eq!(report(&mut session), Some((None, true)));
    assert_eq!(reopen("invent-raft", session.screen().saved).screen().task, session.screen().task);
}

#[test]
fn the_check_tries_every_rule_and_says_what_to_change() {
    for (field, value, expected) in [
        (
            "table/holds",
            json!({ "compare": ["obey, ignore, ignore, ignore", "obey, obey, ignore, ignore"] }),
            "falls in the position “overslept”",
        ),
        (
            "attacks/3/goal",
            json!([{ "breaks": "exclusion" }]),
            "no attack on the table “ignore, ignore, ignore, ignore”",
        ),
        ("table/holds", json!({ "compare": ["obey"] }), "one choice for each of the 4 cases"),
        ("table/tempting", json!("obey, ignore, ignore, ignore"), "Choose one that fails"),
        (
            "table",
            json!({ "setting": "key", "rows": ["a", "b", "c", "d"], "columns": ["a", "b", "c"], "choices": ["a", "b"], "holds": {}, "tempting": "a" }),
            "Remove a row",
        ),
        ("table/setting", json!("door"), "door-delete-"),
    ] {
        let mut json: Value = file("invent-lock/lesson.json").parse().expect("JSON");
        *json.pointer_mut(&format!("/steps/2/level/repair/{field}")).expect(field) = value;
        let errors: String = quorum_dispatch::check_json(&json.to_string()).iter().map(say).collect();
        assert!(errors.contains("steps[2].level.repair") && errors.contains(expected), "{field}: {errors}");
    }
}

#[test]
fn a_rule_that_survives_the_positions_still_has_to_survive_the_sweeps() {
    let mut json: Value = file("invent-paxos/lesson.json").parse().expect("JSON");
    let repair = &mut json["steps"][9]["level"]["repair"];
    repair["attacks"] = json!([repair["attacks"][4]]);
    let live = (1..=4).flat_map(|answers| (1..=4).map(move |votes| format!("{answers}, {votes}")));
    let live = live.filter(|rule| rule != "3, 3");
    repair["table"]["holds"] = json!({ "majority": ["3, 3"], "generous": Vec::from_iter(live) });
    let errors: String = quorum_dispatch::check_json(&json.to_string()).iter().map(say).collect();
    assert!(errors.contains("the table “1, 1” breaks"), "{errors}");
}
