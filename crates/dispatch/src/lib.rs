//! Picks a protocol by its ID, for searches, sweeps, the lesson check and grading.
//!
//! Searches and sweeps are compiled once per protocol. They're in a crate of their own, so that the page and its engines don't
//! have to compile them.

mod lessons;
mod sweep;

pub use lessons::{capture, check, check_all, check_json, grade};
pub use sweep::Sweep;

use quorum_checker::search_job::{self, BadSearchJob, RunningSearch, SearchJob};
use quorum_kernel::LabProtocol;
use quorum_protocols::{Visitor, visit};

struct Begin<'a>(&'a SearchJob);

impl Visitor for Begin<'_> {
    type Output = Result<Box<dyn RunningSearch>, BadSearchJob>;

    fn visit<P: LabProtocol>(self) -> Self::Output {
        search_job::begin::<P>(self.0)
    }
}

/// Starts a search.
///
/// # Errors
/// If the job is invalid.
pub fn begin(job: &SearchJob) -> Result<Box<dyn RunningSearch>, BadSearchJob> {
    let id = &job.start.scenario.protocol;
    visit(id, Begin(job)).unwrap_or_else(|| Err(BadSearchJob::Protocol(id.clone())))
}

struct DeclaredSearch<'a>(Option<&'a str>, u64);

impl Visitor for DeclaredSearch<'_> {
    type Output = Result<SearchJob, BadSearchJob>;

    fn visit<P: LabProtocol>(self) -> Self::Output {
        SearchJob::of::<P>(self.0, self.1)
    }
}

/// The search that a protocol, or one of its variants, declares as worth running.
///
/// # Errors
/// If there's no such protocol or variant.
pub fn declared(protocol: &str, mutant: Option<&str>, seed: u64) -> Result<SearchJob, BadSearchJob> {
    visit(protocol, DeclaredSearch(mutant, seed)).unwrap_or_else(|| Err(BadSearchJob::Protocol(protocol.to_owned())))
}
