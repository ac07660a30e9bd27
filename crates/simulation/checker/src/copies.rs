//! A thread's own copies of the parts that it used last.
//!
//! Each action clones and drops pointers to parts. If two threads do that with the same part, its reference count moves
//! between their caches all the time, and they're no faster than one. A copy still shares the values inside it, such as a log's
//! entries, so a thread replaces it whenever one of its own actions produces the same part.

use crate::{any_space::Part, store::Store};

/// How many parts a thread keeps.
const SLOTS: usize = 1 << 14;

/// Copies with their numbers. Each number has only one possible slot.
#[derive(Debug)]
pub struct Copies(Vec<Option<(u32, Part)>>);

impl Copies {
    /// A thread that's alone needs no copies, and uses the originals.
    pub fn new(is_alone: bool) -> Self {
        Self(vec![None; if is_alone { 0 } else { SLOTS }])
    }

    /// Keeps a part that this thread has produced as its copy.
    pub fn keep(&mut self, number: u32, part: impl FnOnce() -> Part) {
        if let Some(slot) = self.0.get_mut(number as usize % SLOTS) {
            *slot = Some((number, part()));
        }
    }

    /// Returns this thread's copy of the part with a number, which belongs at this place.
    pub fn get(&mut self, store: &Store, place: usize, number: u32) -> Part {
        let Some(slot) = self.0.get_mut(number as usize % SLOTS) else { return store.part(number).clone() };
        slot.take_if(|(other, _)| *other != number);
        slot.get_or_insert_with(|| (number, store.copy(place, number))).1.clone()
    }
}
