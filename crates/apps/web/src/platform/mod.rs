//! What the page needs from the browser and the site: addresses, storage, downloads, workers, the language and the focus.

mod after_layout;
pub mod browser;
pub mod engine;
mod fetch;
pub mod files_worker;
mod focus;
mod geometry;
mod i18n;
mod language;
mod listeners;
pub mod on_demand;
mod packing;
pub mod query;
pub mod route;
pub mod site;
mod size;
mod stable;
mod task;
mod text;
mod theme;
mod title;
pub mod typography;
pub mod worker;

pub use after_layout::use_after_layout;
pub use fetch::fetch_text;
pub use focus::{find, focus, keep_focus, move_focus};
pub use geometry::{Point, Rect, Segment, point};
pub use language::{CurrentLanguage, LanguageAction, choose, use_languages, use_translation};
pub use listeners::{intercept, use_listeners};
pub use packing::{pack, unpack};
pub use size::{use_size, use_width};
pub use stable::use_stable;
pub use task::{Loaded, use_refreshed, use_task};
pub use text::text_width;
pub use theme::use_theme;
pub use title::use_title;
