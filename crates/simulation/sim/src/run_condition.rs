//! A protocol's conditions without their types. Lessons use them, but each family compiles its own.

use std::rc::Rc;

use quorum_kernel::{Condition, LabProtocol, Monitor, Text, World};
use serde::Deserialize;
use serde_json::Value;

use crate::Run;

/// [`parse_condition`] for one protocol.
pub type ParseCondition = fn(&Value) -> serde_json::Result<Rc<dyn RunCondition>>;

/// Reads a condition of the protocol `P`.
pub fn parse_condition<P: LabProtocol>(json: &Value) -> serde_json::Result<Rc<dyn RunCondition>> {
    Ok(Rc::new(Condition::<P>::deserialize(json)?))
}

/// A [`Condition`] of any protocol. Its methods panic if they get a run of another protocol.
pub trait RunCondition {
    /// Whether it's true.
    fn holds_in(&self, run: &Run) -> bool;
    /// How close it is to being true, if the protocol can tell.
    fn progress_in(&self, run: &Run) -> Option<Text>;
}

impl<P: LabProtocol> RunCondition for Condition<P> {
    fn holds_in(&self, run: &Run) -> bool {
        let (world, monitor) = downcast::<P>(run);
        self.holds(world, monitor)
    }

    fn progress_in(&self, run: &Run) -> Option<Text> {
        let (world, monitor) = downcast::<P>(run);
        self.progress(world, monitor)
    }
}

fn downcast<P: LabProtocol>(run: &Run) -> (&World<P>, &Monitor<P>) {
    run.downcast().expect("a lesson only runs its own protocol")
}
