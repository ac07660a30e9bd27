//! A protocol's conditions without their types. Lessons use them, but each family compiles its own.

use core::any::Any;
use std::rc::Rc;

use quorum_kernel::{Condition, LabProtocol, Monitor, Text, World};
use serde::Deserialize;
use serde_json::Value;

use crate::{AnyRun, Run};

/// [`parse_condition`] for one protocol.
pub type ParseCondition = fn(&Value) -> serde_json::Result<Rc<dyn RunCondition>>;

/// Reads a condition of the protocol `P`.
pub fn parse_condition<P: LabProtocol>(json: &Value) -> serde_json::Result<Rc<dyn RunCondition>> {
    Ok(Rc::new(Condition::<P>::deserialize(json)?))
}

/// A [`Condition`] of any protocol. Its methods panic if they get a run of another protocol.
pub trait RunCondition {
    fn holds_in(&self, run: &dyn AnyRun) -> bool;
    fn progress_in(&self, run: &dyn AnyRun) -> Option<Text>;
}

impl<P: LabProtocol> RunCondition for Condition<P> {
    fn holds_in(&self, run: &dyn AnyRun) -> bool {
        let (world, monitor) = downcast::<P>(run);
        self.holds(world, monitor)
    }

    fn progress_in(&self, run: &dyn AnyRun) -> Option<Text> {
        let (world, monitor) = downcast::<P>(run);
        self.progress(world, monitor)
    }
}

/// The state of a run, whether its types are erased or not.
fn downcast<P: LabProtocol>(run: &dyn AnyRun) -> (&World<P>, &Monitor<P>) {
    let erased = <dyn Any>::downcast_ref::<Run>(run).and_then(Run::downcast);
    let typed = || <dyn Any>::downcast_ref::<Run<P>>(run).map(|run| (run.world(), run.monitor()));
    erased.or_else(typed).expect("a lesson only runs its own protocol")
}
