//! The labs: their solutions survive attacks, and the check and the grader notice what's wrong.

use std::{collections::BTreeSet, fs, path::Path};

use quorum_javascript::{Assignment, External, Judge, Report, assignment, check_changes, check_json, grade};
use quorum_kernel::Contract;
use quorum_lesson::{Bundle, HandIn, Lesson, Repair, StepGrade, StepTask, StepWork, prose::Prose, student_copy};
use quorum_text::say;

const LABS: [&str; 6] = ["lab-at-most-once", "lab-checkout", "lab-lock", "lab-map-reduce", "lab-paxos", "lab-raft"];

fn file(lab: &str, name: &str) -> String {
    fs::read_to_string(Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../lessons").join(lab).join(name)).expect(name)
}

/// A lab's `lesson.json`, with its files attached.
fn json(lab: &str) -> String {
    let mut bundle = Bundle::new(file(lab, "lesson.json"));
    bundle.attach(|name| Some(file(lab, name)));
    bundle.json
}

/// A lab's assignments, each with its solution.
fn parts(lab: &str) -> Vec<(Assignment, String)> {
    let lesson = Lesson::parse(&json(lab)).expect("a valid lesson");
    let part = |(index, step): (usize, &quorum_lesson::Step)| match &step.ask {
        StepTask::Write { solution: Some(name), wrong: Some(wrong), .. } if wrong.len() >= 3 => {
            (assignment(&lesson, index).expect("a write step"), file(lab, name))
        }
        _ => panic!("{lab} needs a solution and three wrong ones"),
    };
    lesson.steps.iter().enumerate().map(part).collect()
}

fn attack(assignment: &Assignment, code: &str, seeds: u64) -> Report {
    Judge::attack(assignment, code, 0..seeds).expect("a valid assignment").finish()
}

fn problems(json: &str) -> String {
    check_json(json).iter().map(say).collect()
}

/// The nightly workflow tries 100,000 seeds.
#[test]
#[ignore = "takes several seconds"]
fn solutions_survive_the_search() {
    // A step that leaves out some tests doesn't ask for a solution that survives every fault.
    for (assignment, code) in LABS.into_iter().flat_map(parts).filter(|(assignment, _)| assignment.tests.is_none()) {
        let report = attack(&assignment, &code, 1);
        assert_eq!(report.failure.map(|failure| say(&failure.why)), None, "{assignment:?}");
        // Two candidates lead to too many states, but the next test shows that this search gets far enough.
        let end = if assignment.contract == Contract::Election { "node-searched-part" } else { "node-searched-all" };
        assert_eq!(report.tests[1].progress.as_ref().map(|text| &*text.id), Some(end), "{assignment:?}");
    }
}

#[test]
fn the_search_finds_two_leaders_and_two_values() {
    for (lab, rule) in [
        ("lab-raft", "if ((this.disk.votedFor ?? from) !== from) return;"),
        ("lab-paxos", "if (this.disk.promised > ballot) return;"),
    ] {
        let (assignment, code) = parts(lab).remove(0);
        assert_eq!(attack(&assignment, &code.replace(rule, ""), 1).failure.map(|failure| failure.test), Some("search"));
    }
}

#[test]
fn an_attack_finds_the_shortest_run() {
    let (assignment, code) = parts("lab-at-most-once").remove(0);
    let failure = attack(&assignment, &code.replace("this.disk", "this.memory"), 1).failure.expect("it forgets");
    let actions: Vec<_> = failure.recording.actions.iter().map(|action| action.action.as_str()).collect();
    // Two requests with their replies, and a restart. The crash is part of the first request's delivery.
    assert_eq!((failure.test, failure.property, actions.len()), ("search", Some("contract"), 7), "{actions:?}");
}

#[test]
fn an_attack_pares_down_a_run_that_the_search_cannot_find() {
    // The lock gets stuck, which no search for safety violations notices.
    let (assignment, code) = parts("lab-lock").remove(0);
    let code = code.replace("|| queue[0] === client", "|| (isNew && queue[0] === client)");
    let failure = attack(&assignment, &code, 50).failure.expect("a lost reply blocks the lock");
    let faults = failure.recording.actions.iter().filter(|action| !action.action.starts_with("rejoin"));
    assert_eq!(failure.test, "sweep");
    assert!(faults.count() <= 4, "{:?}", failure.recording.actions);
}

#[test]
#[ignore = "it checks a whole lab twelve times"]
fn the_check_says_what_is_wrong_with_a_lab() {
    for (old, new, expected) in [
        (r#""starter": "starter.js""#, r#""starter": "solution.js""#, "already passes all tests"),
        (r#""solution": "solution.js""#, r#""solution": "starter.js""#, "The test “one-client” fails"),
        (r#""solution": "solution.js""#, r#""solution": "other.js""#, "other.js is missing"),
        (r#""solution": "solution.js""#, r#""solution": "../x.js""#, "isn’t a valid file name"),
        (r#""fails": "restart""#, r#""fails": "one-client""#, "fails another test first"),
        (r#""with": "this.memory""#, r#""with": "this.disk""#, "wrong[2]: this wrong solution passes all tests"),
        (r#""replace": "this.disk""#, r#""replace": "nothing""#, "doesn’t contain the text"),
        (r#""contract": "kv","#, r#""contract": "kv", "tests": ["partition"],"#, "no test “partition”"),
        (r#""contract": "kv","#, r#""contract": "kv", "tests": [],"#, "no test “”"),
        (r#""test-hints": ["#, r#""test-hints": ["other", "#, "“other” isn’t one of this step’s tests"),
        (r#""protocol": "node""#, r#""protocol": "raft""#, "need \"protocol\": \"node\""),
        (r#""seed": "1""#, r#""seed": "1", "program": {"contract": "kv", "code": "1"}"#, "scenario.program"),
    ] {
        let found = problems(&json(LABS[0]).replace(old, new));
        assert!(found.contains(expected), "{new}: {found}");
    }
}

#[test]
fn the_grader_tests_the_code_instead_of_believing_the_file() {
    let result = |code: Option<String>| {
        let mut hand_in = HandIn::new("lab-lock");
        hand_in.add("lock", StepWork { done: true, code, ..StepWork::default() });
        grade(&file("lab-lock", "lesson.json"), &hand_in.write()).expect("a valid hand-in").steps.remove(0)
    };
    assert_eq!(result(Some(file("lab-lock", "solution.js"))), StepGrade::Solved);
    assert_eq!(result(None), StepGrade::Missing);
    let StepGrade::NotSolved(why) = result(Some(file("lab-lock", "starter.js"))) else { panic!("the starter fails") };
    assert!(say(&why).contains("both hold the lock"), "{}", say(&why));
}

#[test]
fn the_long_run_only_counts_for_partial_credit_if_the_lesson_names_it() {
    let code = file("lab-lock", "solution.js").replace("] = op.id;", "] = op.id % 100;");
    // `many-requests` finds this bug too, and counts in later formats.
    let mut hand_in = HandIn { format: 2, ..HandIn::new("lab-lock") };
    hand_in.add("lock", StepWork { code: Some(code), ..StepWork::default() });
    for (fields, hundredths) in [
        (r#""partial-credit": {}"#, 100),
        (r#""partial-credit": { "long-run": 7 }"#, 65),
        (r#""partial-credit": {}, "tests": ["restart", "long-run"]"#, 50),
    ] {
        let lesson = json("lab-lock").replace(r#""contract":"#, &format!(r#"{fields}, "contract":"#));
        let grade = grade(&lesson, &hand_in.write()).expect("a valid hand-in");
        assert_eq!(grade.steps[0].hundredths(), hundredths, "{fields}");
    }
}

#[test]
fn code_for_three_servers_keeps_its_grade_in_a_lesson_with_partial_credit_or_its_own_tests() {
    let code = file("lab-raft", "election.js").replace("> this.servers.length / 2", ">= 2");
    let mut hand_in = HandIn::new("lab-raft");
    hand_in.add("election", StepWork { code: Some(code), ..StepWork::default() });
    // These would only take time.
    let slow = ["random-faults", "late-answers", "two-leaders", "lost-memory", "unsaved", "explore"];
    let weights = slow.map(|id| format!(r#""{id}": 0"#)).join(", ");
    for (fields, hundredths) in [
        (format!(r#""partial-credit": {{ {weights} }}"#), 100),
        (r#""tests": ["one-client", "partition"]"#.to_owned(), 100),
        (r#""partial-credit": {}, "tests": ["one-client", "minority"]"#.to_owned(), 50),
    ] {
        let lesson = json("lab-raft").replacen(r#""contract":"#, &format!(r#"{fields}, "contract":"#), 1);
        let grade = grade(&lesson, &hand_in.write()).expect("a valid hand-in");
        assert_eq!(grade.steps[0].hundredths(), hundredths, "{fields}");
    }
}

#[test]
fn new_tests_count_for_partial_credit_unless_the_hand_in_is_older() {
    let code = file("lab-lock", "solution.js").replace("queue.push(client)", "queue.length < 10 && queue.push(client)");
    // These would only take time.
    let slow =
        ["random-faults", "lost-memory", "unsaved", "explore", "search"].map(|id| format!(r#""{id}": 0"#)).join(", ");
    for (format, named, hundredths) in [(2, "", 100), (3, "", 92), (2, r#", "many-waiting": 1"#, 90)] {
        let mut hand_in = HandIn { format, ..HandIn::new("lab-lock") };
        hand_in.add_code("lock", code.clone());
        let fields = format!(r#""partial-credit": {{ {slow}{named} }}, "contract":"#);
        let grade = grade(&json("lab-lock").replace(r#""contract":"#, &fields), &hand_in.write());
        assert_eq!(grade.expect("a valid hand-in").steps[0].hundredths(), hundredths, "{format}{named}");
    }
}

#[test]
fn a_lesson_only_has_built_in_keys_if_it_names_that_test() {
    let has_test = |json: &str, step| {
        let assignment = assignment(&Lesson::parse(json).expect("a valid lesson"), step).expect("a write step");
        Judge::tests(&assignment, "").expect("its tests").report().tests.iter().any(|test| test.id == "built-in-keys")
    };
    assert!(has_test(&json("lab-at-most-once"), 0) && has_test(&json("lab-raft"), 1));
    assert!(!has_test(&json("lab-raft").replace(r#", "built-in-keys""#, ""), 1));
}

#[test]
fn a_names_problems_are_the_same_in_the_last_two_formats() {
    let seed = |format| HandIn { format, name: "Ada Lovelace".to_owned(), ..HandIn::new("repair-lock") }.seed();
    assert_eq!(seed(2), seed(3));
}

#[test]
fn a_copy_for_students_only_has_the_starter() {
    let copy = student_copy(&json("lab-raft"));
    assert_eq!(Lesson::parse(&copy).expect("a valid lesson").files.keys().collect::<Vec<_>>(), ["starter.js"]);
    assert!(!copy.contains("solution") && !copy.contains("\"wrong\""), "{copy}");
}

#[test]
fn names_choose_every_planted_bug_and_each_has_its_own_text() {
    for id in LABS.map(|lab| lab.replace("lab-", "repair-")) {
        let lesson = Lesson::parse(&json(&id)).expect("a valid lesson");
        let prose = Prose::parse(&file(&id, "en.md")).expect("a valid text");
        for step in &lesson.steps {
            let mut chosen = BTreeSet::new();
            for seed in (0..30).map(|n| HandIn { name: format!("Student {n}"), ..HandIn::new(&id) }.seed_in(&lesson)) {
                let (bug, text) = (step.planted_bug(Some(seed)).expect("a bug"), lesson.prose_for(&prose, Some(seed)));
                let (own, shown) = prose.section(&bug.id).zip(text.section(step.id())).expect("both have text");
                assert!(!own.hint.is_empty() && !own.then.is_empty() && bug.fails != "one-client", "{}", bug.id);
                assert_eq!((&shown.hint, &shown.then), (&own.hint, &own.then));
                chosen.insert(&bug.id);
            }
            assert_eq!(Some(chosen.len()), step.repair().map(|task| task.bugs.len()), "{id}");
        }
    }
}

/// The lock's repair task, with only the tests that its bugs fail.
fn short_repair() -> String {
    json("repair-lock").replace(r#""contract":"#, r#""tests": ["lost-reply", "late-copies", "restart"], "contract":"#)
}

#[test]
fn the_grader_only_accepts_a_repair_of_the_students_own_server() {
    let (json, ada) = (short_repair(), HandIn { name: "Ada".to_owned(), ..HandIn::new("repair-lock") });
    let lesson = Lesson::parse(&json).expect("a valid lesson");
    let bug = lesson.steps[0].planted_bug(Some(ada.seed_in(&lesson))).expect("a bug");
    let result = |json: &str, code: String| {
        let mut hand_in = ada.clone();
        hand_in.add_code("lock", code);
        grade(json, &hand_in.write())
    };
    for name in ["grants.js", "tickets.js"] {
        let grade = result(&json, file("repair-lock", name)).expect("a valid hand-in");
        assert_eq!(grade.steps[0].is_passed(), bug.file.as_deref() == Some(name));
        assert_eq!(grade.code, []);
    }
    for (code, expected) in [
        (bug.code(&lesson).expect("it's attached"), &*bug.fails),
        (file("lab-lock", "solution.js"), "the limit for a repair is 3"),
        (External::new([("server.py".to_owned(), String::new())].into(), None).code(), "in JavaScript"),
    ] {
        let step = result(&json, code).expect("a valid hand-in").steps.remove(0);
        assert!(matches!(&step, StepGrade::NotSolved(why) if say(why).contains(expected)), "{step:?}");
    }
    assert!(result(&student_copy(&json), String::new()).is_err_and(|why| say(&why).contains("instructor’s copy")));
}

#[test]
fn changed_lines_are_counted_without_their_layout() {
    let given = "a();\nb();\nc();";
    for (code, changed) in [
        ("// Mine\r\n  a( );\r\n\r\nb(); /* ; */ c();", 0),
        ("a();\nc();", 1),
        ("a();\nfor (let i = 0; i < 2; i++) { b(); }\nc();", 1),
        ("b();\nc();\na();", 2),
        ("a(); x(); y(); z();\nb();\nc();", 3),
        (&format!("{given}\n{}", "x(),".repeat(100)), 4),
        ("", 3),
    ] {
        let allows = |lines: &u8| {
            check_changes(&Repair { lines: *lines, bugs: Vec::new(), assigned: false }, given, code).is_ok()
        };
        assert_eq!((0..9).find(allows), Some(changed), "{code}");
    }
}

#[test]
fn students_only_get_assigned_servers_and_no_fix() {
    assert!(!student_copy(&json("repair-lock")).contains(".js\""));
    let json = json("repair-lock").replace(r#""lines":"#, r#""assigned": true, "lines":"#);
    let copy = student_copy(&json);
    let [original, own] = [&json, &copy].map(|json| Lesson::parse(json).expect("a valid lesson"));
    assert_eq!(own.files.len(), 2);
    for seed in 0..20 {
        let [bug, given] = [&original, &own].map(|lesson| lesson.steps[0].planted_bug(Some(seed)).expect("a bug"));
        assert_eq!(given.code(&own), bug.code(&original));
        assert!(!copy.contains(&bug.replace), "{}", bug.id);
    }
    assert_eq!(student_copy(&copy), copy);
}

#[test]
fn the_check_says_what_is_wrong_with_a_repair_task() {
    for (old, new, expected) in [
        (r#""repair":"#, r#""starter": "grants.js", "repair":"#, "can’t have a “starter”"),
        (r#""lines": 3"#, r#""lines": 0"#, "more lines than"),
        (r#""file": "grants.js""#, r#""file": "../x.js""#, "isn’t a valid file name"),
        (r#""file": "grants.js""#, r#""file": "x.js""#, "x.js is missing"),
        (r#""file": "grants.js""#, r#""file": "tickets.js""#, "exactly once"),
        ("released ??= {}", "released = null", "without the bug"),
        ("this.disk.tickets = {}", "this.disk.tickets ||= {}", "bugs[3]: this wrong solution passes"),
        (r#""fails": "restart""#, r#""fails": "lost-reply""#, "fails another test first"),
    ] {
        let found = problems(&short_repair().replace(old, new));
        assert!(found.contains(expected), "{new}: {found}");
    }
}

#[test]
fn a_test_that_is_newer_than_a_hand_in_does_not_change_its_grade() {
    let (json, lab) = (json("lab-at-most-once"), "lab-at-most-once");
    let (step, (assignment, solution)) =
        (Lesson::parse(&json).expect("a lesson").steps.remove(0), parts(lab).remove(0));
    let evicts = "lastId[client] = op.id; delete lastId[Object.keys(lastId).at(-8 - 1)];";
    for (format, result) in [(1, (true, 8)), (2, (false, 7))] {
        let mut hand_in = HandIn { format, ..HandIn::new(lab) };
        hand_in.add_code(step.id(), solution.replace("lastId[client] = op.id;", evicts));
        let grade = grade(&json, &hand_in.write()).expect("a valid hand-in");
        assert_eq!((grade.steps[0].is_passed(), grade.newer_tests.len()), result, "{format}");
    }
    let count = |assignment: &Assignment| Judge::tests(assignment, "").expect("its tests").report().tests.len();
    let counts = LABS.map(|lab| parts(lab).iter().map(|(assignment, _)| count(assignment)).sum::<usize>());
    assert!(assignment.tests.is_none());
    assert_eq!(
        counts,
        [22, 40, 20, 20, 33, 68],
        "a new test needs a new format of hand-ins, and an entry in NEWER_TESTS"
    );
}
