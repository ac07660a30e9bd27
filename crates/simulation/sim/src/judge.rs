//! Decides which actions are possible in a run, and why others aren't. The kernel has the rules, and this module
//! translates between its actions and labeled ones.

use quorum_kernel::{Action, Effect, Mark, Members, NodeId, Refusal, Step, crash_points};

use crate::{ActionError, AnyWorld, FlightName, LabeledAction, LinkEnds, Micros, Run, Runnable, seam::Machine};

impl<P: Runnable> Run<P> {
    /// Returns why an action isn't possible at this time, assuming that nothing happens before. `None` if it's
    /// possible.
    pub fn refusal(&self, at: Micros, action: &LabeledAction<P>) -> Option<ActionError> {
        self.check(at, action).err()
    }

    fn check(&self, at: Micros, action: &LabeledAction<P>) -> Result<(), ActionError> {
        match action {
            LabeledAction::Delay(name, _) => self.find_flight(*name).map(|_| ()),
            LabeledAction::StepClock { node, .. } => self.find_member(*node).map(|_| ()),
            LabeledAction::Cut(_) | LabeledAction::Heal(_) | LabeledAction::Isolate(_) | LabeledAction::Rejoin(_) => {
                self.link_changes(action).map(|_| ())
            }
            LabeledAction::CrashDuring { step, after, keep } => {
                self.check(at, step)?;
                let Action::Step(kernel_step) = self.kernel_action(step)? else {
                    return Err(ActionError::Nothing(self.protocol.label(action)));
                };
                let points = self.crash_points(at, step).unwrap_or_default();
                let unforced = points.get(*after as usize);
                let possible = unforced.is_some_and(|unforced| *keep as usize <= *unforced);
                if possible { Ok(()) } else { Err(Refusal::BeyondEnd(kernel_step.node()).into()) }
            }
            action => self.machine.refusal(self.kernel_action(action)?).map_or(Ok(()), |refusal| Err(refusal.into())),
        }
    }

    /// Whether an action at this time needs a faulty clock, because it fires a timer before its shortest time has
    /// passed.
    ///
    /// It's fine to fire a timer before the time that the driver drew, as long as that's within the timer's range: the
    /// driver could have drawn that time.
    pub fn clock_fault(&self, at: Micros, action: &LabeledAction<P>) -> bool {
        match action {
            LabeledAction::Fire { node, timer } => {
                self.world().members().index(*node).is_some_and(|index| self.timers[index].too_early(timer, at))
            }
            LabeledAction::CrashDuring { step, .. } => self.clock_fault(at, step),
            _ => false,
        }
    }

    /// Returns how many effects a step would have at this time. A crash can happen after 0 to that many effects. `None`
    /// if the action isn't possible or isn't a step.
    pub fn effects_of(&self, at: Micros, action: &LabeledAction<P>) -> Option<u32> {
        u32::try_from(self.crash_points(at, action)?.len() - 1).ok()
    }

    /// Returns the effects that a step would have at this time. `None` if the action isn't possible or isn't a step.
    pub fn preview_effects(&self, at: Micros, action: &LabeledAction<P>) -> Option<Vec<Effect<P>>> {
        let step = action.is_step().then(|| self.kernel_action(action))?.ok()?;
        let (timers, members) = (&self.timers, self.world().members());
        self.machine.preview_effects(step, &|id, timer| timers[members.index(id)?].read(timer, at))
    }

    /// Returns the rules that a step would follow at this time, and the lines of its sends and writes.
    pub fn preview_marks(&self, at: Micros, action: &LabeledAction<P>) -> Option<Vec<Mark>> {
        let step = action.is_step().then(|| self.kernel_action(action))?.ok()?;
        let (timers, members) = (&self.timers, self.world().members());
        self.machine.preview_marks(step, &|id, timer| timers[members.index(id)?].read(timer, at))
    }

    /// How many writes a crash could lose after 0, 1, … all effects of a step at this time.
    fn crash_points(&self, at: Micros, action: &LabeledAction<P>) -> Option<Vec<usize>> {
        let effects = self.preview_effects(at, action)?;
        Some(crash_points(self.world().unforced_writes(action.happens_to()?), &effects).collect())
    }

    /// A handler can say what it does before it writes that to its disk. Returns how many such notes an action has,
    /// whose node crashes before the writes are complete.
    pub(crate) fn untold_notes(&self, at: Micros, action: &LabeledAction<P>) -> usize {
        let LabeledAction::CrashDuring { step, after, .. } = action else { return 0 };
        let effects = self.preview_effects(at, step).unwrap_or_default();
        let Some((done, prevented)) = effects.split_at_checked(*after as usize) else { return 0 };
        let is_note = |effect: &&Effect<P>| matches!(effect, Effect::Note(_));
        let is_write = |effect: &&Effect<P>| matches!(effect, Effect::Write { .. });
        let mut earlier = done.iter().rev().skip_while(is_write);
        let notes = earlier.clone().take_while(is_note).count();
        // Notes that follow a write are about that one.
        let follow_write = earlier.nth(notes).as_ref().is_some_and(is_write);
        let misses_write = prevented.iter().find(|effect| !is_note(effect)).as_ref().is_some_and(is_write);
        if misses_write && !follow_write { notes } else { 0 }
    }

    pub(crate) fn find_member(&self, id: NodeId) -> Result<usize, ActionError> {
        Ok(self.world().members().index(id).ok_or(Refusal::NoSuchNode(id))?)
    }

    fn links_around(&self, id: NodeId) -> Result<Vec<(NodeId, NodeId)>, ActionError> {
        self.find_member(id)?;
        Ok(directions_around(self.world().members(), id))
    }

    /// The cuts or heals that an action on links consists of, without those that have already happened.
    pub(crate) fn link_changes(&self, action: &LabeledAction<P>) -> Result<Vec<Action<P>>, ActionError> {
        let (directions, cut) = match action {
            LabeledAction::Cut(ends) => (ends.directions(), true),
            LabeledAction::Heal(ends) => (ends.directions(), false),
            LabeledAction::Isolate(node) => (self.links_around(*node)?, true),
            LabeledAction::Rejoin(node) => (self.links_around(*node)?, false),
            _ => unreachable!("only acts on links come to changes of links"),
        };
        let mut changes = Vec::new();
        for (from, to) in directions {
            self.find_member(from)?;
            self.find_member(to)?;
            if from == to {
                return Err(Refusal::SameNode(from).into());
            }
            if self.world().is_cut(from, to) != cut {
                changes.push(if cut { Action::Cut { from, to } } else { Action::Heal { from, to } });
            }
        }
        if changes.is_empty() { Err(ActionError::Nothing(self.protocol.label(action))) } else { Ok(changes) }
    }

    pub(crate) fn find_flight(&self, name: FlightName) -> Result<&crate::Flight<P::Message>, ActionError> {
        self.in_transit.get(name).ok_or_else(|| ActionError::NoSuchMessage(self.protocol.message_label(name)))
    }

    /// Converts a labeled action to the kernel's action.
    ///
    /// # Panics
    /// If the driver performs the action itself, such as a delay or a cut.
    pub(crate) fn kernel_action(&self, action: &LabeledAction<P>) -> Result<Action<P>, ActionError> {
        let message = |name: &FlightName| {
            let flight = self.find_flight(*name)?;
            Ok::<_, ActionError>((name.from, name.to, flight.message.clone()))
        };
        Ok(match action {
            LabeledAction::Lose(name) | LabeledAction::Drop(name) => {
                let (from, to, message) = message(name)?;
                Action::Drop { from, to, message }
            }
            LabeledAction::Duplicate(name) => {
                let (from, to, message) = message(name)?;
                Action::Duplicate { from, to, message }
            }
            LabeledAction::Crash { node, keep } => Action::Crash { node: *node, keep: *keep as usize },
            LabeledAction::CrashDuring { step, after, keep } => {
                let Action::Step(step) = self.kernel_action(step)? else {
                    return Err(ActionError::Nothing(self.protocol.label(action)));
                };
                Action::CrashDuring { step, after: *after as usize, keep: *keep as usize }
            }
            LabeledAction::Wipe(node) => Action::Wipe(*node),
            LabeledAction::Pause(node) => Action::Pause(*node),
            LabeledAction::Resume(node) => Action::Resume(*node),
            LabeledAction::Deliver(name) => {
                let (from, to, message) = message(name)?;
                Action::Step(Step::Deliver { from, to, message })
            }
            LabeledAction::Disconnect { from, to } => Action::Step(Step::Disconnect { from: *from, to: *to }),
            LabeledAction::Fire { node, timer } => Action::Step(Step::Fire { node: *node, timer: timer.clone() }),
            LabeledAction::Invoke { client, request } => {
                Action::Step(Step::Invoke { client: *client, request: request.clone() })
            }
            LabeledAction::Restart(node) => Action::Step(Step::Restart(*node)),
            LabeledAction::Delay(..)
            | LabeledAction::StepClock { .. }
            | LabeledAction::Cut(_)
            | LabeledAction::Heal(_)
            | LabeledAction::Isolate(_)
            | LabeledAction::Rejoin(_) => {
                unreachable!("carried out by the driver")
            }
        })
    }
}

/// Both directions of a node's links.
fn directions_around(members: Members, id: NodeId) -> Vec<(NodeId, NodeId)> {
    members.iter().filter(|peer| *peer != id).flat_map(|peer| [(id, peer), (peer, id)]).collect()
}

impl LinkEnds {
    fn directions(self) -> Vec<(NodeId, NodeId)> {
        let mut directions = vec![(self.a, self.b)];
        directions.extend(self.both.then_some((self.b, self.a)));
        directions
    }
}
