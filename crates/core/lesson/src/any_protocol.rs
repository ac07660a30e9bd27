//! Protocols and conditions without their types. Apart from the schema, nothing else in this crate is compiled per protocol.

use core::{any::Any, fmt};
use std::rc::Rc;

use quorum_kernel::{Condition, LabProtocol, Monitor, Text, World};
use quorum_sim::{AnyHistory, AnyRun, BadScenario, History, ProtocolInfo, Run, Scenario};
use serde::Deserialize;
use serde_json::Value;

/// Any protocol, as lessons see it.
#[derive(Clone, Debug)]
pub struct AnyProtocol {
    /// The protocol's ID.
    pub id: &'static str,
    /// What it declares.
    pub info: &'static ProtocolInfo,
    start: Start,
    parse_condition: fn(&Value) -> serde_json::Result<AnyCondition>,
}

type Start = fn(&'static ProtocolInfo, Scenario) -> Result<Box<dyn AnyHistory>, BadScenario>;

fn start_erased(protocol: &'static ProtocolInfo, scenario: Scenario) -> Result<Box<dyn AnyHistory>, BadScenario> {
    Ok(Box::new(History::of(protocol, scenario)?))
}

impl AnyProtocol {
    /// Describes the protocol `P`. Its runs keep their types, so you can downcast them to `Run<P>`.
    pub fn of<P: LabProtocol>() -> Self {
        Self { start: |_, scenario| Ok(Box::new(History::<P>::new(scenario)?)), ..Self::erased::<P>() }
    }

    /// The same with plain [`Run`]s, which compiles far less code for `P`.
    pub fn erased<P: LabProtocol>() -> Self {
        Self {
            id: P::ID,
            info: ProtocolInfo::of::<P>(),
            start: start_erased,
            parse_condition: |json| Ok(AnyCondition(Rc::new(Condition::<P>::deserialize(json)?))),
        }
    }

    /// Creates a history without events.
    ///
    /// # Errors
    /// If the scenario isn't valid.
    pub fn start(&self, scenario: &Scenario) -> Result<Box<dyn AnyHistory>, BadScenario> {
        (self.start)(self.info, scenario.clone())
    }

    /// Parses a condition, such as `{"down": {"node": "n1"}}`.
    ///
    /// # Errors
    /// If it's neither one of the protocol's conditions nor a general one.
    pub fn condition(&self, json: &Value) -> serde_json::Result<AnyCondition> {
        (self.parse_condition)(json).or_else(|error| (self.parse_condition)(&with_quotes(json)).map_err(|_| error))
    }
}

/// Puts quotes around keys and values that were written as numbers.
fn with_quotes(json: &Value) -> Value {
    let field = |(name, value): (&String, &Value)| match value {
        Value::Number(number) if ["key", "value", "command", "post"].contains(&name.as_str()) => {
            (name.clone(), number.to_string().into())
        }
        _ => (name.clone(), with_quotes(value)),
    };
    match json {
        Value::Array(items) => items.iter().map(with_quotes).collect(),
        Value::Object(fields) => Value::Object(fields.iter().map(field).collect()),
        _ => json.clone(),
    }
}

/// A [`Condition`] of any protocol. Its methods panic if they get a run of another protocol.
#[derive(Clone)]
pub struct AnyCondition(Rc<dyn RunCondition>);

impl AnyCondition {
    /// Whether the condition is true in a run.
    pub fn holds(&self, run: &dyn AnyRun) -> bool {
        self.0.holds_in(run)
    }

    /// How close the condition is to being true, if the protocol can tell.
    pub fn progress(&self, run: &dyn AnyRun) -> Option<Text> {
        self.0.progress_in(run)
    }
}

impl fmt::Debug for AnyCondition {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("AnyCondition").finish_non_exhaustive()
    }
}

trait RunCondition {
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
