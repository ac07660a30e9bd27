//! A shard's state machine. It serves its ranges, and is the donor or the recipient of a move.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use quorum_common::machine::{self, Command};
use quorum_kernel::{NodeId, operation::Meaning, text};
use serde::Serialize;

use super::{
    Bugs, DIRECTORY,
    map::{Map, Range},
    message::{Answer, Body, Move, Output, Replies, Rows},
};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Shard {
    #[serde(skip)]
    pub id: NodeId,
    #[serde(skip)]
    bugs: Bugs,
    /// It's only right about this shard's own ranges.
    #[serde(skip)]
    map: Map,
    pub rows: BTreeMap<Arc<str>, Arc<str>>,
    replies: Replies,
    /// The latest move that it has taken part in.
    pub last_move: Option<(Move, Stage)>,
    /// The keys that were written since it began to copy.
    #[serde(skip)]
    changed: BTreeSet<Arc<str>>,
    /// How many requests for single keys it has served.
    pub load: u32,
}

/// How far a move has got, in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Stage {
    Copying,
    /// The donor no longer serves the range, and the recipient has everything.
    Frozen,
    /// The donor knows that the recipient has everything.
    Committing,
    Released,
}

impl Shard {
    pub(super) fn new(id: NodeId, map: Map, bugs: Bugs) -> Self {
        let (rows, replies, changed) = Default::default();
        Self { id, bugs, map, rows, replies, last_move: None, changed, load: 0 }
    }

    pub fn owns(&self, key: &str) -> bool {
        self.map.find(key).1 == self.id
    }

    /// The range that it still owns, but no longer serves.
    pub fn frozen(&self) -> Option<&Range> {
        let (plan, stage) = self.last_move.as_ref()?;
        let is_frozen = plan.donor == self.id && matches!(stage, Stage::Frozen | Stage::Committing);
        (is_frozen && !self.bugs.keeps_serving).then_some(&plan.range)
    }

    pub fn served(&self) -> Vec<Range> {
        let mut map = self.map.clone();
        self.frozen().into_iter().for_each(|range| map.assign(range, DIRECTORY));
        map.ranges_of(self.id).collect()
    }

    /// Whether it can delete this key: it neither owns it, nor is about to.
    pub fn is_garbage(&self, key: &str) -> bool {
        let is_arriving = |(plan, stage): &(Move, Stage)| *stage != Stage::Released && self.is_in(&plan.range, key);
        !self.owns(key) && !self.last_move.as_ref().is_some_and(is_arriving)
    }

    fn is_in(&self, range: &Range, key: &str) -> bool {
        range.contains(&self.map.placement.position(key))
    }

    pub fn clean_up(&mut self, out: &mut Vec<Output>) {
        let garbage = Vec::from_iter(self.rows.keys().filter(|key| self.is_garbage(key)).cloned());
        self.rows.retain(|key, _| !garbage.contains(key));
        out.extend((!garbage.is_empty()).then(|| Output::Note(text!("sharding-cleans-up", count = garbage.len()))));
    }

    pub fn receive(&mut self, from: NodeId, body: &Body, out: &mut Vec<Output>) {
        match body {
            Body::Request { call, command } => self.serve(from, *call, command, out),
            Body::Scan { call, ranges, between } => {
                assert!(!ranges.is_empty(), "a scan only goes to the shards that it concerns");
                let is_foreign = |range| self.map.ranges().any(|(it, owner)| owner != self.id && it.overlaps(range));
                if ranges.iter().any(is_foreign) && !self.bugs.scans_trust_map {
                    return refuse(from, *call, out);
                }
                if self.frozen().is_some_and(|frozen| ranges.iter().any(|range| range.overlaps(frozen))) {
                    return out.push(Output::Note(text!("sharding-blocks")));
                }
                let is_wanted = |key: &&Arc<str>| match between {
                    None if self.bugs.counts_orphans => true,
                    Some((first, last)) if !(first..=last).contains(key) => false,
                    _ => ranges.iter().any(|range| self.is_in(range, key)),
                };
                let answer = Answer::Keys(self.rows.keys().filter(is_wanted).cloned().collect());
                out.push(Output::Send(from, Body::Reply { call: *call, answer }));
            }
            _ => self.take_part(body, out),
        }
    }

    fn serve(&mut self, client: NodeId, call: u32, command: &Command, out: &mut Vec<Output>) {
        if !self.owns(command.key()) {
            return refuse(client, call, out);
        }
        if self.frozen().is_some_and(|range| self.is_in(range, command.key())) {
            return out.push(Output::Note(text!("sharding-blocks")));
        }
        if self.replies.get(&client).is_none_or(|(latest, _)| call > *latest) {
            let Meaning::KeyValue(request, _) = machine::meaning(command, None) else { unreachable!("it has a key") };
            let mut value = self.rows.remove(&request.key);
            self.replies.insert(client, (call, request.verb.apply(&mut value)));
            self.rows.extend(value.map(|value| (request.key.clone(), value)));
            let is_copying = matches!(&self.last_move, Some((_, Stage::Copying)));
            self.changed.extend((is_copying && !command.is_read()).then_some(request.key));
            self.load += 1;
            out.push(Output::Note(text!("sharding-serves", command)));
        }
        let (call, answer) = self.replies[&client].clone();
        out.push(Output::Send(client, Body::Reply { call, answer: Answer::Key(answer) }));
    }

    /// Handles a message about a move. Each can be a repetition, and then only the answer is repeated.
    fn take_part(&mut self, body: &Body, out: &mut Vec<Output>) {
        if let Body::Donate(plan) | Body::Copy { moving: plan, .. } = body
            && self.last_move.as_ref().is_none_or(|(last, _)| plan.number > last.number)
        {
            self.last_move = Some((plan.clone(), Stage::Copying));
            self.changed.clear();
            if let Body::Copy { rows, .. } = body {
                assert!(rows.keys().all(|key| self.is_in(&plan.range, key)), "a copy only has keys from its range");
                // Its orphans from an earlier move could be out of date.
                let placement = self.map.placement;
                self.rows.retain(|key, _| !plan.range.contains(&placement.position(key)));
                self.store(rows);
                out.push(Output::Note(text!("sharding-stores-copy", range = plan.range)));
            }
        }
        let Some((plan, stage)) = self.last_move.clone() else { return };
        let (number, range) = (plan.number, &plan.range);
        assert!((plan.donor == self.id) != (plan.recipient == self.id), "a shard is either the donor or the recipient");
        let next = match body {
            Body::Donate(other) | Body::Copy { moving: other, .. } if *other == plan => stage,
            Body::Copied { number: other } if *other == number && stage == Stage::Copying => {
                out.push(Output::Note(text!("sharding-freezes", range)));
                Stage::Frozen
            }
            Body::Changes { number: other, rows, replies } if *other == number => {
                if stage == Stage::Copying {
                    self.store(rows);
                    for (client, reply) in replies {
                        let own = self.replies.entry(*client).or_insert_with(|| reply.clone());
                        *own = reply.max(own).clone();
                    }
                }
                stage.max(Stage::Frozen)
            }
            Body::Ready { number: other } if *other == number && stage == Stage::Frozen => Stage::Committing,
            Body::Release { number: other } if *other == number => {
                if stage != Stage::Released {
                    self.map.assign(range, plan.recipient);
                    let note = if plan.donor == self.id { "sharding-lets-go" } else { "sharding-takes-over" };
                    out.push(Output::Note(text!(note, range)));
                }
                Stage::Released
            }
            _ => return,
        };
        assert!(next >= stage, "a move never returns to an earlier stage");
        out.push(self.progress(&plan, next));
        self.last_move = Some((plan, next));
    }

    /// The message that gets a move past this stage.
    fn progress(&self, plan: &Move, stage: Stage) -> Output {
        let number = plan.number;
        let rows = |keys: &mut dyn Iterator<Item = &Arc<str>>| -> Rows {
            let keys = keys.filter(|key| self.is_in(&plan.range, key));
            keys.map(|key| (key.clone(), self.rows.get(key).cloned())).collect()
        };
        let (to, body) = match (stage, plan.donor == self.id) {
            (Stage::Copying, true) => {
                (plan.recipient, Body::Copy { moving: plan.clone(), rows: rows(&mut self.rows.keys()) })
            }
            (Stage::Copying, false) => (plan.donor, Body::Copied { number }),
            (Stage::Frozen, true) => {
                let replies = if self.bugs.leaves_replies_behind { Replies::new() } else { self.replies.clone() };
                (plan.recipient, Body::Changes { number, rows: rows(&mut self.changed.iter()), replies })
            }
            (Stage::Frozen, false) => (plan.donor, Body::Ready { number }),
            (Stage::Committing, _) => (DIRECTORY, Body::CommitMove { number }),
            (Stage::Released, _) => (DIRECTORY, Body::Released { number }),
        };
        Output::Send(to, body)
    }

    fn store(&mut self, rows: &Rows) {
        for (key, value) in rows {
            self.rows.remove(key);
            self.rows.extend(value.clone().map(|value| (key.clone(), value)));
        }
    }
}

fn refuse(client: NodeId, call: u32, out: &mut Vec<Output>) {
    out.extend([Output::Note(text!("sharding-refuses", client)), Output::Send(client, Body::WrongShard { call })]);
}
