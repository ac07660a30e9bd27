//! Runs the native benchmarks and the browser benchmarks, and prints the results.

use std::{env, process::Command};

use anyhow::{Context, Result, bail, ensure};

use crate::{
    jobs, languages,
    linear::{self, Flaw, Shape},
    rates::{self, Rates},
    recorded::HistoryStats,
    searched::{self, SearchStats},
    table::{self, Row, Section},
    web,
};

/// The target for the time to seek to any event of a long history.
const SEEK_MS: f64 = 16.0;
/// The target for a long history's memory use.
const HISTORY_MB: f64 = 64.0;
/// The target for a single-threaded search, as a multiple of stateright's speed.
const SEARCH_FACTOR: f64 = 4.0;
/// The target for a search with two threads, as a multiple of its speed with one.
const THREADS_FACTOR: f64 = 1.8;
/// The target for committed entries, as a multiple of raft-rs's speed.
const PEER_FACTOR: f64 = 2.0;
/// The target for a search's memory use per state.
const STATE_BYTES: f64 = 100.0;
/// The target for a search in the page's worker, as a fraction of native speed.
const WORKER_SHARE: f64 = 0.6;

/// Runs the part of the benchmarks that the argument names, and prints the results.
pub fn main() -> Result<()> {
    match env::args().nth(1).as_deref() {
        Some("engine") => {
            println!("A ratio of 1 or more meets the target.");
            show(&[rates_section("native", &rates::measure()), history_section(&history()?)]);
            show(&[search_section(searched::measure()?), linear_section(), jobs::section(), languages::section()?]);
            print!("{}", output_of("quorum-bench-transactions")?);
        }
        Some("page") => {
            let native = searched::measure()?[0].states_per_second();
            show(&[rates_section("wasm in Chromium", &web::rates()), worker_section(native, web::search())]);
        }
        _ => bail!("usage: cargo xtask bench [engine | page]"),
    }
    Ok(())
}

fn show(sections: &[Section]) {
    print!("{}", table::print(sections));
}

fn rates_section(machine: &str, Rates { kernel, peer, recorded }: &Rates) -> Section {
    let against = if peer.is_some() { "raft-rs 0.7 in the same run" } else { "none (build with --features raft-rs)" };
    let title = format!("Raft, {machine}, 5 servers in memory, 8-byte entries, 16 pending; peer: {against}");
    let entries = peer.map(|peer| PEER_FACTOR * peer.entries_per_second());
    let (messages, per_entry) = peer.map(|peer| (peer.messages_per_second(), peer.messages_per_entry())).unzip();
    let rows = vec![
        Row::at_least("committed entries (target: 2 × raft-rs)", "entries/s", entries, kernel.entries_per_second()),
        Row::at_least("messages delivered", "messages/s", messages, kernel.messages_per_second()),
        Row::at_most("messages per entry", "messages", per_entry, kernel.messages_per_entry()),
        Row::at_least("messages with recording", "messages/s", None, recorded.messages_per_second()),
    ];
    Section { title, rows }
}

/// Runs a program that's in the same folder as this one.
fn output_of(name: &str) -> Result<String> {
    let program = env::current_exe()?.with_file_name(format!("{name}{}", env::consts::EXE_SUFFIX));
    let output = Command::new(&program).output();
    let output = output.with_context(|| format!("can't start {}. Run `cargo build` first", program.display()))?;
    ensure!(output.status.success(), "{name} failed: {}", String::from_utf8_lossy(&output.stderr));
    Ok(String::from_utf8(output.stdout)?)
}

fn history() -> Result<HistoryStats> {
    serde_json::from_str(&output_of("quorum-bench-history")?).context("can't parse the output of quorum-bench-history")
}

fn history_section(stats: &HistoryStats) -> Section {
    let rows = vec![
        Row::at_most("seek, median of 200", "ms", SEEK_MS, stats.seek_median_ms),
        Row::at_most("seek, worst", "ms", SEEK_MS, stats.seek_worst_ms),
        Row::at_most("memory", "MB", HISTORY_MB, stats.bytes as f64 / 1e6),
    ];
    Section { title: "A history of 100,000 events under client load, native".to_owned(), rows }
}

fn linear_section() -> Section {
    let kinds = [(10, 337), (50, 1_712)];
    let flaws = [(Flaw::None, "linearizable"), (Flaw::LostUpdate, "a lost update"), (Flaw::StaleReads, "stale reads")];
    let shapes = kinds.into_iter().flat_map(|kind| flaws.map(|flaw| (kind, flaw)));
    let rows = shapes.map(|((clients, operations), (flaw, kind))| {
        let (median, worst) = linear::milliseconds(Shape { clients, operations, flaw });
        let label = format!("{clients} clients, {operations} operations, {kind} (worst seed {worst:.2})");
        Row::at_most(&label, "ms", None, median)
    });
    let title = "Linearizability of key-value histories, native, median of 7 seeds; porcupine doesn't run here";
    Section { title: title.to_owned(), rows: rows.collect() }
}

fn search_section([one, theirs, two, theirs_two]: [SearchStats; 4]) -> Section {
    let rate = SearchStats::states_per_second;
    let mut rows = vec![
        Row::at_least("one thread (target: 4 × stateright)", "states/s", SEARCH_FACTOR * rate(&theirs), rate(&one)),
        Row::at_least("two threads (target: 1.8 × one thread)", "states/s", THREADS_FACTOR * rate(&one), rate(&two)),
        Row::at_least("two threads (target: stateright with two threads)", "states/s", rate(&theirs_two), rate(&two)),
        Row::at_most(
            "memory for states, as counted by the checker",
            "bytes/state",
            STATE_BYTES,
            one.per_state(one.counted),
        ),
    ];
    for (label, stats) in [("peak resident bytes", one), ("peak resident bytes, stateright", theirs)] {
        // Skip the row if the operating system doesn't report resident memory.
        if stats.resident > 0 {
            let bytes = stats.per_state(stats.resident);
            rows.push(Row::at_most(label, "bytes/state", STATE_BYTES, bytes));
        }
    }
    let title = format!("A search of Raft, 3 servers, {} states; targets: stateright 0.31 in the same run", one.states);
    Section { title, rows }
}

/// Compares the search in the page's worker with the same search in native code.
fn worker_section(native: f64, measured: f64) -> Section {
    let label = format!("states per second ({:.0}% of native, target: 60%)", 100.0 * measured / native);
    let row = Row::at_least(&label, "states/s", WORKER_SHARE * native, measured);
    Section { title: "The same search in the page's worker, wasm in Chromium, one thread".to_owned(), rows: vec![row] }
}
