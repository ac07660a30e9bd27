//! `quorum serializable`.

use std::path::PathBuf;

use anyhow::{Context, Result, anyhow};
use quorum_history_import::{BYTES_MAX, has_commits, judge_transactions, read_transactions};
use quorum_isolation::{Anomaly, BadRead, Dependency, Edge, History, Kind, Level, Verdict};
use quorum_text::say;
use serde_json::{Value, json};

use crate::{Outcome, history_file::nothing_to_check, progress::during, sources};

const FORMAT: &str = "A history is Jepsen's list of events, in EDN or JSON, as one list or one event per line:

  {:process 0, :type :invoke, :f :txn, :value [[:r :x nil] [:w :y 2]]}
  {:process 0, :type :ok, :f :txn, :value [[:r :x nil] [:w :y 2]]}

With :append instead of :w, keys are lists, and a read returns the whole list. Keys start without
a value. No value can be written to the same key twice. Jepsen's history.txt works too.";

/// Check whether a history of transactions is serializable: whether running them one after the other could have given
/// the same reads. It's strictly serializable if that order also agrees with real time. Also check snapshot
/// isolation and read committed.
#[derive(clap::Args)]
#[command(after_help = FORMAT)]
pub struct Serializable {
    /// The history: a file in the format described below.
    file: PathBuf,
    /// Let strict serializability decide the exit code, instead of serializability.
    #[arg(long)]
    strict: bool,
    /// The maximum number of search steps for each verdict [default: 100,000,000, and 1,000 more per transaction].
    #[arg(long)]
    steps: Option<u64>,
    /// Print the verdicts as JSON. A transaction has the number of its `invoke` among the events, from 0.
    #[arg(long)]
    json: bool,
}

pub fn serializable(args: &Serializable) -> Result<Outcome> {
    let history =
        during("Reading the history", || sources::bytes(&args.file, BYTES_MAX).map(|it| read_transactions(&it)))?;
    let judge = |history: &History| during("Checking the levels", || judge_transactions(history, args.steps));
    let judged = history.and_then(|history| Ok((judge(&history)?, history)));
    let (verdicts, history) =
        judged.map_err(|why| anyhow!(say(&why))).with_context(|| args.file.display().to_string())?;
    if !has_commits(&history) {
        let undecided =
            |level: Level| json!({ "model": level.id(), "verdict": "undecided", "reason": "nothing-committed" });
        return Ok(nothing_to_check("history-nothing-committed", args.json.then(|| json!(Level::ALL.map(undecided)))));
    }
    let levels = Level::ALL.map(Level::id).into_iter().zip(&verdicts);
    if args.json {
        let all: Value = levels.map(|(level, verdict)| as_json(&history, level, verdict)).collect();
        println!("{}", serde_json::to_string_pretty(&all)?);
    } else {
        levels.for_each(|(level, verdict)| println!("{level:<23}{}", describe(verdict)));
        if let Verdict::Forbidden(anomaly) = &verdicts[0] {
            println!("\n{}.", say(&anomaly.explain(&history)));
        }
    }
    Ok(match verdicts[usize::from(!args.strict)] {
        Verdict::Allowed(_) => Outcome::Good,
        Verdict::Forbidden(_) => Outcome::Wrong,
        Verdict::OutOfSteps | Verdict::UnknownStarts => Outcome::Stopped,
    })
}

fn describe(verdict: &Verdict) -> String {
    match verdict {
        Verdict::Allowed(_) => "yes".to_owned(),
        Verdict::Forbidden(anomaly) => format!("no. {}", say(&anomaly.kind().text())),
        Verdict::OutOfSteps => {
            "undecided: the reads show no cycle, but ordering the writes ran out of steps. Try a higher --steps"
                .to_owned()
        }
        Verdict::UnknownStarts => "undecided: the file doesn’t say when each transaction began".to_owned(),
    }
}

fn as_json(history: &History, model: &str, verdict: &Verdict) -> Value {
    let position = |at: &usize| history.transactions[*at].position;
    let edge = |Edge { from, to, dependency }: &Edge| {
        let key = dependency.values().map(|[value, _]| history.key_name(history.key_of(value)));
        let values = dependency.values().map(|values| values.map(|value| history.value_name(value)));
        json!({ "from": position(from), "to": position(to), "dependency": dependency.id(), "key": key, "values": values })
    };
    match verdict {
        Verdict::Allowed(order) => {
            let order: Value = order.iter().map(position).collect();
            json!({ "model": model, "verdict": "yes", "order": order, "committed": history.committed() })
        }
        Verdict::Forbidden(anomaly) => {
            let edges: Value = match anomaly {
                Anomaly::Cycle { edges, .. } => edges.iter().map(edge).collect(),
                // A wrong read is one edge from the writer that it conflicts with, or from the reader itself.
                &Anomaly::Read(BadRead { kind, read: (to, _), other, value }) => {
                    let from = if kind == Kind::IncompatibleOrder { to } else { other.0 };
                    json!([edge(&Edge { from, to, dependency: Dependency::WriteRead(value) })])
                }
            };
            let ((id, code), words) = (anomaly.kind().names(), say(&anomaly.explain(history)));
            json!({ "model": model, "verdict": "no", "anomaly": id, "code": code, "edges": edges, "explanation": words })
        }
        Verdict::OutOfSteps => json!({ "model": model, "verdict": "undecided", "reason": "out-of-steps" }),
        Verdict::UnknownStarts => json!({ "model": model, "verdict": "undecided", "reason": "unknown-starts" }),
    }
}
