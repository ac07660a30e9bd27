//! Paxos as a table of ballots and acceptors. A draft has no ballots, so it has a row for each value instead.

use quorum_common::property::notes;
use quorum_game::{
    Playable,
    table::{Cell, CellState, Column, Mood, Person, Row, Table, Token},
};
use quorum_kernel::{NodeId, TraceEvent, World, text};

use crate::paxos::{
    Ballot, Config, Message, Note, Paxos, Phase, Proposal, Server, State, Value,
    view::picture::{self, Attempt},
};

/// The table has at least this many rows, so that it doesn't change its shape with the first moves.
const ROWS_MIN: usize = 2;

/// A ballot as one number. With two proposers, the first one has the odd numbers, and the second one the even ones.
pub fn number(config: &Config, Ballot { round, proposer }: Ballot) -> u32 {
    (round - 1) * u32::from(config.proposers) + u32::from(proposer.number())
}

pub fn server(world: &World<Paxos>, node: NodeId) -> Option<&Server> {
    world.node(node).state.and_then(State::server)
}

/// What a row collects votes for.
#[derive(Clone, PartialEq)]
enum Topic {
    Round(u32),
    Value(Option<Value>),
}

struct Vote {
    acceptor: NodeId,
    topic: Topic,
    value: Value,
}

pub fn draw(world: &World<Paxos>, past: &[TraceEvent<Paxos>]) -> Table {
    let config = world.config();
    let (topics, votes) = (topics(config, past), votes(config, past));
    let is_chosen = |topic: &Topic| {
        let has_voted = |acceptor: &NodeId| votes.iter().any(|vote| vote.acceptor == *acceptor && vote.topic == *topic);
        config.acceptor_ids().filter(has_voted).count() >= config.quorum()
    };
    let row = |topic: &Topic| {
        let (title, number) = match topic {
            Topic::Round(round) => {
                (Token { era: Some(*round), ..Token::saying(text!("paxos-board-round")) }, Some(*round))
            }
            Topic::Value(value) => (value.as_ref().map(Token::of).unwrap_or_default(), None),
        };
        Row { title, number, verdict: is_chosen(topic).then(|| text!("paxos-board-chosen")) }
    };
    let column = |node: NodeId| {
        let cell = |topic| {
            let cell = cell(world, node, topic, &votes);
            Cell { is_final: cell.token.is_some() && is_chosen(topic), ..cell }
        };
        let status = (!config.accepts(node)).then(|| text!("paxos-board-no-vote"));
        Column { status, cells: topics.iter().map(cell).collect(), ..Column::of(node) }
    };
    let is_person = |node: &NodeId| config.members.client_ids().any(|client| Paxos::agent(config, client) == *node);

    let mut people: Vec<_> = config.members.client_ids().map(|client| person(world, past, client)).collect();
    let mut told = people.iter().filter_map(|person| person.prize.as_ref());
    let disagree = told.next().is_some_and(|first| told.any(|other| other != first));
    people.iter_mut().filter(|person| disagree && person.prize.is_some()).for_each(|person| person.mood = Mood::Hurt);
    Table {
        people,
        rows: topics.iter().map(row).collect(),
        columns: config.members.server_ids().filter(|node| !is_person(node)).map(column).collect(),
        ring: None,
        alarm: disagree.then(|| text!("paxos-board-alarm")),
    }
}

fn topics(config: &Config, past: &[TraceEvent<Paxos>]) -> Vec<Topic> {
    if config.bugs.no_ballots {
        let mut topics = Vec::new();
        for event in past {
            if let TraceEvent::Invoked { request, .. } = event
                && !topics.contains(&Topic::Value(Some(request.value.clone())))
            {
                topics.push(Topic::Value(Some(request.value.clone())));
            }
        }
        topics.resize(topics.len().max(ROWS_MIN), Topic::Value(None));
        return topics;
    }
    let begun = past.iter().filter_map(|event| match event {
        TraceEvent::Noted { note: Note::Began { ballot }, .. } => Some(number(config, *ballot)),
        _ => None,
    });
    let highest = begun.clone().max().unwrap_or(0).max(ROWS_MIN as u32);
    (1..=highest)
        .filter(|round| *round <= ROWS_MIN as u32 || begun.clone().any(|it| it == *round))
        .map(Topic::Round)
        .collect()
}

fn topic(config: &Config, (value, ballot): picture::Vote<'_>) -> Topic {
    ballot.map_or_else(|| Topic::Value(Some(value.clone())), |ballot| Topic::Round(number(config, ballot)))
}

fn votes(config: &Config, past: &[TraceEvent<Paxos>]) -> Vec<Vote> {
    let votes = notes(past).filter_map(|(acceptor, note)| Some((acceptor, picture::noted_vote(note)?)));
    votes.map(|(acceptor, vote)| Vote { acceptor, topic: topic(config, vote), value: vote.0.clone() }).collect()
}

fn cell(world: &World<Paxos>, node: NodeId, topic: &Topic, votes: &[Vote]) -> Cell {
    let (config, disk) = (world.config(), world.node(node).disk);
    let is_current = picture::vote(disk).is_some_and(|vote| self::topic(config, vote) == *topic);
    let is_shut = match topic {
        Topic::Round(round) => disk.promised.is_some_and(|promised| number(config, promised) > *round),
        Topic::Value(_) => config.bugs.keeps_first_value && disk.vote.is_some(),
    };
    // If proposers share their ballots, a server can vote for two values in one of them.
    let own =
        || votes.iter().filter(|vote| vote.acceptor == node && vote.topic == *topic).map(|it| Token::of(&it.value));
    let token = own().next_back();
    let was = own().find(|earlier| Some(earlier) != token.as_ref());
    let state = match &token {
        Some(_) if is_current => CellState::Filled,
        Some(_) => CellState::Faded,
        None if is_shut => CellState::Shut,
        None => CellState::Empty,
    };
    Cell { state, token, was, ..Cell::default() }
}

fn person(world: &World<Paxos>, past: &[TraceEvent<Paxos>], client: NodeId) -> Person {
    let config = world.config();
    let proposer = Paxos::agent(config, client);
    let idle = Server::default();
    let server = server(world, proposer).unwrap_or(&idle);
    let needed = server.phase.needed(config);
    let (status, mood) = match (&server.chosen, picture::attempt(server)) {
        (Some(value), _) => (text!("paxos-board-is-told", value), Mood::Happy),
        (None, Some(Attempt { value: Some(value), voters })) => {
            (text!("paxos-board-is-proposing", value, count = voters.len(), needed), Mood::Waiting)
        }
        (None, Some(asking)) => (text!("paxos-board-is-asking", count = asking.voters.len(), needed), Mood::Waiting),
        (None, None) if matches!(server.phase, Phase::Idle) => (text!("paxos-board-is-idle"), Mood::Calm),
        (None, None) => (text!("paxos-board-is-refused"), Mood::Waiting),
    };
    let prize = server.chosen.as_ref().map(Token::of);
    // Next to the result, the answers to the first question would look like the final votes.
    let heard = if prize.is_some() { Vec::new() } else { heard(config, past, proposer) };
    Person { heard, prize, ..Person::new(client, status, mood) }
}

/// The answers that a proposer has counted in its last attempt.
fn heard(config: &Config, past: &[TraceEvent<Paxos>], proposer: NodeId) -> Vec<(NodeId, Token)> {
    let nothing = || Token::saying(text!("paxos-board-nothing"));
    let (mut answers, mut current) = (Vec::new(), None);
    for event in past {
        let (from, token) = match event {
            TraceEvent::Sent { from, message: message @ (Message::Ask | Message::Prepare(_)), .. }
                if *from == proposer =>
            {
                answers.clear();
                current = if let Message::Prepare(ballot) = message { Some(*ballot) } else { None };
                continue;
            }
            TraceEvent::Delivered { from, to, message: Message::Report { accepted } } if *to == proposer => {
                (from, accepted.as_ref().map_or_else(nothing, Token::of))
            }
            TraceEvent::Delivered { from, to, message: Message::Promise(promise) }
                if *to == proposer && Some(promise.ballot) == current =>
            {
                let token =
                    |vote: &Proposal| Token { era: Some(number(config, vote.ballot)), ..Token::of(&vote.value) };
                (from, promise.accepted.as_ref().map_or_else(nothing, token))
            }
            _ => continue,
        };
        if answers.len() < config.promises_needed() && answers.iter().all(|(other, _)| other != from) {
            answers.push((*from, token));
        }
    }
    answers
}
