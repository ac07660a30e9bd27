//! A thread's own copies of the parts that it used last.
//!
//! Each action clones and drops pointers to parts. If two threads do that with the same part, its reference count moves
//! between their caches all the time, and they're no faster than one.

use std::sync::Arc;

use quorum_kernel::{
    Spec,
    parts::{LinkPart, NodePart},
};

/// How many parts of each kind a thread keeps.
const SLOTS: usize = 1 << 12;

/// Copies of all kinds of part.
#[derive(Debug)]
pub struct Copies<P: Spec> {
    pub nodes: Cache<NodePart<P>>,
    pub links: Cache<LinkPart<P::Message>>,
    pub ghosts: Cache<P::Ghost>,
}

impl<P: Spec> Copies<P> {
    /// A thread that's alone needs no copies, and uses the originals.
    pub fn new(is_alone: bool) -> Self {
        let slots = if is_alone { 0 } else { SLOTS };
        Self { nodes: Cache(vec![None; slots]), links: Cache(vec![None; slots]), ghosts: Cache(vec![None; slots]) }
    }
}

/// Copies with their numbers. Each number has only one possible slot.
#[derive(Debug)]
pub struct Cache<T>(Vec<Option<(u32, Arc<T>)>>);

impl<T> Cache<T> {
    /// Returns this thread's copy of the part with a number.
    pub fn get<'a>(&'a mut self, number: u32, original: &'a Arc<T>, copy: fn(&T) -> T) -> &'a Arc<T> {
        let Some(slot) = self.0.get_mut(number as usize % SLOTS) else { return original };
        slot.take_if(|(other, _)| *other != number);
        &slot.get_or_insert_with(|| (number, Arc::new(copy(original)))).1
    }
}
