//! The view of client requests and their replies: one bar per request, with a tick at its position in a valid order.

use quorum_checker::linear::{OrderConflict, PartVerdict, Verdict, verdict};
use quorum_kernel::{
    Arg, Text,
    inspect::{LaneOwners, Tone},
    operation::Meaning,
};
use quorum_sim::{ClientCall, Micros, Run};

use super::lanes::empty;
use crate::{
    BarView, Finding, LanesView, answered,
    operations::{CALLS_MAX, Operations},
};

/// The maximum number of requests in a scene: the latest ones. Requests that are part of a problem are always shown.
const CALLS_SHOWN: usize = 200;
/// The maximum number of requests that a sentence lists.
const NAMED: usize = 6;

/// The warning in the tab if the requests aren't linearizable.
pub fn alarm(operations: &Operations) -> Option<Text> {
    let parts = operations.parts.as_ref()?;
    (verdict(parts) == Verdict::Not).then(|| Text::new("operations-alarm"))
}

/// The result of the check, in sentences.
pub fn findings(operations: &Operations) -> Vec<Finding> {
    let fine = |words| vec![Finding { words, faulty: false }];
    let calls = operations.calls.len();
    let Some(parts) = &operations.parts else {
        return fine(Text::new("operations-many").with("n", calls).with("max", CALLS_MAX));
    };
    match verdict(parts) {
        _ if calls == 0 => fine(Text::new("operations-none")),
        Verdict::Linearizable => fine(Text::new("operations-fit").with("n", calls)),
        Verdict::Undecided => fine(Text::new("operations-undecided").with("n", calls)),
        Verdict::Not => {
            let misfits = parts.iter().filter_map(|part| match &part.found {
                PartVerdict::OrderConflict(order_conflict) => {
                    Some(explain_order_conflict(operations, &part.name, order_conflict))
                }
                _ => None,
            });
            misfits.flatten().collect()
        }
    }
}

/// Says which reply no valid order explains, and which requests don't fit.
fn explain_order_conflict(operations: &Operations, part: &str, order_conflict: &OrderConflict) -> Vec<Finding> {
    let faulty = |words| Finding { words, faulty: true };
    let named = |place: &usize| name(operations, *place);
    let broken = Text::new("operations-broken").with("call", named(&order_conflict.breaks)).with("part", part);
    let mut findings = vec![faulty(broken)];
    if order_conflict.stuck != [order_conflict.breaks] {
        let stuck = order_conflict.stuck.iter().take(NAMED).map(named).collect::<Arg>();
        let text = Text::new("operations-stuck").with("n", order_conflict.longest.len()).with("part", part);
        findings.push(faulty(text.with("calls", stuck)));
    }
    findings
}

/// A request with its client and its reply: “c1: get x → 1”.
pub fn name(operations: &Operations, place: usize) -> Text {
    let (call, meaning) = &operations.calls[place];
    Text::new("operations-call-of").with("client", call.client).with("call", label(call, meaning))
}

/// The requests in the lanes of their clients.
pub fn lanes(operations: &Operations, run: &Run, now: Micros) -> LanesView {
    let (ticks, faulty) = ticks_and_faults(operations, now);
    let first = operations.calls.len().saturating_sub(CALLS_SHOWN);
    let mut lanes = empty(run, LaneOwners::Clients);
    for (place, (call, meaning)) in operations.calls.iter().enumerate() {
        let at_fault = faulty[place];
        if place < first && !at_fault {
            continue;
        }
        let bar = BarView {
            from_us: call.call,
            to_us: call.reply.as_ref().map(|(at, _)| *at),
            label: label(call, meaning).into(),
            tone: Tone::Client,
            faulty: at_fault,
            tick: ticks[place],
        };
        if let Some(lane) = lanes.iter_mut().find(|lane| lane.node == call.client) {
            lane.bars.push(bar);
        }
    }
    let from_us = (first > 0).then(|| operations.calls[first].0.call);
    LanesView { lanes, from_us }
}

/// Returns for each request the time and number of its tick, and whether it's part of a problem. If there is no
/// valid order, the ticks show the longest one that could be found.
fn ticks_and_faults(operations: &Operations, now: Micros) -> (Vec<Option<(Micros, u32)>>, Vec<bool>) {
    let (mut ticks, mut faulty) = (vec![None; operations.calls.len()], vec![false; operations.calls.len()]);
    for part in operations.parts.iter().flatten() {
        let order = match &part.found {
            PartVerdict::Order(order) => order,
            PartVerdict::OrderConflict(order_conflict) => {
                order_conflict.stuck.iter().chain([&order_conflict.breaks]).for_each(|place| faulty[*place] = true);
                &order_conflict.longest
            }
            PartVerdict::Undecided => continue,
        };
        let spans: Vec<(Micros, Micros)> = order
            .iter()
            .map(|place| &operations.calls[*place].0)
            .map(|call| (call.call, call.reply.as_ref().map_or(now.max(call.call), |(at, _)| *at)))
            .collect();
        for (place, tick) in order.iter().zip(moments(&spans).into_iter().zip(1..)) {
            ticks[*place] = Some(tick);
        }
    }
    (ticks, faulty)
}

/// Picks a time within each span, so that the times are in the same order as the spans. Each time is halfway between
/// the latest start so far and the earliest end from there on. This works for every valid order of requests.
fn moments(spans: &[(Micros, Micros)]) -> Vec<Micros> {
    let from = spans.iter().scan(0, |latest: &mut Micros, (from, _)| {
        *latest = (*latest).max(*from);
        Some(*latest)
    });
    let mut to: Vec<Micros> = spans.iter().map(|(_, to)| *to).collect();
    for at in (1..to.len()).rev() {
        to[at - 1] = to[at - 1].min(to[at]);
    }
    from.zip(to).map(|(from, to)| from + to.saturating_sub(from) / 2).collect()
}

fn label(call: &ClientCall, meaning: &Meaning) -> Text {
    answered(call.request.to_string(), meaning)
}

#[cfg(test)]
mod tests {
    use super::moments;

    #[test]
    fn moments_keep_the_order_and_lie_within_their_spans() {
        assert_eq!(moments(&[(0, 10), (2, 4)]), [2, 3], "the first has to come before the second ends");
        assert_eq!(moments(&[(6, 20), (0, 30), (10, 12)]), [9, 9, 11]);
        assert!(moments(&[]).is_empty());
    }
}
