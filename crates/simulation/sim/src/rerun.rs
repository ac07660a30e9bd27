//! Repeats a run with a learner's new code, and finds where it first differs.

use quorum_kernel::Trace;

use crate::{BadScenario, Event, History, Micros, Origin, Run, Runnable, Scenario};

/// The most events that are repeated.
const EVENTS_MAX: u32 = 20_000;

impl<P: Runnable> History<P> {
    /// Repeats the current branch's manual actions in another scenario, at the same times, as far as they're possible.
    ///
    /// # Errors
    /// If the scenario isn't valid.
    pub fn rerun(&self, scenario: Scenario) -> Result<Self, BadScenario> {
        let mut again = Self::of(self.protocol(), scenario)?;
        for event in self.events_of(self.branch()).take(EVENTS_MAX as usize) {
            if self.is_in_time_order() {
                again.run_before(event.at + Micros::from(event.origin != Origin::Manual));
            }
            if event.origin == Origin::Manual || !self.is_in_time_order() && !again.forward_if_due(event) {
                let _no_longer_possible = again.act_at(event.at, event.action.clone());
            }
        }
        Ok(again)
    }

    fn run_before(&mut self, end: Micros) {
        while self.len() < EVENTS_MAX && self.next_at().is_some_and(|at| at < end) && self.forward().is_ok() {}
    }

    fn forward_if_due(&mut self, event: &Event<P>) -> bool {
        self.run().next_due().is_some_and(|(_, due, _)| due == event.action) && self.forward().is_ok()
    }

    /// The number of the first event after which the two current branches differ in anything. 0 if they start differently.
    pub fn first_difference_to(&self, other: &Self) -> Option<u32> {
        let (mut ours, mut theirs) = (self.run_at(0), other.run_at(0));
        let mut events = self.events_of(self.branch()).zip(other.events_of(other.branch()));
        let perform = |run: &mut Run<P>, event: &Event<P>| {
            let done = run.perform(event.at, &event.action, event.origin, &mut Trace::default());
            done.expect("the event has happened before");
        };
        for index in 0.. {
            if ours.chain() != theirs.chain() || ours.world_digest() != theirs.world_digest() {
                return Some(index);
            }
            let (one, two) = events.next()?;
            perform(&mut ours, one);
            perform(&mut theirs, two);
        }
        None
    }
}
