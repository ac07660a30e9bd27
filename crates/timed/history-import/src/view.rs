//! The Operations view of a history: the operations around the first answer that can't be explained.

use quorum_checker::linear::{Part, PartVerdict, Verdict, verdict};
use quorum_kernel::{Text, shorten, text};
use quorum_scene::{Finding, HistoryBar, HistoryView, answered, model_verdicts};

use super::{HistoryFile, has_cause, lanes::with_lanes, read_transactions, request, transactions_view};

/// The most search steps for each key, and for each weaker model.
const STEPS_MAX: u64 = 10_000_000;
/// How many operations of the valid order are shown, how many that don't fit, and how many that come later.
const SHOWN: [usize; 3] = [12, 8, 4];

/// Reads a history of operations or of transactions, and checks it.
///
/// # Errors
/// Says what's wrong with the file.
pub fn view_of(bytes: &[u8]) -> Result<HistoryView, Text> {
    match HistoryFile::read(bytes, None) {
        Err(why) if has_cause(&why, "history-transactions") => transactions_view::view(&read_transactions(bytes)?),
        file => view(&file?),
    }
}

/// Checks a history.
///
/// # Errors
/// If [`HistoryFile::check`] fails, or if no operation succeeded.
pub fn view(file: &HistoryFile) -> Result<HistoryView, Text> {
    let calls = &file.calls;
    let parts = file.check(STEPS_MAX)?;
    if !file.has_answers() {
        return Err(text!("history-nothing-succeeded"));
    }
    let broken_at = |part: &&Part| match &part.found {
        PartVerdict::OrderConflict(conflict) => calls[conflict.breaks].returned.unwrap_or(0),
        _ => u64::MAX,
    };
    let label = |at: usize| {
        let call =
            answered(request(&calls[at].meaning, |value| shorten(value.to_owned())), &calls[at].meaning).shortened();
        if let Some(version) = file.version(at) { text!("history-versioned", call, version) } else { call }
    };
    let name = |at: usize| text!("operations-call-of", client = file.place(at), call = label(at));
    let Some(part) = parts.iter().min_by_key(broken_at) else { return Err(text!("history-empty")) };
    let (order, stuck, breaks) = match &part.found {
        PartVerdict::OrderConflict(conflict) => (&conflict.longest[..], &conflict.stuck[..], Some(conflict.breaks)),
        PartVerdict::Order(order) => (&order[..], &[][..], None),
        PartVerdict::Undecided => (&[][..], &[][..], None),
    };
    let words = match breaks {
        Some(at) if let Some(why) = file.failed_write_behind(at) => text!("history-broken-why", call = name(at), why),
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

    let bar = |at: usize| {
        let bar = HistoryBar {
            place: file.place(at),
            label: label(at),
            from: 0,
            to: None,
            rank: order.iter().rposition(|other| *other == at).map(|rank| rank + 1),
            faulty: breaks == Some(at),
        };
        (calls[at].client.as_str(), calls[at].call, calls[at].returned, bar)
    };
    let judgments =
        breaks.filter(|_| file.versions.is_empty()).and_then(|_| file.judge_weaker(STEPS_MAX)).unwrap_or_default();
    let mut models = model_verdicts(&judgments, &name);
    for model in models.iter_mut().filter(|model| file.lacks_clients && model.allows.is_none()) {
        model.reason = text!("history-no-clients");
    }
    let view = with_lanes(Finding { words, faulty: breaks.is_some() }, shown.into_iter().map(bar).collect());
    Ok(HistoryView { key: part.name.clone(), models, ..view })
}
