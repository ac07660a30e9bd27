//! Explains why a property is true or false, and finds the servers and ballots that this needs.

use quorum_common::client::running;
use quorum_kernel::{Arg, NodeId, Status, Text, ToArg, World, text};

use crate::paxos::{Ballot, Ghost, Paxos, Phase, Proposal, Server, State};

/// All running proposers with an active ballot.
pub fn ballots(world: &World<Paxos>) -> impl Iterator<Item = (Ballot, NodeId, &Server)> {
    running(world).filter_map(|(id, _, server)| Some((server.phase.ballot()?, id, server)))
}

/// All running nodes that are waiting for a decision: clients with a request, and proposers that are busy.
pub fn waiting(world: &World<Paxos>) -> impl Iterator<Item = NodeId> {
    world.nodes().filter(|node| node.status == Status::Up).filter_map(|node| {
        let is_waiting = match node.state? {
            State::Server(server) => server.phase != Phase::Idle,
            State::Client(client) => client.call().is_some(),
        };
        is_waiting.then_some(node.id)
    })
}

pub fn value_learned(ghost: &Ghost, _: &World<Paxos>) -> Text {
    match &ghost.learned {
        None => text!("paxos-nothing-learned"),
        Some((first, value)) => text!("paxos-first-learned", node = first, value),
    }
}

pub fn agreement(ghost: &Ghost, world: &World<Paxos>) -> Text {
    let informed = running(world).filter(|(.., server)| server.chosen.is_some());
    let informed: Vec<_> = informed.map(|(id, ..)| Arg::from(id)).collect();
    match &ghost.learned {
        Some((_, value)) if !informed.is_empty() => text!("paxos-know", nodes = informed, value),
        _ => value_learned(ghost, world),
    }
}

pub fn validity(ghost: &Ghost, _: &World<Paxos>) -> Text {
    if ghost.asked.is_empty() {
        return text!("paxos-nothing-asked");
    }
    text!("paxos-asked", values = ghost.asked.iter().map(ToArg::to_arg).collect::<Arg>())
}

fn chosen(chosen: Option<&Proposal>) -> Text {
    match chosen {
        None => text!("paxos-nothing-chosen"),
        Some(Proposal { ballot, value }) => text!("paxos-chosen", value, ballot),
    }
}

pub fn learnt_is_chosen(ghost: &Ghost, _: &World<Paxos>) -> Text {
    chosen(ghost.chosen.as_ref())
}

pub fn chosen_stays(ghost: &Ghost, _: &World<Paxos>) -> Text {
    match (&ghost.chosen, ghost.votes.last_key_value()) {
        (Some(first), Some((last, _))) if *last > first.ballot => {
            text!("paxos-chosen-kept", value = first.value, ballot = first.ballot, last)
        }
        _ => chosen(ghost.chosen.as_ref()),
    }
}

pub fn promise_kept(ghost: &Ghost, _: &World<Paxos>) -> Text {
    if ghost.promised.is_empty() {
        return text!("paxos-nothing-promised");
    }
    let promised = |(node, ballot): (&NodeId, &Ballot)| text!("paxos-has-promised", node, ballot);
    text!("paxos-promised", acceptors = ghost.promised.iter().map(promised).collect::<Arg>())
}

pub fn ballot_once(ghost: &Ghost, _: &World<Paxos>) -> Text {
    match ghost.begun.last() {
        None => text!("paxos-nothing-begun"),
        Some(last) => text!("paxos-begun", count = ghost.begun.len(), ballot = last),
    }
}

/// The maximum number of ballots in one text. Only the newest are named.
const BALLOTS_NAMED: usize = 3;

pub fn one_value(ghost: &Ghost, _: &World<Paxos>) -> Text {
    if ghost.proposed.is_empty() {
        return text!("paxos-nothing-proposed");
    }
    let newest = ghost.proposed.iter().skip(ghost.proposed.len().saturating_sub(BALLOTS_NAMED));
    let named = newest.map(|(ballot, value)| text!("paxos-ballot-proposes", ballot, value));
    text!("paxos-proposed", ballots = named.collect::<Arg>())
}

pub fn decided(ghost: &Ghost, world: &World<Paxos>) -> Text {
    let waiting: Vec<Arg> = waiting(world).map(Arg::from).collect();
    if waiting.is_empty() {
        return value_learned(ghost, world);
    }
    match ballots(world).map(|(ballot, ..)| ballot).max() {
        Some(ballot) => text!("paxos-want-in-ballot", nodes = waiting, ballot),
        None => text!("paxos-want", nodes = waiting),
    }
}

pub fn value_adopted(ghost: &Ghost, _: &World<Paxos>) -> Text {
    match &ghost.adopted {
        None => text!("paxos-nothing-adopted"),
        Some((Proposal { ballot, value }, from)) => text!("paxos-adopted", ballot, value, from),
    }
}
