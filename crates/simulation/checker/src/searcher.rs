//! Searches and sweeps of protocols that are picked by their IDs.

use quorum_kernel::{BadChoice, Family, Fault, LabProtocol, Text, Visitor};
use quorum_sim::{
    Finding, History, ProtocolInfo,
    run_condition::{ParseCondition, parse_condition},
};

use crate::{
    search_job::{
        self, BadSearchJob, RunningSearch, SearchJob,
        question::{self, ReadConstraints, read_constraints},
        scope::scope,
    },
    sweep_job::SweepJob,
};

/// Searches and sweeps some protocols. Collect several families' searchers to get all of their protocols.
pub struct Searcher(Vec<CompiledProtocol>);

/// Everything that's compiled again for each protocol.
pub struct CompiledProtocol {
    /// What the protocol declares.
    pub info: &'static ProtocolInfo,
    /// Starts a search of it.
    pub begin: fn(&SearchJob) -> Result<Box<dyn RunningSearch>, BadSearchJob>,
    /// Reads one of its conditions.
    pub parse_condition: ParseCondition,
    read_constraints: ReadConstraints,
}

struct Compile;

impl Visitor for Compile {
    type Output = CompiledProtocol;

    fn visit<P: LabProtocol>(self) -> CompiledProtocol {
        CompiledProtocol {
            info: ProtocolInfo::of::<P>(),
            begin: search_job::begin::<P>,
            parse_condition: parse_condition::<P>,
            read_constraints: read_constraints::<P>,
        }
    }
}

impl Searcher {
    /// The searcher for a family's protocols.
    pub fn of<F: Family>() -> Self {
        Self(F::IDS.iter().filter_map(|id| F::visit(id, Compile)).collect())
    }

    /// Starts a search.
    ///
    /// # Errors
    /// If the job is invalid.
    pub fn begin(&self, job: &SearchJob) -> Result<Box<dyn RunningSearch>, BadSearchJob> {
        let id = &job.start.scenario.protocol;
        (self.find(id).ok_or_else(|| BadSearchJob::Protocol(id.clone()))?.begin)(job)
    }

    /// Why the job's goal is a mistake, if it is: it names a node that the cluster doesn't have, contradicts
    /// itself, or needs more crashes than it allows. A search would answer no, which says nothing about the protocol.
    pub fn objection(&self, job: &SearchJob) -> Option<Text> {
        let (goal, protocol) = (job.goal()?.parse().ok()?, self.find(&job.start.scenario.protocol)?);
        let members = History::of(protocol.info, job.start.scenario.clone()).ok()?.run().world().members();
        let crashes = [Fault::Crash, Fault::Wipe].map(|fault| job.budget.left(fault) as u64).iter().sum();
        question::objection(&goal, members, protocol.read_constraints)
            .or_else(|| question::too_few_crashes(&goal, crashes).filter(|_| job.start.events == 0))
    }

    /// What the job covers and what it leaves out, as paragraphs of sentences. Show them if it finds nothing.
    pub fn scope(&self, job: &SearchJob) -> Vec<Vec<Text>> {
        self.info(&job.start.scenario.protocol).map(|protocol| scope(protocol, job)).unwrap_or_default()
    }

    /// The search that a protocol, or one of its variants, declares as worth running.
    ///
    /// # Errors
    /// If there's no such protocol or variant.
    pub fn declared(&self, protocol: &str, mutant: Option<&str>, seed: u64) -> Result<SearchJob, BadSearchJob> {
        let info = self.info(protocol).ok_or_else(|| BadSearchJob::Protocol(protocol.to_owned()))?;
        SearchJob::main(info, mutant, seed)
    }

    /// Looks for the lowest seed with a violation. `None` if there's no such protocol.
    pub fn sweep(&self, protocol: &str, job: &SweepJob) -> Option<Result<Option<Finding>, BadChoice>> {
        let protocol = self.info(protocol)?;
        let first_bad = job.run(protocol, None).map(|report| report.first_bad);
        Some(first_bad.map(|first| first.and_then(|(choice, seed)| protocol.sweep_seed(&choice, seed))))
    }

    /// What the protocol with this ID declares.
    pub fn info(&self, id: &str) -> Option<&'static ProtocolInfo> {
        Some(self.find(id)?.info)
    }

    /// Its protocols, in order.
    pub fn compiled(&self) -> &[CompiledProtocol] {
        &self.0
    }

    fn find(&self, id: &str) -> Option<&CompiledProtocol> {
        self.0.iter().find(|protocol| protocol.info.id == id)
    }
}

impl FromIterator<Searcher> for Searcher {
    fn from_iter<I: IntoIterator<Item = Searcher>>(families: I) -> Self {
        Self(families.into_iter().flat_map(|family| family.0).collect())
    }
}
