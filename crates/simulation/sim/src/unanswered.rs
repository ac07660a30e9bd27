//! The progress that every protocol with clients promises: each request gets its answer.

use quorum_kernel::{Verdict, text};

use crate::{ClientCall, Run, Runnable};

/// The ID of that property. No protocol declares it, because it's about a run's calls, and not about a state.
pub const REQUESTS_ANSWERED: &str = "requests-answered";

impl<P: Runnable> Run<P> {
    /// Whether no client is waiting for an answer. `None` if no client has been asked for anything.
    pub fn requests_answered(&self) -> Option<Verdict> {
        let log = self.activity_log();
        (log.at_clients() > 0).then(|| match log.oldest_open_call() {
            None => Verdict { holds: true, detail: text!("requests-none-open") },
            Some(ClientCall { client, request, call, .. }) => Verdict {
                holds: false,
                detail: text!("requests-one-open", client, request = request.to_string(), us = call),
            },
        })
    }
}
