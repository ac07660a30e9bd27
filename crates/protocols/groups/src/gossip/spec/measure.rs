//! Measures a run from the outside: message load, detection times and false alarms.
//!
//! A world has no clock, so time is counted in protocol periods. If m members are running, m of their periods end in one
//! period of real time, so each one moves our clock by 1/m. A single detection time can be off by up to a period, but
//! the errors cancel out on average.

use std::collections::{BTreeMap, BTreeSet};

use quorum_kernel::{NodeId, Status, TraceEvent, World};
use serde::Serialize;

use super::incarnations::Incarnations;
use crate::gossip::{Gossip, Health, News, Note, Timer};

/// How many crashes are remembered.
const CRASHES_MAX: usize = 4;

/// What has been measured in a run so far.
#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Measurements {
    /// The time since the start, in units of [`Measurements::PERIOD`].
    now: u64,
    incarnations: Incarnations,
    pub load: BTreeMap<NodeId, Load>,
    /// The latest crashes, oldest first.
    pub crashes: Vec<Crash>,
    /// How many crashes have been detected.
    pub detected: u32,
    /// How many probes only succeeded because another member helped.
    pub indirect_acks: u32,
    /// The incarnations that were suspected or declared dead although they hadn't crashed.
    false_alarms: BTreeSet<News>,
}

/// How many messages a member has sent to other members, and in how many periods.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Load {
    pub messages: u64,
    pub periods: u64,
}

/// A crash, and how long it took to detect, in units of [`Measurements::PERIOD`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Crash {
    pub member: NodeId,
    /// When it happened. `None` once the member has restarted.
    down_since: Option<u64>,
    /// The time until the first probe failed.
    pub first_detection: Option<u64>,
    /// The time until all running members listed it as dead.
    pub known_to_all: Option<u64>,
}

impl Measurements {
    /// The length of a period. All cluster sizes divide it.
    pub const PERIOD: u64 = 2_520;

    /// How many incarnations were wrongly listed with this health.
    pub fn false_alarms(&self, health: Health) -> u64 {
        self.false_alarms.iter().filter(|news| news.belief.health == health).count() as u64
    }

    pub(crate) fn observe(&mut self, world: &World<Gossip>, happened: &[TraceEvent<Gossip>]) {
        let step = || Self::PERIOD / world.servers().filter(|node| node.status == Status::Up).count().max(1) as u64;
        for event in happened {
            self.incarnations.observe(event);
            match event {
                TraceEvent::Fired { node, timer: Timer::Period } => {
                    self.now += step();
                    self.load.entry(*node).or_default().periods += 1;
                }
                TraceEvent::Sent { from, to, .. } if !from.is_client() && !to.is_client() => {
                    self.load.entry(*from).or_default().messages += 1;
                }
                TraceEvent::Crashed { node, .. } if !node.is_client() && self.ongoing(*node).is_none() => {
                    // On average, a crash happens halfway between two steps of our clock.
                    let down_since = Some(self.now + step() / 2);
                    self.crashes.drain(..self.crashes.len().saturating_sub(CRASHES_MAX - 1));
                    self.crashes.push(Crash { member: *node, down_since, first_detection: None, known_to_all: None });
                }
                TraceEvent::Booted(node) => self.ongoing(*node).into_iter().for_each(|crash| crash.down_since = None),
                TraceEvent::Noted { note: Note::GetsIndirectAck { .. }, .. } => self.indirect_acks += 1,
                TraceEvent::Noted { note: Note::Accuses(news) | Note::Confirms(news), .. } => self.count_alarm(*news),
                _ => {}
            }
        }
        for crash in self.crashes.iter_mut().filter(|crash| crash.known_to_all.is_none()) {
            let mut lists = world.servers().filter_map(|node| Some(&node.state?.member()?.list));
            if let (Some(since), Some(_)) = (crash.down_since, crash.first_detection)
                && lists.all(|list| list.get(&crash.member).is_some_and(|belief| belief.health == Health::Dead))
            {
                crash.known_to_all = Some(self.now.saturating_sub(since));
            }
        }
    }

    /// The member's crash, if it's still down.
    fn ongoing(&mut self, member: NodeId) -> Option<&mut Crash> {
        self.crashes.iter_mut().find(|crash| crash.member == member && crash.down_since.is_some())
    }

    fn count_alarm(&mut self, news: News) {
        let now = self.now;
        if !self.incarnations.has_crashed(news) {
            self.false_alarms.insert(news);
        } else if let Some(crash) = self.ongoing(news.member).filter(|crash| crash.first_detection.is_none()) {
            crash.first_detection = crash.down_since.map(|since| now.saturating_sub(since));
            self.detected += 1;
        }
    }
}
