//! Turns a run that has failed into a short one, and says what happened in it.

use quorum_kernel::{Effect, Text, text};
use quorum_sim::{Erased, FlightName, History, LabeledAction, Micros, Recording};

use super::play::{Complaint, Play};
use crate::{Message, Write, message::name_of};

/// A run of up to this many events is left as it is, because its timing is natural.
const SHORT: usize = 15;
/// A run with more events takes too long to shorten.
const EVENTS_MAX: usize = 400;

type Action = LabeledAction;

/// An event of a run. Leaving out an earlier one changes the numbers of messages, so this one has its message too.
#[derive(Clone)]
struct Step {
    at: Micros,
    action: Action,
    message: Option<Message>,
}

/// Why a run fails, and the events that it needs for that.
pub fn report(mut failed: Play, complaint: Complaint) -> (Text, Recording) {
    let events = failed.events_to_show(&complaint);
    let mut steps = steps_of(&mut failed.history, events);
    // The last event is usually the one to look at, so it's the last to go.
    for kept_at_end in [1, 0] {
        let mut index = if (SHORT + 1..=EVENTS_MAX).contains(&steps.len()) { steps.len() - kept_at_end } else { 0 };
        while index > 0 {
            index -= 1;
            // Timers that expire early could replace these faults, but the run would no longer fit its test.
            if matches!(steps[index].action, Action::Drop(_) | Action::Pause(_) | Action::Crash { .. }) {
                continue;
            }
            let fewer = [&steps[..index], &steps[index + 1..]].concat();
            let (play, done, found) = replay(&failed, &fewer);
            let keeps_end = kept_at_end == 0 || done.last().map(|step| step.at) == steps.last().map(|step| step.at);
            if keeps_end && fails(play, found, &complaint) {
                (index, steps) = (index.min(done.len()), done);
            }
        }
    }
    let (Play { mut history, .. }, ..) = replay(&failed, &steps);
    let recording = Recording::of(&history);
    let why = match complaint {
        Complaint::Wrong(why) | Complaint::Endless(why) => why,
        Complaint::Unfinished(why) => text!("node-shop-stays", why),
    };
    ((1..=history.len()).fold(why, |why, event| with_fault(why, &mut history, event)), recording)
}

fn steps_of(history: &mut History, events: u32) -> Vec<Step> {
    let all = history.events_of(history.branch()).take(events as usize);
    let mut steps = Vec::from_iter(all.map(|it| Step { at: it.at, action: it.action.clone(), message: None }));
    history.seek(0);
    for step in &mut steps {
        let flight = flight_in(&mut step.action).and_then(|name| history.run().flights().find(|it| it.name == *name));
        step.message = flight.and_then(|flight| flight.message.downcast().cloned());
        history.forward().expect("the event is recorded");
    }
    steps
}

fn flight_in(action: &mut Action) -> Option<&mut FlightName> {
    match action {
        Action::Deliver(name) | Action::Lose(name) | Action::Drop(name) => Some(name),
        Action::Duplicate(name) | Action::Delay(name, _) => Some(name),
        Action::CrashDuring { step, .. } => flight_in(step),
        _ => None,
    }
}

/// Performs the steps that are possible, until one is wrong. Returns the run, these steps, and what's wrong.
fn replay(failed: &Play, steps: &[Step]) -> (Play, Vec<Step>, Option<Complaint>) {
    let (mut play, mut done) = (failed.restarted(), Vec::new());
    for mut step in steps.iter().cloned() {
        if let Some(name) = flight_in(&mut step.action) {
            let flights = play.history.run().flights();
            let equal = flights.filter(|it| it.name.to == name.to && it.name.from == name.from);
            let equal = equal.filter(|flight| flight.message.downcast() == step.message.as_ref());
            let Some(flight) = equal.min_by_key(|flight| flight.name != *name) else { continue };
            *name = flight.name;
        }
        let (before, result) = (play.history.len(), play.perform((step.at, step.action.clone())));
        done.extend((play.history.len() > before).then_some(step));
        if result.is_err() {
            return (play, done, result.err());
        }
    }
    (play, done, None)
}

/// Whether a replay fails for the same reason. Unfinished work has to be visible at its end.
fn fails(mut play: Play, found: Option<Complaint>, complaint: &Complaint) -> bool {
    let goes_on = match complaint {
        Complaint::Wrong(_) => return found.as_ref() == Some(complaint),
        Complaint::Unfinished(work) => play.unfinished().any(|other| other == *work),
        Complaint::Endless(_) => play.has_needless_step(),
    };
    goes_on && found.is_none() && play.is_repaired() && play.finish().err().as_ref() == Some(complaint)
}

/// Adds a sentence about an event, if it's a fault.
fn with_fault(why: Text, history: &mut History, event: u32) -> Text {
    let Some((at, action)) = history.event(history.branch(), event).map(|it| (it.at, it.action.clone())) else {
        return why;
    };
    let about = |id, FlightName { kind, to, .. }| text!(id, why = why.clone(), event, kind = name_of(kind), to);
    match action {
        Action::Drop(name) => about("node-shop-after-drop", name),
        Action::Duplicate(name) => about("node-shop-after-copy", name),
        Action::Delay(name, _) if name.copy == 0 => about("node-shop-after-delay", name),
        Action::Pause(customer) if customer.is_client() => text!("node-shop-after-leave", why, event, customer),
        Action::Pause(server) => text!("node-shop-after-pause", why, event, server),
        Action::Crash { node, .. } => text!("node-shop-after-crash", why, event, server = node),
        Action::CrashDuring { step, after, .. } => {
            history.seek(event - 1);
            let effects = history.run().preview_effects(at, &step).unwrap_or_default();
            let missed = effects.iter().skip(after as usize).find_map(describe);
            missed.map_or(why.clone(), |missed| text!("node-shop-after-crash-inside", why, event, missed))
        }
        _ => why,
    }
}

fn describe(effect: &Effect<Erased>) -> Option<Text> {
    match effect {
        Effect::Write { write, .. } => Some(text!("node-had-saved", field = *write.downcast::<Write>()?.field)),
        Effect::Send { to, message } => {
            Some(text!("node-had-sent", to, kind = message.downcast::<Message>()?.kind_name()))
        }
        _ => None,
    }
}
