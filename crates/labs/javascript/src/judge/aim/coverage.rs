//! Coverage guidance: runs continue from states of a kind that hasn't been seen before.

use std::collections::{BTreeMap, BTreeSet};

use quorum_kernel::{Choice, NodeId, digest};

use super::{
    Verdict, audit,
    cluster::{Cluster, Outcome},
    dice::Dice,
    plans,
    shorten::shorten,
};

/// One state of each kind, with the number of turns that have led to it.
#[derive(Default)]
pub struct Corpus {
    states: Vec<(Cluster, usize)>,
    kinds: BTreeMap<u64, usize>,
}

/// The most turns in a run.
const TURNS_MAX: usize = 10;
/// The most states that are kept. A design with many fields has more kinds than fit into memory.
const STATES_MAX: usize = 2_000;

impl Corpus {
    /// Plays a few turns from one of the states.
    pub fn run(&mut self, choice: &Choice, seed: u64) -> Verdict {
        self.extend(choice, &mut Dice::new(seed)).map_err(|actions| shorten(choice, actions))
    }

    fn extend(&mut self, choice: &Choice, dice: &mut Dice) -> Outcome<usize> {
        if self.states.is_empty() {
            self.states.push((Cluster::start(choice)?, 0));
        }
        let (mut cluster, mut turns) = self.states[dice.below(self.states.len())].clone();
        let (faults, mut steps) = (plans::any_faults(dice), 0);
        for _ in 0..1 + dice.below(3) {
            steps += plans::any_turn(dice, cluster.world.members(), faults).play(&mut cluster, dice)?;
            turns += 1;
            let next = self.states.len();
            if turns < TURNS_MAX && next < STATES_MAX {
                let at = *self.kinds.entry(kind(&cluster)).or_insert(next);
                if at == next {
                    self.states.push((cluster.clone(), turns));
                } else if turns <= self.states[at].1 {
                    self.states[at] = (cluster.clone(), turns);
                }
            }
        }
        Ok(steps + audit(cluster, dice)?)
    }
}

/// How the servers relate to each other, whatever their names and values: which timers each has, and in which fields of
/// the disk it's equal to, behind or at odds with each other one.
fn kind(cluster: &Cluster) -> u64 {
    let world = &cluster.world;
    let fields: BTreeSet<_> = world.servers().flat_map(|server| server.disk.keys()).collect();
    let relation = |one: NodeId, other: NodeId| {
        let compare = |field| {
            let [one, other] = [one, other].map(|id| world.node(id).disk.get(field).map_or("", |json| &*json.0));
            let begins = |whole: &str, part: &str| whole.starts_with(part.trim_end_matches([']', '}']));
            // Longer numbers and lists are ahead. Strings are names or values, which have no order.
            let is_string = one.starts_with('"') || other.starts_with('"');
            let order =
                if is_string { i8::from(one != other) } else { (one.len(), one).cmp(&(other.len(), other)) as i8 };
            (order, begins(one, other) || begins(other, one))
        };
        digest(&fields.iter().map(|field| compare(*field)).collect::<Vec<_>>())
    };
    let servers = || world.members().server_ids();
    let view = |id| {
        let others = servers().fold(0_u64, |sum, other| sum.wrapping_add(relation(id, other)));
        digest(&(world.timers(id).collect::<Vec<_>>(), others))
    };
    servers().map(view).fold(0, u64::wrapping_add)
}
