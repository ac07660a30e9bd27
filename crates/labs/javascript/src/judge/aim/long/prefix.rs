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

/// A prefix ends early after this many events, so that a slow design's tests still finish.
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
    /// If that's the leader, how often it gets a request first that no other server hears of. Otherwise, it's 0.
    stranded: usize,
    /// How often the leader gets a request in the end, while it reaches no other server.
    backlog: usize,
}

impl Shape {
    /// One leader, and no server misses anything.
    pub const fn steady(requests: usize) -> Self {
        Self { requests, reign: usize::MAX, absence: 0..0, stranded: 0, backlog: 0 }
    }

    /// Whether the absent server has another entry wherever the others have one. That only makes sense for a replicated log.
    pub fn diverges(&self) -> bool {
        self.stranded > 1
    }
}

/// Short ones come first, so that a bug fails in a run that isn't much longer than it needs.
pub static SHAPES: [Shape; 7] = [
    Shape { requests: 45, reign: 3, absence: 12..39, stranded: 1, backlog: 0 },
    Shape { requests: 21, reign: 2, absence: 0..0, stranded: 0, backlog: 140 },
    Shape { requests: 115, reign: 1, absence: 0..0, stranded: 0, backlog: 0 },
    Shape { requests: 150, reign: 110, absence: 70..140, stranded: 1, backlog: 0 },
    Shape { requests: 300, reign: 300, absence: 5..290, stranded: 0, backlog: 0 },
    Shape { requests: 560, reign: 270, absence: 250..290, stranded: 1, backlog: 0 },
    // Each snapshot of the new leader ends inside of the old one's log.
    Shape { requests: 215, reign: 1_000, absence: 5..215, stranded: 215, backlog: 0 },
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
    /// Whether the first server has requests that the others haven't heard of.
    pub has_backlog: bool,
    /// Copies of earlier requests that are still in flight, oldest first.
    pub old_requests: Vec<Flight>,
}

pub struct Prefix {
    pub actions: Vec<Action>,
    pub checkpoints: Vec<Checkpoint>,
    pub landmarks: Landmarks,
    pub is_complete: bool,
}

impl Prefix {
    pub fn new(cluster: Cluster) -> Self {
        let group = cluster.world.members().server_ids().collect();
        let start =
            Checkpoint { cluster, position: 0, group, absent: None, has_backlog: false, old_requests: Vec::new() };
        Self { actions: Vec::new(), checkpoints: vec![start], landmarks: Landmarks::default(), is_complete: false }
    }

    /// The events that have been spent on it and on its endings.
    pub fn work(&self) -> usize {
        self.checkpoints[0].cluster.meter.events()
    }

    /// Plays one more request. If that stops the run, the prefix ends before it.
    pub fn extend(&mut self, shape: &Shape, dice: &mut Dice) -> Result<(), Stop> {
        let nth = self.checkpoints.len() - 1;
        let mut now = self.checkpoints[nth].clone();
        now.cluster.writes = Some(Vec::new());
        now.advance(shape, nth, dice).inspect_err(|_| self.is_complete = true)?;
        self.landmarks.observe(nth, &now.cluster.actions, now.cluster.writes.take().unwrap_or_default());
        self.actions.append(&mut now.cluster.actions);
        now.position = self.actions.len();
        // Without messages between servers, requests are cheap.
        let length = shape.requests + if now.group.len() == 1 { shape.requests } else { shape.backlog };
        self.checkpoints.push(now);
        self.is_complete = nth + 1 == length || self.work() > WORK_MAX || self.actions.len() > ACTIONS_MAX;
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
                None if shape.stranded > 0 && contract != Contract::Consensus => {
                    return self.lose_leader(shape.stranded, dice);
                }
                None => self.absent = self.group.pop(),
            }
        }
        if is_replicated && contract == Contract::Consensus {
            return Ok(self.waste_ballot(dice)?);
        }
        if is_replicated && contract != Contract::Election && nth >= shape.requests {
            self.has_backlog = true;
            return Ok(self.strand_request()?);
        }
        // In an election, only the term grows.
        if is_replicated && (contract == Contract::Election || (nth + 1).is_multiple_of(shape.reign)) {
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

    /// The leader takes a request this many times, and leaves. The others then put other requests in those places.
    fn lose_leader(&mut self, times: usize, dice: &mut Dice) -> Result<(), Stop> {
        (1..times).try_for_each(|_| self.strand_request())?;
        self.ask_again(NodeId::client(1))?;
        self.deliver_only_to(&self.group.clone())?;
        self.cluster.hold_all()?;
        self.absent = Some(self.group.remove(0));
        turn(&self.group, End::Answered, Faults::default()).play(&mut self.cluster, dice)?;
        Calm::among(&self.group).settle(&mut self.cluster, dice)
    }

    /// Once a value is chosen, not much can go wrong. So a server starts an attempt, but the answers are lost.
    fn waste_ballot(&mut self, dice: &mut Dice) -> Outcome {
        self.ask_again(NodeId::client(1))?;
        self.deliver_only_to(&self.group.clone())?;
        if self.cluster.fresh.is_empty() || dice.chance(50) {
            self.cluster.wake(dice.pick(&self.group))?;
        }
        self.deliver_only_to(&self.group.clone())?;
        self.deliver_only_to(&[])
    }

    /// c1 tries each server, but only reaches the leader, whose messages are lost.
    fn strand_request(&mut self) -> Outcome {
        (0..self.group.len()).try_for_each(|_| self.ask_again(NodeId::client(1)))?;
        self.deliver_only_to(&[self.group[0]])?;
        self.deliver_only_to(&[])
    }

    /// Lets a client repeat its request, or gives it one.
    pub fn ask_again(&mut self, client: NodeId) -> Outcome {
        let request = Request::writing(self.cluster.world.config().contract, self.cluster.values);
        let step = self.cluster.next_timer(client).unwrap_or(Step::Invoke { client, request });
        self.cluster.act(Action::Step(step)).map(drop)
    }

    /// Delivers the fresh messages to these servers, and loses the others. Messages that follow from them stay fresh.
    pub fn deliver_only_to(&mut self, servers: &[NodeId]) -> Outcome {
        mem::take(&mut self.cluster.fresh).into_iter().try_for_each(|flight| {
            if servers.contains(&flight.to) {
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
