//! Search jobs: searches described as plain data, for any protocol.
//!
//! A [`SearchJob`] says what to search. [`begin`] turns it into a [`RunningSearch`], which works in slices, reports its
//! [`SearchProgress`] and ends with a [`SearchResult`]. A violation comes as an ordinary recording. The command line,
//! the worker and the lesson check all search this way. If you only know a protocol's ID, use `quorum-dispatch`.

mod combined;
mod job;
mod messages;
pub(crate) mod question;
mod result;
mod running;
pub(crate) mod scope;
mod space;

pub use job::{BadSearchJob, REQUESTS_MAX, SearchJob};
pub use messages::{SearchReply, SearchRequest};
pub use question::stages;
pub use result::{FoundViolation, RunningSearch, SearchProgress, SearchResult};
pub use running::{begin, begin_breadth_first};
pub use scope::allowed;
