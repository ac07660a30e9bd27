//! Searching for violations: a dialog that configures a search, and a panel with its progress and result.

mod dialog;
mod status;

pub use dialog::SearchDialog;
pub use status::{allowed, search_status};
