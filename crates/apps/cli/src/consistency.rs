//! `quorum consistency`.

use anyhow::{Context, Result};
use quorum_checker::{
    consistency::{CALLS_MAX, Judgment, Model},
    linear::{Part, PartVerdict, Verdict, verdict},
};
use quorum_history_import::HistoryFile;
use quorum_kernel::Text;
use quorum_text::say;
use serde_json::{Value, json};

use crate::{
    Outcome,
    history_file::{FORMAT, HistoryArgs, nothing_to_check},
    linearizable::operation_line,
    progress::during,
};

const LINEARIZABLE: &str = "linearizable";

/// Judge the history of a register or a key-value store by linearizability, sequential consistency, causal
/// consistency and the four session guarantees.
#[derive(clap::Args)]
#[command(after_help = FORMAT)]
pub struct Consistency {
    #[command(flatten)]
    history: HistoryArgs,
    /// The consistency model that decides the exit code: 1 if it forbids the history, and 3 if it's undecided.
    #[arg(long, value_parser = model_ids(), default_value = LINEARIZABLE)]
    require: String,
    /// The maximum number of search steps for each verdict.
    #[arg(long, default_value_t = 100_000_000)]
    steps: u64,
    /// Print the verdicts as JSON. Operations are numbered from 0, as in the file.
    #[arg(long)]
    json: bool,
}

fn model_ids() -> Vec<&'static str> {
    [LINEARIZABLE].into_iter().chain(Model::ALL.map(Model::id)).collect()
}

pub fn consistency(args: &Consistency) -> Result<Outcome> {
    let (file, parts) = args.history.check(args.steps)?;
    if !file.has_answers() {
        let undecided = model_ids().into_iter().map(|model| as_json(&file, &(model, Judgment::Undecided)));
        return Ok(nothing_to_check("history-nothing-succeeded", args.json.then(|| undecided.collect())));
    }
    let judgments = judgments(&file, &parts, args.steps).with_context(|| args.history.file.display().to_string())?;
    if args.json {
        println!("{:#}", judgments.iter().map(|judged| as_json(&file, judged)).collect::<Value>());
    } else {
        judgments.iter().for_each(|(model, judgment)| println!("{model:<21}{}", describe(model, judgment, &file)));
        if let (_, Judgment::Forbidden(at)) = judgments[0] {
            file.failed_write_behind(at).iter().for_each(|why| println!("\n{}", say(why)));
        }
    }
    let (_, required) = judgments.iter().find(|(model, _)| args.require == *model).expect("each model is judged");
    Ok(match required {
        Judgment::Allowed(_) => Outcome::Good,
        Judgment::Forbidden(_) => Outcome::Wrong,
        Judgment::Undecided | Judgment::Undefined => Outcome::Stopped,
    })
}

fn judgments(file: &HistoryFile, parts: &[Part], steps: u64) -> Result<Vec<(&'static str, Judgment)>> {
    let weaker = during("Checking the weaker models", || file.judge_weaker(steps)).context(
        "these models only apply to registers and key-value stores. For a lock or a counter, use `quorum linearizable`",
    )?;
    let misfits = parts.iter().filter_map(|part| match &part.found {
        PartVerdict::OrderConflict(order_conflict) => Some(order_conflict.breaks),
        _ => None,
    });
    let linearizable = match misfits.min_by_key(|at| file.calls[*at].returned) {
        Some(first) => Judgment::Forbidden(first),
        None if verdict(parts) == Verdict::Linearizable => Judgment::Allowed(None),
        // Its own search has run out of steps, but no weaker model forbids a linearizable history.
        None => {
            let forbidden = weaker.iter().find(|(_, judgment)| matches!(judgment, Judgment::Forbidden(_)));
            forbidden.map_or(Judgment::Undecided, |(_, judgment)| judgment.clone())
        }
    };
    // Linearizability implies all other models, and its search copes with much longer histories.
    let is_implied = |judgment: &Judgment| {
        linearizable == Judgment::Allowed(None) && matches!(judgment, Judgment::Undecided | Judgment::Undefined)
    };
    let weaker = weaker
        .into_iter()
        .map(|(model, judgment)| (model.id(), if is_implied(&judgment) { Judgment::Allowed(None) } else { judgment }));
    Ok([(LINEARIZABLE, linearizable.clone())].into_iter().chain(weaker).collect())
}

fn describe(model: &str, judgment: &Judgment, file: &HistoryFile) -> String {
    match judgment {
        Judgment::Allowed(_) => "yes".to_owned(),
        Judgment::Forbidden(at) => format!("no: it can't explain {}", operation_line(file, *at, true)),
        Judgment::Undecided if file.lacks_clients && model != LINEARIZABLE => say(&Text::new("history-no-clients")),
        Judgment::Undecided if file.calls.len() > CALLS_MAX => format!("undecided: more than {CALLS_MAX} operations"),
        Judgment::Undecided => "undecided: out of steps. Try again with a higher --steps".to_owned(),
        Judgment::Undefined => "not defined for append and cas".to_owned(),
    }
}

fn as_json(file: &HistoryFile, (model, judgment): &(&str, Judgment)) -> Value {
    match judgment {
        Judgment::Allowed(Some(order)) => {
            json!({ "model": model, "verdict": "yes", "order": order.iter().map(|at| file.position(*at)).collect::<Value>() })
        }
        Judgment::Allowed(None) => json!({ "model": model, "verdict": "yes" }),
        Judgment::Forbidden(at) => json!({ "model": model, "verdict": "no", "breaks": file.position(*at) }),
        Judgment::Undecided => json!({ "model": model, "verdict": "undecided" }),
        Judgment::Undefined => json!({ "model": model, "verdict": "undefined" }),
    }
}
