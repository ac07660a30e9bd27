//! Small files that demand a lot of work. None of them should take long, exhaust memory or crash the program.

use std::time::{Duration, Instant};

use quorum_lesson::prose::Prose;
use quorum_scene::{Command, LessonSource};
use quorum_tests::Ask;
use quorum_text::say;

use crate::act;

/// Anything slower than this counts as a hang, even in a debug build on a busy machine.
const TIME_LIMIT: Duration = Duration::from_secs(120);

#[track_caller]
fn within_time_limit<T>(what: &str, work: impl FnOnce() -> T) -> T {
    let start = Instant::now();
    let result = work();
    let took = start.elapsed();
    eprintln!("{what}: {took:?}");
    assert!(took < TIME_LIMIT, "{what} took {took:?}");
    result
}

fn prose(body: &str) -> String {
    let mut text = format!("# T\n\nS.\n\n## a\n### A\n{body}");
    text.truncate(quorum_lesson::prose::PROSE_BYTES_MAX);
    text
}

#[test]
fn deeply_nested_or_repetitive_markdown_parses_quickly() {
    let long = 256 * 1024;
    let question =
        |mark| format!("#### Question\n{}", String::from_iter((0..long / 12).map(|n| format!("{mark} (a{n}) x\n"))));
    for (what, body) in [
        ("quotes", ">".repeat(long)),
        ("spaced quotes", "> ".repeat(long / 2)),
        ("lists", "1. ".repeat(long / 3)),
        ("indented lists", (0..700).map(|depth| format!("{}- a\n", " ".repeat(depth))).collect()),
        ("emphasis", "*a **b ".repeat(long / 7)),
        ("closed emphasis", format!("{}x{}", "*".repeat(long / 3), "*".repeat(long / 3))),
        ("nested emphasis", format!("{}x{}", "*a ".repeat(30_000), " b*".repeat(30_000))),
        ("brackets", "[".repeat(long)),
        ("links", "[a](".repeat(long / 4)),
        ("bad links", "[a](javascript:b) ".repeat(long / 18)),
        ("nodes", "[[n1]] ".repeat(long / 7)),
        ("bad nodes", "[[zz]] ".repeat(long / 7)),
        ("open marks", "{{a [[b ".repeat(long / 8)),
        ("kinds", "{{a}}".repeat(long / 5)),
        ("lines", "a\n".repeat(long / 2)),
        ("paragraphs", "a\n\n".repeat(long / 3)),
        ("code", "`a` ".repeat(long / 4)),
        ("backticks", (1..700).map(|n| format!("{} ", "`".repeat(n))).collect()),
        ("html", "<a ".repeat(long / 3)),
        ("comments", "<!-- ".repeat(long / 5)),
        ("entities", "&amp;".repeat(long / 5)),
        ("sections", (0..long / 12).map(|n| format!("## s{n}\n### x\n")).collect()),
        ("parts", (0..long / 12).map(|n| format!("#### P{n}\n")).collect()),
        ("answers", question("-")),
        ("explanations", question(">")),
        ("definitions", (0..long / 12).map(|n| format!("[a{n}]: b\n")).collect()),
    ] {
        let text = prose(&body);
        let _read = within_time_limit(what, || format!("{:?}", Prose::parse(&text)).len());
    }
}

/// A one-step lesson on the largest possible cluster.
fn lesson(scenario: &str, step: &str) -> Command {
    let json = format!(
        r#"{{"format":1,"id":"bomb","minutes":1,"scenario":{{"protocol":"raft","servers":9,"clients":9,"seed":"1"{scenario}}},
            "steps":[{step}]}}"#
    );
    Command::OpenLesson(LessonSource::new("bomb", json))
}

fn watch(start: &str, until: &str) -> String {
    format!(r#"{{"watch":{{"id":"a","start":[{start}],"until":{until}}}}}"#)
}

fn repeat(one: &str, times: usize) -> String {
    vec![one; times].join(",")
}

#[test]
fn expensive_lessons_finish_quickly_or_are_rejected() {
    let never = r#"{"term-at-least":4000000000}"#;
    let span = r#"{"run-for-ms":60000}"#;
    let many =
        |times| format!(r#"{{"all":[{}]}}"#, repeat(r#"{"not":{"value":{"node":"n1","key":"x","value":"y"}}}"#, times));
    let script = |act: &str| format!(r#","script":[{}]"#, repeat(&format!(r#"{{"at-us":1,"act":"{act}"}}"#), 3_000));
    let (value, long_spans) = ("x".repeat(30), || watch(&repeat(span, 200), never));
    for (what, scenario, step) in [
        ("long spans", String::new(), long_spans()),
        ("no latency", r#","network":{"default":{"latency-us":0,"jitter-us":0}}"#.into(), long_spans()),
        (
            "message flood",
            r#","network":{"default":{"duplication-ppm":1000000,"jitter-us":3600000000}}"#.into(),
            long_spans(),
        ),
        ("endless wait", String::new(), watch(&repeat(&format!(r#"{{"run-until":{never}}}"#), 200), never)),
        ("wide predicate", String::new(), watch(span, &many(4_000))),
        ("wide wait", String::new(), watch(&format!(r#"{{"run-until":{{"all":[{},{never}]}}}}"#, many(4_000)), never)),
        ("widest wait", String::new(), watch(&format!(r#"{{"run-until":{{"all":[{},{never}]}}}}"#, many(30)), never)),
        ("script", script("crash n1"), watch(span, never)),
        ("appends", script(&format!("invoke c1 append x {value}")), watch(&repeat(span, 50), never)),
        ("delays", script("delay n1>n2 RequestVote#1 3600s"), watch(span, never)),
        ("fast clocks", r#","clocks":{"n1":{"fast-ppm":1000000},"n2":{"fast-ppm":-900000}}"#.into(), long_spans()),
    ] {
        let mut lab = quorum_tests::engine();
        let answer = within_time_limit(what, || lab.ask(lesson(&scenario, &step)));
        let message =
            answer.map_or_else(|problem| say(&problem.text), |scene| format!("{} events", scene.clock.events));
        let expected = match what {
            "message flood" => "too many messages",
            "endless wait" | "widest wait" => "doesn’t become true within a minute",
            "wide predicate" | "wide wait" => "Simplify it",
            "script" | "delays" => " events",
            _ => "Make the moves shorter",
        };
        assert!(message.contains(expected), "{what}: {message}");
    }
}

#[test]
fn actions_at_the_maximum_time_and_hundreds_of_duplicates_are_handled() {
    let mut lab = quorum_tests::engine();
    let open = || lesson("", &watch("", r#"{"leader":{}}"#));
    lab.ask(open()).expect("a small lesson");
    for role in ["n", "c"] {
        crate::act_all(&mut lab, &Vec::from_iter((1..=9).map(|number| format!("crash {role}{number}"))));
    }
    let end = lab.ask(Command::Advance { to_us: u64::MAX }).expect("nothing is due");
    assert_eq!(end.clock.now_us, quorum_sim::TIME_MAX, "time stops long before it could overflow");
    for command in [
        act("restart n1"),
        act("restart n2"),
        act("clock n1 -2147483648ms"),
        Command::Forward,
        Command::Advance { to_us: u64::MAX },
        Command::SeekTime { to_us: u64::MAX },
    ] {
        let _any = lab.ask(command);
    }
    lab.ask(open()).expect("a small lesson");
    let mut scene = lab.ask(Command::Forward).expect("due");
    while scene.flights.is_empty() {
        scene = lab.ask(Command::Forward).expect("due");
    }
    let id = scene.flights[0].id.clone();
    let refused = within_time_limit("600 duplicates", || {
        (0..600).map(|_| lab.ask(act(&format!("duplicate {id}")))).filter(Result::is_err).count()
    });
    assert_eq!(refused, 500, "a message has at most 100 copies");
    for _ in 0..1_000 {
        lab.ask(Command::Forward).expect("due");
    }
}
