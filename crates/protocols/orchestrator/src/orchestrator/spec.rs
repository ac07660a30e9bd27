//! What the orchestrator guarantees. The properties about running pods look at containers, because the store can be
//! right while the nodes are wrong.

use quorum_common::property::{self, always, of_state};
use quorum_kernel::{FaultModel, Mode, NodeId, Property, Shared, Spec, Text, TraceEvent, World, text};

use super::{
    Orchestrator,
    config::Config,
    objects::{Change, Objects, Pod, PodName, Set},
    state::{State, Write},
};

/// What the properties remember: the most pods that the replica set has been asked for.
type Ghost = property::Ghost<u8>;

const NO_FAULTS: FaultModel = FaultModel { loss: false, duplication: false, crash: false, wipe: false, timing: false };

impl Spec for Orchestrator {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                always("at-most-one", check_starts, |_, _| text!("orchestrator-none-twice")),
                Property {
                    fault_model: |_| Some(NO_FAULTS),
                    ..always("no-surplus", check_creations, |_, _| text!("orchestrator-none-too-many"))
                },
                of_state(Mode::Eventually, "converges", |_, world| has_converged(world), progress),
                Property {
                    fault_model: |config| {
                        config.standby.map(|_| FaultModel { timing: false, ..FaultModel::ALL_BUT_WIPE })
                    },
                    ..of_state(
                        Mode::Always,
                        "one-controller",
                        |_, world| leaders(world) <= 1,
                        |_, world| text!("orchestrator-leaders", count = leaders(world)),
                    )
                },
            ]
        }
    }

    /// The last property is about the election.
    fn properties_in(config: &Config) -> &'static [Property<Self>] {
        let all = Self::properties();
        &all[..all.len() - usize::from(config.standby.is_none())]
    }
}

fn leaders(world: &World<Orchestrator>) -> usize {
    world
        .servers()
        .filter(|node| matches!(node.state, Some(State::Controller(controller)) if controller.leads()))
        .count()
}

/// The newest objects on any of the store's servers.
pub fn stored(world: &World<Orchestrator>) -> &Objects {
    let copies = world.config().stores().iter().map(|id| &world.node(id).disk.objects);
    copies.max_by_key(|objects| objects.version).expect("the store has a server")
}

/// All running containers, with their nodes.
pub fn containers(world: &World<Orchestrator>) -> impl Iterator<Item = (NodeId, PodName)> {
    world.servers().flat_map(|node| node.disk.containers.keys().map(move |name| (node.id, *name)))
}

fn check_starts(ghost: &mut Shared<Ghost>, world: &World<Orchestrator>, happened: &[TraceEvent<Orchestrator>]) {
    for event in happened {
        if let TraceEvent::Wrote { node, write: Write::Start(pod @ PodName { set: Set::Db, .. }, _), .. } = event
            && let Some((other, _)) = containers(world).find(|(other, name)| other != node && name == pod)
        {
            ghost.break_with(text!("orchestrator-runs-twice", pod = *pod, one = other, other = *node));
        }
    }
}

/// A creation can still be on its way when the set is scaled down, so the limit is the highest number so far.
fn check_creations(ghost: &mut Shared<Ghost>, world: &World<Orchestrator>, happened: &[TraceEvent<Orchestrator>]) {
    for event in happened {
        let TraceEvent::Wrote { node, write: Write::Commit(change), .. } = event else { continue };
        let (pods, wanted) = (world.node(*node).disk.objects.active(Set::Web).count(), ***ghost);
        match *change {
            Change::Scaled { set: Set::Web, replicas } if replicas > wanted => ***ghost = replicas,
            Change::Created { .. } if pods > usize::from(wanted) => {
                ghost.break_with(text!("orchestrator-too-many", pods, wanted = u32::from(wanted)));
            }
            _ => {}
        }
    }
}

/// Whether the store has exactly the wanted pods, and the nodes run exactly those.
pub fn has_converged(world: &World<Orchestrator>) -> bool {
    let objects = stored(world);
    let is_running = |(name, pod): (&PodName, &Pod)| {
        !pod.terminating && world.node(pod.node).disk.containers.get(name) == Some(&pod.uid)
    };
    objects.active(Set::Web).count() == objects.wanted(Set::Web)
        && objects.active(Set::Db).map(|(name, _)| name.number).eq((0..).take(objects.wanted(Set::Db)))
        && objects.pods.iter().all(is_running)
        && containers(world).count() == objects.pods.len()
}

fn progress(_: &Ghost, world: &World<Orchestrator>) -> Text {
    let objects = stored(world);
    let wanted = objects.wanted(Set::Web) + objects.wanted(Set::Db);
    text!("orchestrator-progress", wanted, pods = objects.pods.len(), running = containers(world).count())
}
