//! The conditions that a protocol defines for its lessons.

use core::fmt;

use serde::de::DeserializeOwned;

use crate::{Constraints, Monitor, Spec, Text, World};

/// A protocol's own conditions. This is an enum, written like `{"leader": {"term-at-least": 2}}`. Lesson authors read
/// its doc comments.
pub trait ProtocolCondition<P: Spec>: Clone + fmt::Debug + DeserializeOwned + Describe {
    /// Whether the condition is true in this world.
    fn holds(&self, world: &World<P>, monitor: &Monitor<P>) -> bool;

    /// How close the condition is to being true, to show next to a goal: “n3 has 2 of 3 votes”.
    fn progress(&self, _world: &World<P>, _monitor: &Monitor<P>) -> Option<Text> {
        None
    }

    /// What's true whenever the condition is, so that a search can refuse a question that contradicts itself.
    fn constraints(&self) -> Constraints {
        Constraints::implied()
    }
}

/// For protocols without their own conditions.
impl<P: Spec> ProtocolCondition<P> for () {
    fn holds(&self, _: &World<P>, _: &Monitor<P>) -> bool {
        true
    }
}

/// A type that can describe itself as a JSON Schema. Without the feature `schema`, every type counts as one.
/// Derive it with `#[schemars(crate = "quorum_kernel::schemars")]`, which needs no feature in your own package.
#[cfg(feature = "schema")]
pub use schemars::JsonSchema as Describe;

/// A type that can describe itself as a JSON Schema. Without the feature `schema`, every type counts as one.
/// Derive it with `#[schemars(crate = "quorum_kernel::schemars")]`, which needs no feature in your own package.
#[cfg(not(feature = "schema"))]
pub trait Describe {}

#[cfg(not(feature = "schema"))]
pub use quorum_derive::Describe;

#[cfg(not(feature = "schema"))]
impl<T> Describe for T {}
