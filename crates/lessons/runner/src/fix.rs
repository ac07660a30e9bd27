//! Repeats an attack against a fix, and describes the search that attacks it next.

use quorum_checker::search_job::SearchJob;
use quorum_lesson::{MOVES_MAX, StepSearch};
use quorum_sim::{History, Label, Micros, Origin, Recording, Run};

use crate::{
    any_protocol::{AnyCondition, AnyProtocol},
    attempt::{judge, start_in},
    bound::{BoundFix, BoundMove, BoundProgressCheck, BoundStep, Task},
    script::{ScriptError, play, verdict},
};

/// How long after its last move an attack can still break a fix, which may only have slowed it down.
const AFTERMATH: Micros = 3_000_000;
/// How much longer than the original attack a failed one is shown.
const MARGIN: Micros = 100_000;
/// How long a fix has to get unstuck, outside of puzzles.
const PATIENCE: Micros = 1_000_000;
/// The maximum number of states in a search, so that a learner doesn't wait long.
const STATES_MAX: u32 = 100_000;

/// How many events a move waits for its message, because a fix can make a run much longer.
const EVENTS_WAITED_MAX: u32 = 10_000;

/// The moves with which somebody broke a protocol, or got it stuck.
#[derive(Clone, Debug)]
pub(crate) struct Attack {
    /// The actions, each after the time that passed before it.
    moves: Vec<BoundMove>,
    /// The time from the last action to the violation.
    tail: Micros,
    /// If it got the protocol stuck: the condition that says so, and how long a fix has to get out of that.
    stuck: Option<(AnyCondition, Micros)>,
}

impl Attack {
    /// The attack in a run, if that solves the step.
    pub fn in_run(protocol: &AnyProtocol, step: &BoundStep, history: &History) -> Option<Self> {
        let (end, start) = (judge(protocol, step, history).ok()?, start_in(protocol, step, history)?);
        let patience = step.puzzle.as_ref().map_or(PATIENCE, |puzzle| puzzle.patience);
        let stuck = if let Task::Reach { until, .. } = &step.task { Some((until.clone(), patience)) } else { None };
        Some(Self { stuck, ..Self::between(history, start, end) })
    }

    /// The manual actions after an event and its time, up to another event.
    fn between(history: &History, (start, mut since): (u32, Micros), end: u32) -> Self {
        let (mut moves, mut tail) = (Vec::new(), 0);
        for event in history.events_of(history.branch()).take(end as usize).skip(start as usize) {
            tail = event.at.saturating_sub(since);
            if event.origin == Origin::Manual && moves.len() < 2 * MOVES_MAX {
                moves.extend((tail > 0).then_some(BoundMove::RunFor(tail)));
                moves.push(BoundMove::Act(history.label(event)));
                (since, tail) = (event.at, 0);
            }
        }
        Self { moves, tail, stuck: None }
    }

    /// The step's own solution. A copy for students has none.
    pub fn of_solution(protocol: &AnyProtocol, step: &BoundStep) -> Option<Self> {
        let mut history = protocol.start(&step.scenario).ok()?;
        play(step.start.as_ref()?, &mut history).and_then(|()| play(&step.task.script(), &mut history)).ok()?;
        Self::in_run(protocol, step, &history)
    }

    /// The same attack against a fix, and whether all of its moves are possible there. A fix can change when a message is
    /// sent, so if the original times don't work, each move on a message waits for that message.
    pub fn against(&self, protocol: &AnyProtocol, fix: &BoundFix) -> Result<(Self, bool), ScriptError> {
        if play(&self.moves, &mut set_up(protocol, fix)?).is_ok() {
            return Ok((self.clone(), true));
        }
        let (mut history, mut moves, mut wait, mut is_complete) = (set_up(protocol, fix)?, Vec::new(), 0, true);
        for one in &self.moves {
            let action = match one {
                BoundMove::Act(action) => action,
                BoundMove::RunFor(span) => {
                    wait += span;
                    continue;
                }
                _ => unreachable!("an attack only acts and waits"),
            };
            let (index, since) = (history.index(), history.at());
            let at = midway_of(action, since + wait + AFTERMATH, &mut history).unwrap_or(since + wait);
            history.seek(index);
            history.set_time(since);
            let steps = [BoundMove::RunFor(at - since), one.clone()];
            let steps = &steps[usize::from(at == since)..];
            is_complete &= play(steps, &mut history).is_ok();
            moves.extend_from_slice(steps);
            wait = 0;
        }
        Ok((Self { moves, ..self.clone() }, is_complete))
    }

    /// Whether it breaks one of this fix's properties, or still gets it stuck. Actions that are no longer possible are left out.
    pub fn breaks(&self, protocol: &AnyProtocol, fix: &BoundFix) -> Result<bool, ScriptError> {
        let mut history = set_up(protocol, fix)?;
        let start = history.index();
        for one in self.script(true) {
            let _no_longer_possible = play(&[one], &mut history);
        }
        let mut is_broken = false;
        history.replay(start, history.index(), &mut |_, run| {
            is_broken = fix.is_broken_in(run);
            !is_broken
        });
        Ok(is_broken || self.stuck.as_ref().is_some_and(|(stuck, _)| stuck.holds(history.run())))
    }

    /// The moves, and the time until they took effect.
    pub fn up_to_goal(self) -> Vec<BoundMove> {
        [self.moves, vec![BoundMove::RunFor(self.tail)]].concat()
    }

    /// The moves that show the attack. If it `breaks` the fix, they take long enough to get there.
    pub fn script(&self, breaks: bool) -> Vec<BoundMove> {
        let usual = if breaks { AFTERMATH } else { MARGIN };
        let wait = BoundMove::RunFor(self.tail + self.stuck.as_ref().map_or(usual, |(_, patience)| *patience));
        self.moves.iter().cloned().chain([wait]).collect()
    }
}

impl BoundFix {
    pub(crate) fn is_broken_in(&self, run: &Run) -> bool {
        self.keeps.iter().any(|property| !verdict(property, run).0)
    }

    /// The first check of progress that it fails: its ID, and the moves that show it from the start of a run.
    pub(crate) fn stall(&self, protocol: &AnyProtocol) -> Result<Option<(String, Vec<BoundMove>)>, ScriptError> {
        for BoundProgressCheck { id, moves, within, until } in &self.progress {
            let mut history = protocol.start(&self.scenario).expect("the cluster was checked when the step was parsed");
            let wait = [BoundMove::RunFor(*within)];
            match play(moves, &mut history).and_then(|()| play(&wait, &mut history)) {
                Ok(()) if until.holds(history.run()) => {}
                // A fix can also get stuck before the moves are over.
                Ok(()) | Err(ScriptError::NeverTrue { .. } | ScriptError::TooManyEvents { .. }) => {
                    let Attack { moves, .. } = Attack::between(&history, (0, 0), history.index());
                    return Ok(Some((id.clone(), [&moves[..], &wait].concat())));
                }
                Err(why) => return Err(why),
            }
        }
        Ok(None)
    }
}

/// Runs until an action's message is sent, and returns when that's in the middle of its way. `None` if the action has no
/// message, or if that isn't sent by the `deadline`.
fn midway_of(action: &Label, deadline: Micros, history: &mut History) -> Option<Micros> {
    let message = Some(action.message()?);
    for _ in 0..EVENTS_WAITED_MAX {
        if let Some(midway) = history.run().midways().into_iter().find(|midway| midway.delivery.message() == message) {
            return Some(midway.at.max(history.at()));
        }
        history.due_at().filter(|due| *due <= deadline)?;
        history.forward_due().ok()?;
    }
    None
}

/// A run with the fix, at the moment at which the attack starts.
fn set_up(protocol: &AnyProtocol, fix: &BoundFix) -> Result<History, ScriptError> {
    let mut history = protocol.start(&fix.scenario).expect("the cluster was checked when the step was parsed");
    play(&fix.start, &mut history)?;
    Ok(history)
}

/// The search that attacks a fix.
pub(crate) fn search_job(
    protocol: &AnyProtocol,
    fix: &BoundFix,
    search: &StepSearch,
) -> Result<SearchJob, ScriptError> {
    let mut history = set_up(protocol, fix)?;
    play(&fix.search_from, &mut history)?;
    let mut job = crate::search::job(
        search,
        Some(&fix.keeps.join("+")),
        Recording::upto(&history, history.branch(), history.index()),
    );
    job.limits.states = STATES_MAX;
    Ok(job)
}
