//! Paxos's picture: each proposer's value and its count of answers, and what each acceptor has promised, accepted and
//! learned.

use quorum_common::picture::color_of;
use quorum_kernel::{
    NodeId, NodeRef, Text, World,
    inspect::{Cargo, Count, Item, ItemState, Picture, PictureInfo, PictureSource, Voter},
    text,
};

use crate::paxos::{Ballot, Config, Disk, Message, Note, Paxos, Phase, Promise, Server, State, Value};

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

/// A proposer's open round of questions.
pub struct Attempt<'a> {
    /// What it proposes. `None` while it asks what the acceptors have.
    pub value: Option<&'a Value>,
    /// The acceptors that have agreed.
    pub voters: Vec<NodeId>,
}

/// An acceptor's vote. A draft has no ballots.
pub type Vote<'a> = (&'a Value, Option<Ballot>);

pub fn attempt(server: &Server) -> Option<Attempt<'_>> {
    let (value, voters) = match &server.phase {
        Phase::Preparing(own) => (None, own.promises.keys().copied().collect()),
        Phase::Asking { reports } => (None, reports.keys().copied().collect()),
        Phase::Accepting(own) => (Some(&own.proposal.value), own.accepted.iter().copied().collect()),
        Phase::Offering { value, votes } => {
            (Some(value), votes.iter().filter(|(_, vote)| *vote == value).map(|(voter, _)| *voter).collect())
        }
        Phase::Idle | Phase::BackingOff => return None,
    };
    Some(Attempt { value, voters })
}

/// The vote that an acceptor has on disk.
pub fn vote(disk: &Disk) -> Option<Vote<'_>> {
    let accepted = disk.accepted.as_ref().map(|proposal| (&proposal.value, Some(proposal.ballot)));
    accepted.or(disk.vote.as_ref().map(|value| (value, None)))
}

/// The vote that a note reports. An acceptor only remembers its last one.
pub fn noted_vote(note: &Note) -> Option<Vote<'_>> {
    match note {
        Note::Accepted { proposal } => Some((&proposal.value, Some(proposal.ballot))),
        Note::Voted { value } => Some((value, None)),
        _ => None,
    }
}

fn phase(config: &Config, server: &Server, adopted: Option<Text>) -> Option<Text> {
    Some(match &server.phase {
        Phase::Preparing(own) => {
            let id = if config.cases.lack_promises() { "paxos-picture-asks" } else { "paxos-picture-prepares" };
            text!(id, round = own.ballot.round)
        }
        Phase::Accepting(own) => adopted.unwrap_or(text!("paxos-picture-accepting", round = own.proposal.ballot.round)),
        Phase::Asking { .. } => text!("paxos-asks"),
        Phase::Offering { .. } => text!("paxos-picture-counts"),
        Phase::Idle | Phase::BackingOff => return None,
    })
}

/// The value that a proposer proposes, or else the one that it wants.
fn bubble(server: &Server) -> Option<Item> {
    let Some(value) = attempt(server)?.value else {
        return Some(item(server.own.as_ref()?, Some(text!("paxos-picture-wants"))));
    };
    let wish = server.own.as_ref().filter(|wish| *wish != value);
    Some(item(value, Some(wish.map_or(text!("paxos-picture-proposes"), |wish| text!("paxos-picture-instead", wish)))))
}

/// Says where the value of a proposer's latest proposal is from, unless it's the proposer's own.
fn adoption(source: &PictureSource<'_, Paxos>, proposer: NodeId) -> Option<Text> {
    source.notes_of(proposer).rev().find_map(|note| match note {
        Note::Proposed { proposal, adopted } => {
            Some(adopted.map(|ballot| text!("paxos-picture-adopted", value = proposal.value, ballot)))
        }
        _ => None,
    })?
}

/// What an acceptor had accepted before its current proposal. It has forgotten that, but it shows where an earlier
/// majority came from.
fn replaced(source: &PictureSource<'_, Paxos>, acceptor: NodeId) -> Option<Item> {
    let mut votes = source.notes_of(acceptor).rev().filter_map(noted_vote);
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

fn draw(source: &PictureSource<'_, Paxos>) -> Picture {
    let (world, config) = (source.world, source.world.config());
    let voter = |node: NodeRef<'_, Paxos>| {
        let server = node.state.and_then(State::server);
        let adopted = adoption(source, node.id);
        let status = server.and_then(|server| phase(config, server, adopted.clone()));
        let count = server.and_then(attempt).map(|it| Count { voters: it.voters, needed: config.quorum() as u32 });
        let learned = server.and_then(|server| learned(world, server));
        if !config.accepts(node.id) {
            let role =
                if config.proposes(node.id) { text!("paxos-picture-proposer") } else { text!("paxos-role-learner") };
            return Voter {
                status: status.or(adopted).or(Some(role)),
                bubble: server.and_then(bubble).or(learned),
                count,
                ..Voter::new(node.id)
            };
        }
        let promise = |Ballot { round, proposer }| text!("paxos-picture-promised", round, proposer);
        let status = status.or(node.disk.promised.map(promise)).unwrap_or(text!("paxos-picture-acceptor"));
        let accepted =
            |(value, ballot): Vote<'_>| item(value, ballot.map(|ballot| text!("paxos-picture-accepted", ballot)));
        Voter {
            node: node.id,
            status: Some(status),
            bubble: vote(node.disk).map(accepted),
            count,
            // Without announcements, an acceptor learns nothing, which leaves room for its earlier vote.
            decision: learned.or_else(|| replaced(source, node.id).filter(|_| !config.announces)),
        }
    };
    let (listeners, speakers) = world.servers().map(voter).partition(|voter| config.accepts(voter.node));
    Picture::Votes { speakers, listeners }
}
