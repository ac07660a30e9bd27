//! Histories whose keys have a value at the start.

use quorum_checker::{
    consistency::Judgment,
    linear::{PartVerdict, Verdict, verdict},
};
use quorum_history_import::{HistoryFile, view};
use quorum_sim::draw::{Purpose, below, draw};
use quorum_text::say;

use crate::histories::{edn, fits, read};

const STEPS: u64 = 1_000_000;
const SEEDS: u64 = 500;

/// The `f` of an operation, its value in the `invoke`, and its value in the `ok`.
type Request = (&'static str, &'static str, &'static str);

/// A kind of history: its operations, the value at the start, and a write of that value.
struct Workload(&'static [Request], &'static str, Request);

const fn writing(f: &'static str, value: &'static str) -> Request {
    (f, value, value)
}

const fn reading(value: &'static str) -> Request {
    ("read", "nil", value)
}

const TEXTS: Workload = Workload(
    &[
        writing("append", r#""a""#),
        writing("append", r#""b""#),
        writing("put", r#""a""#),
        writing("delete", "nil"),
        writing("cas", r#"["a" "b"]"#),
        writing("cas", r#"["ab" nil]"#),
        reading("nil"),
        reading(r#""a""#),
        reading(r#""b""#),
        reading(r#""ab""#),
    ],
    "a",
    writing("put", r#""a""#),
);
const REGISTERS: Workload = Workload(
    &[
        writing("write", "0"),
        writing("write", "1"),
        writing("delete", "nil"),
        reading("nil"),
        reading("0"),
        reading("1"),
    ],
    "0",
    writing("write", "0"),
);
const COUNTERS: Workload = Workload(
    &[writing("add", "1"), reading("nil"), reading("-2"), reading("-1"), reading("1")],
    "-2",
    writing("add", "-2"),
);
const VERSIONS: Workload = Workload(
    &[
        ("write", "[nil 7]", "[2 7]"),
        ("write", "[nil 7]", "[1 7]"),
        ("write", "[nil 7]", "[3 7]"),
        ("cas", "[nil [0 7]]", "[2 [0 7]]"),
        ("read", "[nil nil]", "[1 0]"),
        ("read", "[nil nil]", "[2 7]"),
    ],
    "0",
    ("write", "[nil 0]", "[1 0]"),
);

fn events(process: u64, key: u64, (f, asked, answered): Request) -> [String; 2] {
    [("invoke", asked), ("ok", answered)]
        .map(|(kind, value)| format!("{{:process {process} :type :{kind} :f :{f} :key {key} :value {value}}}\n"))
}

impl Workload {
    /// Three clients' operations on two keys. Some overlap, and some never return. The first one writes.
    fn random(&self, seed: u64) -> String {
        let mut waiting = [None, None, None];
        let event = |turn: u64| {
            let pick = |what: u64, bound: usize| below(draw(seed, Purpose::Fault, what, turn), bound as u64);
            let client = pick(0, waiting.len());
            waiting[client as usize].take().unwrap_or_else(|| {
                let request = if turn == 0 { self.0[0] } else { self.0[pick(1, self.0.len()) as usize] };
                let [invoke, ok] = events(client, pick(2, 4) / 3, request);
                waiting[client as usize] = Some(ok);
                invoke
            })
        };
        (0..4 + seed % 9).map(event).collect()
    }

    /// Another client writes the value to both keys.
    fn first_writes(&self) -> String {
        [0, 1].map(|key| events(9, key, self.2).concat()).concat()
    }
}

fn starting_with(value: &str, history: &str) -> HistoryFile {
    let mut file = read(history);
    file.start_with(value).expect(value);
    assert_eq!(file.calls, read(history).calls, "explanations have to show the file's own operations");
    file
}

/// The verdict, and the answers that break it, by their positions after the first `skipped` events.
fn result(file: &HistoryFile, skipped: usize) -> (Verdict, Vec<usize>) {
    let parts = file.check(STEPS).expect("valid times");
    let breaks = parts.iter().filter_map(|part| match &part.found {
        PartVerdict::OrderConflict(conflict) => Some(file.position(conflict.breaks) - skipped),
        _ => None,
    });
    (verdict(&parts), breaks.collect())
}

#[test]
fn a_value_at_the_start_equals_a_completed_write_before_everything_else() {
    for workload in [TEXTS, REGISTERS, COUNTERS, VERSIONS] {
        let mut passed = 0;
        for history in (0..SEEDS).map(|seed| workload.random(seed)) {
            let found = result(&starting_with(workload.1, &history), 0);
            assert_eq!(found, result(&read(&(workload.first_writes() + &history)), 4), "{history}");
            passed += u64::from(found.0 == Verdict::Linearizable);
        }
        assert!((SEEDS / 10..SEEDS * 9 / 10).contains(&passed), "both verdicts have to be common: {passed}");
    }
}

/// Sequential and causal consistency ignore times, so each client first reads a key that's written after the others.
#[test]
fn in_the_weaker_models_it_equals_a_write_that_every_client_has_seen() {
    for workload in [TEXTS, REGISTERS] {
        let seen = [0, 1, 2].map(|client| events(client, 2, reading(workload.2.1)).concat()).concat();
        let start = workload.first_writes() + &events(9, 2, workload.2).concat() + &seen;
        let allowed = |file: HistoryFile| {
            let judgments = file.judge_weaker(STEPS).expect("a store");
            [0, 1].map(|model| matches!(judgments[model].1, Judgment::Allowed(_)))
        };
        for history in (0..SEEDS).map(|seed| workload.random(seed)) {
            let expected = allowed(read(&format!("{start}{history}")));
            assert_eq!(allowed(starting_with(workload.1, &history)), expected, "{history}");
        }
    }
}

#[test]
fn no_model_lets_a_value_at_the_start_vanish() {
    let file = starting_with("0", &edn("0 invoke write 0; 0 ok write 0; 1 invoke read nil; 1 ok read nil"));
    let judgments = file.judge_weaker(STEPS).expect("a store");
    assert!(judgments.iter().all(|(_, judgment)| *judgment == Judgment::Forbidden(1)), "{judgments:?}");
    let words = say(&view(&file).expect("valid times").finding.words);
    assert!(words.ends_with("events[2]: read → nothing"), "{words}");
}

#[test]
fn the_value_is_written_as_in_the_file_or_without_its_quotes() {
    for (typed, f, in_file, expected) in [
        ("a", "read", r#""a""#, true),
        (r#""a""#, "read", r#""a""#, true),
        (":a", "read", ":a", true),
        ("1", "read", r#""1""#, true),
        (r#""1""#, "read", "1", false),
        ("1.0", "read", "1", true),
        ("1.50", "get", r#""1.50""#, true),
        ("two words", "read", r#""two words""#, true),
        ("[1 2]", "read", "[1 2]", true),
        ("nil", "read", "nil", true),
        ("null", "read", "nil", true),
        ("", "get", r#""""#, true),
        ("", "read", "nil", false),
        ("a", "read", "nil", false),
    ] {
        let history = edn(&format!("0 invoke {f} nil; 0 ok {f} {in_file}"));
        assert_eq!(fits(&starting_with(typed, &history)), expected, "{typed} and {in_file}");
    }
}

#[test]
fn a_value_that_the_machine_cannot_have_is_refused() {
    for (event, expected) in [("0 invoke add 1", "whole number"), ("0 invoke acquire nil", "a lock has no value")] {
        let why = say(&read(&edn(event)).start_with("1.5").expect_err(event));
        assert!(why.contains(expected), "{why}");
    }
}
