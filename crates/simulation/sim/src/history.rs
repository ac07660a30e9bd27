//! The branching history of a run. You can return to any past event, and acting there starts a new branch.

use quorum_kernel::{LabProtocol, NodeId, SharedVec, Text, Trace, TraceEvent, inspect::Look};

use crate::{
    ActionError, BadScenario, Erased, LabeledAction, MessageChange, Micros, Origin, ProtocolInfo, Run, Runnable,
    Scenario,
};

/// The number of events between keyframes. Seeking replays fewer events than this.
const KEYFRAME_EVERY: u32 = 1_024;
/// The most events in a history, over all branches.
pub const EVENTS_MAX: u32 = 500_000;
/// The most branches in a history.
pub const BRANCHES_MAX: usize = 500;
/// The latest time at which a manual action is possible: about 30 years, which is far from overflowing.
pub const TIME_MAX: Micros = 1_000_000_000_000_000;

/// An event in a history.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Event<P: Runnable = Erased> {
    /// When it happened.
    pub at: Micros,
    /// Whether it happened by itself, by the script or by hand.
    pub origin: Origin,
    /// The action that was performed.
    pub action: LabeledAction<P>,
    /// How the message looks, if the event is about one. Delivered and lost messages aren't stored anywhere else.
    pub look: Option<Look>,
    /// What it did to messages, in order.
    pub messages: Box<[MessageChange]>,
    /// What the protocol noted about it, and at which node. A note about writes that a crash has prevented is left out.
    pub notes: Box<[(NodeId, P::Note)]>,
    /// A digest of all events up to and including this one.
    pub chain: u64,
}

/// A branch of a history, with the events since it left its parent.
#[derive(Debug)]
pub struct Branch<P: Runnable = Erased> {
    /// The index of the parent, and the number of events before the branch left it. `None` for the trunk.
    pub parent: Option<(usize, u32)>,
    /// The time at which it left its parent.
    pub from: Micros,
    /// Its own events. The first one has the number `base() + 1`.
    pub events: Vec<Event<P>>,
    /// Named periods with their start times, from the start of the run to the end of this branch.
    pub eras: SharedVec<(Micros, Text)>,
    /// The label of the action that was left out to create this branch, if [`History::without`] created it.
    pub without: Option<String>,
    /// Runs to replay from, with the number of events before each. The first one is the start of the branch.
    keyframes: Vec<(u32, Run<P>)>,
}

impl<P: Runnable> Branch<P> {
    /// The number of events before its own.
    pub fn base(&self) -> u32 {
        self.parent.map_or(0, |(_, base)| base)
    }

    /// The number of events up to its end, including those of its ancestors.
    pub fn len(&self) -> u32 {
        self.base() + u32::try_from(self.events.len()).expect("a history is bounded")
    }

    /// Whether there are no events up to its end, not even in its ancestors.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }
}

/// A place in a history that [`History::rewind`] returns to without replaying anything.
#[derive(Clone, Debug)]
pub struct Bookmark<P: Runnable = Erased> {
    run: Run<P>,
    index: u32,
    at: Micros,
}

/// Everything that happened in one scenario, on every branch, and a cursor.
#[derive(Debug)]
pub struct History<P: Runnable = Erased> {
    /// What nodes sent as they started, before the first event.
    sent_at_start: Box<[MessageChange]>,
    branches: Vec<Branch<P>>,
    branch: usize,
    /// The number of events before the cursor.
    index: u32,
    /// The run at the cursor.
    run: Run<P>,
    /// The cursor's time: not before the last event, and not after the next one.
    at: Micros,
    trace: Trace<P>,
    events: u32,
    /// The number of manual actions, over all branches.
    manual_actions: u32,
    /// Whether no action was ever performed while something earlier was still due.
    is_in_time_order: bool,
}

impl<P: LabProtocol> History<P> {
    /// Creates a history without events.
    pub fn new(scenario: Scenario) -> Result<Self, BadScenario> {
        Self::of(ProtocolInfo::typed(), scenario)
    }
}

impl<P: Runnable> History<P> {
    /// Like [`History::new`], for a protocol that's given as a value.
    pub fn of(protocol: &'static ProtocolInfo<P>, scenario: Scenario) -> Result<Self, BadScenario> {
        Run::of(protocol, scenario).map(Self::starting_with)
    }

    pub(crate) fn starting_with(run: Run<P>) -> Self {
        let eras = run.eras().clone();
        let sent_at_start = run.message_changes().into();
        let keyframes = vec![(0, run.clone())];
        let trunk = Branch { parent: None, from: 0, events: Vec::new(), eras, without: None, keyframes };
        Self {
            sent_at_start,
            branches: vec![trunk],
            branch: 0,
            index: 0,
            run,
            at: 0,
            trace: Trace::default(),
            events: 0,
            manual_actions: 0,
            is_in_time_order: true,
        }
    }

    /// The protocol that runs.
    pub fn protocol(&self) -> &'static ProtocolInfo<P> {
        self.run.protocol()
    }

    /// The run at the cursor.
    pub fn run(&self) -> &Run<P> {
        &self.run
    }

    /// The cursor's time, which can be between two events.
    pub fn at(&self) -> Micros {
        self.at
    }

    /// The number of events before the cursor.
    pub fn index(&self) -> u32 {
        self.index
    }

    /// The index of the branch that the cursor is on.
    pub fn branch(&self) -> usize {
        self.branch
    }

    /// All branches, starting with the trunk.
    pub fn branches(&self) -> &[Branch<P>] {
        &self.branches
    }

    /// What nodes sent as they started, before the first event.
    pub fn sent_at_start(&self) -> &[MessageChange] {
        &self.sent_at_start
    }

    /// What the event before the cursor did. Empty after a jump.
    pub fn trace(&self) -> &Trace<P> {
        &self.trace
    }

    /// The number of events on the current branch, from the start of the run.
    pub fn len(&self) -> u32 {
        self.branches[self.branch].len()
    }

    /// The number of manual actions, over all branches. It never decreases.
    pub fn manual_actions(&self) -> u32 {
        self.manual_actions
    }

    /// Whether no action was ever performed while something earlier was still due.
    pub fn is_in_time_order(&self) -> bool {
        self.is_in_time_order
    }

    /// Whether the current branch has no events, not even in its ancestors.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// The branch that stores event `index` of `branch`: either `branch` itself or one of its ancestors.
    fn owning_branch(&self, mut branch: usize, index: u32) -> usize {
        while let Some((parent, base)) = self.branches[branch].parent {
            if index > base {
                break;
            }
            branch = parent;
        }
        branch
    }

    /// Returns an event of a branch or its ancestors. `index` counts from 1, from the start of the run.
    pub fn event(&self, branch: usize, index: u32) -> Option<&Event<P>> {
        let owner = &self.branches[self.owning_branch(branch, index)];
        owner.events.get(index.checked_sub(owner.base() + 1)? as usize)
    }

    /// Returns all events up to the end of a branch, from the start of the run.
    pub fn events_of(&self, branch: usize) -> impl Iterator<Item = &Event<P>> {
        let mut parts = Vec::new();
        let (mut at, mut end) = (branch, self.branches[branch].len());
        loop {
            let owner = &self.branches[at];
            parts.push(&owner.events[..(end - owner.base()) as usize]);
            let Some(parent) = owner.parent else { break };
            (at, end) = parent;
        }
        parts.into_iter().rev().flatten()
    }

    /// Whether the current branch starts with the same `index` events as another branch.
    pub fn shares(&self, branch: usize, index: u32) -> bool {
        index <= self.len().min(self.branches[branch].len())
            && self.owning_branch(branch, index) == self.owning_branch(self.branch, index)
    }

    /// When the next event happens: the next recorded one or, at the end of the branch, what's due. `None` if nothing
    /// is due.
    pub fn next_at(&self) -> Option<Micros> {
        match self.event(self.branch, self.index + 1) {
            Some(event) => Some(event.at),
            None => self.run.next_due().map(|(at, ..)| at),
        }
    }

    /// Moves the cursor one event forward: to the next recorded event or, at the end of the branch, to a new one.
    /// Returns `false` if nothing is due.
    pub fn forward(&mut self) -> Result<bool, ActionError> {
        if self.index < self.len() {
            self.replay_next();
            self.at = self.run.now();
            return Ok(true);
        }
        if self.events >= EVENTS_MAX {
            return Err(ActionError::Full);
        }
        let Some((at, action, origin)) = self.run.next_due() else { return Ok(false) };
        if self.run.exceeds_message_limit(&action, origin) {
            return Err(ActionError::Crowded);
        }
        let done = self.run.perform(at, &action, origin, &mut self.trace);
        assert!(done.is_ok(), "{} was due and refused: {done:?}", self.protocol().label(&action));
        self.record(at, origin, action);
        Ok(true)
    }

    /// Like [`History::forward`], but never performs a manual action. If one comes next on this branch, the cursor
    /// moves to another branch first.
    pub fn forward_due(&mut self) -> Result<bool, ActionError> {
        self.avoid_manual_action()?;
        self.forward()
    }

    /// If a manual action comes next on this branch, moves the cursor to a branch on which it doesn't, or creates one.
    pub fn avoid_manual_action(&mut self) -> Result<(), ActionError> {
        let is_manual = |event: &Event<P>| event.origin == Origin::Manual;
        if !self.event(self.branch, self.index + 1).is_some_and(is_manual) {
            return Ok(());
        }
        let here = (self.owning_branch(self.branch, self.index), self.index);
        let automatic = (0..self.branches.len()).find(|branch| match self.event(*branch, self.index + 1) {
            Some(event) => self.owning_branch(*branch, self.index) == here.0 && !is_manual(event),
            None => self.branches[*branch].parent == Some(here),
        });
        if let Some(branch) = automatic {
            self.branch = branch;
            return Ok(());
        }
        self.fork()
    }

    /// If any manual action lies ahead on this branch, starts a new one, so that the action doesn't happen again.
    pub fn leave_manual_actions(&mut self) -> Result<(), ActionError> {
        if self.events_of(self.branch).skip(self.index as usize).all(|event| event.origin != Origin::Manual) {
            return Ok(());
        }
        self.fork()
    }

    /// The branches that are the same up to the cursor and have events after it.
    fn branches_here(&self) -> impl Iterator<Item = usize> + '_ {
        let here = self.owning_branch(self.branch, self.index);
        (0..self.branches.len()).filter(move |branch| {
            self.branches[*branch].len() > self.index && self.owning_branch(*branch, self.index) == here
        })
    }

    /// Starts an empty branch at the cursor, and moves the cursor there.
    fn fork(&mut self) -> Result<(), ActionError> {
        if self.branches.len() >= BRANCHES_MAX {
            return Err(ActionError::Full);
        }
        let parent = self.owning_branch(self.branch, self.index);
        let keyframes = vec![(self.index, self.run.clone())];
        let from = self.run.now();
        let eras = self.run.eras().clone();
        let parent = Some((parent, self.index));
        self.branches.push(Branch { parent, from, events: Vec::new(), eras, without: None, keyframes });
        self.branch = self.branches.len() - 1;
        Ok(())
    }

    /// Performs the next recorded event of the current branch again.
    fn replay_next(&mut self) {
        self.index += 1;
        let owner = &self.branches[self.owning_branch(self.branch, self.index)];
        let event = &owner.events[(self.index - owner.base() - 1) as usize];
        let replayed = self.run.perform(event.at, &event.action, event.origin, &mut self.trace);
        assert!(replayed.is_ok(), "replay departed at {}: {replayed:?}", self.protocol().label(&event.action));
    }

    fn record(&mut self, at: Micros, origin: Origin, action: LabeledAction<P>) {
        self.index += 1;
        self.events += 1;
        self.manual_actions += u32::from(origin == Origin::Manual);
        self.at = at;
        let (look, chain) = (self.run.look_of(&action), self.run.chain());
        let notes = self.trace.happened.iter().filter_map(|event| match event {
            TraceEvent::Noted { node, note } => Some((*node, note.clone())),
            _ => None,
        });
        let mut notes: Vec<_> = notes.collect();
        notes.truncate(notes.len() - self.run.activity_log.drawings.untold_notes);
        let (messages, notes) = (self.run.message_changes().into(), notes.into());
        let branch = &mut self.branches[self.branch];
        branch.events.push(Event { at, origin, action, look, messages, notes, chain });
        if branch.eras.len() != self.run.eras().len() {
            branch.eras = self.run.eras().clone();
        }
        let last = branch.keyframes.last().expect("a branch begins with a keyframe").0;
        if self.index - last >= KEYFRAME_EVERY {
            branch.keyframes.push((self.index, self.run.clone()));
        }
    }

    /// Moves the cursor one event back. Returns `false` at the start.
    pub fn back(&mut self) -> bool {
        if self.index == 0 {
            return false;
        }
        self.seek(self.index - 1);
        true
    }

    /// Returns the run after the first `index` events of the current branch. The cursor stays where it is.
    pub fn run_at(&self, index: u32) -> Run<P> {
        let index = index.min(self.len());
        let (mut at, mut run) = self.keyframe(index);
        let mut trace = Trace::default();
        while at < index {
            at += 1;
            let event = self.event(self.branch, at).expect("within the branch");
            run.perform(event.at, &event.action, event.origin, &mut trace).expect("the event has happened before");
        }
        run
    }

    /// Replays the current branch after its first `start` events, up to event `end`. Calls `visit` with each event's number
    /// and the run after it, and stops if that returns `false`. The cursor stays where it is.
    pub fn replay(&self, start: u32, end: u32, visit: &mut dyn FnMut(u32, &Run<P>) -> bool) {
        let (mut run, mut trace) = (self.run_at(start), Trace::default());
        for index in start + 1..end + 1 {
            let event = self.event(self.branch, index).expect("within the branch");
            run.perform(event.at, &event.action, event.origin, &mut trace).expect("the event has happened before");
            if !visit(index, &run) {
                break;
            }
        }
    }

    /// Returns how many events two branches have in common, from the start of the run.
    pub fn shared(&self, one: usize, other: usize) -> u32 {
        let (mut older, mut younger) = ((one, self.branches[one].len()), (other, self.branches[other].len()));
        loop {
            if older.0 > younger.0 {
                core::mem::swap(&mut older, &mut younger);
            }
            if older.0 == younger.0 {
                return older.1.min(younger.1);
            }
            // A branch always has a higher index than its parent, so the younger branch can't be an ancestor of the
            // older one.
            let (parent, base) = self.branches[younger.0].parent.expect("only the oldest branch has no parent");
            younger = (parent, younger.1.min(base));
        }
    }

    /// The last keyframe at or before event `index` of the current branch, with the number of events before it.
    fn keyframe(&self, index: u32) -> (u32, Run<P>) {
        let owner = &self.branches[self.owning_branch(self.branch, index)];
        let at = owner.keyframes.partition_point(|(at, _)| *at <= index) - 1;
        owner.keyframes[at].clone()
    }

    /// Moves the cursor right after event `index` of the current branch, or to its end if it has fewer events.
    pub fn seek(&mut self, index: u32) {
        let index = index.min(self.len());
        let distance = index.checked_sub(self.index);
        if distance.is_none_or(|ahead| ahead >= KEYFRAME_EVERY) {
            (self.index, self.run) = self.keyframe(index);
        }
        self.trace.happened.clear();
        while self.index < index {
            self.replay_next();
        }
        self.at = self.run.now();
    }

    /// Moves the cursor to a time on the current branch, after all events up to then.
    pub fn seek_time(&mut self, to: Micros) {
        let (mut low, mut high) = (0, self.len());
        while low < high {
            let middle = (low + high).div_ceil(2);
            let at = self.event(self.branch, middle).map_or(0, |event| event.at);
            if at <= to { low = middle } else { high = middle - 1 }
        }
        self.seek(low);
        self.set_time(to);
    }

    /// Lets time pass until `to`. Every event that's due by then happens, but no more than `budget` events. The cursor
    /// ends at `to`, or at the last event if the budget ran out.
    pub fn advance(&mut self, to: Micros, budget: u32) -> Result<(), ActionError> {
        for _ in 0..budget {
            match self.next_at() {
                Some(next) if next <= to => {
                    if !self.forward()? {
                        break;
                    }
                }
                _ => {
                    self.set_time(to);
                    break;
                }
            }
        }
        Ok(())
    }

    /// When the next event happens by itself, ignoring a manual action that comes next on this branch. `None` if
    /// nothing is due.
    pub fn due_at(&self) -> Option<Micros> {
        match self.event(self.branch, self.index + 1) {
            Some(event) if event.origin != Origin::Manual => Some(event.at),
            _ => self.run.next_due().map(|(at, ..)| at),
        }
    }

    /// Moves the cursor's time, but not before the last event or past the next one.
    pub fn set_time(&mut self, to: Micros) {
        let to = to.min(TIME_MAX);
        let next = self.next_at().unwrap_or(to);
        self.at = to.clamp(self.run.now(), next.max(self.run.now()));
    }

    /// Moves the cursor to the end of a branch. Returns `false` if there's no such branch.
    pub fn go(&mut self, branch: usize) -> bool {
        if branch >= self.branches.len() {
            return false;
        }
        self.branch = branch;
        // The cursor can be past the start of that branch, so begin with the branch's first keyframe.
        let (start, run) = &self.branches[branch].keyframes[0];
        (self.index, self.run) = (*start, run.clone());
        self.seek(self.len());
        true
    }

    /// Marks the cursor's place.
    pub fn bookmark(&self) -> Bookmark<P> {
        Bookmark { run: self.run.clone(), index: self.index, at: self.at }
    }

    /// Returns to a bookmark before the cursor, and forgets the events after it. Unlike a branch, that leaves nothing behind.
    ///
    /// # Panics
    /// If the history has more than one branch.
    pub fn rewind(&mut self, to: &Bookmark<P>) {
        let [trunk] = &mut self.branches[..] else { panic!("only a history without branches can be rewound") };
        trunk.events.truncate(to.index as usize);
        trunk.keyframes.retain(|(index, _)| *index <= to.index);
        trunk.eras = to.run.eras().clone();
        self.trace.happened.clear();
        (self.run, self.index, self.events, self.at) = (to.run.clone(), to.index, to.index, to.at);
    }

    /// Moves the cursor to an event of any branch, and then to a time after it.
    pub(crate) fn set_cursor(&mut self, branch: usize, index: u32, at: Micros) {
        self.branch = branch;
        (self.index, self.run) = self.keyframe(index);
        self.seek(index);
        self.set_time(at);
    }

    /// Stores which action was left out to create the current branch. Does nothing if the branch began before that
    /// action.
    pub(crate) fn set_without(&mut self, event: u32, label: String) {
        let branch = &mut self.branches[self.branch];
        if branch.parent.is_some_and(|(_, base)| base + 1 >= event) {
            branch.without = Some(label);
        }
    }

    /// Performs a manual action at the cursor's time. At the end of a branch, this extends the branch. In the past, it
    /// starts a new branch, or follows one that continues with the same action at the same time.
    pub fn act(&mut self, action: LabeledAction<P>) -> Result<(), ActionError> {
        self.follow_or_perform(self.branches_with(&action).first().copied(), action)
    }

    /// Like [`History::act`], but never follows a branch that has more manual actions later. Use this for a new attempt,
    /// which must not repeat the rest of an old one.
    pub fn act_without_replay(&mut self, action: LabeledAction<P>) -> Result<(), ActionError> {
        let is_automatic = |branch: &usize| {
            self.events_of(*branch).skip(self.index as usize + 1).all(|event| event.origin != Origin::Manual)
        };
        self.follow_or_perform(self.branches_with(&action).into_iter().find(is_automatic), action)
    }

    fn follow_or_perform(&mut self, branch: Option<usize>, action: LabeledAction<P>) -> Result<(), ActionError> {
        if let Some(branch) = branch {
            self.branch = branch;
            self.forward()?;
            return Ok(());
        }
        if self.events >= EVENTS_MAX || self.branches.len() >= BRANCHES_MAX {
            return Err(ActionError::Full);
        }
        if self.run.exceeds_message_limit(&action, Origin::Manual) {
            return Err(ActionError::Crowded);
        }
        // Try the action on a copy first, because a refused action must not leave a branch behind.
        let mut attempt = self.run.clone();
        let mut trace = Trace::default();
        attempt.perform(self.at, &action, Origin::Manual, &mut trace)?;
        if self.index < self.len() {
            self.fork()?;
        }
        self.is_in_time_order &= self.run.next_due().is_none_or(|(due, ..)| due >= self.at);
        (self.run, self.trace) = (attempt, trace);
        let at = self.at;
        self.record(at, Origin::Manual, action);
        Ok(())
    }

    /// Like [`History::act`], but at a given time, even if something else is due earlier.
    pub(crate) fn act_at(&mut self, at: Micros, action: LabeledAction<P>) -> Result<(), ActionError> {
        let before = core::mem::replace(&mut self.at, at.clamp(self.run.now(), TIME_MAX.max(self.run.now())));
        self.act(action).inspect_err(|_| self.at = before)
    }

    /// The branches that continue with this action at the cursor's time. The current one comes first.
    fn branches_with(&self, action: &LabeledAction<P>) -> Vec<usize> {
        let same = |event: Option<&Event<P>>| {
            event.is_some_and(|event| event.origin == Origin::Manual && event.at == self.at && event.action == *action)
        };
        let branches = core::iter::once(self.branch).chain(self.branches_here());
        branches.filter(|branch| same(self.event(*branch, self.index + 1))).collect()
    }
}
