//! PBFT's picture: what the traitors propose for one sequence number, what each honest replica has heard, how many
//! votes it has for that, and what it has executed.

use std::collections::BTreeMap;

use quorum_kernel::{
    Arg, NodeId, NodeRef, Text, World,
    inspect::{Cargo, Count, Item, Picture, PictureInfo, PictureSource, Voter},
    text,
};

use super::{Config, Message, Operation, Pbft, State, state::Disk};

pub const PICTURE: PictureInfo<Pbft> = PictureInfo { draw, cargo };

/// The operation that each server has accepted for a sequence number.
type Stories<'a> = BTreeMap<NodeId, &'a Operation>;

fn item(operation: &Operation) -> Item {
    operation.0.as_ref().map_or_else(|| Item::new(operation), |call| Item::of(call.client, operation))
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::PrePrepare(proposal) | Message::Prepare(proposal) => Cargo::Item(item(&proposal.operation)),
        Message::CatchUp { operations, .. } => operations.first().map_or(Cargo::Hidden, |it| Cargo::Item(item(it))),
        Message::ViewChange { .. } | Message::NewView { .. } => Cargo::Plain,
        Message::Request(_) | Message::Commit(_) | Message::Reply { .. } | Message::Status { .. } => Cargo::Hidden,
    }
}

/// A replica forgets its vote when it executes, so this also reads the notes.
fn stories<'a>(source: &PictureSource<'a, Pbft>, sequence: u32) -> Stories<'a> {
    let known =
        || source.world.servers().flat_map(|node| node.disk.accepted.values().chain(node.disk.log.iter().rev()));
    let says = |note: &Text, name: &str, value: Arg| note.args.contains(&(name.to_owned(), value));
    let story = |node: NodeRef<'a, Pbft>| {
        let noted = || {
            let mut own = source.notes.iter().filter(|(_, id, _)| *id == node.id).map(|(.., note)| *note);
            let is_vote = |note: &Text| ["pbft-proposes", "pbft-accepts"].contains(&note.id.as_str());
            let vote = own.rfind(|note| is_vote(note) && says(note, "sequence", sequence.into()))?;
            known().find(|operation| says(vote, "operation", operation.to_string().into()))
        };
        Some((node.id, node.disk.accepted.get(&sequence).or_else(noted)?))
    };
    source.world.servers().filter_map(story).collect()
}

fn draw(source: &PictureSource<'_, Pbft>) -> Picture {
    let (world, config) = (source.world, source.world.config());
    let reached = |node: NodeRef<'_, Pbft>| node.disk.accepted.keys().copied().fold(node.disk.executed(), u32::max);
    let latest = world.servers().map(reached).fold(1, u32::max);
    // Each twin soon proposes the other one's request too, so a dispute stays in view for one more sequence number.
    let earlier = stories(source, latest - 1);
    let is_disputed = earlier.values().any(|one| Some(one) != earlier.values().next());
    let (sequence, stories) = if is_disputed { (latest - 1, earlier) } else { (latest, stories(source, latest)) };
    let index = sequence as usize - 1;
    let disagree = is_split(world, |disk| disk.log.get(index));
    let (traitors, honest): (Vec<_>, Vec<_>) = world.members().server_ids().partition(|id| config.is_traitor(*id));
    let voter = |id: &NodeId| Voter { bubble: stories.get(id).copied().map(item), ..Voter::new(*id) };
    let listener = |id: &NodeId| {
        let disk = world.node(*id).disk;
        let decision = disk.log.get(index).map(|own| item(own).final_if(true).wrong_if(disagree));
        let count = Count { voters: voters(source, *id, sequence, &stories), needed: config.quorum() as u32 };
        let status = match () {
            () if disk.is_changing => text!("pbft-changing"),
            () if config.primary(disk.view) == *id => text!("pbft-primary"),
            () if decision.is_some() && count.voters.len() < config.quorum() => text!("pbft-caught-up"),
            () => text!("pbft-honest"),
        };
        Voter { status: Some(status), count: Some(count), decision, ..voter(id) }
    };
    let speaker = |id: &NodeId| Voter { status: Some(text!("pbft-traitor")), ..voter(id) };
    Picture::Votes {
        speakers: traitors.iter().map(speaker).collect(),
        listeners: honest.iter().map(listener).collect(),
    }
}

/// The votes that a replica has counted, up to a quorum: the primary's proposal, its own, and those that have `arrived`.
pub fn tally(config: &Config, id: NodeId, view: u32, arrived: impl Iterator<Item = NodeId>) -> Vec<NodeId> {
    // Honest votes come first, to show when a traitor's vote wasn't needed.
    let (traitors, honest): (Vec<_>, Vec<_>) = arrived.partition(|voter| config.is_traitor(*voter));
    let mut voters = vec![config.primary(view), id];
    voters.dedup();
    for voter in honest.into_iter().chain(traitors) {
        if (config.bugs.counts_repeats || !voters.contains(&voter)) && voters.len() < config.quorum() {
            voters.push(voter);
        }
    }
    voters
}

/// Whether the honest replicas that have decided disagree. `decision` reads one from a replica's log.
pub fn is_split<'a, T: PartialEq>(world: &'a World<Pbft>, decision: impl Fn(&'a Disk) -> Option<T>) -> bool {
    let honest = world.servers().filter(|node| !world.config().is_traitor(node.id));
    let mut decisions = honest.filter_map(|node| decision(node.disk));
    decisions.next().is_some_and(|first| decisions.any(|other| other != first))
}

/// A replica forgets the votes when it executes. After that, all that were cast for its operation count.
fn voters(source: &PictureSource<'_, Pbft>, id: NodeId, sequence: u32, stories: &Stories<'_>) -> Vec<NodeId> {
    let (node, config) = (source.world.node(id), source.world.config());
    let Some(own) = stories.get(&id) else { return Vec::new() };
    let arrived: Vec<NodeId> = match node.state {
        _ if node.disk.executed() >= sequence => {
            let others = stories.iter().filter(|(_, story)| *story == own).map(|(other, _)| config.signer(*other));
            others.filter(|other| ![id, config.primary(node.disk.view)].contains(other)).collect()
        }
        Some(State::Replica(replica)) => {
            let same = replica.prepares.iter().filter(|(it, _)| (it.sequence, &it.operation) == (sequence, *own));
            same.flat_map(|(_, signers)| signers).copied().collect()
        }
        _ => Vec::new(),
    };
    tally(config, id, node.disk.view, arrived.into_iter())
}
