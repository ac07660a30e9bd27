//! A run with a clock: its engine, its state, how it's played, and what can be done in it.

mod actions;
pub mod controls;
mod deferred;
pub mod engine;
mod fields;
mod keys;
mod link;
mod moved_keys;
mod painter;
mod partition;
pub mod playback;
mod search;
pub mod selection;
mod session;
pub mod state;

pub use actions::{StageAction, of_link, words_on_node};
pub use deferred::Deferred;
pub use fields::{field_list, field_text};
pub use keys::use_keys;
pub use link::{aria_label as link_label, is_cut};
pub use moved_keys::use_moved_keys;
pub use painter::{Painters, set, use_painters, write};
pub use partition::crossing;
pub use search::{Question, QuestionPart, SearchHandle, SearchState, use_search};
pub use session::{RunProps, Session, use_command, use_inspected_node, use_session};
