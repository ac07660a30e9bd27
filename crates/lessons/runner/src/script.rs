//! Plays scripts.

use quorum_kernel::{Display, Text, Verdict};
use quorum_lesson::SPAN_MS_MAX;
use quorum_sim::{ActionError, BadScenario, History, Run, Scenario};

use crate::{bound::BoundMove, pattern::Pattern};

/// The maximum number of events in a script. This limits how long it takes to open a step.
const EVENTS_MAX: u32 = 50_000;

/// Why a script couldn't be played.
#[derive(Clone, Debug, PartialEq, Eq, Display)]
#[display("{}", self.text())]
pub enum ScriptError {
    /// An action isn't possible.
    Refused {
        /// The action's label, such as `crash n1`.
        action: String,
        /// Why it isn't possible.
        why: ActionError,
    },
    /// The condition of a `run-until` doesn't become true, or the message of a `run-to` doesn't come, within a minute of virtual time.
    NeverTrue {
        /// The index of the move in its script.
        at: usize,
    },
    /// Too many events happen.
    TooManyEvents {
        /// The index of the move during which the limit was reached.
        at: usize,
    },
    /// A `turn` step has nothing to ask, for this reason.
    NoTurn(Text),
}

impl ScriptError {
    /// Explains the error to the lesson's author.
    pub fn text(&self) -> Text {
        match self {
            ScriptError::Refused { action, why } => {
                Text::new("script-refused").with("act", action.as_str()).with("why", why.text())
            }
            ScriptError::NeverTrue { at } => Text::new("script-never-so").with("at", *at),
            ScriptError::TooManyEvents { at } => Text::new("script-too-much").with("max", EVENTS_MAX).with("at", *at),
            ScriptError::NoTurn(why) => why.clone(),
        }
    }
}

/// Whether a property holds in a run, and why.
///
/// # Panics
/// Panics if the protocol doesn't have this property.
pub(crate) fn verdict(property: &str, run: &Run) -> (bool, Text) {
    let Verdict { holds, detail } = run.verdict(property).expect("a lesson only names properties that exist");
    (holds, detail)
}

/// Moves the cursor to the start of the first branch.
pub fn begin(history: &mut History) {
    history.go(0);
    history.seek(0);
}

/// Moves the cursor to the start of a run of this scenario. Replaces the history if it has another scenario or version.
///
/// # Errors
/// Returns an error if the scenario is invalid.
pub fn begin_in(scenario: &Scenario, history: &mut History) -> Result<(), BadScenario> {
    if **history.run().scenario() != *scenario || history.is_outdated() {
        *history = History::of(history.protocol(), scenario.clone())?;
    }
    begin(history);
    Ok(())
}

/// Plays a script from the cursor. Manual actions that are already recorded after the cursor are ignored.
///
/// # Errors
/// Returns the move that isn't possible, whose condition never becomes true, or during which too many events happen.
pub fn play(moves: &[BoundMove], history: &mut History) -> Result<(), ScriptError> {
    let refused = |why| ScriptError::Refused { action: "run".to_owned(), why };
    let mut events = 0;
    let mut forward = |at: usize, history: &mut History| {
        events += 1;
        if events > EVENTS_MAX {
            return Err(ScriptError::TooManyEvents { at });
        }
        history.forward_due().map_err(refused)
    };
    for (at, one) in moves.iter().enumerate() {
        match one {
            BoundMove::Act(action) => {
                history
                    .act_labeled(history.at(), action)
                    .map_err(|why| ScriptError::Refused { action: action.to_string(), why })?;
            }
            BoundMove::RunFor(span) => {
                let to = history.at().saturating_add(*span);
                while history.due_at().is_some_and(|next| next <= to) && forward(at, history)? {}
                if history.next_at().is_some_and(|next| next < to) {
                    // A manual action from an earlier attempt would stop the time too soon.
                    history.avoid_manual_action().map_err(refused)?;
                }
                history.set_time(to);
            }
            BoundMove::RunEvents(count) => {
                for _ in 0..*count {
                    if !forward(at, history)? {
                        break;
                    }
                }
            }
            BoundMove::RunTo(pattern) => {
                let last = history.at().saturating_add(SPAN_MS_MAX * 1_000);
                let midway = loop {
                    let next = Pattern::next_midway(core::slice::from_ref(pattern), history.run(), history.at());
                    match (next, history.due_at()) {
                        (Some(next), due) if due.is_none_or(|due| next.at < due) => break next.at,
                        (_, Some(due)) if due <= last && forward(at, history)? => {}
                        _ => return Err(ScriptError::NeverTrue { at }),
                    }
                };
                history.avoid_manual_action().map_err(refused)?;
                history.set_time(midway);
            }
            BoundMove::RunUntil(predicate) => {
                let last = history.at().saturating_add(SPAN_MS_MAX * 1_000);
                while !predicate.holds(history.run()) {
                    let late = history.due_at().is_none_or(|next| next > last);
                    if late || !forward(at, history)? {
                        return Err(ScriptError::NeverTrue { at });
                    }
                }
            }
        }
    }
    Ok(())
}
