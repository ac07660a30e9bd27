//! Runs search jobs.

use std::{rc::Rc, sync::Arc};

use quorum_kernel::{LabProtocol, Method, Refusal, Text, Timing};
use quorum_sim::{
    ActionError, History, NotARun, ProtocolInfo, Recording, Replay, Run, Scenario,
    run_condition::{ParseCondition, RunCondition, parse_condition},
};

use super::{
    combined::{InTurn, setups},
    job::{BadSearchJob, SearchJob},
    result::{FoundViolation, RunningSearch, SearchProgress, SearchResult},
    space::space,
};
use crate::{
    any_space::{AnySearch, AnySpace, End, ErasedViolation, Found},
    breadth_first::Levels,
    searches::any_search,
};

/// Starts a search of the protocol `P`.
pub fn begin<P: LabProtocol>(job: &SearchJob) -> Result<Box<dyn RunningSearch>, BadSearchJob> {
    Starter::of::<P>().begin(job)
}

/// Like [`begin`], but always one breadth-first search. A program that only needs this is smaller.
pub fn begin_breadth_first<P: LabProtocol>(job: &SearchJob) -> Result<Box<dyn RunningSearch>, BadSearchJob> {
    Starter::of::<P>().begin_states(job, true, &|space| Box::new(Levels::new(space, job.limits)))
}

/// Creates a job's space, which starts at a history's cursor.
type CreateSpace = fn(&SearchJob, &History) -> Result<Arc<dyn AnySpace>, BadSearchJob>;

/// Starts searches of one protocol, without its types.
#[derive(Clone, Copy)]
struct Starter {
    protocol: &'static ProtocolInfo,
    space: CreateSpace,
    parse_condition: ParseCondition,
}

impl Starter {
    fn of<P: LabProtocol>() -> Self {
        Self { protocol: ProtocolInfo::of::<P>(), space: space::<P>, parse_condition: parse_condition::<P> }
    }

    fn begin(self, job: &SearchJob) -> Result<Box<dyn RunningSearch>, BadSearchJob> {
        let setups = setups(self.protocol, job);
        if setups.len() == 1 {
            return self.begin_one(job);
        }
        Ok(Box::new(InTurn::new(setups, move |job: &SearchJob| match self.begin_one(job) {
            // With another bug, the run that prepares one variant's search can already do the harm.
            Err(BadSearchJob::Broken(property)) => {
                let history = replayed(self.protocol, &job.start)?;
                let found = violation(&history, Some(property), history.index(), false);
                Ok(Box::new(AlreadyFound(found)) as Box<dyn RunningSearch>)
            }
            begun => begun,
        })))
    }

    fn begin_one(self, job: &SearchJob) -> Result<Box<dyn RunningSearch>, BadSearchJob> {
        let protocol = self.protocol;
        let method = if job.goal().is_some() { Method::BreadthFirst } else { job.method };
        if let Method::Sweep { seeds } = method {
            return Ok(Box::new(RunningSweep { protocol, scenario: job.start.scenario.clone(), next: 1, last: seeds }));
        }
        self.begin_states(job, method == Method::BreadthFirst, &|space| {
            any_search(method, space, job.limits, job.start.scenario.seed).expect("a sweep has begun above")
        })
    }

    fn begin_states(
        self,
        job: &SearchJob,
        shortest: bool,
        search: &dyn Fn(Arc<dyn AnySpace>) -> Box<dyn AnySearch>,
    ) -> Result<Box<dyn RunningSearch>, BadSearchJob> {
        let history = replayed(self.protocol, &job.start)?;
        if job.timing != Timing::Asynchronous && history.index() > 0 {
            return Err(BadSearchJob::Timed);
        }
        let space = (self.space)(job, &history)?;
        let goal = job.goal().and_then(|json| (self.parse_condition)(super::stages(&json.parse().ok()?).1).ok());
        let search = search(space.clone());
        Ok(Box::new(RunningStateSearch { space, search, goal, shortest, timing: job.timing, history }))
    }
}

/// Replays the run that leads to where a search starts, and leaves the cursor there.
fn replayed(protocol: &'static ProtocolInfo, start: &Recording) -> Result<History, BadSearchJob> {
    let Replay { history, departure } = start.replay_with(protocol).map_err(BadSearchJob::Recording)?;
    if departure.is_some() { Err(BadSearchJob::Departs) } else { Ok(history) }
}

struct RunningStateSearch {
    space: Arc<dyn AnySpace>,
    search: Box<dyn AnySearch>,
    goal: Option<Rc<dyn RunCondition>>,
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
        // Time passes in the first try, which is easier to watch. But then clocks and timers can change what nodes do.
        if self.history.follow(self.timing, &actions).is_err() || !self.shows(property) {
            self.history = replayed(self.history.protocol(), &start)?;
            self.history.follow_at_once(&actions).map_err(BadSearchJob::NotARun)?;
        }
        if !self.shows(property) {
            let why = ActionError::Kernel(Refusal::NoTime);
            return Err(BadSearchJob::NotARun(NotARun::Refused(actions.len(), why)));
        }
        Ok(violation(&self.history, property, u32::try_from(run_length).unwrap_or(u32::MAX), self.shortest))
    }

    /// Whether the history ends as the search's run did: this property is false, or else the goal is true.
    fn shows(&self, property: Option<&str>) -> bool {
        let run: &Run = self.history.run();
        match &self.goal {
            Some(goal) => goal.holds_in(run),
            None => run.verdicts().iter().any(|(other, verdict)| Some(other.id) == property && !verdict.holds),
        }
    }
}

/// Describes a history that ends with a violation of this property, or else with the goal.
fn violation(history: &History, property: Option<&str>, actions: u32, shortest: bool) -> FoundViolation {
    let verdict = history.run().verdicts().into_iter().find(|(other, _)| Some(other.id) == property);
    FoundViolation {
        property: property.unwrap_or_default().to_owned(),
        detail: verdict.map_or_else(|| Text::new("search-goal-reached"), |(_, verdict)| verdict.detail),
        actions,
        shortest,
        recording: Recording::of(history),
    }
}

struct AlreadyFound(FoundViolation);

impl RunningSearch for AlreadyFound {
    fn advance(&mut self, _slice: usize, _threads: usize) -> Result<Option<SearchResult>, BadSearchJob> {
        Ok(Some(SearchResult::Found(Box::new(self.0.clone()))))
    }

    fn progress(&self) -> SearchProgress {
        SearchProgress::default()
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
