//! A cluster without a schedule: nothing is delivered and no timer expires until the attack says so.

use std::collections::VecDeque;

use quorum_kernel::{Choice, LabProtocol, Monitor, NodeId, Step, Timing, Trace, TraceEvent, World};

use super::{dice::Dice, meter::Meter};
use crate::{Client, JavaScript, Message, State, Timer, Write, message::Purpose};

pub type Action = quorum_kernel::Action<JavaScript>;
/// The error is a run that violates a property.
pub type Outcome<T = ()> = Result<T, Vec<Action>>;

/// The most messages that are held back. It's far below the number that counts as a flood.
const HELD_MAX: usize = 40;
/// How many timers can expire before a server sends something. Some designs count ticks.
pub const TIMERS_MAX: usize = 30;

/// A message in flight.
#[derive(Clone, PartialEq)]
pub struct Flight {
    pub from: NodeId,
    pub to: NodeId,
    pub message: Message,
}

impl Flight {
    /// The message that a step delivers.
    pub fn of(step: &Step<JavaScript>) -> Option<Self> {
        let Step::Deliver { from, to, message } = step.clone() else { return None };
        Some(Self { from, to, message })
    }

    /// The message that an action needs.
    pub fn in_action(action: &Action) -> Option<Self> {
        match action.clone() {
            Action::Step(step) | Action::CrashDuring { step, .. } => Self::of(&step),
            Action::Duplicate { from, to, message } | Action::Drop { from, to, message } => {
                Some(Self { from, to, message })
            }
            _ => None,
        }
    }

    pub fn is_answer(&self) -> bool {
        matches!(self.message.purpose, Purpose::Response(_))
    }

    pub fn delivery(self) -> Step<JavaScript> {
        Step::Deliver { from: self.from, to: self.to, message: self.message }
    }
}

#[derive(Clone)]
pub struct Cluster {
    pub world: World<JavaScript>,
    pub monitor: Monitor<JavaScript>,
    pub actions: Vec<Action>,
    /// What the last action did.
    pub trace: Trace<JavaScript>,
    /// The messages that the attack hasn't looked at yet, oldest first.
    pub fresh: VecDeque<Flight>,
    /// The messages that it has held back.
    pub held: Vec<Flight>,
    /// How many requests clients have been given.
    pub values: u8,
    /// How many requests have reached a server, including repeated ones.
    pub requests: usize,
    pub meter: Meter,
    /// If they're being collected: the servers' writes, each with the index of its action.
    pub writes: Option<Vec<(usize, NodeId, Write)>>,
    /// Each running timer, with the milliseconds that it has left. A node's timers expire in their own order.
    timers: Vec<(NodeId, Timer, u32)>,
}

impl Cluster {
    pub fn start(choice: &Choice) -> Outcome<Self> {
        let config = JavaScript::configure(choice).expect("the cluster was checked");
        let mut cluster = Self {
            world: World::new(config, Timing::Asynchronous),
            monitor: Monitor::default(),
            actions: Vec::new(),
            trace: Trace::default(),
            fresh: VecDeque::new(),
            held: Vec::new(),
            values: 0,
            requests: 0,
            meter: Meter::default(),
            writes: None,
            timers: Vec::new(),
        };
        cluster.world.start(&mut cluster.trace);
        cluster.observe().map(|()| cluster)
    }

    /// Performs an action, and returns whether that was possible.
    pub fn act(&mut self, action: Action) -> Outcome<bool> {
        if self.world.apply(&action, &mut self.trace).is_err() {
            return Ok(false);
        }
        self.actions.push(action);
        self.observe().map(|()| true)
    }

    fn observe(&mut self) -> Outcome {
        for event in &self.trace.happened {
            match event {
                TraceEvent::Sent { from, to, message } => {
                    self.fresh.push_back(Flight { from: *from, to: *to, message: message.clone() });
                }
                TraceEvent::Armed { node, timer, after } => {
                    self.timers.retain(|(owner, other, _)| (owner, other) != (node, timer));
                    self.timers.push((*node, timer.clone(), after.start().midpoint(*after.end())));
                }
                TraceEvent::Fired { node, timer } | TraceEvent::Disarmed { node, timer } => {
                    self.timers.retain(|(owner, other, _)| (owner, other) != (node, timer));
                }
                TraceEvent::Wrote { node, write, .. } if let Some(writes) = &mut self.writes => {
                    writes.push((self.actions.len() - 1, *node, write.clone()));
                }
                TraceEvent::Delivered { from, .. } => self.requests += usize::from(from.is_client()),
                TraceEvent::Invoked { .. } => self.values = self.values.wrapping_add(1),
                TraceEvent::Crashed { node, .. } => self.timers.retain(|(owner, ..)| owner != node),
                _ => {}
            }
        }
        self.meter.add(&self.world, &self.trace.happened);
        self.monitor.observe(&self.world, &self.trace.happened);
        if self.monitor.violation(&self.world).is_some() { Err(self.actions.clone()) } else { Ok(()) }
    }

    /// Advances a node's clock to its next timer, and returns the step in which that expires.
    pub fn next_timer(&mut self, node: NodeId) -> Option<Step<JavaScript>> {
        self.pass_time(|owner| owner == node, u32::MAX).1
    }

    /// Advances some nodes' clocks by `ms`, or to their next timer. Returns how far, and the step in which that expires.
    pub fn pass_time(&mut self, runs: impl Fn(NodeId) -> bool, ms: u32) -> (u32, Option<Step<JavaScript>>) {
        let due = self.timers.iter().filter(|(owner, _, left)| runs(*owner) && *left <= ms);
        let next = due.min_by_key(|(.., left)| *left).cloned();
        let wait = next.as_ref().map_or(ms, |(.., left)| *left);
        self.timers.iter_mut().filter(|(owner, ..)| runs(*owner)).for_each(|(.., left)| *left -= wait);
        (wait, next.map(|(node, timer, _)| Step::Fire { node, timer }))
    }

    /// Gives the timers that the last action has set a random time, instead of the middle of their range.
    pub fn draw_timeouts(&mut self, dice: &mut Dice) {
        for event in &self.trace.happened {
            if let TraceEvent::Armed { node, timer, after } = event
                && let Some((.., left)) = self.timers.iter_mut().find(|it| (&it.0, &it.1) == (node, timer))
            {
                *left = after.start() + dice.below((after.end() - after.start()) as usize + 1) as u32;
            }
        }
    }

    /// Lets a node's timers expire until it sends something.
    pub fn wake(&mut self, node: NodeId) -> Outcome {
        let before = self.fresh.len();
        for _ in 0..TIMERS_MAX {
            let Some(timer) = (self.fresh.len() == before).then(|| self.next_timer(node)).flatten() else { break };
            self.act(Action::Step(timer))?;
        }
        Ok(())
    }

    pub fn flights(&self) -> Vec<Flight> {
        self.world.in_flight().map(|it| Flight { from: it.from, to: it.to, message: it.message.clone() }).collect()
    }

    pub fn lose_all(&mut self) -> Outcome {
        self.fresh.clear();
        self.flights().into_iter().try_for_each(|flight| self.lose(flight))
    }

    /// Delivers a message, and leaves a copy in flight.
    pub fn deliver_copy(&mut self, flight: &Flight) -> Outcome {
        let Flight { from, to, message } = flight.clone();
        self.act(Action::Duplicate { from, to, message })?;
        self.act(Action::Step(flight.clone().delivery())).map(drop)
    }

    pub fn lose(&mut self, Flight { from, to, message }: Flight) -> Outcome {
        self.act(Action::Drop { from, to, message }).map(drop)
    }

    pub fn hold(&mut self, flight: Flight) -> Outcome {
        self.held.push(flight);
        if self.held.len() <= HELD_MAX {
            return Ok(());
        }
        // The oldest messages stay, because they're the ones that outlive a leader.
        let lost = self.held.remove(HELD_MAX / 2);
        self.lose(lost)
    }

    pub fn hold_copy(&mut self, flight: &Flight) -> Outcome {
        let Flight { from, to, message } = flight.clone();
        self.act(Action::Duplicate { from, to, message })?;
        self.hold(flight.clone())
    }

    pub fn hold_all(&mut self) -> Outcome {
        std::mem::take(&mut self.fresh).into_iter().try_for_each(|flight| self.hold(flight))
    }

    /// Delivers the answers that were held back, and the replies to clients that follow from them.
    pub fn release_answers(&mut self) -> Outcome {
        let answers: Vec<_> = self.held.extract_if(.., |flight| flight.is_answer()).collect();
        answers.into_iter().try_for_each(|flight| self.act(Action::Step(flight.delivery())).map(drop))?;
        self.deliver_replies()
    }

    /// Delivers the fresh replies to clients, and holds back all other messages.
    pub fn deliver_replies(&mut self) -> Outcome {
        for flight in std::mem::take(&mut self.fresh) {
            if flight.to.is_client() {
                self.act(Action::Step(flight.delivery())).map(drop)?
            } else {
                self.hold(flight)?
            }
        }
        self.hold_all()
    }

    pub fn crash_and_restart(&mut self, node: NodeId) -> Outcome {
        self.act(Action::Crash { node, keep: 0 })?;
        self.act(Action::Step(Step::Restart(node))).map(drop)
    }

    pub fn client(&self, id: NodeId) -> &Client {
        let Some(State::Client(client)) = self.world.node(id).state else { unreachable!("clients don't crash") };
        client
    }
}
