//! Turns a journal into a trace, by applying its actions again.

use quorum_kernel::{Action, ClockSlip, NodeId, Step, TraceEvent, World};

use super::{journal::Journal, position::seat_of};
use crate::{
    Event, Playable,
    frame::{Place, Verb},
    trace::{SentLetter, Trace, TraceStep},
};

/// `world` hasn't started. `start` is the number of actions that lead to the level's position.
pub fn trace<P: Playable>(mut world: World<P>, journal: &Journal<P>, start: usize, is_won: bool) -> Trace {
    let (mut events, mut mailbag) = (quorum_kernel::Trace::default(), Mailbag::default());
    world.start(&mut events);
    mailbag.add(&world, &events.happened, None);
    let (mut steps, mut table) = (Vec::new(), P::table(&world, &events.happened));
    let mut opening = table.clone();
    for (index, (action, earlier)) in journal.actions.iter().enumerate() {
        let before = world.clone();
        let applied = world.apply(action, &mut events);
        assert!(applied.is_ok(), "it was possible the first time");
        let happened = &events.happened[..];
        let (verb, place) = deed(action, &world);
        let sentence = journal.moves.iter().rfind(|(first, _)| *first == index).map(|(_, sentence)| sentence);
        let mut step = TraceStep {
            verb,
            is_move: sentence.is_some(),
            place,
            // A crash or a cut can take letters with it too.
            letter: mailbag.take(happened).filter(|_| [Verb::Deliver, Verb::Interrupt, Verb::Drop].contains(&verb)),
            request: sentence.filter(|_| verb == Verb::Request).cloned(),
            is_answer: false,
            forced_writes: 0,
            remarks: P::remarks(&Event { before: &before, after: &world, happened }),
            table: None,
        };
        step.remarks.iter_mut().for_each(|remark| remark.node = seat_of(&world, remark.node));
        for event in happened {
            match event {
                TraceEvent::Replied { .. } => step.is_answer = true,
                TraceEvent::Wrote { forced: true, .. } => step.forced_writes += 1,
                _ => {}
            }
        }
        mailbag.add(&world, happened, Some(index));
        let after = P::table(&world, &journal.events[..earlier + happened.len()]);
        if index < start {
            opening = after.clone();
        } else if after != table {
            step.table = Some(after.clone());
        }
        table = after;
        steps.push(step);
    }
    Trace { letters: mailbag.letters, steps, start, opening, is_won }
}

fn deed<P: Playable>(action: &Action<P>, world: &World<P>) -> (Verb, Place) {
    let at = |verb, node: &NodeId| (verb, Place::Node(seat_of(world, *node)));
    let of_step = |step: &Step<P>| match step {
        Step::Deliver { to, .. } => at(Verb::Deliver, to),
        // A node notices a closed connection as it notices silence.
        Step::Fire { node, .. } | Step::Disconnect { to: node, .. } => at(Verb::Timeout, node),
        Step::Invoke { client, .. } => at(Verb::Request, client),
        Step::Restart(node) => at(Verb::Restart, node),
    };
    match action {
        Action::Step(step) => of_step(step),
        Action::CrashDuring { step, .. } => (Verb::Interrupt, of_step(step).1),
        Action::Drop { to, .. } => at(Verb::Drop, to),
        Action::Crash { node, .. } => at(Verb::Crash, node),
        Action::Wipe(node) => at(Verb::Wipe, node),
        Action::Pause(node) => at(Verb::Freeze, node),
        Action::Resume(node) => at(Verb::Thaw, node),
        Action::Slip(node, ClockSlip::Lose) => at(Verb::SetBack, node),
        Action::Slip(node, ClockSlip::Gain) => at(Verb::SetAhead, node),
        Action::Cut { from, to } => (Verb::Cut, Place::Link(*from.min(to), *from.max(to))),
        Action::Heal { from, to } => (Verb::Heal, Place::Link(*from.min(to), *from.max(to))),
        // No move duplicates a message.
        Action::Tick | Action::Duplicate { .. } => (Verb::Wait, Place::Network),
    }
}

/// The letters so far, and each one's message while it's in flight.
struct Mailbag<P: Playable> {
    letters: Vec<SentLetter>,
    in_flight: Vec<Option<(NodeId, NodeId, P::Message)>>,
}

impl<P: Playable> Default for Mailbag<P> {
    fn default() -> Self {
        Self { letters: Vec::new(), in_flight: Vec::new() }
    }
}

impl<P: Playable> Mailbag<P> {
    fn add(&mut self, world: &World<P>, happened: &[TraceEvent<P>], cause: Option<usize>) {
        for event in happened {
            if let TraceEvent::Sent { from, to, message } = event {
                let (kind, wording) = (P::letter(message).to_owned(), P::wording(world, *from, message));
                let (sender, receiver) = (seat_of(world, *from), seat_of(world, *to));
                self.letters.push(SentLetter { from: sender, to: receiver, kind, wording, cause });
                self.in_flight.push(Some((*from, *to, message.clone())));
            }
        }
    }

    /// Removes the letters that have arrived or were lost. Returns the first one's index.
    fn take(&mut self, happened: &[TraceEvent<P>]) -> Option<usize> {
        let mut first = None;
        for event in happened {
            if let TraceEvent::Delivered { from, to, message } | TraceEvent::Lost { from, to, message, .. } = event {
                let is_same = |(a, b, own): &(NodeId, NodeId, P::Message)| (a, b, own) == (from, to, message);
                let found = self.in_flight.iter().position(|it| it.as_ref().is_some_and(is_same));
                found.iter().for_each(|index| self.in_flight[*index] = None);
                first = first.or(found);
            }
        }
        first
    }
}
