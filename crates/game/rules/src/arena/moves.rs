//! The one list of a position's moves.

use quorum_kernel::{Action, ClockSlip, NodeId, Status, Text, Timing};

use super::{
    journal::{Journal, Mail},
    position::{Deed, Position, seat_of},
    terms::{Permit, Terms},
};
use crate::{Playable, frame::Verb};

pub use super::position::Move;

/// The level's moves, including those that can't be made now. There are none once the attempt has ended.
pub fn list<P: Playable>(position: &Position<P>, terms: &Terms<P>) -> Vec<Move<P>> {
    let mut moves = Vec::new();
    if position.has_ended(terms) {
        return moves;
    }
    for (index, permit) in terms.permits.iter().enumerate() {
        let is_affordable = position.left(index, terms) != Some(0);
        // A request that was made is done, and not taken away.
        if is_affordable || permit.verb != Verb::Request {
            add(position, permit, &mut |deed, is_possible| {
                moves.push(Move {
                    verb: permit.verb,
                    deed,
                    permit: Some(index),
                    is_possible: is_possible && is_affordable,
                });
            });
        }
    }
    moves
}

/// The level's moves that can be made now.
pub fn possible<P: Playable>(position: &Position<P>, terms: &Terms<P>) -> Vec<Move<P>> {
    let mut moves = list(position, terms);
    moves.retain(|one| one.is_possible);
    moves
}

/// The moves with a verb that isn't the level's.
pub fn free<P: Playable>(position: &Position<P>, permit: &Permit<P>) -> Vec<Move<P>> {
    let mut moves = Vec::new();
    add(position, permit, &mut |deed, is_possible| {
        moves.push(Move { verb: permit.verb, deed, permit: None, is_possible })
    });
    moves
}

/// Finds the things that a verb applies to, and says for each whether it can be used now.
fn add<P: Playable>(position: &Position<P>, permit: &Permit<P>, found: &mut dyn FnMut(Deed<P>, bool)) {
    let world = &position.world;
    let is_named = |seat: NodeId| permit.seat.is_none_or(|only| only == seat);
    match permit.verb {
        Verb::Deliver | Verb::Drop | Verb::Interrupt => {
            let waiting = position.letters.iter().enumerate().filter(|(_, mail)| !mail.travels_alone);
            for (index, mail) in waiting.filter(|(_, mail)| is_named(seat_of(world, mail.to))) {
                if permit.verb == Verb::Interrupt {
                    for (after, _) in position.crash_points(mail) {
                        found(Deed::DuringLetter(index, after), true);
                    }
                } else {
                    found(Deed::OnLetter(index), permit.verb == Verb::Drop || position.can_arrive(mail));
                }
            }
        }
        Verb::Request => {
            let (Some(client), Some(request)) = (permit.seat, &permit.request) else { return };
            if !P::makes_sense(world, request) {
                return;
            }
            // A client with a timer is still waiting for its last answer.
            let is_free = world.node(client).status == Status::Up && world.timers(client).next().is_none();
            let takers = P::takers(world, client, request);
            let deed = |server| Deed::Request { client, request: request.clone(), server };
            takers.iter().for_each(|server| found(deed(Some(*server)), is_free));
            if takers.is_empty() {
                found(deed(None), false);
            }
        }
        Verb::Cut | Verb::Heal => {
            let servers = || position.seats().filter(|seat| !seat.is_client());
            for (a, b) in servers().flat_map(|a| servers().filter(move |b| a < *b).map(move |b| (a, b))) {
                if world.is_cut(a, b) == (permit.verb == Verb::Heal) && (is_named(a) || is_named(b)) {
                    found(Deed::OnLink(a, b), true);
                }
            }
        }
        Verb::Wait => found(Deed::OnNetwork, world.timing() != Timing::Asynchronous),
        Verb::LetGo => found(Deed::OnNetwork, true),
        Verb::Crash
        | Verb::Restart
        | Verb::Wipe
        | Verb::Timeout
        | Verb::Freeze
        | Verb::Thaw
        | Verb::SetBack
        | Verb::SetAhead => {
            for seat in position.seats().filter(|seat| is_named(*seat)) {
                let node = if seat.is_client() { P::agent(world.config(), seat) } else { seat };
                let status = world.node(node).status;
                let applies = match permit.verb {
                    Verb::Crash | Verb::Wipe => status == Status::Up && (!seat.is_client() || permit.seat.is_some()),
                    Verb::Restart => status == Status::Down,
                    Verb::Thaw => matches!(status, Status::Paused { .. }),
                    Verb::SetBack => !seat.is_client() && world.refusal(&Action::Slip(node, ClockSlip::Lose)).is_none(),
                    Verb::SetAhead => {
                        // A jump is only worth a button on a server that has a timer.
                        let can_gain = world.refusal(&Action::Slip(node, ClockSlip::Gain)).is_none();
                        !seat.is_client() && can_gain && world.timers(node).next().is_some()
                    }
                    // With a clock, a node that has just woken up can't freeze again in the same tick.
                    Verb::Freeze => {
                        world.refusal(&Action::Pause(node)).is_none() && (seat.is_client() || permit.seat.is_some())
                    }
                    _ => {
                        status == Status::Up
                            && position.has_timeout(node)
                            && (!node.is_client() || permit.times_out_people)
                    }
                };
                if applies {
                    found(Deed::OnNode(node), true);
                }
            }
        }
    }
}

/// A letter's name: `c1>n3 ask#1`.
pub fn letter_name<P: Playable>(mail: &Mail<P>, position: &Position<P>, journal: &Journal<P>) -> String {
    let [from, to] = [mail.from, mail.to].map(|node| seat_of(&position.world, node));
    format!("{from}>{to} {}#{}", P::letter(&mail.message), journal.ordinal(mail))
}

/// The word and the sentence for the last step that a server takes before it's interrupted, if the protocol names it.
pub fn last_step<P: Playable>(one: &Move<P>, position: &Position<P>) -> Option<(String, Text)> {
    let Deed::DuringLetter(index, after) = one.deed else { return None };
    position.crash_points(&position.letters[index]).into_iter().find(|(own, _)| *own == after)?.1
}

/// A move's label, which stays the same under other rules.
pub fn label<P: Playable>(one: &Move<P>, position: &Position<P>, journal: &Journal<P>) -> String {
    let verb = one.verb.word();
    match &one.deed {
        Deed::OnLetter(index) => format!("{verb} {}", letter_name(&position.letters[*index], position, journal)),
        Deed::DuringLetter(index, _) => {
            let after = last_step(one, position).map(|(word, _)| format!(" after {word}")).unwrap_or_default();
            format!("{verb} {}{after}", letter_name(&position.letters[*index], position, journal))
        }
        Deed::OnNode(node) => format!("{verb} {}", seat_of(&position.world, *node)),
        Deed::OnLink(a, b) => format!("{verb} {a}|{b}"),
        Deed::Request { client, request, server } => match server.filter(|it| seat_of(&position.world, *it) != *client)
        {
            Some(server) => format!("{verb} {client} {request} at {server}"),
            None => format!("{verb} {client} {request}"),
        },
        Deed::OnNetwork => verb.to_owned(),
    }
}
