//! Paxos's picture: each proposer's value and its count of answers, and what each acceptor has promised, accepted and
//! learned.

use quorum_common::picture::color_of;
use quorum_kernel::{
    NodeId, NodeRef, Text, World,
    inspect::{Cargo, Count, Item, ItemState, Picture, PictureInfo, PictureSource, Voter},
    text,
};

use crate::paxos::{Ballot, Config, Message, Note, Paxos, Phase, Promise, Proposal, Server, State, Value};

pub const PICTURE: PictureInfo<Paxos> = PictureInfo { draw, cargo };

fn item(value: &Value, detail: Option<Text>) -> Item {
    Item { detail, color: color_of(&value.0), ..Item::new(value) }
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Accept(proposal) | Message::Promise(Promise { accepted: Some(proposal), .. }) => {
            Cargo::Item(item(&proposal.value, None))
        }
        Message::Offer { value } | Message::Vote { value } | Message::Report { accepted: Some(value) } => {
            Cargo::Item(item(value, None))
        }
        Message::Request(call) => Cargo::Item(item(&call.command.value, None)),
        Message::Reply(_) => Cargo::Hidden,
        _ => Cargo::Plain,
    }
}

fn learned(world: &World<Paxos>, server: &Server) -> Option<Item> {
    let own = server.chosen.as_ref()?;
    let mut others = world.servers().filter_map(|node| node.state?.server()?.chosen.as_ref());
    let state = if others.any(|other| other != own) { ItemState::Wrong } else { ItemState::Final };
    Some(Item { state, ..item(own, Some(text!("paxos-picture-chosen"))) })
}

/// What a proposer is asking for, and the acceptors that have agreed.
fn attempt(config: &Config, server: &Server, adopted: Option<Text>) -> Option<(Text, Option<Item>, Vec<NodeId>)> {
    let wish = || server.own.as_ref().map(|value| item(value, Some(text!("paxos-picture-wants"))));
    let proposed = |value: &Value| {
        let detail = match server.own.as_ref().filter(|wish| *wish != value) {
            Some(wish) => text!("paxos-picture-instead", wish),
            None => text!("paxos-picture-proposes"),
        };
        Some(item(value, Some(detail)))
    };
    match &server.phase {
        Phase::Preparing(own) => {
            let id = if config.cases.lack_promises() { "paxos-picture-asks" } else { "paxos-picture-prepares" };
            Some((text!(id, round = own.ballot.round), wish(), own.promises.keys().copied().collect()))
        }
        Phase::Accepting(own) => {
            let Proposal { ballot, value } = &own.proposal;
            Some((
                adopted.unwrap_or_else(|| text!("paxos-picture-accepting", round = ballot.round)),
                proposed(value),
                own.accepted.iter().copied().collect(),
            ))
        }
        Phase::Asking { reports } => Some((text!("paxos-asks"), wish(), reports.keys().copied().collect())),
        Phase::Offering { value, votes } => {
            let voters = votes.iter().filter(|(_, vote)| *vote == value).map(|(voter, _)| *voter);
            Some((text!("paxos-picture-counts"), proposed(value), voters.collect()))
        }
        Phase::Idle | Phase::BackingOff => None,
    }
}

/// Says where the value of a proposer's latest proposal is from, unless it's the proposer's own.
fn adoption(notes: &[(u32, NodeId, &Note)], proposer: NodeId) -> Option<Text> {
    notes.iter().rev().filter(|(_, node, _)| *node == proposer).find_map(|(_, _, note)| match note {
        Note::Proposed { proposal, adopted } => {
            Some(adopted.map(|ballot| text!("paxos-picture-adopted", value = proposal.value, ballot)))
        }
        _ => None,
    })?
}

/// What an acceptor had accepted before its current proposal. It has forgotten that, but it shows where an earlier
/// majority came from.
fn replaced(notes: &[(u32, NodeId, &Note)], acceptor: NodeId) -> Option<Item> {
    let own = notes.iter().rev().filter(|(_, node, _)| *node == acceptor);
    let mut votes = own.filter_map(|(_, _, note)| match note {
        Note::Accepted { proposal } => Some((&proposal.value, Some(proposal.ballot))),
        Note::Voted { value } => Some((value, None)),
        _ => None,
    });
    let current = votes.next()?;
    let (value, ballot) = votes.find(|vote| *vote != current)?;
    let words = match ballot {
        Some(ballot) => text!("paxos-picture-had-proposal", value, ballot),
        None => text!("paxos-picture-had-value", value),
    };
    let detail = Some(text!("paxos-picture-replaced"));
    // A card leaves out an item whose value it already shows, but this one can differ in its ballot alone.
    Some(Item { words, detail, ..Item::new(format!("had {value}")) })
}

fn draw(&PictureSource { world, notes, .. }: &PictureSource<'_, Paxos>) -> Picture {
    let config = world.config();
    let voter = |node: NodeRef<'_, Paxos>| {
        let server = node.state.and_then(State::server);
        let adopted = adoption(notes, node.id);
        let (status, proposed, voters) = match server.and_then(|server| attempt(config, server, adopted.clone())) {
            Some((status, proposed, voters)) => (Some(status), proposed, voters),
            None => (None, None, Vec::new()),
        };
        let count = status.is_some().then(|| Count { voters, needed: config.quorum() as u32 });
        let learned = server.and_then(|server| learned(world, server));
        if !config.accepts(node.id) {
            let role =
                if config.proposes(node.id) { text!("paxos-picture-proposer") } else { text!("paxos-role-learner") };
            return Voter {
                status: status.or(adopted).or(Some(role)),
                bubble: proposed.or(learned),
                count,
                ..Voter::new(node.id)
            };
        }
        let promise = |Ballot { round, proposer }| text!("paxos-picture-promised", round, proposer);
        let status = status.or(node.disk.promised.map(promise)).unwrap_or(text!("paxos-picture-acceptor"));
        let accepted = |it: &Proposal| item(&it.value, Some(text!("paxos-picture-accepted", ballot = it.ballot)));
        let vote = node.disk.vote.as_ref().map(|value| item(value, None));
        Voter {
            node: node.id,
            status: Some(status),
            bubble: node.disk.accepted.as_ref().map(accepted).or(vote),
            count,
            // Without announcements, an acceptor learns nothing, which leaves room for its earlier vote.
            decision: learned.or_else(|| replaced(notes, node.id).filter(|_| !config.announces)),
        }
    };
    let (listeners, speakers) = world.servers().map(voter).partition(|voter| config.accepts(voter.node));
    Picture::Votes { speakers, listeners }
}
