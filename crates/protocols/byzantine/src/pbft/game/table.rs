//! PBFT as a picture: people book one seat with a compare-and-swap, and each honest replica shows the votes that it has
//! counted, and who it has given the seat to.

use std::collections::BTreeSet;

use quorum_common::machine::{Answer, Command};
use quorum_game::{
    Playable,
    table::{Cell, Column, Exhibit, Mood, Person, Row, Shelf, ShelfForm, Table, Token},
};
use quorum_kernel::{NodeId, TraceEvent, World, inspect::Item, text};

use crate::pbft::{Client, Config, Message, Operation, Pbft, State, message::Proposal, picture};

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

/// Whether the board shows the second round. With a traitor, it's about the first one.
pub fn shows_commits(config: &Config) -> bool {
    config.traitors == 0 && !config.bugs.no_commit_phase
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
    let is_split = picture::is_split(world, |disk| disk.log.iter().find_map(booker));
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
    let mut people: Vec<_> = members.client_ids().map(draw_person).collect();
    // A phone has room for four columns. With more replicas, the twin's card stands for both faces of the traitor.
    // It comes first, because the page draws the letters of a sender without a card from its top left corner.
    let is_crowded = config.replicas() > 4;
    if is_crowded && let Some(twin) = people.iter().position(|it| Pbft::agent(config, it.node) != it.node) {
        people[..=twin].rotate_right(1);
        people[0].status = text!("pbft-board-is-liar");
    }
    let has_room = |node| !(is_crowded && config.is_traitor(node));
    let replicas = members.server_ids().filter(|node| config.signer(*node) == *node && has_room(*node));
    let round = Row { title: Token::saying(text!("pbft-board-round")), number: Some(2), verdict: None };
    let seat = Row { title: Token::of(&TICKET), number: None, verdict: None };
    Table {
        people,
        rows: shows_commits(config).then_some(round).into_iter().chain([seat]).collect(),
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

/// The votes that a replica has counted for a proposal, even if it has forgotten them since.
fn voters(world: &World<Pbft>, past: &Events, node: NodeId, proposal: &Proposal) -> Vec<NodeId> {
    let config = world.config();
    let arrived = past.iter().filter_map(|event| match event {
        TraceEvent::Delivered { from, to, message: Message::Prepare(vote) } if *to == node && vote == proposal => {
            Some(config.signer(*from))
        }
        _ => None,
    });
    picture::tally(config, node, proposal.view, arrived)
}

/// How many Commits a prepared replica has for its vote, including its own.
fn commits(world: &World<Pbft>, past: &Events, node: NodeId) -> Cell {
    let Some(proposal) = vote(past, node) else { return Cell::default() };
    let sender = |event: &TraceEvent<Pbft>| match event {
        TraceEvent::Delivered { from, to, message: Message::Commit(it) } if *to == node && it == proposal => {
            Some(*from)
        }
        TraceEvent::Sent { from, message: Message::Commit(it), .. } if *from == node && it == proposal => Some(node),
        _ => None,
    };
    let senders: BTreeSet<_> = past.iter().filter_map(sender).collect();
    if !senders.contains(&node) {
        return Cell::default();
    }
    let needed = world.config().quorum();
    let words = text!("pbft-board-commits", count = senders.len().min(needed), needed);
    Cell::holding(Some(Token::saying(words)))
}

fn replica(world: &World<Pbft>, past: &Events, node: NodeId, is_split: bool) -> Column {
    let (config, disk) = (world.config(), world.node(node).disk);
    // If the seat is sold twice, the traitors' votes are those that were counted twice.
    let ballot = |voter: NodeId, person: NodeId| Item::of(person, voter).wrong_if(is_split && config.is_traitor(voter));
    let choice = |server| vote(past, server).and_then(|proposal| Some((proposal, booker(&proposal.operation)?)));
    let (status, title, items, seat) = if config.is_traitor(node) {
        let mut people: Vec<_> = config.servers_of(node).filter_map(choice).map(|(_, person)| person).collect();
        people.dedup();
        let items = people.into_iter().map(|person| ballot(node, person)).collect();
        (text!("pbft-board-is-liar"), text!("pbft-board-own-votes"), items, None)
    } else {
        let (own, seat) = (choice(node), owner(world, node));
        let ballots = |(proposal, person)| {
            let voters = voters(world, past, node, proposal);
            let counted =
                |(index, voter): (usize, &NodeId)| ballot(*voter, person).wrong_if(voters[..index].contains(voter));
            voters.iter().enumerate().map(counted).collect()
        };
        let items: Vec<_> = own.map(ballots).unwrap_or_default();
        let status = match own {
            _ if disk.is_changing => text!("pbft-board-is-complaining"),
            _ if seat.is_some() && items.len() < config.quorum() => text!("pbft-board-has-copied"),
            Some((proposal, _)) if shows_commits(config) && disk.is_prepared(proposal.sequence) => {
                text!("pbft-board-is-prepared")
            }
            Some((_, person)) => text!("pbft-board-has-voted", person),
            None => text!("pbft-board-is-listening"),
        };
        (status, text!("pbft-board-votes", count = items.len(), needed = config.quorum()), items, seat)
    };
    let shelf = Shelf { title: Some(title), ..Shelf::new(ShelfForm::Plain, items, config.quorum()) };
    let sold = |person| Cell { is_final: true, ..Cell::holding(Some(Token::of(&person))) };
    let round = shows_commits(config).then(|| commits(world, past, node));
    Column {
        is_leader: config.primary(disk.view) == node && !disk.is_changing,
        status: Some(status),
        exhibits: vec![Exhibit::Shelf(shelf)],
        cells: round.into_iter().chain([seat.map(sold).unwrap_or_default()]).collect(),
        ..Column::of(node)
    }
}
