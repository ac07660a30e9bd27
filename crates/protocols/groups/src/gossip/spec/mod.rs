//! What the protocol guarantees. The safety properties judge each change to a membership list.

mod incarnations;
pub mod measure;
pub mod mutants;
pub mod searches;

use std::collections::BTreeMap;

use quorum_common::property::{self, always, of_state, property};
use quorum_kernel::{FaultModel, Mode, Monitor, NodeId, Property, Shared, Spec, Text, TraceEvent, World, text};
use serde::Serialize;

use super::{Belief, Gossip, Health, Measurements, News, Timer};
use incarnations::Incarnations;

const ALL_FAULTS: FaultModel = FaultModel { wipe: true, ..FaultModel::ALL_BUT_WIPE };
const CRASHES: FaultModel = FaultModel { loss: false, timing: false, ..FaultModel::ALL_BUT_WIPE };
/// The longest time that a ping and its ack take on the lab's default network, in milliseconds.
const ROUND_TRIP_MS: u32 = 40;
/// The property that keeps the measurements. It isn't a safety property, so searches don't store them.
const MEASURING: &str = "crash-detected";

type Ghost = property::Ghost<Facts>;

/// What a property remembers about a run.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Facts {
    /// What each server believed about each member before this event, unless that's the initial belief.
    beliefs: BTreeMap<(NodeId, NodeId), Belief>,
    incarnations: Incarnations,
    measurements: Measurements,
}

impl Spec for Gossip {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        const {
            &[
                Property {
                    fault_model: |_| Some(ALL_FAULTS),
                    ..always("own-incarnation", own_incarnation, |_, _| text!("gossip-incarnations-are-real"))
                },
                Property {
                    fault_model: |_| Some(ALL_FAULTS),
                    ..always("newer-news-wins", newer_news_wins, |_, _| text!("gossip-never-went-back"))
                },
                Property {
                    fault_model: |config| (config.suspicion > 0).then_some(ALL_FAULTS),
                    ..always("time-to-answer", time_to_answer, |_, world| match world.config().suspicion {
                        0 => text!("gossip-suspicion-is-off"),
                        _ => text!("gossip-suspects-had-time"),
                    })
                },
                Property {
                    fault_model: |config| (config.period > ROUND_TRIP_MS).then_some(CRASHES),
                    ..always("no-false-alarm", no_false_alarm, |_, _| text!("gossip-only-crashed-are-dead"))
                },
                Property {
                    fault_model: |config| (config.period > ROUND_TRIP_MS).then_some(ALL_FAULTS),
                    ..of_state(Mode::Eventually, "lists-converge", |_, world| mistake(world).is_none(), convergence)
                },
                property(
                    Mode::Sometimes,
                    MEASURING,
                    measure,
                    |ghost, _| ghost.measurements.detected > 0,
                    |ghost, _| text!("gossip-crashes-detected", crashes = ghost.measurements.detected),
                ),
            ]
        }
    }
}

fn measure(ghost: &mut Shared<Ghost>, world: &World<Gossip>, happened: &[TraceEvent<Gossip>]) {
    ghost.measurements.observe(world, happened);
}

impl Measurements {
    /// The measurements of the run that this monitor has watched.
    pub fn of(monitor: &Monitor<Gossip>) -> &Self {
        &monitor.ghost(MEASURING).expect("the protocol has this property").measurements
    }
}

/// A change to a server's list.
#[derive(Clone, Copy)]
struct Change {
    node: NodeId,
    old: Belief,
    news: News,
}

/// Finds the changes that a step made to its server's list. `judge` says what's wrong with a change, if anything is.
fn judge_changes(
    ghost: &mut Shared<Ghost>,
    world: &World<Gossip>,
    happened: &[TraceEvent<Gossip>],
    judge: impl Fn(&Facts, Change) -> Option<Text>,
) {
    for event in happened {
        if let TraceEvent::Wrote { .. } | TraceEvent::Crashed { .. } = event {
            ghost.incarnations.observe(event);
        }
        if let TraceEvent::Crashed { node, .. } = event {
            ghost.beliefs.retain(|(server, _), _| server != node);
        }
    }
    let Some(&(TraceEvent::Delivered { to: node, .. } | TraceEvent::Fired { node, .. })) = happened.first() else {
        return;
    };
    let Some(state) = world.node(node).state.and_then(|state| state.member()) else { return };
    for (&member, &belief) in &state.list {
        let old = ghost.beliefs.get(&(node, member)).copied().unwrap_or(Belief::INITIAL);
        if belief != old {
            if let Some(why) = judge(ghost, Change { node, old, news: News { member, belief } }) {
                ghost.break_with(why);
            }
            ghost.beliefs.insert((node, member), belief);
        }
    }
}

fn own_incarnation(ghost: &mut Shared<Ghost>, world: &World<Gossip>, happened: &[TraceEvent<Gossip>]) {
    judge_changes(ghost, world, happened, |facts, Change { node, news: News { member, belief }, .. }| {
        let (incarnation, highest) = (belief.incarnation, facts.incarnations.highest(member));
        (incarnation > highest).then(|| text!("gossip-invented-incarnation", node, member, incarnation, highest))
    });
}

fn newer_news_wins(ghost: &mut Shared<Ghost>, world: &World<Gossip>, happened: &[TraceEvent<Gossip>]) {
    judge_changes(ghost, world, happened, |_, Change { node, old, news: News { member, belief } }| {
        (belief < old).then(|| text!("gossip-went-back", node, member, old = describe(old), new = describe(belief)))
    });
}

/// Each new suspicion starts the timer. A server only lists a member as dead if another server says so, or if that timer
/// expires while the member is still suspected.
fn time_to_answer(ghost: &mut Shared<Ghost>, world: &World<Gossip>, happened: &[TraceEvent<Gossip>]) {
    if world.config().suspicion == 0 {
        return;
    }
    judge_changes(ghost, world, happened, |_, Change { node, old, news }| {
        let suspicion = Timer::Suspicion { member: news.member };
        let was_suspected = old == Belief { health: Health::Suspected, ..news.belief };
        let justifies = |event: &TraceEvent<Gossip>| match (news.belief.health, event) {
            (Health::Alive, _) => true,
            (Health::Suspected, TraceEvent::Armed { timer, .. }) => *timer == suspicion,
            (Health::Dead, TraceEvent::Fired { timer, .. }) => *timer == suspicion && was_suspected,
            (Health::Dead, TraceEvent::Delivered { message, .. }) => message.news().contains(&news),
            _ => false,
        };
        let News { member, belief } = news;
        (!happened.iter().any(justifies))
            .then(|| text!("gossip-had-no-time", node, member, old = describe(old), new = describe(belief)))
    });
}

/// News about an incarnation that has crashed isn't a false alarm, even if the member has restarted since.
fn no_false_alarm(ghost: &mut Shared<Ghost>, world: &World<Gossip>, happened: &[TraceEvent<Gossip>]) {
    judge_changes(ghost, world, happened, |facts, Change { node, news, .. }| {
        let is_false = news.belief.health == Health::Dead && !facts.incarnations.has_crashed(news);
        is_false.then(|| text!("gossip-false-alarm", node, member = news.member))
    });
}

/// A server with a wrong entry in its list, and that entry. A correct list has crashed members as dead, and all others
/// as alive with their current incarnations.
pub fn mistake(world: &World<Gossip>) -> Option<(NodeId, News)> {
    let is_wrong = |(member, belief): &(&NodeId, &Belief)| match world.node(**member) {
        actual if actual.state.is_none() => belief.health != Health::Dead,
        actual => **belief != Belief::alive(actual.disk.incarnation),
    };
    world.servers().find_map(|node| {
        let (&member, &belief) = node.state?.member()?.list.iter().find(is_wrong)?;
        Some((node.id, News { member, belief }))
    })
}

fn convergence(_: &Ghost, world: &World<Gossip>) -> Text {
    match mistake(world) {
        Some((node, news)) => text!("gossip-list-is-wrong", node, member = news.member, belief = describe(news.belief)),
        None => text!("gossip-lists-are-correct"),
    }
}

fn describe(Belief { incarnation, health }: Belief) -> Text {
    match health {
        Health::Alive => text!("gossip-belief-alive", incarnation),
        Health::Suspected => text!("gossip-belief-suspected", incarnation),
        Health::Dead => text!("gossip-belief-dead", incarnation),
    }
}
