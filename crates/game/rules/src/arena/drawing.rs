//! Turns a position and its last move into frames.

use quorum_kernel::{Action, Arg, ClockSlip, NodeId, Status, Text, World, text};

use super::{
    journal::{Beat, Journal, Mail},
    moves::{self, Move},
    position::{Deed, Position, seat_of},
    terms::Terms,
};
use crate::{
    Playable,
    frame::{Frame, Letter, Offer, Place, Verb},
    table::{Mood, Remark},
};

/// How many of its remarks in one frame a node gets to say. They're the last ones.
const REMARKS_MAX: usize = 2;

/// How far the board looks ahead for the next expiry.
const QUIET_TICKS_MAX: usize = 8;

pub fn frames<P: Playable>(position: &Position<P>, journal: &Journal<P>, terms: &Terms<P>) -> Vec<Frame> {
    let mut frames: Vec<_> = journal.beats.iter().map(|beat| frame(beat, position, journal)).collect();
    let last = frames.last_mut().expect("a move has a beat");
    let all = moves::list(position, terms);
    let offers = Vec::from_iter(all.iter().map(|one| offer(one, position, journal, terms)));
    last.buttons = position.seats().flat_map(|seat| buttons(seat, (&all, &offers), position, terms)).collect();
    let shared = terms.permits.iter().enumerate().filter(|(_, it)| it.seat.is_none() && it.verb != Verb::LetGo);
    last.budgets = shared.filter_map(|(index, permit)| Some((permit.verb, position.left(index, terms)?))).collect();
    for offer in offers {
        // Verbs such as `crash` and `crash n3` can offer the same move, and it only needs one button.
        match last.moves.iter_mut().find(|other| other.label == offer.label) {
            Some(other) if !other.is_possible => *other = offer,
            Some(_) => {}
            None => last.moves.push(offer),
        }
    }
    if let Some((twin, journal)) = position.twin.as_ref().zip(journal.twin.as_ref()) {
        last.twin = journal.beats.last().map(|beat| Box::new(frame(beat, twin, journal)));
    }
    if position.is_released {
        let waiting = last.table.people.iter_mut().filter(|person| person.mood == Mood::Waiting);
        waiting.for_each(|person| person.mood = Mood::Hurt);
    }
    // The frame that stays on the screen still says why things have ended like this.
    if let [.., before, last] = &mut frames[..]
        && last.remarks.is_empty()
    {
        last.remarks.extend(before.remarks.iter().filter(|it| it.is_refusal && !last.down.contains(&it.node)).cloned());
    }
    frames
}

/// A permit's place among the buttons. A repair takes that of its fault.
fn slot<P: Playable>(index: usize, terms: &Terms<P>) -> (usize, usize) {
    match terms.permits[index].verb {
        Verb::Request => (0, index),
        Verb::Restart => (Verb::Crash as usize, 0),
        Verb::Thaw => (Verb::Freeze as usize, 0),
        verb => (verb as usize, 0),
    }
}

/// A node's buttons, and the places of those that it can have at another moment of the level.
fn buttons<P: Playable>(
    seat: NodeId,
    (all, offers): (&[Move<P>], &[Offer]),
    position: &Position<P>,
    terms: &Terms<P>,
) -> Vec<(NodeId, Option<String>)> {
    let own = all.iter().zip(offers).filter(|(_, offer)| offer.place == Place::Node(seat));
    let mut slots = Vec::from_iter(own.filter_map(|(one, offer)| Some((slot(one.permit?, terms), Some(&offer.label)))));
    // The sandbox has no goal, and too many verbs to keep room for each.
    let has_buttons = !slots.is_empty() && !terms.goal.is_empty();
    for (index, permit) in terms.permits.iter().enumerate().filter(|_| has_buttons) {
        let is_named = permit.seat == Some(seat);
        let width = match (permit.verb, &permit.request) {
            (Verb::Request, Some(request)) if is_named && P::request_on(request).is_none() => {
                P::takers(&position.world, seat, request).len().max(1)
            }
            (Verb::Crash | Verb::Wipe | Verb::Timeout | Verb::SetAhead, _) => {
                usize::from(is_named || permit.seat.is_none() && !seat.is_client())
            }
            (Verb::Freeze, _) => usize::from(is_named || permit.seat.is_none() && seat.is_client()),
            _ => 0,
        };
        if slots.iter().all(|(other, _)| *other != slot(index, terms)) {
            slots.extend(core::iter::repeat_n((slot(index, terms), None), width));
        }
    }
    quorum_kernel::CompactSort::compact_sort_by_key(&mut slots[..], |(slot, _)| *slot);
    slots.dedup_by(|one, other| one.1.is_some() && one.1 == other.1);
    slots.into_iter().map(|(_, label)| (seat, label.cloned())).collect()
}

pub fn quiet_ticks<P: Playable>(position: &Position<P>, journal: &Journal<P>, terms: &Terms<P>) -> usize {
    let wait = |position: &Position<P>| moves::possible(position, terms).into_iter().find(|it| it.verb == Verb::Wait);
    let mut next = wait(position).map(|one| (one, position.clone(), journal.clone()));
    for count in 1..=QUIET_TICKS_MAX {
        let Some((one, mut position, mut journal)) = next else { return count - 1 };
        journal.begin(None);
        position.play(&one, terms, Some(&mut journal));
        if !journal.beat().remarks.is_empty() || journal.beat().has_arrival {
            return count;
        }
        next = wait(&position).map(|one| (one, position, journal));
    }
    0
}

fn frame<P: Playable>(beat: &Beat<P>, position: &Position<P>, journal: &Journal<P>) -> Frame {
    let (world, letters, steps) = match &beat.end {
        Some((world, letters, steps)) => (world, letters, *steps),
        None => (&position.world, &position.letters, journal.actions.len()),
    };
    let events = journal.actions.get(steps).map_or(journal.events.len(), |(_, before)| *before);
    let letter = |mail: &Mail<P>| Letter {
        name: moves::letter_name(mail, position, journal),
        serial: mail.serial,
        from: seat_of(world, mail.from),
        to: seat_of(world, mail.to),
        wording: P::wording(world, mail.from, &mail.message),
    };
    let seats_with = |has: fn(Status) -> bool| {
        world.nodes().filter(|node| has(node.status)).map(|node| seat_of(world, node.id)).collect()
    };
    Frame {
        table: P::table(world, &journal.events[..events]),
        letters: letters.iter().filter(|mail| !mail.travels_alone).map(letter).collect(),
        moves: Vec::new(),
        buttons: Vec::new(),
        budgets: Vec::new(),
        quiet_ticks: 0,
        down: seats_with(|status| status == Status::Down),
        frozen: seats_with(|status| matches!(status, Status::Paused { .. })),
        cuts: world.members().pairs().into_iter().filter(|(a, b)| a < b && world.is_cut(*a, *b)).collect(),
        clocks: world.members().iter().filter_map(|node| Some((node, gained_ticks(node, journal)?))).collect(),
        last_move: journal.last_move.clone(),
        steps,
        remarks: last_remarks(&beat.remarks, world),
        details: P::details(world),
        twin: None,
    }
}

/// `None` if the node's clock was never moved.
fn gained_ticks<P: Playable>(node: NodeId, journal: &Journal<P>) -> Option<i32> {
    let slips = journal.actions.iter().filter_map(|(action, _)| match action {
        Action::Slip(own, slip) if *own == node => Some(if *slip == ClockSlip::Gain { 1 } else { -1 }),
        _ => None,
    });
    slips.reduce(|sum, tick| sum + tick)
}

fn last_remarks<P: Playable>(all: &[Remark], world: &World<P>) -> Vec<Remark> {
    let mut kept: Vec<Remark> = Vec::new();
    for remark in all.iter().rev() {
        let remark = Remark { node: seat_of(world, remark.node), ..remark.clone() };
        if !kept.contains(&remark) && kept.iter().filter(|other| other.node == remark.node).count() < REMARKS_MAX {
            kept.insert(0, remark);
        }
    }
    kept
}

fn offer<P: Playable>(one: &Move<P>, position: &Position<P>, journal: &Journal<P>, terms: &Terms<P>) -> Offer {
    let world = &position.world;
    let place = match &one.deed {
        Deed::OnLetter(index) | Deed::DuringLetter(index, _) => {
            Place::Letter(moves::letter_name(&position.letters[*index], position, journal))
        }
        Deed::Request { request, .. } if let Some((server, _)) = P::request_on(request) => Place::Node(server),
        Deed::OnNode(node) | Deed::Request { client: node, .. } => Place::Node(seat_of(world, *node)),
        Deed::OnLink(a, b) => Place::Link(*a, *b),
        Deed::OnNetwork => Place::Network,
    };
    let words = match &one.deed {
        Deed::Request { request, server, .. } => P::request_words(request, *server),
        Deed::OnNode(node) if one.verb == Verb::Timeout => P::timeout_words(world, *node),
        _ => Text::new(format!("board-verb-{}", one.verb.word())),
    };
    Offer {
        label: moves::label(one, position, journal),
        verb: one.verb,
        place,
        words,
        after: moves::last_step(one, position).map(|(_, step)| step),
        left: one.permit.and_then(|permit| position.left(permit, terms)),
        is_possible: one.is_possible,
    }
}

/// A move that's about to be made, as a sentence.
pub fn sentence<P: Playable>(one: &Move<P>, position: &Position<P>) -> Text {
    let seat = |node: NodeId| seat_of(&position.world, node);
    let text = Text::new(format!("board-did-{}", one.verb.word()));
    match &one.deed {
        Deed::DuringLetter(index, _) if let Some((_, step)) = moves::last_step(one, position) => {
            text!("board-did-crash-after", node = seat(position.letters[*index].to), step)
        }
        Deed::OnLetter(index) | Deed::DuringLetter(index, _) => {
            let mail = &position.letters[*index];
            text.with("from", seat(mail.from)).with("to", seat(mail.to))
        }
        Deed::OnNode(node) if one.verb == Verb::Timeout && seat(*node).is_client() => {
            text!(P::PERSON_TIMES_OUT, node = seat(*node))
        }
        Deed::Request { request, .. } if let Some((_, sentence)) = P::request_on(request) => sentence,
        Deed::Request { client, request, server } => {
            text.with("node", seat(*client)).with("request", P::request_words(request, *server))
        }
        Deed::OnNode(node) => text.with("node", seat(*node)),
        Deed::OnLink(a, b) => text.with("from", *a).with("to", *b),
        Deed::OnNetwork => text,
    }
}

/// Tells an author that a move of the start can't be made.
pub fn impossible<P: Playable>(label: &str, position: &Position<P>, journal: &Journal<P>) -> Text {
    if super::cuts_a_person(label) {
        return text!("level-cuts-person", label);
    }
    let waiting = position.letters.iter().filter(|mail| !mail.travels_alone);
    let letters: Arg = waiting.clone().map(|mail| moves::letter_name(mail, position, journal)).collect();
    text!("level-no-move", label, count = waiting.count(), letters)
}
