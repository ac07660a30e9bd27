//! The small parts that many pages use, such as icons, dialogs and the header.

mod chapter_link;
mod code;
mod consistency;
mod copy_field;
mod file_picker;
mod header;
mod icon;
mod loading;
mod medal;
mod modal;
mod offline;
mod runs;
mod sandbox;
mod single_click;
mod styled;
mod time_slider;
mod toast;
pub mod waiting;

pub use chapter_link::ChapterLink;
pub use code::draw_code;
pub use consistency::{consistency, verdict_table};
pub use copy_field::{CopyField, embed_code, link_field};
pub use file_picker::{FilePicker, OpenFiles};
pub use header::{Header, language_chooser, plain_page, search_field, theme_button};
pub use icon::{draw_event, draw_glyph, draw_icon, draw_picture, event_icon, face, glyph_id, role_icon, tone_class};
pub use loading::{alert, when_loaded};
pub use medal::{Medal, draw_medal};
pub use modal::Modal;
pub use offline::Offline;
pub use runs::{RunsDialog, export, fetch_prepared, file_name};
pub use sandbox::{embedded_bar, run_tools, share_dialog, share_ways, tool};
pub use single_click::on_single_click;
pub use styled::Styled;
pub use time_slider::time_slider;
pub use toast::{departed, drop_veil, replaced_toast, success_toast, toast, toast_with};
