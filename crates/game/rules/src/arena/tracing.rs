//! Turns a journal into a trace, by applying its actions again.

use quorum_kernel::{Action, ClockSlip, NodeId, Step, TraceEvent, World};

use super::{journal::Journal, position::seat_of};
use crate::{
    Event, Playable,
    frame::{Place, Verb},
    trace::{SentLetter, Trace, TraceStep},
};

/// `world` hasn't started. `start` is the journal of the level's position.
pub fn trace<P: Playable>(mut world: World<P>, journal: &Journal<P>, start: &Journal<P>, is_won: bool) -> Trace {
    let (mut events, mut letters) = (quorum_kernel::Trace::default(), Vec::new());
    world.start(&mut events);
    add_letters(&mut letters, &world, &events.happened, None);
    let first = P::table(&world, &events.happened);
    let (mut steps, mut table) = (Vec::new(), first.clone());
    for (index, (action, earlier)) in journal.actions.iter().enumerate() {
        let before = world.clone();
        let applied = world.apply(action, &mut events);
        assert!(applied.is_ok(), "it was possible the first time");
        let happened = &events.happened[..];
        let (verb, place) = deed(action, &world);
        let sentence = journal.moves.iter().rfind(|(first, _)| *first == index).map(|(_, sentence)| sentence);
        // A crash or a cut can take letters with it too.
        let is_on_letter = [Verb::Deliver, Verb::Interrupt, Verb::Drop].contains(&verb);
        let mut step = TraceStep {
            verb,
            is_move: sentence.is_some(),
            move_number: journal.moves[start.moves.len()..].iter().filter(|(first, _)| *first <= index).count(),
            place,
            letter: journal.ends.iter().find(|(_, end)| is_on_letter && *end == index).map(|(serial, _)| *serial),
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
        add_letters(&mut letters, &world, happened, Some(index));
        let after = P::table(&world, &journal.events[..earlier + happened.len()]);
        step.table = (after != table).then(|| after.clone());
        table = after;
        steps.push(step);
    }
    letters.iter_mut().zip(&journal.waits).for_each(|(letter, waits)| letter.waits = *waits);
    journal.ends.iter().for_each(|(serial, end)| letters[*serial].end = Some(*end));
    Trace { letters, steps, start: start.actions.len(), first, is_won }
}

fn add_letters<P: Playable>(
    letters: &mut Vec<SentLetter>,
    world: &World<P>,
    happened: &[TraceEvent<P>],
    cause: Option<usize>,
) {
    for event in happened {
        if let TraceEvent::Sent { from, to, message } = event {
            let (kind, wording) = (P::letter(message).to_owned(), P::wording(world, *from, message));
            let (from, to) = (seat_of(world, *from), seat_of(world, *to));
            letters.push(SentLetter { from, to, kind, wording, cause, end: None, waits: false });
        }
    }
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
