//! Lists the actions for manual mode.

use quorum_kernel::{CompactSort, Effect, NodeId, Text};
use quorum_sim::{Availability as Possible, Erased, LabeledAction, Micros, Offer, Run};

use crate::{ActionView, Availability, events::icon, open_run::OpenRun};

/// The maximum number of actions that a scene lists.
const ACTIONS_MAX: usize = 300;
/// From this [`rank`] on, actions count as rare.
const FIRST_RARE_RANK: u8 = 2;

/// The actions at the cursor, and how many were left out. If there are too many, the least important are left out.
pub fn list(open_run: &OpenRun) -> (Option<Vec<ActionView>>, u32) {
    let (run, at) = (open_run.history.run(), open_run.history.at());
    let mut crashes = Crashes { run, at, cached_effects: None };
    let offers = run.offers(at).into_iter().filter_map(|offer| {
        let words = match &offer.action {
            LabeledAction::CrashDuring { step, after, .. } => Some(crashes.words(offer.node?, step, *after)?),
            _ => None,
        };
        Some((offer, words))
    });
    let offers: Vec<(Offer, Option<Text>)> = offers.collect();
    let mut listed: Vec<usize> = (0..offers.len()).collect();
    listed.compact_sort_by_key(|at| rank(&offers[*at].0));
    let hidden = listed.split_off(listed.len().min(ACTIONS_MAX)).len();
    listed.compact_sort();
    let view = |at: usize| {
        let (offer, words) = &offers[at];
        let not_allowed = open_run.why_not_allowed(&offer.action);
        ActionView {
            rare: offer.due.is_none() && (not_allowed.is_some() || rank(offer).0 >= FIRST_RARE_RANK),
            label: run.protocol().label(&offer.action),
            words: words.clone(),
            node: offer.node,
            icon: icon(&offer.action),
            look: run.look_of(&offer.action),
            due_us: offer.due,
            availability: match (&offer.availability, not_allowed) {
                (Possible::No(why), _) => Availability::No(why.text()),
                (_, Some(why)) => Availability::No(why),
                (Possible::Yes, None) => Availability::Yes,
                (Possible::ClockFault, None) => Availability::ClockFault,
            },
        }
    };
    (Some(listed.into_iter().map(view).collect()), u32::try_from(hidden).unwrap_or(u32::MAX))
}

/// Describes crashes in the middle of a step.
struct Crashes<'a> {
    run: &'a Run,
    at: Micros,
    /// The last step that was described, and its effects.
    cached_effects: Option<(LabeledAction, Vec<Effect<Erased>>)>,
}

impl Crashes<'_> {
    /// Says after which effect of a step the node crashes. `None` if the last effect only sets or cancels a timer: a
    /// crash stops all timers, so crashing one effect earlier has the same result.
    fn words(&mut self, node: NodeId, step: &LabeledAction, after: u32) -> Option<Text> {
        let protocol = self.run.protocol();
        let effects = self.effects(step);
        let done = &effects[..effects.len().min(after as usize)];
        let text = match done.last() {
            None => Text::new("action-crash-before"),
            Some(Effect::SetTimer { .. } | Effect::CancelTimer(_)) => return None,
            Some(Effect::Write { .. }) => {
                let writes = done.iter().filter(|effect| matches!(effect, Effect::Write { .. })).count();
                Text::new("action-crash-after-write").with("n", writes)
            }
            Some(Effect::Send { to, message }) => Text::new("action-crash-after-send")
                .with("message", protocol.kind_name((protocol.kind)(message)))
                .with("to", *to),
            Some(Effect::Reply(_)) => Text::new("action-crash-after-reply"),
            Some(Effect::Close(peer)) => Text::new("action-crash-after-close").with("to", *peer),
            Some(Effect::Note(note)) => {
                Text::new("action-crash-after-note").with("note", (protocol.describe_note)(note).with("node", node))
            }
        };
        Some(text.with("node", node).with("step", protocol.label(step)))
    }

    fn effects(&mut self, step: &LabeledAction) -> &[Effect<Erased>] {
        if self.cached_effects.as_ref().is_none_or(|(known, _)| known != step) {
            // The next scheduled event happens at its time, and everything else now.
            let due = self.run.next_due().filter(|(_, next, _)| next == step).map_or(0, |(due, ..)| due);
            let effects = self.run.preview_effects(self.at.max(due), step).unwrap_or_default();
            self.cached_effects = Some((step.clone(), effects));
        }
        self.cached_effects.as_ref().map_or(&[], |(_, effects)| effects)
    }
}

/// The order of importance, most important first: normal events and repairs, then simple faults, then subtle ones.
/// Within a group, what is due soonest comes first.
fn rank(offer: &Offer) -> (u8, bool, Option<u64>) {
    let class = match &offer.action {
        LabeledAction::Deliver(_)
        | LabeledAction::Lose(_)
        | LabeledAction::Disconnect { .. }
        | LabeledAction::Fire { .. }
        | LabeledAction::Invoke { .. } => 0,
        LabeledAction::Restart(_) | LabeledAction::Resume(_) | LabeledAction::Rejoin(_) | LabeledAction::Heal(_) => 0,
        LabeledAction::Crash { keep: 0, .. }
        | LabeledAction::Drop(_)
        | LabeledAction::Pause(_)
        | LabeledAction::Isolate(_) => 1,
        LabeledAction::Wipe(_) | LabeledAction::Duplicate(_) | LabeledAction::Delay(..) => 2,
        LabeledAction::Cut(ends) if ends.both => 3,
        LabeledAction::Crash { .. } | LabeledAction::CrashDuring { .. } => 4,
        LabeledAction::Cut(_) | LabeledAction::StepClock { .. } => 5,
    };
    (class, offer.due.is_none(), offer.due)
}
