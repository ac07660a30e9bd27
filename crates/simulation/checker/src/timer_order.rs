//! The order in which timers expire in the fair schedule.
//!
//! A search lets any timer expire at any moment, but the fair schedule must not. If a failure detector's timer expired
//! although heartbeats keep arriving, the failover could repair a cluster that would really be stuck forever.

use quorum_kernel::{Action, Effect, NodeId, Protocol, Step, TraceEvent, World, digest};

/// A clock for a world that has none. Messages take no time, and timers take as long as they were set for.
pub struct TimerOrder<P: Protocol> {
    now: u64,
    /// The timers that are set, each with the time at which it's due.
    due: Vec<(u64, NodeId, P::Timer)>,
}

impl<P: Protocol> TimerOrder<P> {
    /// Starts the clock. The world doesn't say how long its timers run. But a timer that repeats shows its period when it
    /// expires, and the others wait until all of those have had their turn.
    pub fn of(world: &World<P>) -> Self {
        let (mut due, mut late) = (Vec::new(), 0);
        for node in world.members().iter() {
            for timer in world.timers(node) {
                let effects =
                    world.preview_effects(&Step::Fire { node, timer: timer.clone() }, None).unwrap_or_default();
                let period = effects.into_iter().find_map(|effect| match effect {
                    Effect::SetTimer { timer: set, after } if set == *timer => Some(u64::from(*after.end())),
                    _ => None,
                });
                late = late.max(period.map_or(0, |period| period + 1));
                due.push((period.unwrap_or(u64::MAX), node, timer.clone()));
            }
        }
        for (at, ..) in &mut due {
            *at = late.min(*at);
        }
        Self { now: 0, due }
    }

    /// Follows the timers that an action has set or canceled.
    pub fn observe(&mut self, happened: &[TraceEvent<P>]) {
        for event in happened {
            match event {
                TraceEvent::Armed { node, timer, after } => {
                    // Protocols rely on random timeouts to break ties.
                    let (least, most) = (u64::from(*after.start()), u64::from(*after.end()));
                    let ticks = least + digest(&(self.now, node)) % (most - least + 1);
                    self.disarm(*node, timer);
                    self.due.push((self.now + ticks, *node, timer.clone()));
                }
                TraceEvent::Disarmed { node, timer } => self.disarm(*node, timer),
                _ => {}
            }
        }
    }

    fn disarm(&mut self, node: NodeId, timer: &P::Timer) {
        if let Some(at) = self.due.iter().position(|(_, owner, other)| *owner == node && other == timer) {
            self.due.swap_remove(at);
        }
    }

    /// Advances the clock to the next timer, and returns the action that lets it expire.
    pub fn next(&mut self) -> Option<Action<P>> {
        let first = (0..self.due.len()).min_by_key(|at| &self.due[*at])?;
        let (at, node, timer) = self.due.swap_remove(first);
        self.now = at;
        Some(Action::Step(Step::Fire { node, timer }))
    }
}
