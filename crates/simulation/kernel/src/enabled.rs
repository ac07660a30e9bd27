//! Which actions are possible in a world, and why others aren't.

use crate::{
    Action, ActionKind, Channel, ClockSlip, NodeId, Protocol, Refusal, Status, Step, Timing, Trace, World,
    network::{Link, Packet},
    timing::Countdown,
};

impl<P: Protocol> World<P> {
    /// Lists the actions that are possible here, in a fixed order. Two kinds are missing, because the caller has to
    /// fill them in: requests ([`Step::Invoke`], at any running client) and crashes within a step
    /// ([`Action::CrashDuring`], after up to [`World::effects_of`] effects).
    pub fn enabled(&self) -> Vec<Action<P>> {
        self.enabled_of(|_| true)
    }

    /// Like [`World::enabled`], but only lists the kinds of action for which `wanted` returns true.
    pub fn enabled_of(&self, wanted: impl Fn(ActionKind) -> bool) -> Vec<Action<P>> {
        let mut actions = Vec::new();
        self.offer(&wanted, &mut actions);
        actions
    }

    /// Like [`World::enabled_of`], but appends to `actions`, so that searches can reuse one list for all states.
    pub fn offer(&self, wanted: &dyn Fn(ActionKind) -> bool, actions: &mut Vec<Action<P>>) {
        let begin = actions.len();
        self.offer_messages(wanted, actions);
        self.offer_nodes(wanted, actions);
        if wanted(ActionKind::Tick) && self.check_tick().is_ok() {
            actions.push(Action::Tick);
        }
        let (cuts, heals) = (wanted(ActionKind::Cut), wanted(ActionKind::Heal));
        for (from, to, link) in self.network.iter().filter(|(from, to, link)| (cuts || link.cut) && from != to) {
            let (from, to) = (self.members().at(from), self.members().at(to));
            match link.cut {
                false if cuts => actions.push(Action::Cut { from, to }),
                true if heals => actions.push(Action::Heal { from, to }),
                _ => {}
            }
        }
        // This function takes shortcuts, so make sure that `check` agrees with it.
        debug_assert!(actions[begin..].iter().all(|action| self.check(action).is_ok()));
    }

    fn offer_messages(&self, wanted: &dyn Fn(ActionKind) -> bool, actions: &mut Vec<Action<P>>) {
        let members = self.members();
        let (deliver, disconnect) = (wanted(ActionKind::Deliver), wanted(ActionKind::Disconnect));
        let (drop, duplicate) = (wanted(ActionKind::Drop), wanted(ActionKind::Duplicate));
        for (from, to, link) in self.network.iter().filter(|(.., link)| !link.flights.is_empty()) {
            let up = self.nodes[to].status == Status::Up;
            let (from, to) = (members.at(from), members.at(to));
            let ordered = self.channel(from, to) == Channel::Fifo;
            for (at, flight) in link.flights.iter().enumerate() {
                let Packet::Message(message) = &flight.packet else {
                    if at == 0 && up && disconnect {
                        actions.push(Action::Step(Step::Disconnect { from, to }));
                    }
                    continue;
                };
                // Actions name messages by content, so equal messages only count once. On unordered links, they're next
                // to each other.
                let before = &link.flights[if ordered { 0 } else { at.saturating_sub(1) }..at];
                if before.iter().any(|other| other.packet == flight.packet) {
                    continue;
                }
                if deliver && up && !link.cut && !(ordered && at > 0) {
                    actions.push(Action::Step(Step::Deliver { from, to, message: message.clone() }));
                }
                if drop {
                    actions.push(Action::Drop { from, to, message: message.clone() });
                }
                if duplicate && !ordered {
                    actions.push(Action::Duplicate { from, to, message: message.clone() });
                }
            }
        }
    }

    fn offer_nodes(&self, wanted: &dyn Fn(ActionKind) -> bool, actions: &mut Vec<Action<P>>) {
        let (fire, slip) = (wanted(ActionKind::Fire), wanted(ActionKind::Slip));
        let (crash, wipe, restart) = (wanted(ActionKind::Crash), wanted(ActionKind::Wipe), wanted(ActionKind::Restart));
        let (pause, resume) = (wanted(ActionKind::Pause), wanted(ActionKind::Resume));
        for (node, id) in self.nodes.iter().zip(self.members().iter()) {
            let (up, down) = (node.status == Status::Up, node.status == Status::Down);
            for (timer, left) in &node.timers {
                if fire && up && left.as_ref().is_none_or(Countdown::can_fire) {
                    actions.push(Action::Step(Step::Fire { node: id, timer: timer.clone() }));
                }
            }
            if crash && !down && Self::check_can_crash(id).is_ok() {
                for keep in 0..node.unforced_writes() + 1 {
                    actions.push(Action::Crash { node: id, keep });
                }
            }
            if wipe && Self::check_can_crash(id).is_ok() {
                actions.push(Action::Wipe(id));
            }
            if restart && down {
                actions.push(Action::Step(Step::Restart(id)));
            }
            if pause && up && !node.just_resumed {
                actions.push(Action::Pause(id));
            }
            if resume && !up && !down {
                actions.push(Action::Resume(id));
            }
            for direction in [ClockSlip::Gain, ClockSlip::Lose] {
                if slip && self.check_slip(id, direction).is_ok() {
                    actions.push(Action::Slip(id, direction));
                }
            }
        }
    }

    /// Why an action isn't possible here, or `None` if it is. For a crash within a step, this has to run the handler.
    pub fn refusal(&self, action: &Action<P>) -> Option<Refusal> {
        match (self.check(action), action) {
            (Ok(()), Action::CrashDuring { step, after, keep }) => {
                self.clone().crash_during(step, *after, *keep, None, &mut Trace::default()).err()
            }
            (checked, _) => checked.err(),
        }
    }

    /// Checks an action without running a handler. Only a crash within a step can still be refused later.
    pub(crate) fn check(&self, action: &Action<P>) -> Result<(), Refusal> {
        match action {
            Action::Step(step) => self.check_step(step).map(drop),
            Action::CrashDuring { step, .. } => self.check_step(step).and(Self::check_can_crash(step.node())),
            Action::Drop { from, to, message } => {
                let link = self.check_link(*from, *to)?;
                link.find(message).map(|_| ()).ok_or(Refusal::NotInFlight { from: *from, to: *to })
            }
            Action::Duplicate { from, to, message } => {
                let link = self.check_link(*from, *to)?;
                if self.channel(*from, *to) == Channel::Fifo {
                    return Err(Refusal::Fifo { from: *from, to: *to });
                }
                link.find(message).map(|_| ()).ok_or(Refusal::NotInFlight { from: *from, to: *to })
            }
            Action::Tick => self.check_tick(),
            Action::Slip(node, slip) => self.check_slip(*node, *slip),
            Action::Crash { node, keep } => {
                self.check_not_down(*node)?;
                Self::check_can_crash(*node)?;
                if *keep > self.node(*node).unforced_writes { Err(Refusal::BeyondEnd(*node)) } else { Ok(()) }
            }
            Action::Wipe(node) => self.check_member(*node).and(Self::check_can_crash(*node)),
            Action::Pause(node) => {
                self.check_up(*node)?;
                // Two pauses in the same tick would be one long pause, which could exceed the bound.
                if self.nodes[self.index(*node)].just_resumed { Err(Refusal::PausedRecently(*node)) } else { Ok(()) }
            }
            Action::Resume(node) => match self.status(*node)? {
                Status::Paused { .. } => Ok(()),
                _ => Err(Refusal::NotPaused(*node)),
            },
            Action::Cut { from, to } => match self.check_link(*from, *to)?.cut {
                true => Err(Refusal::LinkCut { from: *from, to: *to }),
                false => Ok(()),
            },
            Action::Heal { from, to } => match self.check_link(*from, *to)?.cut {
                true => Ok(()),
                false => Err(Refusal::NotCut { from: *from, to: *to }),
            },
        }
    }

    /// Returns the position of the step's message on its link, or of its timer at its node. For other steps, it's 0.
    pub(crate) fn check_step(&self, step: &Step<P>) -> Result<usize, Refusal> {
        match step {
            Step::Deliver { from, to, message } => {
                let link = self.check_open(*from, *to)?;
                let at = link.find(message).ok_or(Refusal::NotInFlight { from: *from, to: *to })?;
                if at > 0 && self.channel(*from, *to) == Channel::Fifo {
                    return Err(Refusal::NotAtHead { from: *from, to: *to });
                }
                Ok(at)
            }
            // Not `check_open`: over a cut link, the node notices the loss by a timeout.
            Step::Disconnect { from, to } => {
                let link = self.check_link(*from, *to)?;
                self.check_up(*to)?;
                match link.flights.first() {
                    Some(flight) if flight.packet == Packet::Closed => Ok(0),
                    Some(_) => Err(Refusal::NotAtHead { from: *from, to: *to }),
                    None => Err(Refusal::NotInFlight { from: *from, to: *to }),
                }
            }
            Step::Fire { node, timer } => {
                self.check_up(*node)?;
                let timers = &self.nodes[self.index(*node)].timers;
                let at = timers.iter().position(|(other, _)| other == timer).ok_or(Refusal::NotArmed(*node))?;
                if timers[at].1.as_ref().is_none_or(Countdown::can_fire) {
                    Ok(at)
                } else {
                    Err(Refusal::TooEarly(*node))
                }
            }
            Step::Invoke { client, .. } => {
                self.check_up(*client)?;
                if client.is_client() { Ok(0) } else { Err(Refusal::NotAClient(*client)) }
            }
            Step::Restart(node) => match self.status(*node)? {
                Status::Down => Ok(0),
                _ => Err(Refusal::NotDown(*node)),
            },
        }
    }

    fn status(&self, id: NodeId) -> Result<Status, Refusal> {
        Ok(self.nodes[self.check_member(id)?].status)
    }

    /// Returns a member's index.
    fn check_member(&self, id: NodeId) -> Result<usize, Refusal> {
        self.members().index(id).ok_or(Refusal::NoSuchNode(id))
    }

    fn check_can_crash(id: NodeId) -> Result<(), Refusal> {
        if P::CLIENTS_CRASH || !id.is_client() { Ok(()) } else { Err(Refusal::ReliableClient(id)) }
    }

    fn check_up(&self, id: NodeId) -> Result<(), Refusal> {
        match self.status(id)? {
            Status::Up => Ok(()),
            Status::Paused { .. } => Err(Refusal::Paused(id)),
            Status::Down => Err(Refusal::Down(id)),
        }
    }

    fn check_not_down(&self, id: NodeId) -> Result<(), Refusal> {
        match self.status(id)? {
            Status::Down => Err(Refusal::Down(id)),
            _ => Ok(()),
        }
    }

    fn check_link(&self, from: NodeId, to: NodeId) -> Result<&Link<P::Message>, Refusal> {
        let link = self.network.link(self.check_member(from)?, self.check_member(to)?);
        if from == to { Err(Refusal::SameNode(from)) } else { Ok(link) }
    }

    /// Returns the link if a message can arrive over it.
    fn check_open(&self, from: NodeId, to: NodeId) -> Result<&Link<P::Message>, Refusal> {
        let link = self.check_link(from, to)?;
        self.check_up(to)?;
        if link.cut { Err(Refusal::LinkCut { from, to }) } else { Ok(link) }
    }

    fn check_tick(&self) -> Result<(), Refusal> {
        if self.timing == Timing::Asynchronous {
            return Err(Refusal::NoTime);
        }
        let timer_due = self.nodes.iter().any(|node| match node.status {
            Status::Up => node.timer_due(),
            Status::Paused { left } => left == Some(0),
            Status::Down => false,
        });
        // Messages that wait for a paused node have arrived in time.
        let message_due = self.network.iter().any(|(_, to, link)| {
            !matches!(self.nodes[to].status, Status::Paused { .. })
                && link.flights.iter().any(|flight| flight.left == Some(0))
        });
        if timer_due || message_due { Err(Refusal::Overdue) } else { Ok(()) }
    }

    fn check_slip(&self, id: NodeId, slip: ClockSlip) -> Result<(), Refusal> {
        let node = &self.nodes[self.check_member(id)?];
        let Some(drift) = self.bounds().drift else { return Err(Refusal::NoTime) };
        if node.ticks_since_slip < drift {
            return Err(Refusal::SlippedRecently(id));
        }
        if slip == ClockSlip::Gain && node.timer_due() && node.status == Status::Up {
            Err(Refusal::Overdue)
        } else {
            Ok(())
        }
    }
}
