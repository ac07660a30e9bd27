//! The small parts that many pages use, such as icons, dialogs and the header.

mod caption;
mod chapter_link;
mod copy_field;
mod dialogs;
mod file_picker;
mod header;
mod icon;
mod load;
mod loading;
mod medal;
mod modal;
mod offline;
mod seed;
mod single_click;
mod source;
mod styled;
mod time_slider;
mod toast;

pub use caption::{StoryCaption, draw_headline, headline};
pub use chapter_link::ChapterLink;
pub use copy_field::{CopyField, embed_code, link_field};
pub use dialogs::{help_dialog, keys_dialog};
pub use file_picker::FilePicker;
pub use header::{Crumb, Header, language_chooser, search_field, theme_button};
pub use icon::{draw_event, draw_glyph, draw_icon, draw_picture, event_icon, face, glyph_id, role_icon, tone_class};
pub use load::{draw_dials, draw_trends};
pub use loading::when_loaded;
pub use medal::{Medal, draw_medal};
pub use modal::Modal;
pub use offline::Offline;
pub use seed::{SeedButton, draw_seed};
pub use single_click::on_single_click;
pub use source::Source;
pub use styled::Styled;
pub use time_slider::time_slider;
pub use toast::{departed, drop_veil, replaced_toast, success_toast, toast, toast_with};
