//! Compares our checker with stateright, on a breadth-first search of the same state space.

use std::{env, process::Command, time::Instant};

use anyhow::{Context, Result};
use quorum_checker::{Limits, Outcome, Space, StateSearch};
use quorum_kernel::{Budget, Choice, Fault, LabProtocol, Timing, Trace, World};
use quorum_raft::raft::Raft;
use serde::{Deserialize, Serialize};
use stateright::{Checker, Model};

use crate::stateright_model::Peer;

/// How many times each search runs. They take turns, and the fastest round counts.
const ROUNDS: usize = 9;

/// The size of a search, and the time and memory that it used.
#[derive(Clone, Copy, Debug, Serialize, Deserialize)]
pub struct SearchStats {
    /// How many states it found.
    pub states: u64,
    /// How long it took, in seconds.
    pub seconds: f64,
    /// The bytes used for states, as counted by the checker. Zero for stateright, which doesn't count them.
    pub counted: u64,
    /// How much the peak resident memory grew during the search, in bytes.
    pub resident: u64,
}

impl SearchStats {
    /// States found per second.
    pub fn states_per_second(&self) -> f64 {
        self.states as f64 / self.seconds
    }

    /// Divides `bytes` by the number of states.
    pub fn per_state(&self, bytes: u64) -> f64 {
        bytes as f64 / self.states as f64
    }
}

/// Three servers, two timeouts at any time, and all safety properties. This space has about 100,000 states.
fn space() -> Space<Raft> {
    let choice = Choice { servers: 3, clients: 0, ..Raft::default_choice() };
    let mut world = World::new(Raft::configure(&choice).expect("a cluster"), Timing::Asynchronous);
    world.start(&mut Trace::default());
    Space::new(world, Budget::NONE.with(Fault::Fire, 2)).checking_all()
}

/// Searches once in this process, with `ours` or with `stateright`.
pub fn search(searcher: &str, threads: usize) -> Result<SearchStats> {
    let before = resident_peak();
    let start = Instant::now();
    let (states, counted) = match searcher {
        "ours" => {
            let mut search = StateSearch::breadth_first(space(), Limits::default());
            let outcome = search.advance(usize::MAX, threads);
            assert!(matches!(outcome, Some(Outcome::Complete)), "{outcome:?}");
            (search.states().into(), search.bytes() as u64)
        }
        "stateright" => {
            let checker = Peer(space()).checker().threads(threads).spawn_bfs().join();
            checker.assert_properties();
            (checker.unique_state_count() as u64, 0)
        }
        _ => anyhow::bail!("the first argument must be ours or stateright"),
    };
    let seconds = start.elapsed().as_secs_f64();
    Ok(SearchStats { states, seconds, counted, resident: resident_peak().saturating_sub(before) })
}

/// This process's peak resident memory so far, in bytes. Returns 0 if the operating system doesn't report it.
fn resident_peak() -> u64 {
    let status = std::fs::read_to_string("/proc/self/status").unwrap_or_default();
    let line = status.lines().find_map(|line| line.strip_prefix("VmHWM:"));
    let kilobytes = line.and_then(|line| line.split_whitespace().next()?.parse::<u64>().ok());
    kilobytes.unwrap_or(0) * 1_024
}

/// The main function of `quorum-bench-search`, which [`measure`] starts. Runs one search and prints the result as JSON.
pub fn main() -> Result<()> {
    let arguments: Vec<String> = env::args().skip(1).collect();
    let [searcher, threads] = &arguments[..] else {
        anyhow::bail!("usage: quorum-bench-search ours|stateright THREADS")
    };
    let stats = search(searcher, threads.parse().context("THREADS must be a number")?)?;
    println!("{}", serde_json::to_string(&stats)?);
    Ok(())
}

/// Runs both checkers with one and with two threads, and returns the fastest round of each. Each search runs in its own
/// process, so that its resident memory can be measured.
/// The results are ours and stateright's with one thread, and then with two.
pub fn measure() -> Result<[SearchStats; 4]> {
    let all = [("ours", 1), ("stateright", 1), ("ours", 2), ("stateright", 2)];
    let mut fastest: [Option<SearchStats>; 4] = [None; 4];
    for _ in 0..ROUNDS {
        for ((searcher, threads), best) in all.into_iter().zip(&mut fastest) {
            let stats = search_in_subprocess(searcher, threads)?;
            if best.is_none_or(|best| stats.seconds < best.seconds) {
                *best = Some(stats);
            }
        }
    }
    Ok(fastest.map(|best| best.expect("there is at least one round")))
}

/// Runs `quorum-bench-search`, which is in the same folder as this program.
fn search_in_subprocess(searcher: &str, threads: usize) -> Result<SearchStats> {
    let program = env::current_exe()?.with_file_name(format!("quorum-bench-search{}", env::consts::EXE_SUFFIX));
    let output = Command::new(&program).args([searcher, &threads.to_string()]).output();
    let output = output.with_context(|| format!("can't start {}. Run `cargo build` first", program.display()))?;
    serde_json::from_slice(&output.stdout).context("can't parse the output of quorum-bench-search")
}
