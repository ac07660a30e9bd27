//! Reads files from other tools: histories of operations, a class's hand-ins and roster, and text in any encoding. The
//! page and the command line share it.

pub mod hand_ins;
pub mod history;
pub mod roster;
mod text;

pub use text::decode;
