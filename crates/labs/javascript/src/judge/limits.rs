//! The tests that look for a server's hidden limits: on waiting clients, requests, clients, attempts and strings.
//!
//! Each is written once, for all contracts. Its runs grow, so that a small limit fails in a short run. No contract says how
//! fast a server works through a backlog, so these tests wait for minutes if they have to.

mod attempts;
mod history;
mod steps;
mod strings;
mod waiting;

pub use attempts::{ATTEMPTS_RUNS, many_attempts};
pub use history::{HISTORY_RUNS, many_client_ids, many_requests};
pub use strings::{BUILT_IN_RUNS, STRINGS_RUNS, built_in_keys, unusual_strings};
pub use waiting::{WAITING_RUNS, many_waiting};
