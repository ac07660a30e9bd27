//! Runs search jobs.

use std::sync::Arc;

use quorum_kernel::{LabProtocol, Method, Text, Timing};
use quorum_sim::{History, ProtocolInfo, Recording, Replay, Run, Scenario};
use serde::{Deserialize, Serialize};

use super::{
    job::{BadSearchJob, SearchJob},
    space::space,
};
use crate::{
    Limit,
    any_space::{AnySearch, AnySpace, End, ErasedViolation, Found},
    searches::any_search,
};

/// A search in progress, for any protocol.
pub trait RunningSearch {
    /// Searches about `slice` more states, or runs that many seeds. Returns `None` if there's more to do.
    ///
    /// # Errors
    /// If the violation can't be turned into a run. This is a bug in the checker.
    fn advance(&mut self, slice: usize, threads: usize) -> Result<Option<SearchResult>, BadSearchJob>;

    /// The progress so far.
    fn progress(&self) -> SearchProgress;
}

/// How far a search is.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub struct SearchProgress {
    /// The number of states found, or of seeds run by a sweep.
    pub states: u64,
    /// The depth that the search has reached, in actions.
    pub depth: u32,
    /// The number of states that still have to be expanded, or of random walks that haven't started.
    pub waiting: u64,
    /// The memory used for states, in bytes.
    pub bytes: u64,
}

/// How a search ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SearchResult {
    /// The search is complete, and no property is violated.
    Complete {
        /// The IDs of the checked `Sometimes` properties, and whether each was ever true.
        sometimes: Vec<(String, bool)>,
    },
    /// This limit stopped the search. No violation had been found by then.
    Stopped(Limit),
    /// A property is violated, or the goal is reached.
    Found(Box<FoundViolation>),
}

/// A violation, with a recording of the run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub struct FoundViolation {
    /// The ID of the violated property. Empty if the run reaches the job's goal.
    pub property: String,
    /// Why the property is false.
    pub detail: Text,
    /// The number of actions from the start of the search to the violation.
    pub actions: u32,
    /// Whether it's certain that no shorter run violates a property.
    pub shortest: bool,
    /// The run that violates the property.
    pub recording: Recording,
}

/// Starts a search of the protocol `P`.
pub fn begin<P: LabProtocol>(job: &SearchJob) -> Result<Box<dyn RunningSearch>, BadSearchJob> {
    begin_with(ProtocolInfo::of::<P>(), space::<P>, job)
}

/// Creates a job's space, which starts at the end of a run.
type CreateSpace = fn(&SearchJob, &Run) -> Result<Arc<dyn AnySpace>, BadSearchJob>;

fn begin_with(
    protocol: &'static ProtocolInfo,
    space: CreateSpace,
    job: &SearchJob,
) -> Result<Box<dyn RunningSearch>, BadSearchJob> {
    let method = if job.goal().is_some() { Method::BreadthFirst } else { job.method };
    if let Method::Sweep { seeds } = method {
        return Ok(Box::new(RunningSweep { protocol, scenario: job.start.scenario.clone(), next: 1, last: seeds }));
    }
    let history = replayed(protocol, &job.start)?;
    if job.timing != Timing::Asynchronous && history.index() > 0 {
        return Err(BadSearchJob::Timed);
    }
    let space = space(job, history.run())?;
    let search = any_search(method, space.clone(), job.limits, job.start.scenario.seed);
    let search = search.expect("no sweep: it has begun above");
    let shortest = method == Method::BreadthFirst;
    Ok(Box::new(RunningStateSearch { space, search, shortest, timing: job.timing, history }))
}

/// Replays the run that leads to where a search starts, and leaves the cursor there.
fn replayed(protocol: &'static ProtocolInfo, start: &Recording) -> Result<History, BadSearchJob> {
    let Replay { history, departure } = start.replay_with(protocol).map_err(BadSearchJob::Recording)?;
    if departure.is_some() { Err(BadSearchJob::Departs) } else { Ok(history) }
}

struct RunningStateSearch {
    space: Arc<dyn AnySpace>,
    search: Box<dyn AnySearch>,
    /// Whether the search finds shortest runs.
    shortest: bool,
    timing: Timing,
    /// The run that leads to where the search starts.
    history: History,
}

impl RunningSearch for RunningStateSearch {
    fn advance(&mut self, slice: usize, threads: usize) -> Result<Option<SearchResult>, BadSearchJob> {
        Ok(match self.search.advance(slice, threads) {
            None => None,
            Some(End::Complete) => {
                Some(SearchResult::Complete { sometimes: self.space.sometimes_ids(self.search.met()) })
            }
            Some(End::Limit(limit)) => Some(SearchResult::Stopped(limit)),
            Some(End::Broken(found)) => Some(SearchResult::Found(Box::new(self.found(&found)?))),
        })
    }

    fn progress(&self) -> SearchProgress {
        SearchProgress {
            states: self.search.states(),
            depth: self.search.depth(),
            waiting: self.search.waiting(),
            bytes: self.search.bytes() as u64,
        }
    }
}

impl RunningStateSearch {
    fn found(&mut self, found: &Found) -> Result<FoundViolation, BadSearchJob> {
        // For an `Eventually` property, the recording also contains the fair schedule, so that people can see it
        // doesn't help.
        let ErasedViolation { property, actions, run_length } = self.space.erased_violation(found);
        let start = Recording::of(&self.history);
        match self.history.follow(self.timing, &actions) {
            Err(_) if self.timing == Timing::Asynchronous => {
                self.history = replayed(self.history.protocol(), &start)?;
                self.history.follow_at_once(&actions)
            }
            followed => followed,
        }
        .map_err(BadSearchJob::NotARun)?;
        let verdict = self.history.run().verdicts().into_iter().find(|(other, _)| Some(other.id) == property);
        Ok(FoundViolation {
            property: property.unwrap_or_default().to_owned(),
            detail: verdict.map_or_else(|| Text::new("search-goal-reached"), |(_, verdict)| verdict.detail),
            actions: u32::try_from(run_length).unwrap_or(u32::MAX),
            shortest: self.shortest,
            recording: Recording::of(&self.history),
        })
    }
}

/// A sweep: timed runs, one per seed.
struct RunningSweep {
    scenario: Scenario,
    next: u64,
    last: u64,
    protocol: &'static ProtocolInfo,
}

impl RunningSearch for RunningSweep {
    fn advance(&mut self, slice: usize, _threads: usize) -> Result<Option<SearchResult>, BadSearchJob> {
        for _ in 0..slice {
            if self.next > self.last {
                return Ok(Some(SearchResult::Complete { sometimes: Vec::new() }));
            }
            let finding = self.protocol.sweep_seed(&self.scenario.choice(), self.next);
            self.next += 1;
            if let Some(finding) = finding {
                return Ok(Some(SearchResult::Found(Box::new(FoundViolation {
                    property: finding.property.to_owned(),
                    detail: finding.detail,
                    actions: finding.recording.events,
                    shortest: false,
                    recording: finding.recording,
                }))));
            }
        }
        Ok(None)
    }

    fn progress(&self) -> SearchProgress {
        SearchProgress { states: self.next - 1, ..SearchProgress::default() }
    }
}
