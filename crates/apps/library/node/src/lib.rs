//! Another name for `quorum-javascript`.

pub use quorum_javascript::*;

/// Another name for [`JavaScript`].
#[deprecated = "use `quorum_javascript::JavaScript`"]
pub type Node = JavaScript;
