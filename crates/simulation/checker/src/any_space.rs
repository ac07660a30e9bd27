//! A space of any protocol. The searches only see it through these traits, so they're compiled once.

use core::{any::Any, fmt};
use std::sync::Arc;

use quorum_kernel::{Action, ActionKind, Budget, Members, NodeId, Renaming};
use quorum_sim::Erased;

use crate::Limit;

/// A node, a link or what a property remembers. Many states share it.
pub type Part = Arc<dyn Any + Send + Sync>;

/// What's at a place of a state. The places are its nodes, then its links, and then one ghost per checked property.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum PartKind {
    Node,
    UnorderedLink,
    FifoLink,
    Ghost,
}

/// A [`Space`](crate::Space) of any protocol. A property is its index among the checked ones.
pub trait AnySpace: Send + Sync {
    fn members(&self) -> Members;
    /// What's at each place.
    fn kinds(&self) -> Vec<PartKind>;
    /// All ways to rename the nodes, first the one that changes nothing.
    fn renamings(&self) -> Vec<Renaming>;
    /// Whether there's a goal, or any `Eventually` or `Sometimes` property is checked.
    fn checks_more_than_safety(&self) -> bool;
    /// A cursor at the start.
    fn cursor(self: Arc<Self>) -> Box<dyn Cursor>;
    fn digest(&self, kind: PartKind, part: &Part) -> u64;
    fn are_equal(&self, kind: PartKind, one: &Part, other: &Part) -> bool;
    fn renamed(&self, kind: PartKind, part: &Part, renaming: &Renaming) -> Part;
    /// A copy with a reference count of its own.
    fn copy(&self, kind: PartKind, part: &Part) -> Part;
    /// The IDs of the checked `Sometimes` properties, and whether the bit of each is set in `met`.
    fn sometimes_ids(&self, met: u64) -> Vec<(String, bool)>;
    fn erased_violation(&self, found: &Found) -> ErasedViolation;
}

/// One state of a space, with the actions that were offered in it. An action is its ordinal in that list.
pub trait Cursor: Send + Sync {
    fn part(&self, place: usize) -> Part;
    fn left(&self) -> Budget;
    /// Replaces these parts and the budget. [`Cursor::undo`] then returns to the result.
    fn load(&mut self, parts: &mut Vec<(usize, Part)>, left: Budget);
    /// Lists the possible actions, and returns their number.
    fn offer(&mut self) -> usize;
    fn kind(&self, ordinal: usize) -> ActionKind;
    /// Takes an action. Returns the first `Always` property that's false afterwards.
    fn take(&mut self, ordinal: usize) -> Option<usize>;
    /// If an action runs a handler: the action's digest, its node, and the sender of its message, or else the node again.
    fn step(&self, ordinal: usize) -> Option<(u64, NodeId, NodeId)>;
    /// Keeps the last action's events in a slot.
    fn keep_events(&mut self, slot: usize);
    /// Like [`Cursor::take`], for an action that's known to produce these parts, and the events in this slot.
    fn repeat(&mut self, ordinal: usize, parts: &mut Vec<(usize, Part)>, slot: usize) -> Option<usize>;
    /// The places that may have changed since the state was loaded, each with its part's digest. Leaves out the parts that
    /// [`Cursor::repeat`] was given. Call it once after each action.
    fn touched(&mut self) -> &[(usize, u64)];
    /// Restores the places of [`Cursor::repeat`] and [`Cursor::touched`], and the budget.
    fn undo(&mut self);
    /// The first `Always` property that's false.
    fn broken(&self) -> Option<usize>;
    /// The first `Eventually` property that doesn't become true from here. If the space has a goal instead, 0 once it's reached.
    fn never_settles(&mut self) -> Option<usize>;
    /// One bit for each `Sometimes` property that's true.
    fn met(&self) -> u64;
}

impl fmt::Debug for dyn AnySpace {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("AnySpace").finish_non_exhaustive()
    }
}

impl fmt::Debug for dyn Cursor {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Cursor").finish_non_exhaustive()
    }
}

/// A search through a space of any protocol. See [`StateSearch`](crate::StateSearch) for the methods.
pub trait AnySearch: fmt::Debug + Send + Sync {
    fn advance(&mut self, states: usize, threads: usize) -> Option<End>;
    fn states(&self) -> u64;
    fn depth(&self) -> u32;
    fn waiting(&self) -> u64;
    fn bytes(&self) -> usize;
    /// One bit for each `Sometimes` property that was true in some state.
    fn met(&self) -> u64;
}

/// An [`Outcome`](crate::Outcome) of any protocol.
#[derive(Debug)]
pub enum End {
    Complete,
    Limit(Limit),
    Broken(Found),
}

/// A run that violates a property.
#[derive(Clone, Debug)]
pub struct Found {
    pub property: usize,
    /// The actions from the start.
    pub ordinals: Vec<u16>,
    /// Whether no shorter run violates a property. Other runs still have to be shortened.
    pub is_shortest: bool,
}

/// A [`Violation`](crate::Violation) of any protocol.
pub struct ErasedViolation {
    /// `None` if the run reaches a goal.
    pub property: Option<&'static str>,
    /// The run, followed by the fair schedule.
    pub actions: Vec<Action<Erased>>,
    /// The length of the run alone.
    pub run_length: usize,
}

/// Checks the start of a search. Returns the bits of the `Sometimes` properties that are true there.
pub fn check_start(cursor: &mut dyn Cursor) -> Result<u64, Found> {
    match cursor.broken().or_else(|| cursor.never_settles()) {
        Some(property) => Err(Found { property, ordinals: Vec::new(), is_shortest: true }),
        None => Ok(cursor.met()),
    }
}

pub fn short_ordinal(ordinal: usize) -> u16 {
    u16::try_from(ordinal).expect("a state has fewer actions than 65,536")
}
