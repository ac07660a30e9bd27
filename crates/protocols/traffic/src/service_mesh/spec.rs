//! What the mesh guarantees, its buggy variants, the searches, and the faults that it works through.

use std::collections::BTreeSet;

use quorum_common::property::{self, always};
use quorum_kernel::{
    Budget, Endurance, Fault, FaultModel, LastingFault, Limit, Mutant, NodeId, Property, SearchPlan, Shared, Spec,
    TraceEvent, World, text,
};

use super::{Config, Context, Message, Service, ServiceMesh, State, Timer};
use crate::users::{Note, SpanEvent, SpanId};

/// The calls whose deadline has passed, with their services.
type Ghost = property::Ghost<BTreeSet<(NodeId, SpanId)>>;
type Events = [TraceEvent<ServiceMesh>];

/// A duplicate of a call can arrive after the deadline, and brings its whole time along again.
const NO_DUPLICATES: FaultModel = FaultModel { duplication: false, ..FaultModel::ALL_BUT_WIPE };

impl Spec for ServiceMesh {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                always("retries-add-up", check_retries, |_, _| text!("service-mesh-no-nested-retry")),
                always("deadlines-shrink", check_deadlines, |_, _| text!("service-mesh-less-time")),
                Property {
                    fault_model: |_| Some(NO_DUPLICATES),
                    ..always("no-dead-work", check_work, |_, _| text!("service-mesh-none-expired"))
                },
            ]
        }
    }

    /// Only the first property isn't about deadlines.
    fn properties_in(config: &Config) -> &'static [Property<Self>] {
        if config.has_deadlines { Self::properties() } else { &Self::properties()[..1] }
    }
}

pub fn service(world: &World<ServiceMesh>, id: NodeId) -> Option<&Service> {
    world.members().index(id)?;
    if let State::Service(service) = world.node(id).state? { Some(service) } else { None }
}

/// The calls that sidecars have made, each with its caller and its callee.
fn calls(happened: &Events) -> impl Iterator<Item = (NodeId, NodeId, Context)> {
    happened.iter().filter_map(|event| match *event {
        TraceEvent::Sent { from, to, message: Message::Call(context) } if !from.is_client() => {
            Some((from, to, context))
        }
        _ => None,
    })
}

fn check_retries(ghost: &mut Shared<Ghost>, _: &World<ServiceMesh>, happened: &Events) {
    if let Some((caller, callee, _)) = calls(happened).find(|(.., context)| context.span.retried_hops() > 1) {
        ghost.break_with(text!("service-mesh-nested-retry", caller, callee));
    }
}

fn check_deadlines(ghost: &mut Shared<Ghost>, world: &World<ServiceMesh>, happened: &Events) {
    for (caller, callee, Context { span, ms, .. }) in calls(happened) {
        let parent = service(world, caller).and_then(|service| service.open.get(&span.parent()));
        if let Some((ms, had)) = ms.zip(parent.and_then(|open| open.left))
            && ms > had
        {
            ghost.break_with(text!("service-mesh-more-time", caller, callee, ms, had));
        }
    }
}

fn check_work(ghost: &mut Shared<Ghost>, _: &World<ServiceMesh>, happened: &Events) {
    for event in happened {
        let (service, span) = match *event {
            TraceEvent::Fired { node, timer: Timer::Deadline(span) } => {
                ghost.insert((node, span));
                continue;
            }
            TraceEvent::Noted { node, note: Note::Span(span, SpanEvent::Started) } => (node, span),
            TraceEvent::Sent { from, message: Message::Call(context), .. } => (from, context.span.parent()),
            _ => continue,
        };
        if ghost.contains(&(service, span)) {
            ghost.break_with(text!("service-mesh-dead-work", service, number = span.call.number));
        }
    }
}

/// A request passes through three services, while five timers expire and a node crashes.
pub const SEARCH: SearchPlan = SearchPlan {
    options: &[("load", 0), ("attempts", 2), ("retries", 0)],
    requests: &["c1 visit"],
    budget: Budget::NONE.with(Fault::Fire, 5).with(Fault::Crash, 1),
    within_steps: false,
    ..SearchPlan::NEW
};

pub const DUPLICATE: SearchPlan =
    SearchPlan { budget: Budget::NONE.with(Fault::Fire, 2).with(Fault::Duplicate, 1), ..SEARCH };

const TIMERS: SearchPlan = SearchPlan { budget: Budget::NONE.with(Fault::Fire, 5), ..SEARCH };

pub const MUTANTS: &[Mutant<Config>] = &[
    // Site Reliability Engineering, chapter 22, "Retries".
    Mutant::new("retries-multiply", "retries-add-up", TIMERS, |config| config.bugs.ignores_budget = true),
    Mutant::new("drops-budget", "retries-add-up", SearchPlan { servers: 4, ..TIMERS }, |config| {
        config.bugs.drops_budget = true;
    }),
    // The same chapter, "Deadline propagation" and "Missing deadlines".
    Mutant::new("renews-deadline", "deadlines-shrink", TIMERS, |config| config.bugs.renews_deadline = true),
    Mutant::new("ignores-deadline", "no-dead-work", TIMERS, |config| config.bugs.ignores_deadline = true),
];

pub const ENDURANCE: Endurance<ServiceMesh> = Endurance {
    requests: &["visit", "visit", "visit"],
    limits: &[Limit { id: "service-mesh-limit-services", covers: blocks_calls }],
    latency_ms: Some(30),
    gives_up: Note::is_failure,
    ..Endurance::NEW
};

fn blocks_calls(config: &Config, fault: LastingFault) -> bool {
    fault.unreachable().is_some() || matches!(fault, LastingFault::Cut { from, to, .. } if config.has_calls(from, to))
}
