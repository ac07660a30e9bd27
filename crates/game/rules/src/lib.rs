//! The board: levels that are played on the picture, with the checker as the opponent.
//!
//! A [level](format::Level) names a position, some verbs and a goal. An [`Arena`] lists the moves of a position. The
//! page, the hints, the gremlin, the check and the tests all use that list. A [`Session`] is a learner's way through a
//! [`Game`]: it takes a [`Press`], and returns a [`Screen`]. A protocol only has to be [`Playable`].

mod answers;
mod arena;
mod cases;
mod check;
pub mod format;
pub mod frame;
mod game;
pub mod generator;
mod order;
pub mod peaks;
mod playable;
mod sandbox;
pub mod screen;
mod stats;
pub mod table;
pub mod trace;

pub use arena::{AnyBoard, Arena, Attempt, MOVES_MAX, STATES_MAX, Script, Solution, actions_of, gist};
pub use cases::{RULES_MAX, is_written};
pub use format::{Fault, Game};
pub use game::{Assigned, Opening, Reply, Request, Session};
pub use order::{Difficulty, Order};
pub use playable::{Event, NeededRules, Playable};
pub use sandbox::Appraisal;
pub use screen::{Press, Screen};
pub use stats::{LevelStats, RepairStats, Stats};
