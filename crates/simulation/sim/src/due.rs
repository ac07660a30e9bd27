//! Finds out what's due next in a run, and turns it into actions.

use quorum_kernel::{Action, Channel, NodeId, Status, Step};

use crate::{
    AnyWorld, FlightName, LabeledAction, Micros, Origin, Run, Runnable, run::FLIGHTS_FULL, schedule::Due, seam::Machine,
};

impl<P: Runnable> Run<P> {
    /// Returns what's due next, and when. Skips scripted actions that aren't possible.
    pub fn next_due(&self) -> Option<(Micros, LabeledAction<P>, Origin)> {
        let (at, action, origin) = self
            .merged(usize::MAX)
            .find(|(at, action, origin)| *origin != Origin::Script || self.refusal(*at, action).is_none())?;
        // Load never stops, so a full network has to lose something before the run can continue.
        if self.protocol.has_load && self.in_transit.count() >= FLIGHTS_FULL && origin == Origin::Due {
            return Some((at, LabeledAction::Lose(self.in_transit.last_on_fullest_link()?), origin));
        }
        Some((at, action, origin))
    }

    /// Lists everything that's due, soonest first, as it would happen if nothing else did. Leaves out whatever waits
    /// for a paused node, and all scripted actions except for the next one.
    pub fn upcoming(&self) -> impl Iterator<Item = (Micros, LabeledAction<P>, Origin)> + '_ {
        self.merged(1)
    }

    /// Merges up to `max_lines` scripted actions with what's due. If both are due at the same time, the scripted action
    /// comes first.
    fn merged(&self, max_lines: usize) -> impl Iterator<Item = (Micros, LabeledAction<P>, Origin)> + '_ {
        let mut lines = self.prepared.script[self.script_position as usize..].iter().take(max_lines).peekable();
        let mut schedule = self.schedule.iter().filter_map(|(at, due)| Some((at, self.action_of(due)?))).peekable();
        core::iter::from_fn(move || {
            let line = lines.next_if(|(at, _)| schedule.peek().is_none_or(|(due, _)| at <= due));
            let (at, action, origin) = match line {
                Some((at, action)) => (*at, action.clone(), Origin::Script),
                None => schedule.next().map(|(at, action)| (at, action, Origin::Due))?,
            };
            Some((at.max(self.now), action, origin))
        })
    }

    fn action_of(&self, due: &Due<P>) -> Option<LabeledAction<P>> {
        let status = |id| self.world().status(id);
        let is_paused = |id| matches!(status(id), Status::Paused { .. });
        Some(match due {
            Due::Arrive(name) if is_paused(name.to) => return None,
            Due::Arrive(name) if status(name.to) == Status::Down || self.world().is_cut(name.from, name.to) => {
                LabeledAction::Lose(*name)
            }
            // A FIFO channel only delivers its first message, even if later ones are overdue.
            Due::Arrive(name) if !self.at_head(*name) => return None,
            Due::Arrive(name) => LabeledAction::Deliver(*name),
            Due::Lose(name) => LabeledAction::Lose(*name),
            Due::Duplicate(name) => LabeledAction::Duplicate(*name),
            Due::Disconnect { to, .. } if is_paused(*to) => return None,
            Due::Disconnect { from, to, .. } => {
                let step = Action::Step(Step::Disconnect { from: *from, to: *to });
                if self.machine.refusal(step).is_some() {
                    return None;
                }
                LabeledAction::Disconnect { from: *from, to: *to }
            }
            Due::Fire { node, .. } if is_paused(*node) => return None,
            Due::Fire { node, timer } => LabeledAction::Fire { node: *node, timer: timer.clone() },
        })
    }

    fn at_head(&self, name: FlightName) -> bool {
        self.world().channel(name.from, name.to) == Channel::Unordered
            || self.refusal(self.now, &LabeledAction::Deliver(name)).is_none()
    }

    /// Closed connections that a node hasn't learned about yet: the peer, and the node that will learn it.
    pub(crate) fn closing(&self) -> impl Iterator<Item = (NodeId, NodeId)> + '_ {
        self.schedule.iter().filter_map(|(_, due)| match due {
            Due::Disconnect { from, to, .. } => Some((*from, *to)),
            _ => None,
        })
    }

    /// Moves past the scripted actions that were due before this event and weren't possible, and past the event itself
    /// if it's scripted.
    pub(crate) fn advance_script(&mut self, at: Micros, action: &LabeledAction<P>, origin: Origin) {
        while let Some((due, line)) = self.prepared.script.get(self.script_position as usize) {
            let is_this_event = origin == Origin::Script && (*due, line) == (at, action);
            let passed = *due < at || (*due == at && origin != Origin::Manual);
            if !passed {
                break;
            }
            self.script_position += 1;
            if is_this_event {
                break;
            }
        }
    }
}
