//! The messages between the page and its search worker, sent as JSON.

use quorum_kernel::Text;
use serde::{Deserialize, Serialize};

use super::{
    job::SearchJob,
    result::{SearchProgress, SearchResult},
};

/// A message from the page to the search worker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SearchRequest {
    /// Start this search. A worker only runs one.
    Begin(Box<SearchJob>),
    /// Pause the search.
    Pause,
    /// Continue the search.
    Resume,
}

/// A message from the search worker to the page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum SearchReply {
    /// The worker has loaded and waits for a request.
    Ready,
    /// The progress so far, and the working time in milliseconds.
    Progress(SearchProgress, u32),
    /// The search has ended. Contains the final progress, the working time in milliseconds, and the result.
    Ended(SearchProgress, u32, SearchResult),
    /// The search can't run, for this reason.
    Refused(Text),
}
