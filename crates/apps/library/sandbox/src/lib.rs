//! Another name for `quorum-quickjs`.

pub use quorum_quickjs::*;
