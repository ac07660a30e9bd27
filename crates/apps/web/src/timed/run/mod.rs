//! A run with a clock: its engine, its state, how it's played, and what can be done in it.

mod controls;
mod deferred;
pub mod engine;
mod keys;
mod moved_keys;
mod painter;
mod partition;
mod playback;
mod search;
mod selection;
mod session;
mod state;
mod words;

pub use controls::{
    MESSAGE_VERBS, allowed_actions_text, allows, answer_nodes, broken_property, budget_icon, can_move,
    can_move_letters, chooses_events, has_answer, holds_letter_next, in_hand, is_free_play, is_hidden, is_isolated,
    is_real_time, is_routine, join_variants, lost_request, node_of, picture, picture_of, puzzle_of, task_of,
    verb_label,
};
pub use deferred::Deferred;
pub use keys::use_keys;
pub use moved_keys::use_moved_keys;
pub use painter::{Painters, use_painters};
pub use partition::{crossing, is_cut};
pub use playback::{Clip, Frames, Turn, is_plain_arrival};
pub use search::{Question, QuestionPart, SearchHandle, SearchState, use_search};
pub use selection::{Selection, Variant};
pub use session::{RunProps, Session, use_command, use_inspected_node, use_session};
pub use state::{AppAction, AppState, Dialog, Motion, Pane, REAL_TIME, SPEED_HURRIED, SPEED_START, SPEEDS, Tab};
pub use words::{StageAction, field_list, field_text, link_label, of_link, words_on_node};
