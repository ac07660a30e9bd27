//! What the protocol guarantees, its buggy variants, and the searches that catch them.

use std::collections::BTreeSet;

use quorum_common::property::{self, always, of_state};
use quorum_kernel::{
    Budget, Endurance, Fault, FaultModel, LastingFault, Limit, Method, Mode, Mutant, NodeId, NodeRef, Property,
    SearchPlan, Shared, Spec, TraceEvent, World, text,
};

use super::{
    Answer, Chord, Config, Message, SUCCESSORS, State,
    routing::{Id, is_between},
};

/// With these faults, a timeout is never wrong, as Zave assumes.
const CRASHES: FaultModel = FaultModel { loss: false, timing: false, ..FaultModel::ALL_BUT_WIPE };

/// What a property remembers about a run: the nodes that have crashed.
type Ghost = property::Ghost<BTreeSet<NodeId>>;

impl Spec for Chord {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                of_state(Mode::Always, "live-successor", survives_one_crash, |_, world| match stranded(world).next() {
                    Some(node) => text!("chord-stranded", node, down = members_down(world)),
                    None => text!("chord-none-stranded"),
                }),
                Property {
                    fault_model: |_| Some(CRASHES),
                    ..always("no-skipped-owner", judge_answers, |_, _| text!("chord-none-skipped"))
                },
                of_state(
                    Mode::Eventually,
                    "ring-heals",
                    |_, world| misplaced(world).is_none(),
                    |_, world| match misplaced(world) {
                        Some(node) => text!("chord-wrong-pointers", node),
                        None => text!("chord-right-pointers"),
                    },
                ),
            ]
        }
    }
}

fn has_joined(server: &NodeRef<'_, Chord>) -> bool {
    !server.disk.successors.is_empty()
}

fn members_down(world: &World<Chord>) -> usize {
    world.servers().filter(|server| has_joined(server) && server.state.is_none()).count()
}

/// The running servers whose whole successor list is down.
pub fn stranded(world: &World<Chord>) -> impl Iterator<Item = NodeId> {
    let is_down = |id: &Id| world.node(world.config().server_at(*id)).state.is_none();
    let members = world.servers().filter(|server| has_joined(server) && server.state.is_some());
    members.filter(move |server| server.disk.successors.iter().all(is_down)).map(|server| server.id)
}

/// The first half of Zave's `Invariant`. She rules out the crashes that would break it, and we promise it while fewer
/// than r servers are down.
fn survives_one_crash(_: &Ghost, world: &World<Chord>) -> bool {
    members_down(world) >= SUCCESSORS || stranded(world).next().is_none()
}

/// The second half: a server that no list skips keeps that status until it crashes (`LossOfPrincipal`). All base servers
/// start with it. A newcomer doesn't, so a lookup can still name the old owner of its keys (§5.1).
fn judge_answers(ghost: &mut Shared<Ghost>, world: &World<Chord>, happened: &[TraceEvent<Chord>]) {
    let config = world.config();
    for event in happened {
        match *event {
            TraceEvent::Crashed { node, .. } if config.is_base(node) => {
                ghost.insert(node);
            }
            TraceEvent::Sent { from: node, message: Message::Found(Answer { key, owner, .. }), .. } if key != owner => {
                let is_skipped = |id: Id| id == key || is_between(key, id, owner);
                let skipped = config.base().find(|server| !ghost.contains(server) && is_skipped(config.id_of(*server)));
                if let Some(skipped) = skipped {
                    ghost.break_with(text!("chord-skipped", node, key, owner = config.server_at(owner), skipped));
                }
            }
            _ => {}
        }
    }
}

/// A running server with a wrong pointer. Without one, the ring is what Zave calls `Ideal`, and its fingers are right too.
pub fn misplaced(world: &World<Chord>) -> Option<NodeId> {
    let config = world.config();
    let running = || world.servers().filter(|server| server.state.is_some());
    let ring: Vec<Id> = running().map(|server| config.id_of(server.id)).collect();
    let is_right = |server: &NodeRef<'_, Chord>| {
        let ideal = config.ideal_disk(config.id_of(server.id), &ring);
        matches!(server.state, Some(State::Server(memory)) if memory.silent_successors == 0)
            && server.disk.successors.starts_with(&ideal.successors)
            && server.disk.predecessor == ideal.predecessor
            && server.disk.fingers == ideal.fingers
    };
    running().find(|server| !is_right(server)).map(|server| server.id)
}

pub const ENDURANCE: Endurance<Chord> = Endurance {
    requests: &["find 54", "find 20"],
    limits: &[Limit {
        id: "chord-limit-links",
        covers: |_, fault| matches!(fault, LastingFault::Cut { .. } | LastingFault::Deaf(_) | LastingFault::Mute(_)),
    }],
    latency_ms: Some(90),
    ..Endurance::NEW
};

/// A newcomer joins a ring of three, a server crashes, and rounds start at any moment, so timeouts can be wrong.
pub const JOIN_AND_CRASH: SearchPlan = SearchPlan {
    servers: 4,
    options: &[("fingers", 0)],
    budget: Budget::NONE.with(Fault::Fire, 3).with(Fault::Crash, 1),
    within_steps: false,
    property: Some("live-successor"),
    ..SearchPlan::NEW
};

/// A lookup in a ring without faults.
const LOOKUP: SearchPlan = SearchPlan {
    servers: 6,
    options: &[("newcomers", 0)],
    requests: &["c2 find 40"],
    property: Some("no-skipped-owner"),
    ..SearchPlan::NEW
};

/// A slow server is mistaken for a dead one, so a lookup skips it.
pub const WRONG_TIMEOUT: SearchPlan =
    SearchPlan { servers: 4, requests: &["c1 find 20"], budget: Budget::NONE.with(Fault::Fire, 2), ..LOOKUP };

/// For three rounds, a partition separates n1 and n3 from n2 and n4, so each side forms its own ring.
const TWO_RINGS: SearchPlan = SearchPlan {
    servers: 4,
    options: &[("fingers", 0), ("newcomers", 0)],
    start: "cut n1|n2; cut n2|n3; cut n3|n4; cut n1|n4
        fire n1 stabilize; fire n2 stabilize; fire n3 stabilize; fire n4 stabilize
        fire n1 stabilize; fire n2 stabilize; fire n3 stabilize; fire n4 stabilize; settle
        fire n1 stabilize; fire n2 stabilize; fire n3 stabilize; fire n4 stabilize; settle",
    property: Some("ring-heals"),
    ..SearchPlan::NEW
};

/// Only sweeps have servers that stay dead.
const LONG_RUNS: SearchPlan = SearchPlan {
    servers: 6,
    clients: 2,
    property: Some("ring-heals"),
    method: Method::Sweep { seeds: 2_000 },
    ..SearchPlan::NEW
};

pub const MUTANTS: &[Mutant<Config>] = &[
    Mutant::new("one-successor", "live-successor", JOIN_AND_CRASH, |config| config.bugs.one_successor = true),
    Mutant::new("joins-without-backup", "live-successor", JOIN_AND_CRASH, |config| {
        config.bugs.joins_without_backup = true;
    }),
    Mutant::new("fetches-backup", "live-successor", JOIN_AND_CRASH, |config| {
        (config.bugs.joins_without_backup, config.bugs.stabilizes_at_join) = (true, true);
    }),
    Mutant::new("switches-unasked", "live-successor", JOIN_AND_CRASH, |config| config.bugs.switches_unasked = true),
    Mutant::new("answers-from-fingers", "no-skipped-owner", LOOKUP, |config| config.bugs.answers_from_fingers = true),
    Mutant::new("keeps-dead-predecessor", "ring-heals", LONG_RUNS, |config| config.bugs.keeps_dead_predecessor = true),
    Mutant::new("forgets-silent", "ring-heals", TWO_RINGS, |config| config.bugs.forgets_silent = true),
];
