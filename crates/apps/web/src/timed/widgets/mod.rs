//! The small parts that only runs with a clock use.

mod button;
mod caption;
mod dialogs;
mod load;
mod popover;
mod seed;
mod source;

pub use button::action_button;
pub use caption::{StoryCaption, draw_headline, headline};
pub use dialogs::{help_dialog, keys_dialog};
pub use load::{draw_dials, draw_trends};
pub use popover::{Popover, use_popover};
pub use seed::{SeedButton, draw_seed};
pub use source::Source;
