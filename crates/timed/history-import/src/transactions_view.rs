//! What the page shows about a history of transactions: a verdict for each level, and the evidence.

use quorum_isolation::{Anomaly, Edge, Ending, History, Level, Verdict};
use quorum_kernel::{Text, text};
use quorum_scene::{CycleStop, Finding, HistoryBar, HistoryView, ModelVerdict};

use super::{has_commits, judge_transactions, lanes::with_lanes};

/// How many transactions are shown, and how many steps of each.
const SHOWN: usize = 12;

/// Shows the transactions of an anomaly, or the last ones of a valid order.
pub fn view(history: &History) -> Result<HistoryView, Text> {
    use Verdict::{Allowed, Forbidden};
    let verdicts = judge_transactions(history, None)?;
    if !has_commits(history) {
        return Err(text!("history-nothing-committed"));
    }
    let (id, anomaly, order) = match &verdicts {
        [_, Forbidden(anomaly), ..] => ("history-not-serializable", Some(anomaly), &[][..]),
        [Forbidden(anomaly), Allowed(order), ..] => ("history-not-strict", Some(anomaly), &order[..]),
        [Forbidden(anomaly), ..] => ("history-maybe-serializable", Some(anomaly), &[][..]),
        [Allowed(order), ..] => ("history-strict", None, &order[..]),
        [_, Allowed(order), ..] => ("history-serializable", None, &order[..]),
        _ => ("history-out-of-steps", None, &[][..]),
    };
    let (words, mut shown, cycle) = match anomaly {
        Some(anomaly @ Anomaly::Cycle { edges, .. }) if edges.len() > SHOWN => {
            let shown = edges.iter().take(SHOWN).map(|edge| edge.from).collect();
            (text!(id, anomaly = anomaly.explain(history)), shown, Vec::new())
        }
        Some(Anomaly::Cycle { kind, edges, is_assumed }) => {
            let anomaly = if *is_assumed { text!("anomaly-assumed", steps = kind.text()) } else { kind.text() };
            (text!(id, anomaly), edges.iter().map(|edge| edge.from).collect(), cycle(history, edges))
        }
        Some(anomaly @ Anomaly::Read(bad)) => {
            (text!(id, anomaly = anomaly.explain(history)), vec![bad.read.0, bad.other.0], Vec::new())
        }
        None => (text!(id), order.iter().rev().take(SHOWN).copied().collect(), Vec::new()),
    };
    shown.sort_unstable();
    shown.dedup();
    let bar = |at: usize| {
        let transaction = &history.transactions[at];
        let steps = Vec::from_iter(steps(history, at, [None; 2]).into_iter().map(|(step, _)| step));
        let bar = HistoryBar {
            place: transaction.place(),
            label: text!("operations-call", call = steps.join(", ")).shortened(),
            from: 0,
            to: None,
            rank: order.iter().position(|other| *other == at).map(|rank| rank + 1),
            faulty: anomaly.is_some_and(|anomaly| !matches!(anomaly, Anomaly::Read(bad) if bad.read.0 != at)),
        };
        let end = transaction.end().or((transaction.ending == Ending::Aborted).then_some(transaction.position));
        (&*transaction.client, transaction.position, end, bar)
    };
    let view = with_lanes(Finding { words, faulty: anomaly.is_some() }, shown.into_iter().map(bar).collect());
    Ok(HistoryView { cycle, levels: Level::ALL.into_iter().zip(&verdicts).map(row).collect(), ..view })
}

fn cycle(history: &History, edges: &[Edge]) -> Vec<CycleStop> {
    let stop = |(arriving, leaving): (&Edge, &Edge)| {
        let causes = [arriving.steps(history).map(|[_, to]| to), leaving.steps(history).map(|[from, _]| from)];
        CycleStop {
            place: history.transactions[leaving.from].place(),
            steps: steps(history, leaving.from, causes),
            dependency: Text::new(format!("cycle-{}", leaving.dependency.id())),
            reason: leaving.explain(history),
        }
    };
    edges.last().into_iter().chain(edges).zip(edges).map(stop).collect()
}

/// A transaction's first steps and its `marked` ones, each with whether it's marked.
fn steps(history: &History, at: usize, marked: [Option<usize>; 2]) -> Vec<(String, bool)> {
    let mut shown = Vec::from_iter(history.transactions[at].steps.iter().enumerate().map(|(index, step)| {
        let is_marked = marked.contains(&Some(index));
        (index < SHOWN || is_marked).then(|| (history.show(step), is_marked))
    }));
    shown.dedup_by(|one, other| one.is_none() && other.is_none());
    shown.into_iter().map(|step| step.unwrap_or_else(|| ("…".to_owned(), false))).collect()
}

fn row((level, verdict): (Level, &Verdict)) -> ModelVerdict {
    let (allows, reason) = match verdict {
        Verdict::Allowed(_) => (Some(true), text!("consistency-yes")),
        Verdict::Forbidden(_) => (Some(false), text!("isolation-no")),
        Verdict::OutOfSteps => (None, text!("consistency-undecided")),
        Verdict::UnknownStarts => (None, text!("isolation-unknown-starts")),
    };
    let id = format!("isolation-{}", level.id());
    ModelVerdict { rule: Text::new(format!("{id}-rule")), model: Text::new(id), allows, reason }
}
