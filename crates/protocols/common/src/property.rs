//! Helpers for properties. A property reads every event of a run, and remembers what it needs to know to say whether
//! it's still true.

use std::ops::{Deref, DerefMut};

use quorum_kernel::{FaultModel, Fold, Mode, NodeId, Property, Protocol, Spec, Text, TraceEvent, World};
use serde::Serialize;

/// What a property remembers about a run: some facts, and why it's false, once it is. Each property has its own copy.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Ghost<F> {
    /// What made it false. It stays false.
    pub broken: Option<Text>,
    facts: F,
}

impl<F> Ghost<F> {
    /// Makes the property false, if it isn't yet.
    pub fn break_with(&mut self, why: Text) {
        self.broken.get_or_insert(why);
    }
}

impl<F> Deref for Ghost<F> {
    type Target = F;

    fn deref(&self) -> &F {
        &self.facts
    }
}

impl<F> DerefMut for Ghost<F> {
    fn deref_mut(&mut self) -> &mut F {
        &mut self.facts
    }
}

/// Explains to people why a property is true or false.
type Detail<P> = fn(&<P as Spec>::Ghost, &World<P>) -> Text;

/// Declares a property that's true in every state, unless a node loses its disk. `fold` reads the events, and calls
/// [`Ghost::break_with`] when the property becomes false. `detail` explains why it's true.
pub const fn always<P: Spec<Ghost = Ghost<F>>, F>(id: &'static str, fold: Fold<P>, detail: Detail<P>) -> Property<P> {
    let property = property(Mode::Always, id, fold, |ghost, _| ghost.broken.is_none(), detail);
    Property { broken: |ghost| ghost.broken.as_ref(), ..property }
}

/// Declares that something is possible. `fold` calls [`Ghost::break_with`] when it happens, which refutes that it never
/// does. The property then stays true. Until then, `detail` explains it.
pub const fn possible<P: Spec<Ghost = Ghost<F>>, F>(id: &'static str, fold: Fold<P>, detail: Detail<P>) -> Property<P> {
    Property { mode: Mode::Sometimes, holds: |ghost, _| ghost.broken.is_some(), ..always(id, fold, detail) }
}

/// Declares a property that's guaranteed under all faults except the loss of a disk.
pub const fn property<P: Spec>(
    mode: Mode,
    id: &'static str,
    fold: Fold<P>,
    holds: fn(&P::Ghost, &World<P>) -> bool,
    detail: Detail<P>,
) -> Property<P> {
    Property { id, mode, fault_model: |_| Some(FaultModel::ALL_BUT_WIPE), fold, holds, broken: |_| None, detail }
}

/// Declares such a property that only depends on the current state.
pub const fn of_state<P: Spec>(
    mode: Mode,
    id: &'static str,
    holds: fn(&P::Ghost, &World<P>) -> bool,
    detail: Detail<P>,
) -> Property<P> {
    property(mode, id, |_, _, _| {}, holds, detail)
}

/// The notes among these events, with the nodes that made them.
pub fn notes<P: Protocol>(happened: &[TraceEvent<P>]) -> impl Iterator<Item = (NodeId, &P::Note)> {
    happened.iter().filter_map(|event| match event {
        TraceEvent::Noted { node, note } => Some((*node, note)),
        _ => None,
    })
}

/// One node's notes among these events.
pub fn notes_of<P: Protocol>(happened: &[TraceEvent<P>], id: NodeId) -> impl Iterator<Item = &P::Note> {
    notes(happened).filter(move |(node, _)| *node == id).map(|(_, note)| note)
}
