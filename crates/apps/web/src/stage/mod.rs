//! What all drawings of a run share: geometry, painters, and the actions on nodes and links.
//!
//! Each scene is rendered once. Between scenes, painters move what changes with time (see [`painter`]).

mod actions;
mod fields;
mod geometry;
mod link;
mod moved_keys;
mod painter;
mod partition;
mod size;
mod text;

pub use actions::{StageAction, of_link, words_on_node};
pub use fields::field_text;
pub use geometry::{Point, Rect, Segment, point};
pub use link::{aria_label as link_label, is_cut};
pub use moved_keys::use_moved_keys;
pub use painter::{Painters, set, use_painters, write};
pub use partition::crossing;
pub use size::use_size;
pub use text::text_width;
