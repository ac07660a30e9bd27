//! The board as lanes. [`layout`] is a pure function from a run, a level's peaks and a size to boxes and paths.
//!
//! Each node is a lane, and time runs along the long side: the past as a sequence diagram, the waiting letters, and then the
//! cast with what it holds. What doesn't fit folds into a card that a tap opens. The page only paints the result, so
//! [`faults`] can tell natively whether a level fits.

/// A message in the reader's language.
macro_rules! t {
    ($id:expr $(, $name:ident = $value:expr)* $(,)?) => {
        quorum_text::say(&quorum_kernel::Text::new($id)$(.with(stringify!($name), $value))*)
    };
}

mod board;
mod buttons;
mod cast;
mod close_up;
mod damage;
mod events;
mod faults;
mod geometry;
mod holdings;
mod letters;
mod margins;
mod measure;
mod moments;
mod notes;
mod past;
mod piece;
mod places;
mod plan;
mod ring;
mod space;
mod story;
mod subject;
mod timeline;
mod tokens;
mod world;

pub use board::{WIDE, close_ups, layout};
pub use faults::{ROOMS, faults, misfit};
pub use geometry::{Rect, Size};
pub use measure::Font;
pub use piece::{Action, Color, Content, Expression, Figure, Focus, Piece, Stroke};
pub use story::{attack, operation};
pub use subject::{Mode, Subject, own_picture, picture_key};
