//! Finds the steps of a long run in which the servers do something for the first time, such as taking a snapshot.
//! That way, the tests don't have to guess a design's thresholds.

use std::{
    collections::{BTreeMap, BTreeSet},
    sync::Arc,
};

use quorum_kernel::{NodeId, Step, digest};

use crate::{Write, judge::aim::cluster::Action};

/// The other tests cover everything that happens during this many requests.
const EARLY: usize = 4;

#[derive(Default)]
pub struct Landmarks {
    /// Steps with a new kind of write or message. Each has its checkpoint, and its index among the actions after that.
    pub steps: Vec<(usize, usize)>,
    /// The checkpoints after which a number in a message gains a digit.
    pub carries: Vec<usize>,
    seen: BTreeSet<u64>,
    /// For each field of each disk, its length and how often that has dropped by a third.
    fields: BTreeMap<(NodeId, Arc<str>), (usize, usize)>,
}

impl Landmarks {
    /// Takes in what has happened after a checkpoint.
    pub fn observe(&mut self, checkpoint: usize, actions: &[Action], writes: Vec<(usize, NodeId, Write)>) {
        let mut is_new = |feature| self.seen.insert(feature) && checkpoint >= EARLY;
        for (index, node, Write { field, value }) in writes {
            let length = value.map_or(0, |json| json.0.len());
            let (before, drops) = self.fields.entry((node, field.clone())).or_default();
            // Short values, such as a vote, shrink all the time.
            *drops += usize::from(*before > 40 && length < *before * 2 / 3);
            *before = length;
            if is_new(digest(&(node, field, (*drops).min(2)))) {
                self.steps.push((checkpoint, index));
            }
        }
        for (index, action) in actions.iter().enumerate() {
            let Action::Step(Step::Deliver { message, .. }) = action else { continue };
            if is_new(digest(&message.kind_name())) {
                // A write happens on every server, but a message may only be sent once.
                self.steps.extend([(checkpoint, index); 3]);
            }
            if long_numbers(&message.body.0).filter(|number| is_new(digest(number))).count() > 0 {
                self.carries.push(checkpoint);
            }
        }
        self.carries.dedup();
    }
}

/// For each number with several digits, the word before it and its length.
fn long_numbers(json: &str) -> impl Iterator<Item = (&str, usize)> {
    let mut name = "";
    json.split(|c: char| !c.is_ascii_alphanumeric()).filter_map(move |word| {
        let digits = word.bytes().take_while(u8::is_ascii_digit).count();
        if digits == 0 && !word.is_empty() {
            name = word;
        }
        (digits > 1).then_some((name, digits))
    })
}
