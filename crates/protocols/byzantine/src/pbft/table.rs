//! PBFT as a picture: people book one seat with a compare-and-swap, and each honest replica shows the votes that it has
//! counted, and who it has given the seat to.

use quorum_board::{
    Playable,
    table::{Cell, CellState, Column, Exhibit, Mood, Person, Row, Shelf, ShelfForm, Table, Token},
};
use quorum_common::machine::{Answer, Command};
use quorum_kernel::{
    NodeId, TraceEvent, World,
    inspect::{Item, ItemState},
    text,
};

use super::{Client, Message, Operation, Pbft, State, message::Proposal};

/// The thing that a lesson can give a picture and a name.
pub const TICKET: &str = "ticket";

type Events = [TraceEvent<Pbft>];

pub fn client(world: &World<Pbft>, node: NodeId) -> Option<&Client> {
    if let Some(State::Client(client)) = world.node(node).state { Some(client) } else { None }
}

/// The person who books the seat with this operation. Other operations only put the seat on sale.
pub fn booker(operation: &Operation) -> Option<NodeId> {
    operation.0.as_ref().filter(|call| matches!(call.command, Command::Cas { .. })).map(|call| call.client)
}

/// The person that a replica has given the seat to.
fn owner(world: &World<Pbft>, node: NodeId) -> Option<NodeId> {
    world.node(node).disk.log.iter().find_map(booker)
}

/// The owners of the seat, according to each honest replica that has decided.
fn owners(world: &World<Pbft>) -> impl Iterator<Item = NodeId> {
    let honest = world.members().server_ids().filter(|node| !world.config().is_traitor(*node));
    honest.filter_map(|node| owner(world, node))
}

fn has_ticket(world: &World<Pbft>, node: NodeId) -> bool {
    client(world, node).is_some_and(|client| client.last_answer == Some(Answer::Swapped(true)))
}

pub fn draw(world: &World<Pbft>, past: &Events) -> Table {
    let (config, members) = (world.config(), world.members());
    let holders = || members.client_ids().filter(|node| has_ticket(world, *node));
    let is_split = owners(world).any(|one| Some(one) != owners(world).next());
    let cheated = holders().find(|holder| owners(world).any(|other| other != *holder));
    let alarm = match cheated {
        _ if is_split => Some(text!("pbft-board-alarm-twice")),
        Some(person) => Some(text!("pbft-board-alarm-fake", person)),
        None => (holders().count() > 1).then(|| text!("pbft-board-alarm-twice")),
    };
    let draw_person = |node| {
        if Pbft::agent(config, node) != node {
            let mood = if alarm.is_some() { Mood::Happy } else { Mood::Calm };
            return Person::new(node, text!("pbft-board-signs-as", server = config.primary(0)), mood);
        }
        let person = customer(world, past, node);
        // Even a real ticket is little use if another person has one for the same seat.
        let is_hurt = is_split || alarm.is_some() && has_ticket(world, node);
        if is_hurt { Person { mood: Mood::Hurt, ..person } } else { person }
    };
    let people = members.client_ids().map(draw_person).collect();
    let replicas = members.server_ids().filter(|node| config.signer(*node) == *node);
    Table {
        people,
        rows: vec![Row { title: Token::of(&TICKET), number: None, verdict: None }],
        columns: replicas.map(|node| replica(world, past, node, is_split)).collect(),
        ring: None,
        alarm,
    }
}

fn customer(world: &World<Pbft>, past: &Events, node: NodeId) -> Person {
    let own = client(world, node);
    let (status, mood) = match own.and_then(|client| client.last_answer.as_ref()) {
        _ if own.is_some_and(|client| client.requests.current().is_some()) => {
            (text!("pbft-board-is-waiting"), Mood::Waiting)
        }
        Some(Answer::Swapped(true)) => (text!("pbft-board-has-ticket"), Mood::Happy),
        Some(Answer::Swapped(false)) => (text!("pbft-board-is-too-late"), Mood::Calm),
        _ => (text!("pbft-board-is-idle"), Mood::Calm),
    };
    let mut heard: Vec<(NodeId, Token)> = Vec::new();
    for event in past {
        if let TraceEvent::Delivered { from, to, message: Message::Reply { answer: Answer::Swapped(true), .. } } = event
            && *to == node
            && heard.len() <= world.config().tolerated()
            && heard.iter().all(|(other, _)| *other != world.config().signer(*from))
        {
            heard.push((world.config().signer(*from), Token::of(&TICKET)));
        }
    }
    Person { heard, prize: has_ticket(world, node).then(|| Token::of(&TICKET)), ..Person::new(node, status, mood) }
}

/// A server's first vote for a booking in the latest view in which it has voted for one. A replica forgets its votes when
/// it executes, so this reads its letters.
fn vote(past: &Events, node: NodeId) -> Option<&Proposal> {
    let votes = past.iter().filter_map(|event| match event {
        TraceEvent::Sent { from, message: Message::PrePrepare(it) | Message::Prepare(it), .. } if *from == node => {
            Some(it).filter(|it| booker(&it.operation).is_some())
        }
        _ => None,
    });
    votes.min_by_key(|proposal| (u32::MAX - proposal.view, proposal.sequence))
}

/// The replicas whose votes for a proposal have reached this one, up to a quorum. The proposal is the primary's vote.
fn voters(world: &World<Pbft>, past: &Events, node: NodeId, proposal: &Proposal) -> Vec<NodeId> {
    let config = world.config();
    let arrived = past.iter().filter_map(|event| match event {
        TraceEvent::Delivered { from, to, message: Message::Prepare(vote) } if *to == node && vote == proposal => {
            Some(config.signer(*from))
        }
        _ => None,
    });
    // Honest votes come first, to show when a traitor's vote wasn't needed.
    let (traitors, honest): (Vec<_>, Vec<_>) = arrived.partition(|voter| config.is_traitor(*voter));
    let mut voters = Vec::new();
    for voter in [config.primary(proposal.view), node].into_iter().chain(honest).chain(traitors) {
        if !voters.contains(&voter) && voters.len() < config.quorum() {
            voters.push(voter);
        }
    }
    voters
}

fn replica(world: &World<Pbft>, past: &Events, node: NodeId, is_split: bool) -> Column {
    let (config, disk) = (world.config(), world.node(node).disk);
    // If the seat is sold twice, the traitors' votes are those that were counted twice.
    let ballot = |voter: NodeId, person: NodeId| Item {
        state: if is_split && config.is_traitor(voter) { ItemState::Wrong } else { ItemState::Open },
        ..Item::of(person, voter)
    };
    let choice = |server| vote(past, server).and_then(|proposal| Some((proposal, booker(&proposal.operation)?)));
    let (status, title, items, seat) = if config.is_traitor(node) {
        let mut people: Vec<_> = config.servers_of(node).filter_map(choice).map(|(_, person)| person).collect();
        people.dedup();
        let items = people.into_iter().map(|person| ballot(node, person)).collect();
        (text!("pbft-board-is-liar"), text!("pbft-board-own-votes"), items, None)
    } else {
        let (own, seat) = (choice(node), owner(world, node));
        let ballots = |(proposal, person)| {
            voters(world, past, node, proposal).into_iter().map(|voter| ballot(voter, person)).collect()
        };
        let items: Vec<_> = own.map(ballots).unwrap_or_default();
        let status = match own {
            _ if disk.is_changing => text!("pbft-board-is-complaining"),
            _ if seat.is_some() && items.len() < config.quorum() => text!("pbft-board-has-copied"),
            Some((_, person)) => text!("pbft-board-has-voted", person),
            None => text!("pbft-board-is-listening"),
        };
        (status, text!("pbft-board-votes", count = items.len(), needed = config.quorum()), items, seat)
    };
    let shelf = Shelf { title: Some(title), form: ShelfForm::Plain, items, lost: Vec::new(), places: config.quorum() };
    let sold = |person| Cell { state: CellState::Filled, token: Some(Token::of(&person)), was: None, is_final: true };
    Column {
        is_leader: config.primary(disk.view) == node && !disk.is_changing,
        status: Some(status),
        exhibits: vec![Exhibit::Shelf(shelf)],
        cells: vec![seat.map(sold).unwrap_or_default()],
        ..Column::of(node)
    }
}
