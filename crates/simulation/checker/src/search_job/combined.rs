//! Searches several buggy variants at once. Each needs its own cluster and faults to show its bug, and one can hide
//! another's. So the search tries each variant's setup, and then random runs.

use std::collections::VecDeque;

use quorum_kernel::{Method, joined_ids};
use quorum_sim::{ProtocolInfo, Recording, Scenario};

use super::{
    job::{BadSearchJob, SearchJob},
    result::{RunningSearch, SearchProgress, SearchResult},
};
use crate::SweepJob;

/// The number of random runs with each cluster.
const SEEDS: u64 = 200;

/// The searches that a job stands for. That's only the job itself, unless it's the unchanged main search of several
/// variants.
pub fn setups(protocol: &'static ProtocolInfo, job: &SearchJob) -> Vec<SearchJob> {
    let (mutant, seed) = (job.start.scenario.mutant.as_deref(), job.start.scenario.seed);
    let limited = |other: SearchJob| SearchJob { limits: job.limits, ..other };
    let mut setups = vec![job.clone()];
    if joined_ids(mutant).count() < 2 || SearchJob::main(protocol, mutant, seed).map(limited).as_ref() != Ok(job) {
        return setups;
    }
    let variants = (protocol.mutants)().into_iter().filter(|variant| joined_ids(mutant).any(|id| id == variant.id));
    let declared = variants.flat_map(|variant| SearchJob::planned(protocol, &variant.search, mutant, seed));
    let clusters = SweepJob { mutant: mutant.map(str::to_owned), ..SweepJob::default() }.choices(protocol);
    let sweeps = clusters.into_iter().flatten().map(|cluster| SearchJob {
        start: Recording { scenario: Scenario::with_id(protocol.id, &cluster, seed), ..job.start.begun() },
        method: Method::Sweep { seeds: SEEDS },
        ..job.clone()
    });
    for setup in declared.chain(sweeps).map(limited) {
        if !setups.contains(&setup) {
            setups.push(setup);
        }
    }
    setups
}

/// Runs one search after the other, until one finds a violation.
pub struct InTurn<B> {
    /// Starts one of the searches.
    begin: B,
    waiting: VecDeque<SearchJob>,
    /// The search that runs, and whether it's a sweep.
    running: Option<(Box<dyn RunningSearch>, bool)>,
    /// The progress of those that have ended.
    ended: SearchProgress,
    /// The result if nothing is found. One search that stops early makes the whole incomplete.
    result: SearchResult,
}

impl<B> InTurn<B> {
    pub fn new(setups: Vec<SearchJob>, begin: B) -> Self {
        let result = SearchResult::Complete { sometimes: Vec::new() };
        Self { begin, waiting: setups.into(), running: None, ended: SearchProgress::default(), result }
    }
}

impl<B: Fn(&SearchJob) -> Result<Box<dyn RunningSearch>, BadSearchJob>> RunningSearch for InTurn<B> {
    fn advance(&mut self, slice: usize, threads: usize) -> Result<Option<SearchResult>, BadSearchJob> {
        let Some((search, is_sweep)) = &mut self.running else {
            let Some(job) = self.waiting.pop_front() else { return Ok(Some(self.result.clone())) };
            self.running = Some(((self.begin)(&job)?, job.is_sweep()));
            return Ok(None);
        };
        // A seed takes as long as thousands of states.
        match search.advance(if *is_sweep { 1 } else { slice }, threads)? {
            None => return Ok(None),
            Some(found @ SearchResult::Found(_)) => return Ok(Some(found)),
            Some(stopped @ SearchResult::Stopped(_)) => self.result = stopped,
            Some(SearchResult::Complete { .. }) => {}
        }
        self.ended = self.progress();
        self.running = None;
        Ok(None)
    }

    fn progress(&self) -> SearchProgress {
        let Some((search, false)) = &self.running else { return self.ended };
        let own = search.progress();
        SearchProgress { states: self.ended.states + own.states, ..own }
    }
}
