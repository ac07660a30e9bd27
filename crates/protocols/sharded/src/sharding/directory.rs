//! The directory's state machine. It has the map, and drives each move to its end.

use std::collections::{BTreeMap, BTreeSet};

use quorum_kernel::{NodeId, text};
use serde::Serialize;

use super::{
    map::Map,
    message::{Answer, Body, Move, Output},
};

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Directory {
    pub map: Map,
    pub moving: Option<Moving>,
    #[serde(skip)]
    moves: u32,
    /// Each client's latest call that's finished.
    #[serde(skip)]
    finished: BTreeMap<NodeId, u32>,
}

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Moving {
    #[serde(flatten)]
    pub plan: Move,
    #[serde(skip)]
    call: (NodeId, u32),
    /// Once the move is committed: the shards that haven't confirmed that.
    pub unreleased: Option<BTreeSet<NodeId>>,
}

impl Directory {
    pub fn new(map: Map) -> Self {
        Self { map, ..Self::default() }
    }

    /// What the current move is waiting for. The leader repeats these messages.
    pub fn reminders(&self) -> Vec<Output> {
        let Some(Moving { plan, unreleased, .. }) = &self.moving else { return Vec::new() };
        let release = |shard: &NodeId| Output::Send(*shard, Body::Release { number: plan.number });
        let donate = || vec![Output::Send(plan.donor, Body::Donate(plan.clone()))];
        unreleased.as_ref().map_or_else(donate, |shards| shards.iter().map(release).collect())
    }

    pub fn receive(&mut self, from: NodeId, body: &Body, out: &mut Vec<Output>) {
        match (body, &mut self.moving) {
            (Body::GetMap, _) => out.push(Output::Send(from, Body::Map(self.map.clone()))),
            (Body::Split { call, .. } | Body::Move { call, .. }, _) if self.finished.get(&from) >= Some(call) => {
                self.finish((from, *call), out);
            }
            (Body::Split { call, key }, None) => {
                self.map.split(&self.map.placement.position(key));
                self.map.version += 1;
                out.push(Output::Note(text!("sharding-splits", range = self.map.find(key).0)));
                self.finish((from, *call), out);
            }
            (Body::Move { call, key, shard }, None) => self.begin((from, *call), key, *shard, out),
            (Body::CommitMove { number }, Some(Moving { plan, unreleased: unreleased @ None, .. }))
                if plan.number == *number =>
            {
                let is_unchanged = self.map.ranges_of(plan.donor).any(|range| range == plan.range);
                assert!(is_unchanged, "the donor owns the whole range until the move is committed");
                self.map.assign(&plan.range, plan.recipient);
                self.map.version += 1;
                *unreleased = Some([plan.donor, plan.recipient].into());
                out.push(Output::Note(text!("sharding-commits", range = plan.range, shard = plan.recipient)));
                out.extend(self.reminders());
            }
            (Body::Released { number }, Some(Moving { plan, call, unreleased: Some(shards) }))
                if plan.number == *number =>
            {
                shards.remove(&from);
                if shards.is_empty() {
                    let call = *call;
                    self.moving = None;
                    self.finish(call, out);
                }
            }
            // A split or a move has to wait for the current move. Its client retries.
            _ => {}
        }
    }

    fn begin(&mut self, call: (NodeId, u32), key: &str, recipient: NodeId, out: &mut Vec<Output>) {
        assert!(self.moving.is_none(), "there's one move at a time");
        let (range, donor) = self.map.find(key);
        if donor == recipient {
            out.push(Output::Note(text!("sharding-already-there", range, shard = donor)));
            return self.finish(call, out);
        }
        self.moves += 1;
        let plan = Move { number: self.moves, range, donor, recipient };
        self.moving = Some(Moving { plan, call, unreleased: None });
        out.extend(self.reminders());
    }

    fn finish(&mut self, (client, call): (NodeId, u32), out: &mut Vec<Output>) {
        let latest = self.finished.entry(client).or_default();
        *latest = call.max(*latest);
        out.push(Output::Send(client, Body::Reply { call, answer: Answer::Version(self.map.version) }));
    }
}
