//! The Operations view of a history: the operations around the first answer that can't be explained.

use std::collections::BTreeMap;

use quorum_checker::{
    consistency::judge,
    linear::{Part, PartVerdict, Verdict, check_calls, verdict},
};
use quorum_kernel::{Text, shorten, text};
use quorum_scene_core::{Finding, HistoryBar, HistoryView, answered, model_verdicts};

use super::{HistoryFile, request};

/// The most search steps for each key, and for each weaker model.
const STEPS_MAX: u64 = 10_000_000;
/// How many operations of the valid order are shown, how many that don't fit, and how many that come later.
const SHOWN: [usize; 3] = [12, 8, 4];

/// Checks a history.
///
/// # Errors
/// If its times contradict each other.
pub fn view(file: &HistoryFile) -> Result<HistoryView, Text> {
    let calls = &file.calls;
    let parts = check_calls(calls, STEPS_MAX).map_err(|why| file.explain(&why))?;
    let broken_at = |part: &&Part| match &part.found {
        PartVerdict::OrderConflict(conflict) => calls[conflict.breaks].returned.unwrap_or(0),
        _ => u64::MAX,
    };
    let label = |at: usize| {
        answered(request(&calls[at].meaning, |value| shorten(value.to_owned())), &calls[at].meaning).shortened()
    };
    let name = |at: usize| text!("operations-call-of", client = file.place(at), call = label(at));
    let Some(part) = parts.iter().min_by_key(broken_at) else { return Err(text!("history-empty")) };
    let (order, stuck, breaks) = match &part.found {
        PartVerdict::OrderConflict(conflict) => (&conflict.longest[..], &conflict.stuck[..], Some(conflict.breaks)),
        PartVerdict::Order(order) => (&order[..], &[][..], None),
        PartVerdict::Undecided => (&[][..], &[][..], None),
    };
    let words = match breaks {
        Some(at) => text!("history-broken", call = name(at)),
        None if verdict(&parts) == Verdict::Undecided => text!("operations-undecided", n = calls.len()),
        None => text!("operations-fit", n = calls.len()),
    };
    let later = (0..calls.len()).filter(|at| {
        calls[*at].meaning.part() == part.name
            && breaks.is_some_and(|breaks| Some(calls[*at].call) > calls[breaks].returned)
    });
    let mut shown: Vec<usize> = order.iter().rev().take(SHOWN[0]).copied().collect();
    shown.extend(stuck.iter().rev().take(SHOWN[1]).copied().chain(breaks).chain(later.take(SHOWN[2])));
    shown.sort_by_key(|at| (calls[*at].call, *at));
    shown.dedup();

    // Only the order of the times counts, so each gets a column of the same width.
    let mut times: Vec<_> =
        shown.iter().flat_map(|at| [Some(calls[*at].call), calls[*at].returned]).flatten().collect();
    times.sort_unstable();
    times.dedup();
    let column = |time| times.partition_point(|other| *other < time);
    let mut lanes = BTreeMap::<_, Vec<_>>::new();
    for at in shown {
        lanes.entry((calls[at].client.len(), &calls[at].client)).or_default().push(HistoryBar {
            place: file.place(at),
            label: label(at),
            from: column(calls[at].call),
            to: calls[at].returned.map(column),
            rank: order.iter().rposition(|other| *other == at).map(|rank| rank + 1),
            faulty: breaks == Some(at),
        });
    }
    let judgments = breaks.and_then(|_| judge(calls, STEPS_MAX)).unwrap_or_default();
    Ok(HistoryView {
        finding: Finding { words, faulty: breaks.is_some() },
        key: part.name.clone(),
        lanes: lanes.into_iter().map(|((_, client), bars)| (client.clone(), bars)).collect(),
        columns: times.len(),
        models: model_verdicts(&judgments, &name),
    })
}
