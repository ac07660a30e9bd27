//! Turns a run that a search found, given as a list of actions, into a history.

use quorum_kernel::{Action, ClockSlip, NodeId, Refusal, Step, Timing};

use crate::{ActionError, FlightName, History, LabeledAction, LinkEnds, Micros, Run, Runnable, TICK_US};

/// How much time passes before an action that has no due time.
const GAP_US: Micros = 1_000;

/// Why the actions of a search can't be turned into a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum NotARun {
    /// The action at this index, from 0, isn't possible. The search started in another state than the scenario.
    Refused(usize, ActionError),
}

impl<P: Runnable> History<P> {
    /// Continues from the cursor with the actions of a run that a search found. `timing` is the one that the search
    /// used.
    ///
    /// With unbounded time, each action happens when it's due, or later if the order of the actions requires that.
    /// Anything else that's due earlier has to wait.
    ///
    /// With bounded time, the search has decided when things happen: a tick takes [`TICK_US`], and everything else
    /// takes no time. Clocks then show the same as in the search, as long as the scenario's clocks are exact. The
    /// driver's own due times don't matter.
    ///
    /// # Errors
    /// If an action isn't possible. The actions before it stay in the history.
    pub fn follow(&mut self, timing: Timing, actions: &[Action<P>]) -> Result<(), NotARun> {
        let mut now = self.at();
        for (index, action) in actions.iter().enumerate() {
            if timing != Timing::Asynchronous && *action == Action::Tick {
                now += TICK_US;
                continue;
            }
            let refused = |why| NotARun::Refused(index, why);
            let (action, due) = self.run().labeled_action_for(action).map_err(refused)?;
            if timing == Timing::Asynchronous {
                now = due.unwrap_or(0).max(self.run().now() + GAP_US);
            }
            self.act_at(now, action).map_err(refused)?;
        }
        self.set_time(now);
        Ok(())
    }

    /// Continues from the cursor with the actions of a search, without letting any time pass. Use this if
    /// [`History::follow`] gives another run: while it waits for one timer, a node can notice that another one is
    /// overdue, or that its clock has moved. Neither happens in a search.
    ///
    /// # Errors
    /// Same as [`History::follow`].
    pub fn follow_at_once(&mut self, actions: &[Action<P>]) -> Result<(), NotARun> {
        let mut untimed =
            actions.iter().enumerate().filter(|(_, action)| !matches!(action, Action::Tick | Action::Slip(..)));
        untimed.try_for_each(|(index, action)| {
            let labeled = self.run().labeled_action_for(action);
            labeled.and_then(|(action, _)| self.act_at(self.at(), action)).map_err(|why| NotARun::Refused(index, why))
        })
    }

    /// Performs an action when it's due, or shortly after the last event if it has no due time. Anything else that's
    /// due earlier has to wait.
    ///
    /// # Errors
    /// If the action isn't possible.
    pub fn act_in_turn(&mut self, action: LabeledAction<P>) -> Result<(), ActionError> {
        let due = self.run().upcoming().find(|(_, other, _)| *other == action).map(|(at, ..)| at);
        self.act_at(due.unwrap_or(0).max(self.run().now() + GAP_US), action)
    }
}

impl<P: Runnable> Run<P> {
    /// Converts a kernel action to a labeled action of this run. Also returns when it's due, if it happens by itself.
    /// If several messages are equal, this picks the one that was sent first.
    ///
    /// # Errors
    /// If there's no such message, or if the action has no label, such as a tick.
    pub fn labeled_action_for(&self, action: &Action<P>) -> Result<(LabeledAction<P>, Option<Micros>), ActionError> {
        let flight = |from: NodeId, to: NodeId, message: &P::Message| {
            let same = self.flights().filter(|it| (it.name.from, it.name.to, &it.message) == (from, to, message));
            let found = same.min_by_key(|flight| (flight.sent, flight.name)).map(|flight| (flight.name, flight.due));
            found.ok_or(ActionError::Kernel(Refusal::NotInFlight { from, to }))
        };
        let named = |from, to, message, make: fn(FlightName) -> LabeledAction<P>| {
            Ok((make(flight(from, to, message)?.0), None))
        };
        let ends = |a: &NodeId, b: &NodeId| LinkEnds { a: *a, b: *b, both: false };
        let action = match action {
            Action::Step(Step::Deliver { from, to, message }) => {
                let (name, due) = flight(*from, *to, message)?;
                return Ok((LabeledAction::Deliver(name), Some(due)));
            }
            Action::Step(Step::Fire { node, timer }) => {
                let due = self.timers(*node).into_iter().find(|(other, ..)| other == timer).map(|(.., due)| due);
                return Ok((LabeledAction::Fire { node: *node, timer: timer.clone() }, due));
            }
            Action::CrashDuring { step, after, keep } => {
                let (step, due) = self.labeled_action_for(&Action::Step(step.clone()))?;
                let count = |count: &usize| u32::try_from(*count).unwrap_or(u32::MAX);
                let (after, keep) = (count(after), count(keep));
                return Ok((LabeledAction::CrashDuring { step: Box::new(step), after, keep }, due));
            }
            Action::Drop { from, to, message } => return named(*from, *to, message, LabeledAction::Drop),
            Action::Duplicate { from, to, message } => return named(*from, *to, message, LabeledAction::Duplicate),
            Action::Step(Step::Disconnect { from, to }) => LabeledAction::Disconnect { from: *from, to: *to },
            Action::Step(Step::Invoke { client, request }) => {
                LabeledAction::Invoke { client: *client, request: request.clone() }
            }
            Action::Step(Step::Restart(node)) => LabeledAction::Restart(*node),
            Action::Crash { node, keep } => {
                LabeledAction::Crash { node: *node, keep: u32::try_from(*keep).unwrap_or(u32::MAX) }
            }
            Action::Wipe(node) => LabeledAction::Wipe(*node),
            Action::Pause(node) => LabeledAction::Pause(*node),
            Action::Resume(node) => LabeledAction::Resume(*node),
            Action::Cut { from, to } => LabeledAction::Cut(ends(from, to)),
            Action::Heal { from, to } => LabeledAction::Heal(ends(from, to)),
            Action::Slip(node, slip) => {
                LabeledAction::StepClock { node: *node, by_ms: if *slip == ClockSlip::Gain { 1 } else { -1 } }
            }
            Action::Tick => return Err(ActionError::Kernel(Refusal::NoTime)),
        };
        Ok((action, None))
    }
}
