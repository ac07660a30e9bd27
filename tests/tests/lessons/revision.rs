//! What learners take with them: diagrams, costs, the safety argument, routes, and mistakes that come back.

use quorum_game::{
    Difficulty, Order, Solution,
    frame::Verb,
    trace::{Cost, Trace, TraceStep},
};
use quorum_lanes::{Piece, attack, operation};
use quorum_lesson::{Lesson, Mistakes, Revision, Summary, portions, prose::Prose, student_copy};
use quorum_text::{say, with_names};
use serde_json::{Value, json};

use super::{
    curriculum, file,
    games::{GAMES, all_games, buttons, frame_after, game, levels, open},
    lesson, source,
};

fn prose(id: &str) -> Prose {
    Prose::parse(&file(&format!("{id}/en.md"))).expect(id)
}

/// A win with these moves, or else the shortest one.
fn win(id: &str, level: &str, moves: &[&str]) -> Trace {
    let (game, board) = game(id);
    let index = game.steps.iter().position(|step| step.id() == level).expect(level);
    let Solution::Moves(shortest) = game.arena(board, index).expect(level).solve(&[]) else { panic!("{level}") };
    let moves = if moves.is_empty() { shortest } else { moves.iter().map(|label| (*label).to_owned()).collect() };
    let trace = open(id, level).traces(index, moves).swap_remove(0);
    assert!(trace.is_won, "{id}: {level}");
    trace
}

fn texts(layout: &Piece, kind: &str) -> Vec<String> {
    let mut found = layout.all();
    found.sort_by_key(|(area, _)| area.y);
    found.into_iter().filter(|(_, piece)| piece.has(kind)).map(|(_, piece)| piece.text()).collect()
}

/// The words on a run's arrows, from top to bottom.
fn arrows(id: &str, trace: &Trace) -> Vec<String> {
    with_names(prose(id).names, || texts(&operation(trace, 560), "tag"))
}

#[test]
fn the_duel_has_the_papers_names_and_shows_which_letters_waited() {
    let trace = win("invent-paxos", "duel", &[]);
    let duel = arrows("invent-paxos", &trace).join(", ");
    assert!(duel.contains("Prepare 2, Promise 2, Accept 1") && duel.contains("Accept 2, Nack 2"), "{duel}");
    let arrival = |step: &TraceStep| Some(&trace.letters[step.letter?]).filter(|it| it.kind == "propose");
    let late = trace.steps[trace.start..].iter().find_map(arrival).expect("a proposal");
    assert!(late.waits && late.cause < Some(trace.start) && late.end > Some(trace.start + 1), "{late:?}");
}

#[test]
fn a_diagram_marks_the_damage_and_leaves_out_detours() {
    let figure_8 =
        with_names(prose("invent-raft").names, || attack(&[win("invent-raft", "figure-8", &[])], "commit", 326));
    assert_eq!(texts(&figure_8, "alarm"), ["Seat 1 is sold twice!"]);

    let straight = ["deliver c1>n3 propose", "deliver c2>n4 propose"];
    let detour = [straight[0], "deliver c1>n5 propose", straight[1]];
    let [straight, detour] = [&straight[..], &detour].map(|moves| win("invent-paxos", "first-vote", moves));
    assert_eq!(detour, straight);
}

/// Fails unless a win's diagram only has events of the run that was played, in their order.
fn assert_shows_what_was_played(played: &Trace, shown: &Trace, context: &str) {
    let event = |trace: &Trace, step: &TraceStep| {
        let letter = step.letter.map(|letter| &trace.letters[letter]).map(|it| (it.from, it.wording.clone()));
        (step.verb, step.place.clone(), letter, step.request.clone())
    };
    let mut events = played.steps.iter();
    for own in shown.steps.iter().map(|step| event(shown, step)) {
        assert!(events.any(|step| event(played, step) == own), "{context}: {own:?} is out of order");
    }
}

#[test]
fn every_diagram_shows_what_was_played_in_its_order() {
    let mut shortened = 0;
    for id in &all_games() {
        let ((game, board), session) = (game(id), open(id, ""));
        for (index, level) in levels(&game).filter(|(_, level)| level.par.is_some()) {
            let arena = game.arena(board, index).expect("a level");
            let Solution::Moves(way) = arena.solve(&[]) else { panic!("{}", level.id) };
            // The solution, and each win that has one more move somewhere.
            let mut wins = vec![way.clone()];
            for at in 0..way.len() {
                let detour = |label| arena.repeat(&[&way[..at], &[label], &way[at..]].concat());
                let attempts = buttons(&*arena, &way[..at]).into_iter().map(detour);
                wins.extend(attempts.filter(|it| it.is_won && it.moves.len() > way.len()).take(2).map(|it| it.moves));
            }
            for moves in wins {
                for (played, shown) in arena.traces(&moves).iter().zip(session.traces(index, moves.clone())) {
                    assert!(shown.is_won, "{id}, {}: {moves:?}", level.id);
                    assert_shows_what_was_played(played, &shown, &format!("{id}, {}: {moves:?}", level.id));
                    shortened += usize::from(shown.steps.len() < played.steps.len());
                }
            }
        }
    }
    assert!(shortened > 50, "{shortened}");
}

#[test]
fn an_entry_that_arrived_before_a_write_is_drawn_before_it() {
    let moves = [
        "cut n1|n2",
        "timeout n2",
        "deliver n2>n3 ask",
        "deliver n2>n3 copy",
        "request c1 put price 30 at n2",
        "deliver n2>n3 copy",
        "request c2 get price at n1",
    ];
    let trace = win("raft-at-work", "old-leader", &moves);
    let steps = &trace.steps[trace.start..];
    let is_copy = |step: &TraceStep| step.letter.is_some_and(|letter| trace.letters[letter].kind == "copy");
    let (copy, write) = (steps.iter().position(is_copy), steps.iter().position(|step| step.verb == Verb::Request));
    assert!(copy.is_some() && copy < write, "{copy:?}, {write:?}");
    assert_eq!(steps.iter().filter(|step| step.verb == Verb::Timeout && step.is_move).count(), 1);
}

#[test]
fn each_attack_on_a_sheet_has_a_fatal_moment_and_fits() {
    for id in GAMES {
        let (game, revision) = (game(id).0, lesson(id).revision.expect(id));
        let of_rule = |rule: &'_ quorum_game::format::SheetRule| {
            Vec::from_iter(revision.attacks_on(&game, &rule.id).into_iter().map(|index| (rule.id.clone(), index)))
        };
        let attacks = Vec::from_iter(game.rules().iter().flat_map(of_rule));
        assert!(attacks.len() >= 3 && !revision.costs.is_empty(), "{id}");
        for (rule, level) in attacks.into_iter().map(|(rule, index)| (rule, game.steps[index].id())) {
            let trace = win(id, level, &[]);
            let is_ring = trace.first.columns.is_empty() && trace.first.ring.is_some();
            let figure = with_names(prose(id).names, || attack(&[trace], &rule, 326));
            assert!(figure.area.height <= 500 && figure.area.width <= 360, "{id}, {level}: {:?}", figure.area);
            assert!(is_ring || !texts(&figure, "callout").is_empty(), "{id}, {level}");
        }
    }
}

#[test]
fn costs_are_counted_from_the_runs() {
    let cost = |id: &str, run: &str| {
        let ((game, board), revision) = (game(id), lesson(id).revision.expect(id));
        let (index, (_, run)) = revision.runs().enumerate().find(|(_, (_, it))| it.id == run).expect(run);
        let arena = revision.costed_game(&game).arena(board, index).expect("it can be set up");
        let Cost { round_trips, letters, forced_writes } = arena.traces(&run.moves)[0].cost();
        [round_trips, letters, forced_writes]
    };
    let runs = ["by-read-index", "by-lease", "by-log", "with-pre-vote", "without-pre-vote"];
    assert_eq!(runs.map(|run| cost("raft-at-work", run)), [[1, 4, 0], [0, 0, 0], [1, 4, 3], [3, 12, 6], [2, 8, 6]]);
}

#[test]
fn the_check_says_what_is_wrong_with_a_revision() {
    let mut json: Value = source("invent-raft").parse().expect("JSON");
    let is_safe_ticket = |step: &Value| step["level"]["id"] == "safe-ticket";
    let mut level =
        json["steps"].as_array().expect("steps").iter().find(|it| is_safe_ticket(it)).expect("it's there").clone();
    let own = lesson("invent-raft").game().expect("a game");
    level["level"]["rules"] = json!(own.options_at(7));
    let rules = own.rules().iter().map(|rule| json!({ "id": rule.id, "options": rule.options }));
    json["sheet"] = json!({ "id": "whole-sheet", "rules": Vec::from_iter(rules) });
    json["steps"] = json!([level]);
    json["revision"] = json!({
        "argument": [{ "id": "a", "level": "safe-ticket" }, { "id": "b", "level": "safe-ticket" }],
        "overlaps": [{ "level": "safe-ticket", "groups": [["n1", "n3"], ["n2", "n3"]] }],
        "costs": [{ "id": "c", "level": "safe-ticket", "goal": [{ "when": { "answered": { "client": "c1" } } }],
            "runs": [{ "id": "d", "rules": own.options_at(7), "moves": ["timeout n1", "deliver n1>n2 ask", "request c1 put ada 1", "let-go"] }] }],
    });
    let errors = |json: &Value| String::from_iter(quorum_dispatch::check_json(&json.to_string()).iter().map(say));
    assert_eq!(errors(&json), "");
    for (pointer, value, expected) in [
        ("/argument/1/level", json!("gone"), "argument[1].level: The game has no level “gone”"),
        ("/argument/1/id", json!("a"), "“a”"),
        ("/overlaps/0/groups", json!([["n1", "n2"], ["n2", "n3"]]), "has to be in both groups"),
        ("/overlaps/0/groups/0/0", json!("n9"), "“n9” isn’t in this cluster"),
        ("/costs/0/runs/0/moves", json!(["timeout n1"]), "runs[0].moves: These moves don’t reach"),
        ("/costs/0/runs/0/moves/1", json!("deliver n3>n2 ask"), "runs[0].moves[1]"),
        ("/costs/0/runs/0/rules", json!(["typo"]), "no option “typo”"),
    ] {
        let mut changed = json.clone();
        *changed["revision"].pointer_mut(pointer).expect(pointer) = value;
        assert!(errors(&changed).contains(expected), "{pointer}: {}", errors(&changed));
    }
}

#[test]
fn a_copy_for_students_says_nothing_about_impossible_levels_and_has_no_second_tries() {
    let copy = Lesson::parse(&student_copy(&source("invent-raft"))).expect("a lesson");
    let argument = lesson("invent-raft").revision.expect("it has one").argument;
    assert_eq!(
        (&copy.revision, copy.review("figure-8", 0)),
        (&Some(Revision { argument, ..Revision::default() }), None)
    );
    assert_eq!(prose("invent-raft").check(&copy.words()), []);
}

#[test]
fn the_argument_is_put_in_order_once_after_all_of_its_levels() {
    for id in GAMES {
        let lesson = lesson(id);
        let [at] = Vec::from_iter((0..lesson.steps.len()).filter(|index| lesson.argues_at(*index)))[..] else {
            panic!("{id}")
        };
        let is_seen = |level: &str| lesson.steps[..=at].iter().any(|step| step.id() == level);
        assert!(lesson.revision.iter().flat_map(|it| &it.argument).all(|step| is_seen(&step.level)), "{id}");
    }
}

#[test]
fn a_route_fills_its_days_with_portions_of_about_20_minutes() {
    let routes =
        Vec::from_iter(curriculum().tracks.into_iter().filter_map(|it| Some((it.id, it.days?.get(), it.lessons))));
    assert_eq!(
        Vec::from_iter(routes.iter().map(|(id, days, _)| (id.as_str(), *days))),
        [("exam", 7), ("interview", 14)]
    );
    for (id, days, lessons) in routes {
        let summaries = Vec::from_iter(lessons.iter().map(|id| Summary::of(&lesson(id), &prose(id))));
        let portions = portions(&Vec::from_iter(&summaries), days.into());
        assert!(portions.iter().all(|it| (15..=25).contains(&it.minutes)), "{id}: {portions:?}");
        let per_day = |day| portions.iter().filter(|it| it.day == day).count();
        assert!((1..=days.into()).all(|day| (1..=2).contains(&per_day(day))), "{id}: {portions:?}");
        let parts =
            portions.iter().flat_map(|it| &it.parts).flat_map(|(at, steps)| &summaries[*at].steps[steps.clone()]);
        assert!(parts.eq(summaries.iter().flat_map(|it| &it.steps)), "{id} has each step once");
        for (index, summary) in summaries.iter().enumerate() {
            assert!(summary.requires.iter().all(|it| lessons[..index].contains(it)), "{id}: {}", summary.id);
        }
    }
}

#[test]
fn a_mistake_is_due_from_the_next_day_on() {
    let mistakes = Mistakes::parse(r#"{"a": 20261231, "b": 20270101}"#).expect("it's valid");
    assert_eq!([20_261_231, 20_270_101, 20_270_102].map(|today| mistakes.due(today).count()), [0, 1, 2]);
    assert_eq!([r#"{"<b>": 1}"#, r#"{"a": -1}"#, "{"].map(Mistakes::parse), [None, None, None]);
}

/// The par of the position in which a step comes back. `None` if that's its own position.
fn review(id: &str, step: &str, seed: u32) -> Option<Option<u32>> {
    let (review, board) = (lesson(id).review(step, seed).and_then(|it| it.game()).expect(step), game(id).1);
    let found = review.practice(board, Order { seed, difficulty: Difficulty::Review });
    let (index, level) = found.unwrap_or_else(|| panic!("{id}: {step} has no position for {seed}"));
    let own = review.steps[index].level().expect("a level");
    assert_eq!(own.id, step);
    ((&own.start, &own.rules) != (&level.start, &level.rules)).then_some(level.par)
}

#[test]
fn an_exam_and_an_impossible_level_come_back_with_either_answer() {
    let pars = |step| Vec::from_iter((20_270_101..20_270_113).map(|day| review("invent-raft", step, day).expect(step)));
    let (exam, level) = (pars("exam-leftover"), pars("safe-ticket"));
    for pars in [exam, level] {
        assert!((2..=10).contains(&pars.iter().flatten().count()), "{pars:?}");
    }
}

#[test]
#[ignore = "searches new positions for every level and exam"]
fn every_mistake_can_come_back_and_every_day_has_a_puzzle() {
    let games = Vec::from_iter(curriculum().lessons().map(lesson).filter(Lesson::is_game));
    let steps = games.iter().flat_map(|own| own.steps.iter().map(move |step| (&own.id, step)));
    let missable = steps.filter(|(_, step)| ["level", "exam"].contains(&step.kind()));
    let unchanged = Vec::from_iter(missable.filter(|(id, step)| review(id, step.id(), 20_270_131).is_none()));
    assert!(unchanged.len() <= 10, "{:?}", Vec::from_iter(unchanged.iter().map(|(_, step)| step.id())));
    let practiced = Vec::from_iter(games.iter().filter(|it| it.has_practice()));
    for seed in (1..=12).flat_map(|month| (1..=31).map(move |day| 20_270_000 + 100 * month + day)) {
        let (game, board) = game(&practiced[seed as usize % practiced.len()].id);
        assert!(game.practice(board, Order { seed, difficulty: Difficulty::Medium }).is_some(), "{seed}");
    }
}

#[test]
fn a_moved_clock_is_on_the_board() {
    assert_eq!(frame_after("redlock-at-work", "clock-jump", &[]).clocks, []);
    let moves = ["request c1 increment", "deliver c1>n1 set", "set-ahead n1"];
    assert_eq!(frame_after("redlock-at-work", "clock-jump", &moves).clocks, [("n1".parse().expect("a node"), 5)]);
}
