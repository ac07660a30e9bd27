//! `quorum linearizable`.

use anyhow::Result;
use quorum_checker::linear::{MachineCall, OrderConflict, Part, PartVerdict, Verdict, verdict};
use quorum_history_import::HistoryFile;
use quorum_kernel::{
    operation::{AnswerValue, KeyValueCall, KeyValueVerb, Meaning},
    shorten,
};
use quorum_text::say;
use serde_json::{Value, json};

use crate::{
    Outcome,
    history_file::{FORMAT, HistoryArgs, nothing_to_check},
    progress::during,
};

/// The maximum number of operations in a printed list, and of printed parts.
const SHOWN: usize = 30;

/// Check whether a history of client operations is linearizable: whether one machine, doing one thing at a time,
/// could have given the same answers.
#[derive(clap::Args)]
#[command(after_help = FORMAT)]
pub struct Linearizable {
    #[command(flatten)]
    history: HistoryArgs,
    /// The maximum number of search steps for each key, lock or counter.
    #[arg(long, default_value_t = 10_000_000)]
    steps: u64,
    /// Print one JSON object with the verdict and, for each part, a valid order or the operations that break it.
    /// Operations are numbered from 0, as in the file. In a list of events, an operation has the number of its `invoke`.
    #[arg(long)]
    json: bool,
}

pub fn linearizable(args: &Linearizable) -> Result<Outcome> {
    let (file, mut parts) = args.history.check(args.steps)?;
    if !file.has_answers() {
        let json = args.json.then(|| as_json(&file, &[], Verdict::Undecided));
        return Ok(nothing_to_check("history-nothing-succeeded", json));
    }
    let verdict = verdict(&parts);
    if verdict == Verdict::Not {
        during("Checking the other keys", || file.check_remaining(&mut parts, args.steps));
    }
    if args.json {
        println!("{}", serde_json::to_string_pretty(&as_json(&file, &parts, verdict))?);
    } else {
        print_result(&file, &parts, verdict, args.steps);
    }
    Ok(match verdict {
        Verdict::Linearizable => Outcome::Good,
        Verdict::Not => Outcome::Wrong,
        Verdict::Undecided => Outcome::Stopped,
    })
}

fn as_json(file: &HistoryFile, parts: &[Part], verdict: Verdict) -> Value {
    let all = |indexes: &[usize]| indexes.iter().map(|index| file.position(*index)).collect::<Value>();
    let part = |Part { name, found }: &Part| match found {
        PartVerdict::Order(order) => json!({ "part": name, "found": "order", "order": all(order) }),
        PartVerdict::OrderConflict(OrderConflict { breaks, longest, stuck }) => {
            let breaks = file.position(*breaks);
            json!({ "part": name, "found": "misfit", "breaks": breaks, "stuck": all(stuck), "longest": all(longest) })
        }
        PartVerdict::Undecided => json!({ "part": name, "found": "undecided" }),
    };
    let verdict = match verdict {
        Verdict::Linearizable => "linearizable",
        Verdict::Not => "not-linearizable",
        Verdict::Undecided => "undecided",
    };
    let parts: Vec<Value> = parts.iter().map(part).collect();
    json!({ "verdict": verdict, "model": file.machine, "operations": file.calls.len(), "parts": parts })
}

fn print_result(file: &HistoryFile, parts: &[Part], verdict: Verdict, steps: u64) {
    match verdict {
        Verdict::Linearizable => {
            let count = file.calls.len();
            let all = if count == 1 { "the one operation".to_owned() } else { format!("all {count} operations") };
            println!("linearizable: one machine could have executed {all}")
        }
        Verdict::Not => println!("not linearizable: no machine that does one thing at a time gives these answers"),
        Verdict::Undecided => println!("undecided after {steps} steps. Try again with a higher --steps"),
    }
    let mut shown: Vec<_> = parts.iter().collect();
    if shown.len() > SHOWN {
        shown.sort_by_key(|part| match &part.found {
            PartVerdict::OrderConflict(conflict) => (0, file.calls[conflict.breaks].returned),
            PartVerdict::Undecided => (1, None),
            PartVerdict::Order(_) => (2, None),
        });
        println!(
            "There are {} keys. These are the first {SHOWN}, starting with any problems. --json has all.",
            parts.len()
        );
    }
    for Part { name, found } in shown.into_iter().take(SHOWN) {
        let part =
            if name.is_empty() { String::new() } else { format!("{}: ", shorten(name.escape_debug().to_string())) };
        match found {
            PartVerdict::Order(order) => {
                println!("\n{part}in this order:");
                print_operations(file, order);
            }
            PartVerdict::OrderConflict(order_conflict) => print_order_conflict(file, &part, order_conflict),
            PartVerdict::Undecided if verdict == Verdict::Not => {
                println!("\n{part}not checked to the end, because another key has already failed")
            }
            PartVerdict::Undecided => println!("\n{part}undecided after {steps} steps"),
        }
    }
}

fn print_order_conflict(file: &HistoryFile, part: &str, OrderConflict { breaks, longest, stuck }: &OrderConflict) {
    println!("\n{part}no valid order is left once this operation returns:");
    print_operations(file, &[*breaks]);
    file.failed_write_behind(*breaks).iter().for_each(|why| println!("{}", say(why)));
    println!("the longest valid order, {} operation{}:", longest.len(), if longest.len() == 1 { "" } else { "s" });
    print_operations(file, longest);
    println!("one of these has to come next, but none of them fits:");
    print_operations(file, stuck);
    if longest.is_empty() && !file.has_start() && matches!(file.calls[*breaks].meaning, Meaning::KeyValue(..)) {
        println!("If there was a value at the start, name it with --initial.");
    }
}

fn print_operations(file: &HistoryFile, places: &[usize]) {
    let hidden = places.len().saturating_sub(SHOWN);
    if hidden > 0 {
        println!("  … {hidden} earlier");
    }
    for place in &places[hidden..] {
        println!("  {}", operation_line(file, *place, false));
    }
}

/// Describes an operation in one line, with or without its key.
pub fn operation_line(file: &HistoryFile, index: usize, with_key: bool) -> String {
    let MachineCall { client, call, returned, meaning } = &file.calls[index];
    let key =
        if with_key && !meaning.part().is_empty() { format!("{}: ", quoted(meaning.part())) } else { String::new() };
    let when = match returned {
        Some(returned) => format!("{call} to {returned}"),
        None => format!("{call}, never returned"),
    };
    let answer = match meaning.answer_value() {
        None => String::new(),
        Some(AnswerValue::Nothing) => " → nothing".to_owned(),
        Some(AnswerValue::Value(value)) => format!(" → {}", quoted(&value)),
        Some(AnswerValue::Yes) => " → yes".to_owned(),
        Some(AnswerValue::No) => " → no".to_owned(),
    };
    let version = file.version(index).map(|version| format!(", version {version}")).unwrap_or_default();
    format!("{}  {}  {key}{}{answer}{version}  ({when})", file.place(index), client.escape_debug(), request(meaning))
}

fn request(meaning: &Meaning) -> String {
    match meaning {
        Meaning::KeyValue(KeyValueCall { verb: KeyValueVerb::Cas { old, new }, .. }, _) => {
            format!("write {} if it is {}", quoted(new), quoted(old))
        }
        _ => quorum_history_import::request(meaning, quoted),
    }
}

/// A value in quotes, shortened if it's long.
fn quoted(value: &str) -> String {
    if value == KeyValueVerb::MISSING { "nothing".to_owned() } else { format!("{:?}", shorten(value.to_owned())) }
}
