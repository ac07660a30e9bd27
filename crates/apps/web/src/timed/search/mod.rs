//! Searching for violations, and for runs in which a condition is true: a dialog that configures a search, and a panel with its progress and result.

mod conditions;
mod dialog;
mod status;

pub use dialog::{SearchDialog, mode_name};
pub use status::search_status;
