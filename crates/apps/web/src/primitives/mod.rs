//! The small parts that the stage, the views and the components all use, such as icons.

mod deferred;
mod icon;
mod medal;
mod names;
mod single_click;
mod styled;

pub use deferred::Deferred;
pub use icon::{draw_event, draw_glyph, draw_icon, draw_picture, event_icon, face, glyph_id, role_icon, tone_class};
pub use medal::{Medal, draw_medal};
pub use names::{button_name, own_picture, pressed_button, stake_name, use_names};
pub use quorum_scene_core::stage_words::with_node_names;
pub use single_click::on_single_click;
pub use styled::Styled;
