//! What a thread's latest steps did to the world.
//!
//! Most steps happen in many states, which only differ elsewhere. Without FIFO links, a step only reads its node and the
//! links that it changes. If those are the same as last time, so are the new parts and the events, and the handler doesn't
//! have to run again. The properties still see every transition.

/// How many steps a thread remembers. Similar states are expanded one after the other, so a few are enough.
pub const SLOTS: usize = 1 << 9;

/// A part that a step has replaced: its place, its number, and the number of the new part.
pub type Replacement = (usize, u32, u32);

/// Steps by their keys. Each key has only one possible [`slot`].
#[derive(Debug)]
pub struct KnownSteps(Vec<(Option<u64>, Vec<Replacement>)>);

pub fn slot(key: u64) -> usize {
    key as usize % SLOTS
}

impl KnownSteps {
    pub fn new() -> Self {
        Self(vec![Default::default(); SLOTS])
    }

    /// What a step does in the state with this row, if that's known.
    pub fn get(&self, key: u64, row: &[u32]) -> Option<&[Replacement]> {
        let (known, replaced) = &self.0[slot(key)];
        (*known == Some(key) && replaced.iter().all(|(place, before, _)| row[*place] == *before)).then_some(replaced)
    }

    pub fn insert(&mut self, key: u64, replaced: impl Iterator<Item = Replacement>) {
        let (known, parts) = &mut self.0[slot(key)];
        *known = Some(key);
        parts.clear();
        parts.extend(replaced);
    }
}
