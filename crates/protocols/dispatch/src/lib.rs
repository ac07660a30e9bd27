//! Searches, sweeps, the lesson check and grading: `quorum-jobs` with every family of protocols. A program that uses this
//! crate also has every protocol's English text.

mod listings;
#[cfg(feature = "schema")]
pub mod schema;

pub use listings::{FOR_PROGRAMS, check_texts, english, protocol, protocols};

use quorum_checker::search_job::{BadSearchJob, RunningSearch, SearchJob};
use quorum_kernel::Text;
use quorum_lesson::{CapturedStep, Grade, Lesson, LessonFault, PuzzleReport, assignment::Order, author};
use quorum_protocols::jobs;

/// See [`Searcher::begin`](quorum_checker::Searcher::begin).
pub fn begin(job: &SearchJob) -> Result<Box<dyn RunningSearch>, BadSearchJob> {
    jobs().begin(job)
}

/// See [`Searcher::declared`](quorum_checker::Searcher::declared).
pub fn declared(protocol: &str, mutant: Option<&str>, seed: u64) -> Result<SearchJob, BadSearchJob> {
    jobs().declared(protocol, mutant, seed)
}

/// See [`Jobs::check`](quorum_jobs::Jobs::check).
pub fn check_all(lesson: &Lesson) -> Vec<LessonFault> {
    jobs().check(lesson)
}

/// Does the same as [`check_all`], but only returns the first fault.
pub fn check(lesson: &Lesson) -> Result<(), LessonFault> {
    check_all(lesson).into_iter().next().map_or(Ok(()), Err)
}

/// Reads and checks a `lesson.json`. Returns everything that's wrong, with line numbers.
pub fn check_json(json: &str) -> Vec<Text> {
    quorum_jobs::check_json(json, check_all)
}

/// See [`Jobs::solve`](quorum_jobs::Jobs::solve).
pub fn solve(json: &str) -> Vec<PuzzleReport> {
    jobs().solve(json)
}

/// See [`Jobs::assign`](quorum_jobs::Jobs::assign).
pub fn assign(order: &Order) -> Result<String, Text> {
    jobs().assign(order)
}

/// See [`Jobs::grade`](quorum_jobs::Jobs::grade).
pub fn grade(lesson: &str, hand_in: &str) -> Result<Grade, Text> {
    jobs().grade(lesson, hand_in)
}

/// See [`Jobs::capture`](quorum_jobs::Jobs::capture).
pub fn capture(json: &str) -> Result<CapturedStep, Text> {
    jobs().capture(json)
}

/// See [`Jobs::author`](quorum_jobs::Jobs::author).
pub fn author(request: &author::Request) -> Result<author::Answer, Text> {
    jobs().author(request)
}
