//! Games whose claims only seem true because of a mistake in the file. The check has to refuse each.

use std::collections::BTreeSet;

use quorum_checker::SweepJob;
use quorum_kernel::Options;
use quorum_text::say;
use serde_json::{Value, json};

use super::{
    file,
    games::{GAMES, game},
};

fn errors(lesson: &Value) -> String {
    quorum_dispatch::check_json(&lesson.to_string()).iter().map(say).collect()
}

#[track_caller]
fn assert_refused(lesson: &Value, reason: &str) {
    let errors = errors(lesson);
    assert!(errors.contains(reason), "{errors:?} lacks {reason:?}");
}

/// One level of one of the site's games, with the rules that are in force there. It's chosen by its table's setting.
fn table_level(id: &str, setting: &str) -> Value {
    let (game, _) = game(id);
    let has_setting = |index: &usize| game.table(*index).is_some_and(|(_, table)| table.setting == setting);
    let index = (0..game.steps.len()).find(has_setting).expect("the game has this table");
    let site: Value = file(&format!("{id}/lesson.json")).parse().expect("JSON");
    let mut level = site["steps"][index].clone();
    level["level"]["rules"] = json!(game.options_at(index));
    let mut sheet = game.whole_sheet().expect("a sheet").clone();
    sheet.attacks.clear();
    sheet.rules.iter_mut().for_each(|rule| rule.since = None);
    json!({ "format": 1, "id": "mine", "minutes": 5, "scenario": site["scenario"], "steps": [level], "sheet": sheet })
}

/// A ZooKeeper client whose `create` gets no answer. It ends up behind itself if it can time out.
fn lost_create(more_verbs: &[&str]) -> Value {
    let mut verbs = json!({ "deliver": null, "drop": 1 });
    more_verbs.iter().for_each(|verb| verbs[verb] = json!(2));
    json!({
        "format": 1, "id": "mine", "minutes": 5,
        "scenario": {
            "protocol": "zookeeper", "servers": 4, "clients": 2, "seed": "1", "options": { "heartbeats": 0 },
            "mutant": "retries-create",
        },
        "steps": [{ "level": {
            "id": "question", "start": ["request c1 increment"], "waits": ["created"], "verbs": verbs,
            "goal": [{ "breaks": "one-place" }], "par": null, "blocker": "no-server",
        } }],
    })
}

#[test]
fn a_goal_is_not_impossible_because_a_verb_allows_less_than_it_seems_to() {
    assert_eq!(errors(&lost_create(&["timeout n1"])), "");
    assert_refused(&lost_create(&["timeout c1"]), "Set `par` to 2");
    assert_refused(&lost_create(&["timeout"]), "If a person can time out too");
    assert_refused(&lost_create(&["cut c1"]), "only a link between two servers");
    assert_refused(&lost_create(&["wait"]), "needs a clock");
}

#[test]
fn an_exam_answer_is_not_impossible_for_that_reason_either() {
    let mut lesson = lost_create(&["timeout"]);
    let level = lesson["steps"][0]["level"].take();
    let answers = json!([{ "id": "twice", "goal": level["goal"] }, { "id": "quiet", "goal": [{ "quiet": true }] }]);
    lesson["steps"] = json!([{ "exam": {
        "id": "question", "start": level["start"], "waits": level["waits"], "verbs": level["verbs"],
        "answers": answers, "right": "quiet",
    } }]);
    assert_refused(&lesson, "If a person can time out too");
}

#[test]
fn errors_name_the_links_that_can_be_cut_and_the_board_for_three_phases() {
    let mut lesson = lost_create(&[]);
    lesson["steps"][0]["level"]["start"] = json!(["cut c1|n4"]);
    assert_refused(&lesson, "only a link between two servers");
    lesson["scenario"] = json!({ "protocol": "three-phase-commit", "servers": 3, "clients": 1, "seed": "1" });
    assert_refused(&lesson, "Use two-phase-commit");
}

#[test]
fn a_variation_is_worth_as_much_as_its_level() {
    let mut lesson = lost_create(&["timeout c1"]);
    let level = &mut lesson["steps"][0]["level"];
    (level["par"], level["variations"]) = (json!(2), json!([{ "start": [], "par": null }]));
    assert_refused(&lesson, "isn’t worth the same");
}

#[test]
fn a_cost_cannot_be_paid_before_it_is_counted() {
    let mut site: Value = file("invent-raft/lesson.json").parse().expect("JSON");
    let run = site["revision"]["costs"][0]["runs"][0].clone();
    let whole = Vec::from_iter([&run["start"], &run["moves"]].into_iter().flat_map(|it| it.as_array().expect("moves")));
    let mut empty_goal = site.clone();
    empty_goal["revision"]["costs"][0]["goal"] = json!([{}]);
    site["revision"]["costs"][0]["runs"][0]["start"] = json!(whole);
    site["revision"]["costs"][0]["runs"][0]["moves"] = json!(["crash n3"]);
    for lesson in [site, empty_goal] {
        assert_refused(&lesson, "already true when this run starts");
    }
}

#[test]
fn a_table_is_listed_once_and_under_an_option_that_holds() {
    let mut lesson = table_level("invent-lock", "key");
    assert_eq!(errors(&lesson), "");
    lesson["steps"][0]["level"]["repair"]["table"]["holds"]["any-key"] = json!(["obey, ignore, ignore, ignore"]);
    assert_refused(&lesson, "is listed twice");

    let mut lesson = table_level("invent-lock", "fence");
    let holds = lesson["steps"][0]["level"]["repair"]["table"]["holds"].as_object_mut().expect("tables");
    let others = holds.remove("writes-only").expect("two more tables hold");
    holds.insert("trust".to_owned(), others);
    assert_refused(&lesson, "holds.trust");
}

/// Takes each position away in turn, and lists the rules that survive then, as the check's errors suggest.
#[test]
fn no_wrong_rule_holds_because_a_position_is_missing() {
    let whole = table_level("dynamo-ring", "hint");
    let mut refused = 0;
    for missing in 0..whole["steps"][0]["level"]["repair"]["attacks"].as_array().expect("positions").len() {
        let mut lesson = whole.clone();
        lesson["steps"][0]["level"]["repair"]["attacks"].as_array_mut().expect("positions").remove(missing);
        let (mut verdict, mut has_listed) = (errors(&lesson), false);
        while let Some((_, rest)) = verdict.split_once("no attack on the table “") {
            let (rule, table) = (rest.split('”').next(), &mut lesson["steps"][0]["level"]["repair"]["table"]);
            if table["tempting"].as_str() == rule {
                table["tempting"] = json!("delete, delete, delete, delete");
            }
            table["holds"]["confirmed"].as_array_mut().expect("tables").push(json!(rule));
            (verdict, has_listed) = (errors(&lesson), true);
        }
        assert_eq!(verdict.contains("known to break"), has_listed, "without position {missing}: {verdict}");
        refused += usize::from(has_listed);
    }
    assert!(refused >= 3, "only {refused} positions matter");
}

#[test]
fn random_runs_that_cannot_break_the_tempting_rule_prove_nothing() {
    let mut lesson = table_level("invent-paxos", "quorum");
    let repair = &mut lesson["steps"][0]["level"]["repair"];
    // With this position alone, a quorum of four is too strict. But random runs never take two servers away for good.
    let stuck = repair["attacks"].as_array().expect("positions").iter().find(|it| it["stuck"] == true).cloned();
    let mut stuck = stuck.expect("one position is about progress");
    stuck["start"].as_array_mut().expect("moves").insert(0, json!("crash n6"));
    repair["attacks"] = json!([stuck]);
    repair["table"]["choices"] = json!(["3", "4"]);
    (repair["table"]["holds"], repair["table"]["tempting"]) = (json!({ "majority": ["3, 3"] }), json!("4, 4"));
    assert_refused(&lesson, "prove nothing");
}

/// Settings that fit a board's few ticks and requests. With them, even the paper's rules fail in random runs.
const ONLY_FOR_BOARDS: [&str; 5] = ["ttl", "margin", "work", "heartbeats", "counter"];

#[test]
fn the_known_rules_are_those_that_hold_in_our_games_and_survive_random_runs_with_their_settings() {
    let jobs = quorum_protocols::jobs();
    let mut proven = BTreeSet::new();
    for id in GAMES {
        let (game, board) = game(id);
        let protocol = jobs.protocol(board.id).expect("a protocol").info;
        for (repair, table) in (0..game.steps.len()).filter_map(|index| game.table(index)) {
            let rules =
                Vec::from_iter(table.right_rules().map(|(_, cases)| Options::from_iter(table.settings(&cases))));
            let own = board.cases.iter().find(|own| rules[0].contains_key(own.cases[0])).expect("the table's cases");
            if own.right.is_empty() {
                continue;
            }
            let values = |rule: &Options| Vec::from_iter(own.cases.iter().map(|id| rule[*id]));
            let known = BTreeSet::from_iter(own.right.iter().map(|rule| rule.to_vec()));
            assert_eq!(known, BTreeSet::from_iter(rules.iter().map(values)), "{id}: {}", table.setting);
            proven.insert(own.cases);

            let mut options = game.choice(&repair.attacks[0].cluster, &game.earned_options(game.steps.len())).options;
            options.retain(|id, _| !ONLY_FOR_BOARDS.contains(&id.as_str()));
            for rule in rules {
                let options = options.clone().into_iter().chain(rule).collect();
                let job = SweepJob { seeds: 0..48, options, ..SweepJob::default() };
                assert_eq!(job.run(protocol, None).expect("valid settings").first_bad, None, "{id}");
            }
        }
    }
    for own in quorum_protocols::boards().iter().flat_map(|board| board.cases).filter(|own| !own.right.is_empty()) {
        assert!(proven.contains(own.cases), "no game proves the rules of {:?}", own.cases);
    }
}
