//! Finds the event at which a property became false.

use quorum_kernel::Trace;

use crate::{History, Runnable, seam::Machine};

/// How many events are replayed at a time, starting with the latest.
const EVENTS_AT_A_TIME: u32 = 1_024;

impl<P: Runnable> History<P> {
    /// Returns the last event, up to `index` on the current branch, at which a property became false. Returns 0 if it
    /// has been false from the start, and `None` if it's never false or doesn't exist.
    ///
    /// This checks the property after every event, because it can become true again and then break a second time.
    pub fn broke_at(&self, property: &str, index: u32) -> Option<u32> {
        let property = self.run().property_index(property)?;
        let mut end = index.min(self.len());
        loop {
            let start = end.saturating_sub(EVENTS_AT_A_TIME);
            let mut run = self.run_at(start);
            let mut held = run.machine.holds(property);
            let mut broke = (start == 0 && !held).then_some(0);
            let mut trace = Trace::default();
            for at in start + 1..=end {
                let event = self.event(self.branch(), at).expect("within the branch");
                run.perform(event.at, &event.action, event.origin, &mut trace).expect("the event has happened before");
                let holds = run.machine.holds(property);
                if held && !holds {
                    broke = Some(at);
                }
                held = holds;
            }
            if broke.is_some() || start == 0 {
                return broke;
            }
            end = start;
        }
    }
}
