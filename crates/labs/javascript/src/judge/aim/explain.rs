//! Says why an aimed run fails. A test can find other bugs than those that it aims at, so this only tells what happened.

use quorum_kernel::{Arg, Effect, Text, text};
use quorum_sim::History;

use super::cluster::{Action, Cluster};
use crate::{JavaScript, inspect::cut};

/// How much is shown of the start that long values have in common.
const CONTEXT_CHARS: usize = 8;

pub fn violation(history: &History) -> Text {
    let violation = history.run().downcast::<JavaScript>().and_then(|(world, monitor)| monitor.violation(world));
    let (_, mut why) = violation.expect("the run has just failed");
    let values = why.args.iter_mut().filter(|(name, _)| name == "answer" || name == "expected");
    abbreviate(values.flat_map(|(_, arg)| data_in(arg)).collect());
    why
}

/// The violation, and the last write that a crash has prevented. The history ends with these actions after `start`.
pub fn why_broken(history: &History, start: &Cluster, actions: &[Action]) -> Text {
    let (why, mut cluster, mut explained) = (violation(history), start.clone(), None);
    for (event, action) in (history.len() + 1 - actions.len() as u32..).zip(actions) {
        if let Action::CrashDuring { step, after, .. } = action
            && let Some(effects) = cluster.world.preview_effects(step, None)
            && let Some(Effect::Write { write, .. }) = effects.get(*after)
            && let Some(done) = effects[..*after].iter().rev().find_map(describe)
        {
            explained =
                Some(text!("node-crashed-between", why, event, server = step.node(), done, field = *write.field));
        }
        if cluster.act(action.clone()).is_err() {
            break;
        }
    }
    explained.unwrap_or(why)
}

fn describe(effect: &Effect<JavaScript>) -> Option<Text> {
    match effect {
        Effect::Write { write, .. } => Some(text!("node-had-saved", field = *write.field)),
        Effect::Send { to, message } => Some(text!("node-had-sent", to, kind = message.kind_name())),
        _ => None,
    }
}

/// The strings in an argument that are shown as they are.
pub fn data_in(arg: &mut Arg) -> Vec<&mut String> {
    match arg {
        Arg::Data(data) => vec![data],
        Arg::List(items) => items.iter_mut().flat_map(data_in).collect(),
        Arg::Number(_) | Arg::Text(_) => Vec::new(),
    }
}

/// Cuts values with many appends down to the place where the first one departs from the others.
fn abbreviate(values: Vec<&mut String>) {
    let shared =
        || values.iter().skip(1).map(|it| it.chars().zip(values[0].chars()).take_while(|(a, b)| a == b).count());
    let start = shared().min().filter(|count| *count > 2 * CONTEXT_CHARS).map_or(0, |count| count - CONTEXT_CHARS);
    let end = shared().max().unwrap_or(0) + 2 * CONTEXT_CHARS;
    for value in values {
        let rest = cut(value, end);
        *value = (start > 0).then_some('…').into_iter().chain(rest.chars().skip(start)).collect();
    }
}
