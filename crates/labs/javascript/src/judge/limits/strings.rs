//! Keys, values and items that a server could confuse with something else, or with each other.

use quorum_kernel::{Contract, Text, text};

use super::steps;
use crate::{
    judge::{
        aim::data_in,
        trial::{Outcome, Trial},
    },
    word,
};

/// Each run uses two strings.
const PAIRS: [[&str; 2]; 19] = [
    // A server's own bookkeeping.
    ["c1", "c2"],
    ["n1", "c1:1"],
    ["id", "lastId"],
    ["log", "term"],
    ["values", "length"],
    // Nothing, or something that looks like it.
    ["", " "],
    ["0", "false"],
    ["null", "undefined"],
    // Strings that a conversion makes equal.
    ["007", "7"],
    ["Ab", "ab"],
    [" a ", "a"],
    // Separators, and signs that need escaping.
    ["a b", "a\nb"],
    ["a:b,c;d=e", "a:b"],
    ["a/b.c|d-e_f#g", "a/b"],
    ["\"a\\", "'a'"],
    ["{\"a\":1}", "[1]"],
    ["$&%s", "<a>*?"],
    // Beyond ASCII.
    ["键值", "🔑"],
    ["\u{e9}", "e\u{301}"],
];
/// The lengths of two more pairs, which only differ in their last letter. A label has no room for much more.
const LENGTHS: [usize; 2] = [70, 270];
/// In JavaScript, every object has these.
const BUILT_IN: [[&str; 2]; 2] = [["constructor", "toString"], ["__proto__", "hasOwnProperty"]];
/// A message shows this many equal characters in a row. It counts longer rows.
const REPEATS_MAX: usize = 20;

pub const BUILT_IN_RUNS: u64 = BUILT_IN.len() as u64;
pub const STRINGS_RUNS: u64 = (PAIRS.len() + LENGTHS.len() + BUILT_IN.len()) as u64;

/// As keys, the built-in names have their own test.
pub fn unusual_strings(trial: &mut Trial) -> Outcome {
    let long = LENGTHS.map(|length| ["a", "b"].map(|last| "w".repeat(length - 1) + last));
    let long = long.iter().map(|pair| pair.each_ref().map(String::as_str));
    let pair = PAIRS.into_iter().chain(long).chain(BUILT_IN).nth((trial.seed % STRINGS_RUNS) as usize);
    let pair = pair.expect("each run has a pair");
    play(trial, pair, !BUILT_IN.contains(&pair))
}

pub fn built_in_keys(trial: &mut Trial) -> Outcome {
    play(trial, BUILT_IN[(trial.seed % BUILT_IN_RUNS) as usize], true)
}

fn play(trial: &mut Trial, pair: [&str; 2], are_keys: bool) -> Outcome {
    let [one, other] = pair.map(word::of);
    let (before, after) = match trial.contract {
        Contract::Kv => store_requests(&one, &other, are_keys),
        Contract::Register => {
            let read = || "read".to_owned();
            let writes = [&other, &one].into_iter().flat_map(|value| [format!("write {value}"), read()]);
            (writes.collect(), vec![read()])
        }
        Contract::Consensus => {
            (vec![format!("propose {one}"), format!("propose {other}")], vec!["propose z".to_owned()])
        }
        // The stock rejects an item without a name.
        _ if pair[0].is_empty() => return Ok(()),
        _ => (
            vec![format!("order {one}"), format!("order {other}")],
            vec![format!("order {one}"), "order book".to_owned()],
        ),
    };
    let ask = |trial: &mut Trial, requests: &[String]| {
        [1, 2].into_iter().cycle().zip(requests).try_for_each(|(client, request)| {
            trial.ask(client, request)?;
            steps::finish(trial)
        })
    };
    let run = |trial: &mut Trial| {
        ask(trial, &before)?;
        steps::restart(trial)?;
        ask(trial, &after)
    };
    let context = |why| {
        text!("node-with-strings", why = with_readable_data(why), one = readable(pair[0]), other = readable(pair[1]))
    };
    steps::play(trial, run, context)
}

/// Spells a string as the stage does, and shortens a long one.
fn readable(text: &str) -> String {
    let chars: Vec<_> = word::of(text).chars().collect();
    let row = |row: &[char]| match row.len() {
        count if count > REPEATS_MAX => format!("({count} × {})", row[0]),
        _ => String::from_iter(row),
    };
    chars.chunk_by(char::eq).map(row).collect()
}

fn with_readable_data(mut why: Text) -> Text {
    let is_data = |name: &str| ["key", "answer", "expected", "value", "earlier", "item", "other"].contains(&name);
    let strings = why.args.iter_mut().filter(|(name, _)| is_data(name)).flat_map(|(_, arg)| data_in(arg));
    strings.for_each(|text| *text = readable(text));
    why
}

/// A store's requests before a restart, and those after it.
fn store_requests(one: &str, other: &str, are_keys: bool) -> (Vec<String>, Vec<String>) {
    let mut requests = vec!["put x 1".to_owned(), format!("append y {other}"), format!("put x {one}")];
    let mut keys = vec!["x", "y"];
    if are_keys {
        requests.extend([format!("get {one}"), format!("append {one} 2"), format!("put {other} 3")]);
        requests.extend([format!("append {one} 4"), format!("append y {one}")]);
        keys.extend([one, other]);
    }
    let reads: Vec<_> = keys.iter().map(|key| format!("get {key}")).collect();
    ([requests, reads.clone()].concat(), reads)
}
