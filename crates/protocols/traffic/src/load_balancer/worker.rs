//! A worker does its jobs in the order of their arrival. A probe takes no time and no room, but it waits for its turn too.

use quorum_common::queue::Queue;
use quorum_kernel::{Input, text};
use serde::{Serialize, Serializer};

use super::{
    Job, LoadBalancer, Message, Timer,
    config::{BALANCER, index_of},
};
use crate::{Handler, users::Call};

#[derive(Clone, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub struct Worker {
    #[serde(flatten)]
    pub queue: Queue<Call>,
    /// The latest unanswered probe, and the number of jobs ahead of it. It's too late for earlier ones.
    #[serde(rename = "has_waiting_probe", skip_serializing_if = "Option::is_none", serialize_with = "is_some")]
    probe: Option<(u32, u32)>,
    #[serde(skip_serializing_if = "core::ops::Not::not")]
    pub is_broken: bool,
}

fn is_some<S: Serializer>(probe: &Option<(u32, u32)>, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_bool(probe.is_some())
}

impl Handler<'_, '_, LoadBalancer, Worker> {
    pub(super) fn step(&mut self, input: Input<LoadBalancer>) {
        let Worker { queue, probe, is_broken } = &mut *self.state;
        match input {
            Input::Message { message: Message::Break { .. }, .. } => {
                self.fx.rule("broken");
                *is_broken = true;
                self.say(text!("load-balancer-breaks"));
            }
            Input::Message { message: Message::Job(Job { call, .. }), .. } if *is_broken => {
                self.fx.rule("broken");
                self.say(text!("load-balancer-fails", number = call.number));
                self.fx.send(BALANCER, Message::Failed { call });
            }
            Input::Message { message: Message::Job(Job { call, visit, timeout }), .. } => {
                self.fx.rule("work");
                let speed = self.config.weights[index_of(self.id)];
                let ticks = visit.work / speed;
                if queue.offer((call, ticks), self.config.queue, Timer::Work, self.fx).is_err() {
                    self.fx.rule("shed");
                    self.say(text!("traffic-sheds", number = call.number));
                    self.fx.send(BALANCER, Message::Busy { call });
                } else if self.config.has_deadlines && queue.waiting() > 0 {
                    self.fx.rule("deadline");
                    // It doesn't know the job's length. Twice the mean leaves room for most jobs, and for their answers.
                    let wait = timeout.saturating_sub(2 * self.config.work / speed);
                    self.fx.set_timer(Timer::Expiry(call), wait..=wait);
                }
            }
            Input::Timer(Timer::Expiry(call)) => self.expire(call),
            Input::Message { message: Message::Probe { round }, .. } => {
                self.fx.rule("probe");
                *probe = Some((round, queue.len()));
            }
            Input::Timer(Timer::Work) => {
                self.fx.rule("work");
                let call = queue.finish(Timer::Work, self.fx);
                self.fx.send(BALANCER, Message::Done { call });
                if let Some(next) = queue.iter().next().filter(|_| self.config.has_deadlines) {
                    self.fx.cancel_timer(Timer::Expiry(*next));
                }
                probe.iter_mut().for_each(|(_, ahead)| *ahead -= 1);
            }
            _ => unreachable!("a worker got {input:?}"),
        }
        if let Some((round, _)) = self.state.probe.take_if(|(_, ahead)| *ahead == 0) {
            self.fx.rule("probe");
            self.fx.send(BALANCER, Message::Alive { round });
        }
    }

    fn expire(&mut self, call: Call) {
        self.fx.rule("deadline");
        self.say(text!("load-balancer-expires", number = call.number));
        self.fx.send(BALANCER, Message::Busy { call });
        let Worker { queue, probe, .. } = &mut *self.state;
        if !self.config.serves_expired {
            if let Some((_, ahead)) = probe {
                *ahead -= queue.iter().take(*ahead as usize).skip(1).map(|job| u32::from(*job == call)).sum::<u32>();
            }
            queue.cancel(|job| *job == call);
        }
    }
}
