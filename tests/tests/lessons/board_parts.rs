//! What the tests of the boards' pictures share.

pub use quorum_game::{
    frame::Frame,
    table::{Exhibit, Mood, Shelf, Table},
};
pub use quorum_kernel::inspect::ItemState;
pub use quorum_text::say;

pub use super::games::frame_after;

pub fn shelf(exhibit: &Exhibit) -> &Shelf {
    let Exhibit::Shelf(shelf) = exhibit else { panic!("{exhibit:?}") };
    shelf
}

pub fn items(exhibit: &Exhibit) -> Vec<(&str, ItemState)> {
    shelf(exhibit).items.iter().map(|item| (item.value.as_str(), item.state)).collect()
}

/// The status of each server that has one.
pub fn roles(table: &Table) -> Vec<String> {
    table.columns.iter().filter_map(|column| column.status.as_ref()).map(say).collect()
}

/// Checks that the last move only led to this refusal.
#[track_caller]
pub fn assert_refuses(frame: &Frame, words: &str) {
    let said: Vec<_> = frame.remarks.iter().map(|remark| (remark.is_refusal, say(&remark.words))).collect();
    assert_eq!(said, [(true, words.to_owned())]);
}
