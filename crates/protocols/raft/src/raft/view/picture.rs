//! Raft's picture: the logs side by side, as in figures 7 and 8 of the paper. Each term has a color.

use quorum_common::picture::logs;
use quorum_kernel::{
    NodeId, Text, World,
    inspect::{Cargo, Item, Picture, PictureInfo, PictureSource},
    text,
};

use crate::raft::{Entry, Follower, Index, Message, Raft, Role, State};

pub const PICTURE: PictureInfo<Raft> = PictureInfo { draw, cargo };

fn item(Entry { term, call }: &Entry) -> Item {
    let item = match call {
        Some(call) => Item::of(call.client, &call.command),
        None => Item { words: text!("raft-picture-noop"), ..Item::new("no-op") },
    };
    Item { detail: Some(text!("raft-term", term)), color: *term as u32, ..item }
}

/// An entry of a log. The drafts before the first election have no terms to show.
pub fn logged(world: &World<Raft>, entry: &Entry) -> Item {
    if world.config().shows_terms() { item(entry) } else { Item { detail: None, ..item(entry) } }
}

/// The commit index is only in memory, so a server that's down doesn't have one.
pub fn committed(world: &World<Raft>, id: NodeId) -> Index {
    world.node(id).state.and_then(State::server).map_or(0, |server| server.commit_index)
}

/// What a server has at an index of its log.
pub fn entry(world: &World<Raft>, id: NodeId, index: Index) -> Option<Item> {
    Some(logged(world, world.node(id).disk.log.get(index)?).final_if(index <= committed(world, id)))
}

fn draw(&PictureSource { world, .. }: &PictureSource<'_, Raft>) -> Picture {
    let ends: Vec<_> = world.servers().map(|node| (node.id, node.disk.log.last_index())).collect();
    let mut picture = logs(&ends, &|id, index| entry(world, id, index).expect("this log is never compacted"));
    if let Picture::Logs { logs, .. } = &mut picture {
        logs.iter_mut().for_each(|log| log.status = standing(world, log.node, true));
    }
    picture
}

/// Where a running server stands in an election, unless it leads. A game doesn't give away the `reason` for a vote.
pub fn standing(world: &World<Raft>, id: NodeId, reason: bool) -> Option<Text> {
    let (node, bugs) = (world.node(id), &world.config().bugs);
    Some(match (&node.state?.server()?.role, node.disk.voted_for) {
        (Role::Leader(_), _) => return None,
        _ if bugs.no_leader.is_some() => return None,
        (Role::Candidate(own), _) => {
            text!("raft-picture-votes", votes = own.votes.len(), needed = world.config().majority())
        }
        (Role::Follower(Follower { leader: None }), Some(candidate)) if candidate != id => {
            // A winner's newer entries came after the vote.
            let earlier = |id| world.node(id).disk.log.iter().rfind(|entry| entry.term < node.disk.term);
            let [own, theirs] = [id, candidate].map(|id| earlier(id).map_or(0, |entry| entry.term));
            // §5.4.1: the later last term wins, however many copies an entry has.
            if reason && 0 < own && own < theirs && !world.config().cases.ignores_last_term() {
                text!("raft-picture-voted-later", candidate, own, theirs)
            } else {
                text!("raft-picture-voted", candidate)
            }
        }
        (Role::Follower(_), _) => text!("raft-follower"),
    })
}

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::AppendEntries(append) => {
            let entry = append.entries.iter().rfind(|entry| entry.call.is_some()).or(append.entries.last());
            entry.map_or(Cargo::Hidden, |entry| Cargo::Item(item(entry)))
        }
        Message::Request(call) => Cargo::Item(Item::of(call.client, &call.command)),
        Message::RequestVote(_) | Message::Vote(_) | Message::Reply(_) => Cargo::Plain,
        Message::AppendResponse(_) => Cargo::Hidden,
    }
}
