//! The cluster view: nodes, the messages between them, and the actions on each of them.
//!
//! Each scene is rendered once. Between scenes, painters move what changes with time (see [`painter`]).

mod actions;
mod callout;
mod caption;
mod card;
mod circle;
mod cluster;
mod countdown;
mod crossing;
mod drag;
mod flight;
mod focus;
mod geometry;
mod glyphs;
mod groups;
mod key_ring;
mod labels;
mod last_tallies;
mod layout;
mod legend;
mod link;
mod node;
mod painter;
mod partition;
mod picture;
mod place;
mod queue;
mod reach;
mod route;
mod rows;
mod size;
mod swarm;
mod tally;
mod text;
mod tracks;
mod tray;
mod wall;

pub use actions::{StageAction, of_link, of_node, set_clock_back};
pub use callout::SHEET_BELOW;
pub use card::{Card, CardPlace, Subject};
pub use cluster::Cluster;
pub use crossing::crossing;
pub use flight::field_text;
pub use focus::{KeyAction, key_action, selection_of};
pub use geometry::{Point, Rect, Segment, point};
pub use key_ring::use_moved_keys;
pub use link::{aria_label as link_label, is_cut};
pub use painter::{Painters, set, use_painters, write};
pub use picture::{CROWD_ABOVE, is_crowded};
pub use size::use_size;
pub use text::text_width;
