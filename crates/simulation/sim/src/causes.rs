//! Why something happened: replays a branch to find the events that an event depends on.
//!
//! An event depends on whatever made it possible. A delivery depends on the event that sent the message, and a timeout
//! on the event that started the timer. A restart depends on the crash and on what was on disk. A lost message depends
//! on the cut or crash that stopped it.
//!
//! Whatever a node does also depends on the last event that changed its memory or its disk. An event that changed
//! neither isn't a cause of what the node does later.
//!
//! Only things that happened are causes. To see the effect of something that didn't happen, such as a heartbeat that
//! was dropped, leave out the fault: see [`crate::Counterfactual`].

mod broken;
mod explain;
mod ledger;
mod reason;
mod witnesses;

use crate::{Erased, History, Run, Runnable};

use ledger::Ledger;

pub use explain::ExplainedCause;
pub use reason::{Cause, Reason};

/// The most events that are replayed for one question. Earlier causes aren't listed: see [`CausalPast::older`].
pub const WINDOW: u32 = 100_000;

/// Finds the causes of events, and remembers them for one branch.
///
/// Keep this value between questions. If the run has continued since the last one, only the new events are replayed.
#[derive(Debug)]
pub struct Causes<P: Runnable = Erased> {
    computed: Option<ComputedCauses<P>>,
}

impl<P: Runnable> Default for Causes<P> {
    fn default() -> Self {
        Self { computed: None }
    }
}

#[derive(Debug)]
struct ComputedCauses<P: Runnable> {
    /// The number of events before the first replayed one.
    first: u32,
    run: Run<P>,
    ledger: Ledger<P>,
    causes: Vec<Cause>,
    /// For each event, where its causes end in `causes`.
    ends: Vec<usize>,
}

/// All events that an event depends on, directly or indirectly.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CausalPast {
    /// The event whose past this is.
    pub effect: u32,
    /// The events it depends on directly, oldest first.
    pub direct: Vec<u32>,
    /// All events it depends on, oldest first.
    pub events: Vec<u32>,
    /// Whether it also depends on events before the [`WINDOW`].
    pub older: bool,
}

impl<P: Runnable> Causes<P> {
    /// Returns what an event of the current branch depends on directly, oldest first. Causes before the [`WINDOW`] are
    /// left out.
    ///
    /// # Panics
    /// If the branch has no such event.
    pub fn direct(&mut self, history: &History<P>, event: u32) -> Vec<Cause> {
        let computed = self.compute(history, event);
        computed.causes_of(event).iter().copied().filter(|cause| cause.event > computed.first).collect()
    }

    /// Returns everything that an event of the current branch depends on.
    ///
    /// # Panics
    /// If the branch has no such event.
    pub fn past(&mut self, history: &History<P>, effect: u32) -> CausalPast {
        let computed = self.compute(history, effect);
        let mut marked = vec![false; (effect - computed.first) as usize];
        let mut older = false;
        let offset = |event: u32| (event - computed.first - 1) as usize;
        let mut events = Vec::new();
        // Causes come before their effects, so one pass from the last event to the first finds them all.
        for event in (computed.first + 1..=effect).rev() {
            if event != effect && !marked[offset(event)] {
                continue;
            }
            if event != effect {
                events.push(event);
            }
            for cause in computed.causes_of(event) {
                match cause.event.checked_sub(computed.first + 1) {
                    Some(at) => marked[at as usize] = true,
                    None => older = true,
                }
            }
        }
        events.reverse();
        let mut direct: Vec<u32> = computed.causes_of(effect).iter().map(|cause| cause.event).collect();
        direct.retain(|event| *event > computed.first);
        direct.dedup();
        CausalPast { effect, direct, events, older }
    }

    fn compute(&mut self, history: &History<P>, upto: u32) -> &ComputedCauses<P> {
        assert!((1..=history.len()).contains(&upto), "the branch has no event {upto}");
        let usable = self.computed.take().filter(|computed| computed.can_answer(history, upto));
        let mut computed =
            usable.unwrap_or_else(|| ComputedCauses::starting_after(history, upto.saturating_sub(WINDOW)));
        while computed.last() < upto {
            computed.advance(history);
        }
        self.computed.insert(computed)
    }
}

impl<P: Runnable> ComputedCauses<P> {
    fn starting_after(history: &History<P>, first: u32) -> Self {
        let run = history.run_at(first);
        let ledger = Ledger::new(&run, (first > 0).then_some(first));
        Self { first, run, ledger, causes: Vec::new(), ends: Vec::new() }
    }

    /// The last event whose causes are known.
    fn last(&self) -> u32 {
        self.first + u32::try_from(self.ends.len()).expect("a history is bounded")
    }

    /// Whether this can be extended to answer a question about event `upto` of the current branch: it belongs to that
    /// branch, reaches back far enough, and doesn't end too long before.
    fn can_answer(&self, history: &History<P>, upto: u32) -> bool {
        let last = history.event(history.branch(), self.last());
        let same_branch = last.is_some_and(|event| event.chain == self.run.chain());
        let reaches_back = self.first == 0 || upto >= self.first + WINDOW / 2;
        same_branch && reaches_back && upto <= self.last() + WINDOW
    }

    fn advance(&mut self, history: &History<P>) {
        let index = self.last() + 1;
        let event = history.event(history.branch(), index).expect("within the branch");
        self.ledger.follow(&mut self.run, index, event, &mut self.causes);
        self.ends.push(self.causes.len());
    }

    /// An event's causes, oldest first. Causes before the window all have the number `first`.
    fn causes_of(&self, event: u32) -> &[Cause] {
        let at = (event - self.first - 1) as usize;
        let begin = at.checked_sub(1).map_or(0, |before| self.ends[before]);
        &self.causes[begin..self.ends[at]]
    }
}
