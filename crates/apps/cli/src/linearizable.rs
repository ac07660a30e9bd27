//! `quorum linearizable`.

use std::path::{Path, PathBuf};

use anyhow::{Context, Result};
use quorum_checker::linear::{MachineCall, OrderConflict, Part, PartVerdict, Verdict, check_calls, verdict};
use quorum_kernel::operation::{AnswerValue, KeyValueVerb, LockVerb, Meaning};
use quorum_kernel::shorten;
use serde_json::{Value, json};

use crate::{
    Outcome,
    history_file::{self, FORMAT, ModelName},
    sources,
};

/// The maximum number of operations that are printed in a list.
const SHOWN: usize = 30;

/// Check whether a history of client operations is linearizable: whether one machine, doing one thing at a time,
/// could have given the same answers.
#[derive(clap::Args)]
#[command(after_help = FORMAT)]
pub struct Linearizable {
    /// The history: a JSON file in the format described below.
    file: PathBuf,
    /// The model to check against, if the file doesn't name one.
    #[arg(long, value_enum)]
    model: Option<ModelName>,
    /// The maximum number of search steps for each key, lock or counter.
    #[arg(long, default_value_t = 10_000_000)]
    steps: u64,
    /// Print one JSON object with the verdict and, for each part, a valid order or the operations that break it.
    /// Operations are numbered from 0, as in the file.
    #[arg(long)]
    json: bool,
}

pub fn linearizable(args: &Linearizable) -> Result<Outcome> {
    let name = || file_name(&args.file);
    let text = sources::text(&args.file)?;
    let read = history_file::parse(&text, args.model).with_context(name)?;
    let parts = check_calls(&read.calls, args.steps);
    let parts = parts.map_err(|why| history_file::invalid_history(&why)).with_context(name)?;
    let verdict = verdict(&parts);
    if args.json {
        println!("{}", serde_json::to_string_pretty(&as_json(read.model, &read.calls, &parts, verdict))?);
    } else {
        print_result(&read.calls, &parts, verdict, args.steps);
    }
    Ok(match verdict {
        Verdict::Linearizable => Outcome::Good,
        Verdict::Not => Outcome::Wrong,
        Verdict::Undecided => Outcome::Stopped,
    })
}

fn file_name(file: &Path) -> String {
    file.display().to_string()
}

fn as_json(model: ModelName, calls: &[MachineCall], parts: &[Part], verdict: Verdict) -> Value {
    let part = |Part { name, found }: &Part| match found {
        PartVerdict::Order(order) => json!({ "part": name, "found": "order", "order": order }),
        PartVerdict::OrderConflict(OrderConflict { breaks, longest, stuck }) => {
            json!({ "part": name, "found": "misfit", "breaks": breaks, "stuck": stuck, "longest": longest })
        }
        PartVerdict::Undecided => json!({ "part": name, "found": "undecided" }),
    };
    let verdict = match verdict {
        Verdict::Linearizable => "linearizable",
        Verdict::Not => "not-linearizable",
        Verdict::Undecided => "undecided",
    };
    let parts: Vec<Value> = parts.iter().map(part).collect();
    json!({ "verdict": verdict, "model": model, "operations": calls.len(), "parts": parts })
}

fn print_result(calls: &[MachineCall], parts: &[Part], verdict: Verdict, steps: u64) {
    match verdict {
        Verdict::Linearizable => {
            println!("linearizable: one machine could have executed all {} operations", calls.len())
        }
        Verdict::Not => println!("not linearizable: no machine that does one thing at a time gives these answers"),
        Verdict::Undecided => println!("undecided after {steps} steps. Try again with a higher --steps"),
    }
    for Part { name, found } in parts {
        let part =
            if name.is_empty() { String::new() } else { format!("{}: ", shorten(name.escape_debug().to_string())) };
        match found {
            PartVerdict::Order(order) => {
                println!("\n{part}in this order:");
                print_operations(calls, order);
            }
            PartVerdict::OrderConflict(order_conflict) => print_order_conflict(calls, &part, order_conflict),
            PartVerdict::Undecided => println!("\n{part}undecided"),
        }
    }
}

fn print_order_conflict(calls: &[MachineCall], part: &str, OrderConflict { breaks, longest, stuck }: &OrderConflict) {
    println!("\n{part}this operation breaks it; without it, there was a valid order:");
    print_operations(calls, &[*breaks]);
    println!("the longest valid order, {} operations:", longest.len());
    print_operations(calls, longest);
    println!("one of these has to come next, but none of them fits:");
    print_operations(calls, stuck);
}

fn print_operations(calls: &[MachineCall], places: &[usize]) {
    let hidden = places.len().saturating_sub(SHOWN);
    if hidden > 0 {
        println!("  … {hidden} earlier");
    }
    for place in &places[hidden..] {
        println!("  {}", operation_line(*place, &calls[*place], false));
    }
}

/// Describes an operation in one line, with or without its key.
pub fn operation_line(place: usize, operation: &MachineCall, with_key: bool) -> String {
    let MachineCall { client, call, returned, meaning } = operation;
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
    format!("operations[{place}]  {}  {key}{}{answer}  ({when})", client.escape_debug(), request(meaning))
}

fn request(meaning: &Meaning) -> String {
    match meaning {
        Meaning::KeyValue(call, _) => match &call.verb {
            KeyValueVerb::Get => "read".to_owned(),
            KeyValueVerb::Put(value) => format!("write {}", quoted(value)),
            KeyValueVerb::Append(value) => format!("append {}", quoted(value)),
            KeyValueVerb::Cas { old, new } => format!("write {} if it is {}", quoted(new), quoted(old)),
            KeyValueVerb::Delete => "delete".to_owned(),
        },
        Meaning::Counter(call, _) if call.add == 0 => "read".to_owned(),
        Meaning::Counter(call, _) => format!("add {}", call.add),
        Meaning::Lock(call, _) => match call.verb {
            LockVerb::Acquire => "acquire".to_owned(),
            LockVerb::Release => "release".to_owned(),
        },
    }
}

/// A value in quotes, shortened if it's long.
fn quoted(value: &str) -> String {
    format!("{:?}", shorten(value.to_owned()))
}
