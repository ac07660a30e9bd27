//! The first part of a long run: many requests, changes of leader, and a server that misses most of them.

use std::{mem, ops::Range};

use quorum_kernel::{Contract, NodeId, Step};

use super::{
    calm::{Calm, Stop},
    landmarks::Landmarks,
};
use crate::{
    Request,
    client::Stage,
    judge::aim::{
        cluster::{Action, Cluster, Flight, Outcome},
        dice::Dice,
        plans::turn,
        turn::{End, Faults},
    },
};

/// A prefix ends early after this many events, because the page gives up on code that doesn't respond.
const WORK_MAX: usize = 50_000;
/// It also has to fit into a recording, together with its ending.
const ACTIONS_MAX: usize = 15_000;
/// One request in this many writes a key that's never written again.
const OWN_KEY_EVERY: usize = 16;

pub struct Shape {
    requests: usize,
    /// Another server takes over after this many requests.
    reign: usize,
    /// The requests that one server misses.
    absence: Range<usize>,
    /// Whether that's the leader, which leaves with a request that no other server has.
    leader_leaves: bool,
}

/// Short ones come first, so that a bug fails in a run that isn't much longer than it needs.
pub const SHAPES: [Shape; 5] = [
    Shape { requests: 45, reign: 3, absence: 12..39, leader_leaves: true },
    Shape { requests: 115, reign: 1, absence: 0..0, leader_leaves: false },
    Shape { requests: 150, reign: 110, absence: 70..140, leader_leaves: true },
    Shape { requests: 300, reign: 300, absence: 5..290, leader_leaves: false },
    Shape { requests: 560, reign: 270, absence: 250..290, leader_leaves: true },
];

/// The state between two requests.
#[derive(Clone)]
pub struct Checkpoint {
    /// Its list of actions starts here.
    pub cluster: Cluster,
    /// How many actions of the prefix have led to it.
    pub position: usize,
    /// The servers that take part. The first has replied last.
    pub group: Vec<NodeId>,
    pub absent: Option<NodeId>,
    /// Copies of earlier requests that are still in flight, oldest first.
    pub old_requests: Vec<Flight>,
}

pub struct Prefix {
    pub actions: Vec<Action>,
    pub checkpoints: Vec<Checkpoint>,
    pub landmarks: Landmarks,
}

impl Prefix {
    pub fn new(cluster: Cluster) -> Self {
        let group = cluster.world.members().server_ids().collect();
        let start = Checkpoint { cluster, position: 0, group, absent: None, old_requests: Vec::new() };
        Self { actions: Vec::new(), checkpoints: vec![start], landmarks: Landmarks::default() }
    }

    /// The events that have been spent on it and on its endings.
    pub fn work(&self) -> usize {
        self.checkpoints[0].cluster.meter.events()
    }

    pub fn play(&mut self, shape: &Shape, dice: &mut Dice) -> Result<(), Stop> {
        let mut now = self.checkpoints[0].clone();
        // Without messages between servers, requests are cheap.
        let requests = shape.requests * if now.group.len() == 1 { 2 } else { 1 };
        for nth in 0..requests {
            now.cluster.writes = Some(Vec::new());
            now.advance(shape, nth, dice)?;
            self.landmarks.observe(nth, &now.cluster.actions, now.cluster.writes.take().unwrap_or_default());
            self.actions.append(&mut now.cluster.actions);
            now.position = self.actions.len();
            self.checkpoints.push(now.clone());
            if self.work() > WORK_MAX || self.actions.len() > ACTIONS_MAX {
                break;
            }
        }
        Ok(())
    }
}

impl Checkpoint {
    fn advance(&mut self, shape: &Shape, nth: usize, dice: &mut Dice) -> Result<(), Stop> {
        let contract = self.cluster.world.config().contract;
        let is_replicated = self.cluster.world.members().servers >= 3;
        if is_replicated && shape.absence.contains(&nth) != self.absent.is_some() {
            match self.absent.take() {
                Some(server) => self.group.push(server),
                None if shape.leader_leaves && contract != Contract::Consensus => return self.lose_leader(dice),
                None => self.absent = self.group.pop(),
            }
        }
        if is_replicated && contract == Contract::Consensus {
            return Ok(self.waste_ballot(dice)?);
        }
        if is_replicated && (nth + 1).is_multiple_of(shape.reign) {
            self.group.rotate_left(1);
            self.take_over(dice)?;
        }
        // c1 reaches high IDs. c3 falls silent early, so that only an old part of the state knows about it.
        let client = NodeId::client(match nth {
            1 => 3,
            _ if nth % 12 == 2 => 2,
            _ => 1,
        });
        let request = match contract {
            Contract::Kv if nth % OWN_KEY_EVERY == 3 => Request::Put { key: own_key(nth).into(), value: "1".into() },
            _ if nth % 20 == 19 => Request::reading(contract, self.cluster.values),
            _ => Request::writing(contract, self.cluster.values),
        };
        let keeps_copies = matches!(nth, 0 | 1 | 8) || nth % (shape.requests / 3) == 14;
        let calm = Calm { group: &self.group.clone(), copy: if keeps_copies { 40 } else { 0 } };
        let earlier = mem::take(&mut self.cluster.fresh);
        self.cluster.act(Action::Step(Step::Invoke { client, request }))?;
        if keeps_copies && contract != Contract::Election {
            self.keep_copies(client)?;
        }
        self.cluster.fresh.extend(earlier);
        calm.settle(&mut self.cluster, dice)?;
        let leader = self.group.iter().position(|id| *id == self.cluster.client(client).server);
        self.group.rotate_left(leader.unwrap_or(0));
        Ok(())
    }

    /// Lets a client repeat its request to each server, and keeps those messages in flight.
    fn keep_copies(&mut self, client: NodeId) -> Outcome {
        for _ in 0..self.cluster.world.members().servers {
            self.old_requests.extend(self.cluster.fresh.drain(..));
            let retry = self.cluster.next_timer(client).expect("a client that waits has a timer");
            self.cluster.act(Action::Step(retry))?;
        }
        // An old release is as dangerous as an old acquire.
        if self.cluster.world.config().contract == Contract::Lock && self.cluster.client(client).stage == Stage::Waiting
        {
            for _ in 0..2 {
                let Some(flight) = self.cluster.fresh.pop_front() else { break };
                self.cluster.act(Action::Step(flight.delivery()))?;
            }
            if self.cluster.client(client).stage == Stage::Holding {
                self.cluster.wake(client)?;
                return self.keep_copies(client);
            }
        }
        Ok(())
    }

    /// The first server's timers expire, and the group hears from it.
    pub fn take_over(&mut self, dice: &mut Dice) -> Result<(), Stop> {
        self.cluster.wake(self.group[0])?;
        Calm::among(&self.group).settle(&mut self.cluster, dice)
    }

    /// The leader takes a request and leaves. The others then put another request in its place.
    fn lose_leader(&mut self, dice: &mut Dice) -> Result<(), Stop> {
        let contract = self.cluster.world.config().contract;
        let request = Request::writing(contract, self.cluster.values);
        self.cluster.act(Action::Step(Step::Invoke { client: NodeId::client(1), request }))?;
        self.deliver_only_fresh()?;
        self.cluster.hold_all()?;
        self.absent = Some(self.group.remove(0));
        turn(&self.group, End::Answered, Faults::default()).play(&mut self.cluster, dice)?;
        Calm::among(&self.group).settle(&mut self.cluster, dice)
    }

    /// Once a value is chosen, not much can go wrong. So a server starts an attempt, but the answers are lost.
    fn waste_ballot(&mut self, dice: &mut Dice) -> Outcome {
        let client = NodeId::client(1);
        let request = Request::writing(Contract::Consensus, self.cluster.values);
        let step = self.cluster.next_timer(client).unwrap_or(Step::Invoke { client, request });
        self.cluster.act(Action::Step(step))?;
        self.deliver_only_fresh()?;
        if self.cluster.fresh.is_empty() || dice.chance(50) {
            self.cluster.wake(dice.pick(&self.group))?;
        }
        self.deliver_only_fresh()?;
        mem::take(&mut self.cluster.fresh).into_iter().try_for_each(|flight| self.cluster.lose(flight))
    }

    /// Delivers the fresh messages to the group, but not those that follow from them.
    fn deliver_only_fresh(&mut self) -> Outcome {
        mem::take(&mut self.cluster.fresh).into_iter().try_for_each(|flight| {
            if self.group.contains(&flight.to) {
                self.cluster.act(Action::Step(flight.delivery())).map(drop)
            } else {
                self.cluster.lose(flight)
            }
        })
    }
}

/// The key that's written once, close to this request.
pub fn own_key(nth: usize) -> String {
    format!("k{}", nth / OWN_KEY_EVERY)
}
