//! Causal consistency, and the search for the writes that reads have seen.

use super::{OutOfSteps, Steps, calls::Calls, order::Order};

/// Where a read's value comes from.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Source {
    /// The key still had the value from before the first call.
    Initial,
    Write(usize),
}

/// A history in which reads have a source. Reads without one are ignored.
pub struct Explanation<'a> {
    pub calls: &'a Calls<'a>,
    pub sources: &'a [Option<Source>],
    /// A call comes after the client's earlier calls, and a read comes after the write that it has seen.
    pub causal_order: Order,
}

impl Explanation<'_> {
    /// A client's reads with their sources.
    pub fn reads_of(&self, client: usize) -> impl Iterator<Item = (usize, Source)> {
        let reads = self.sources.iter().enumerate().filter(move |(at, _)| self.calls[*at].client == client);
        reads.filter_map(|(at, source)| Some((at, (*source)?)))
    }

    /// The write that a call has read.
    pub fn write_seen(&self, call: usize) -> Option<usize> {
        if let Some(Source::Write(write)) = self.sources[call] { Some(write) } else { None }
    }

    /// Whether a call writes the key of a read, and isn't its source.
    pub fn competes(&self, call: usize, read: usize) -> bool {
        let writes_key = self.calls[call].written().is_some() && self.calls[call].key == self.calls[read].key;
        writes_key && self.write_seen(read) != Some(call)
    }
}

/// Whether a model accepts an explanation. If it rejects one, it has to reject it with more sources too.
type Accepts<'a> = &'a dyn Fn(&Explanation<'_>, &mut Steps) -> Result<bool, OutOfSteps>;

/// Whether every read can get a source so that the model accepts them. If no value is written twice, there's nothing to
/// choose.
pub fn is_explained(calls: &Calls<'_>, steps: &mut Steps, accepts: Accepts<'_>) -> Result<bool, OutOfSteps> {
    let (mut sources, mut choices) = (vec![None; calls.len()], Vec::new());
    for read in calls.answers() {
        let Some(value) = calls[read].read() else { continue };
        steps.spend(calls.len())?;
        let is_source = |at: &usize| calls[*at].key == calls[read].key && calls[*at].written() == Some(value);
        let writes = (0..calls.len()).filter(is_source).map(Source::Write);
        let initial = (value == calls.initial.as_ref()).then_some(Source::Initial);
        let possible: Vec<Source> = initial.into_iter().chain(writes).collect();
        match possible[..] {
            [] => return Ok(false),
            [only] => sources[read] = Some(only),
            _ => choices.push((read, possible)),
        }
    }
    // Which of its possible sources each of the first reads in `choices` has.
    let mut chosen: Vec<usize> = Vec::new();
    loop {
        for (at, (read, possible)) in choices.iter().enumerate() {
            sources[*read] = chosen.get(at).map(|choice| possible[*choice]);
        }
        if is_accepted(calls, &sources, steps, accepts)? {
            if chosen.len() == choices.len() {
                return Ok(true);
            }
            chosen.push(0);
            continue;
        }
        loop {
            let Some(choice) = chosen.pop() else { return Ok(false) };
            if choice + 1 < choices[chosen.len()].1.len() {
                chosen.push(choice + 1);
                break;
            }
        }
    }
}

fn is_accepted(
    calls: &Calls<'_>,
    sources: &[Option<Source>],
    steps: &mut Steps,
    accepts: Accepts<'_>,
) -> Result<bool, OutOfSteps> {
    let seen = |source: &Option<Source>| if let Some(Source::Write(write)) = source { Some(*write) } else { None };
    let causes: Vec<_> = calls.iter().zip(sources).map(|(call, source)| [call.previous, seen(source)]).collect();
    match Order::of(&causes, steps)? {
        Some(causal_order) => accepts(&Explanation { calls, sources, causal_order }, steps),
        None => Ok(false),
    }
}

/// Whether each client has an order of all writes and its own reads that keeps the causal order, and in which each
/// read comes after its source, with no other write of the key between them.
///
/// If a write comes before a read, it has to come before the read's source too. There's such an order if adding these
/// constraints never leads to a cycle (Bouajjani, Enea, Guerraoui and Hamza, "On Verifying Causal Consistency", 2017).
pub fn is_causal(explanation: &Explanation<'_>, steps: &mut Steps) -> Result<bool, OutOfSteps> {
    let calls = explanation.calls.len();
    for client in 0..explanation.calls.clients {
        steps.spend(calls * calls.div_ceil(64))?;
        let (mut order, mut has_grown) = (explanation.causal_order.clone(), true);
        while core::mem::take(&mut has_grown) {
            for (read, source) in explanation.reads_of(client) {
                steps.spend(calls)?;
                // Later writes come first, because their constraints imply those of earlier ones.
                for other in (0..calls).rev().filter(|other| explanation.competes(*other, read)) {
                    if !order.is_before(other, read) {
                        continue;
                    }
                    let Source::Write(source) = source else { return Ok(false) };
                    has_grown |= !order.is_before(other, source);
                    if !order.add(other, source, steps)? {
                        return Ok(false);
                    }
                }
            }
        }
    }
    Ok(true)
}
