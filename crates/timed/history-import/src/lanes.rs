//! Lays out operations or transactions with one lane per client.

use std::collections::BTreeMap;

use quorum_scene::{Finding, HistoryBar, HistoryView};

/// Puts bars into lanes and columns. Each comes with its client, its start and its end.
pub fn with_lanes(finding: Finding, bars: Vec<(&str, u64, Option<u64>, HistoryBar)>) -> HistoryView {
    // Only the order of the times counts, so each gets a column of the same width.
    let mut times: Vec<_> = bars.iter().flat_map(|(_, from, to, _)| [Some(*from), *to]).flatten().collect();
    times.sort_unstable();
    times.dedup();
    let column = |time| times.partition_point(|other| *other < time);
    let mut lanes = BTreeMap::<_, Vec<_>>::new();
    for (client, from, to, bar) in bars {
        let bar = HistoryBar { from: column(from), to: to.map(column), ..bar };
        lanes.entry((client.len(), client)).or_default().push(bar);
    }
    let lanes = lanes.into_iter().map(|((_, client), bars)| (client.to_owned(), bars)).collect();
    HistoryView {
        finding,
        key: String::new(),
        lanes,
        columns: times.len(),
        models: Vec::new(),
        levels: Vec::new(),
        cycle: Vec::new(),
    }
}
