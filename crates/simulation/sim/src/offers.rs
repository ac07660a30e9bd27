//! Lists what a person can do in the current state of a run, for manual mode.

use litemap::LiteMap;
use quorum_kernel::{CompactSort, NodeId, Status};

use crate::{ActionError, AnyWorld, Erased, LabeledAction, LinkEnds, Micros, Origin, Run, Runnable};

/// The message delay that's offered, in microseconds.
const DELAY_US: Micros = 50_000;
/// The clock jump that's offered, in milliseconds.
const CLOCK_MS: i32 = 50;
/// The most effects after which a crash is offered, and the most unforced writes that it can keep.
const CRASH_VARIANTS_MAX: u32 = 8;

/// An action to choose from, and whether it's possible.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Offer<P: Runnable = Erased> {
    /// The action to choose.
    pub action: LabeledAction<P>,
    /// The node that the action affects, or `None` for the network.
    pub node: Option<NodeId>,
    /// When the action will happen by itself, or `None` if it won't.
    pub due: Option<Micros>,
    /// Whether the action is possible.
    pub availability: Availability,
}

/// Whether an action is possible.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Availability {
    /// It's possible.
    Yes,
    /// It's possible, but only with a faulty clock. The run counts these actions.
    ClockFault,
    /// It isn't possible, for this reason.
    No(ActionError),
}

/// Whether to list an action that isn't possible. Of two opposites, such as crash and restart, only the possible one
/// makes sense.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Listing {
    Always,
    IfPossible,
}

impl<P: Runnable> Run<P> {
    /// Lists the actions to choose from at a given time: by node, with the network last, and then by due time. This
    /// includes actions that would make sense but aren't possible now, for example because of a cut or a pause.
    ///
    /// The action that's due next is judged at its due time, because choosing it lets time pass until then.
    ///
    /// Where there are countless variants, such as delays of any length, only a few are listed. Links can be cut and
    /// healed in both directions or in one.
    pub fn offers(&self, at: Micros) -> Vec<Offer<P>> {
        let mut due = LiteMap::new_vec();
        for (when, action, _) in self.upcoming() {
            due.entry(action).or_insert(when);
        }
        let next = self.next_due();
        let moment = |action: &LabeledAction<P>| match (&next, action) {
            (Some((when, next, _)), LabeledAction::CrashDuring { step, .. }) if **step == *next => at.max(*when),
            (Some((when, next, _)), action) if action == next => at.max(*when),
            _ => at,
        };
        let mut actions = Vec::new();
        self.offer_messages(&mut actions);
        self.offer_nodes(&mut actions);
        self.offer_links(&mut actions);
        let more = due.keys().filter(|action| actions.iter().all(|(_, other)| other != *action));
        let more: Vec<_> = more.map(|action| (Listing::Always, action.clone())).collect();
        actions.extend(more);
        self.offer_crashes_during(&moment, &mut actions);
        let judged = actions.into_iter().filter_map(|(listed, action)| {
            let when = moment(&action);
            let availability = match self.refusal(when, &action) {
                Some(_) if listed == Listing::IfPossible => return None,
                Some(refused) => Availability::No(refused),
                None if self.clock_fault(when, &action) => Availability::ClockFault,
                None => Availability::Yes,
            };
            Some(Offer { node: affected_node(&action), due: due.get(&action).copied(), action, availability })
        });
        let mut offers: Vec<_> = judged.collect();
        offers.compact_sort_by_key(|offer| (offer.node.is_none(), offer.node, offer.due.is_none(), offer.due));
        offers
    }

    fn offer_messages(&self, actions: &mut Vec<(Listing, LabeledAction<P>)>) {
        let mut flights: Vec<_> = self.flights().collect();
        flights.compact_sort_by_key(|flight| flight.due);
        for flight in flights {
            let name = flight.name;
            actions.extend([
                (Listing::Always, LabeledAction::Deliver(name)),
                (Listing::Always, LabeledAction::Drop(name)),
                (Listing::Always, LabeledAction::Duplicate(name)),
                (Listing::Always, LabeledAction::Delay(name, DELAY_US)),
            ]);
        }
        // A connection can close more than once, but the node learns about one close at a time.
        let mut closing: Vec<_> = self.closing().collect();
        closing.compact_sort();
        closing.dedup();
        actions.extend(closing.into_iter().map(|(from, to)| (Listing::Always, LabeledAction::Disconnect { from, to })));
    }

    fn offer_nodes(&self, actions: &mut Vec<(Listing, LabeledAction<P>)>) {
        for id in self.world().members().iter() {
            let mut offer = |action| actions.push((Listing::IfPossible, action));
            offer(LabeledAction::Restart(id));
            offer(LabeledAction::Resume(id));
            for (timer, ..) in self.timers(id) {
                actions.push((Listing::Always, LabeledAction::Fire { node: id, timer }));
            }
            if id.is_client() {
                let requests =
                    self.world().sample_requests().iter().filter_map(|request| self.protocol.parse_request(request));
                actions
                    .extend(requests.map(|request| (Listing::Always, LabeledAction::Invoke { client: id, request })));
            }
            let unforced = u32::try_from(self.world().unforced_writes(id)).unwrap_or(u32::MAX).min(CRASH_VARIANTS_MAX);
            let mut offer = |action| actions.push((Listing::IfPossible, action));
            (0..=unforced).for_each(|keep| offer(LabeledAction::Crash { node: id, keep }));
            offer(LabeledAction::Wipe(id));
            offer(LabeledAction::Pause(id));
            offer(LabeledAction::Isolate(id));
            offer(LabeledAction::Rejoin(id));
            if self.world().status(id) != Status::Down {
                offer(LabeledAction::StepClock { node: id, by_ms: CLOCK_MS });
                offer(LabeledAction::StepClock { node: id, by_ms: -CLOCK_MS });
            }
        }
    }

    /// Offers cuts and heals for all links.
    fn offer_links(&self, actions: &mut Vec<(Listing, LabeledAction<P>)>) {
        let ids: Vec<NodeId> = self.world().members().iter().collect();
        for (at, a) in ids.iter().enumerate() {
            for b in ids[at + 1..].iter().filter(|b| self.world().members().are_linked(*a, **b)) {
                let (a, b) = (*a, *b);
                for ends in [
                    LinkEnds { a, b, both: true },
                    LinkEnds { a, b, both: false },
                    LinkEnds { a: b, b: a, both: false },
                ] {
                    actions.push((Listing::IfPossible, LabeledAction::Heal(ends)));
                    actions.push((Listing::IfPossible, LabeledAction::Cut(ends)));
                }
            }
        }
    }

    /// Offers crashes in the middle of each node's next step.
    fn offer_crashes_during(
        &self,
        moment: &impl Fn(&LabeledAction<P>) -> Micros,
        actions: &mut Vec<(Listing, LabeledAction<P>)>,
    ) {
        let mut seen = Vec::new();
        for (_, step, origin) in self.upcoming() {
            let Some(node) = affected_node(&step).filter(|node| step.is_step() && !seen.contains(node)) else {
                continue;
            };
            if origin == Origin::Script {
                continue;
            }
            seen.push(node);
            let effects = self.effects_of(moment(&step), &step).unwrap_or(0).min(CRASH_VARIANTS_MAX);
            let crash = |after| LabeledAction::CrashDuring { step: Box::new(step.clone()), after, keep: 0 };
            actions.extend((0..=effects).map(|after| (Listing::IfPossible, crash(after))));
        }
    }
}

/// The node that an action affects, or `None` for the network.
fn affected_node<P: Runnable>(action: &LabeledAction<P>) -> Option<NodeId> {
    match action {
        LabeledAction::Deliver(name) => Some(name.to),
        LabeledAction::Disconnect { to, .. } => Some(*to),
        LabeledAction::CrashDuring { step, .. } => affected_node(step),
        LabeledAction::Invoke { client, .. } => Some(*client),
        LabeledAction::Fire { node, .. }
        | LabeledAction::Crash { node, .. }
        | LabeledAction::StepClock { node, .. } => Some(*node),
        LabeledAction::Wipe(id)
        | LabeledAction::Restart(id)
        | LabeledAction::Pause(id)
        | LabeledAction::Resume(id)
        | LabeledAction::Isolate(id)
        | LabeledAction::Rejoin(id) => Some(*id),
        LabeledAction::Lose(_)
        | LabeledAction::Drop(_)
        | LabeledAction::Duplicate(_)
        | LabeledAction::Delay(..)
        | LabeledAction::Cut(_)
        | LabeledAction::Heal(_) => None,
    }
}
