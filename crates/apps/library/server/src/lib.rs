//! Another name for `quorum-http`.

pub use quorum_http::*;
