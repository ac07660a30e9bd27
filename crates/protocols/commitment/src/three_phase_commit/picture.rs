//! How far each server has got with the latest transfer, and the answers that a coordinator has collected.

use quorum_kernel::{
    NodeRef, Text,
    inspect::{Cargo, Count, Item, ItemState, Picture, PictureInfo, PictureSource, Voter},
    text,
};

use super::{COORDINATOR, Phase, State, ThreePhaseCommit};

pub const PICTURE: PictureInfo<ThreePhaseCommit> = PictureInfo { draw, cargo: |_| Cargo::Plain };

fn item(phase: Phase, is_split: bool) -> Item {
    let (value, words, color) = match phase {
        Phase::Uncertain => ("uncertain", "three-pc-uncertain", 0),
        Phase::PreCommitted => ("pre-commit", "three-pc-pre-committed", 1),
        Phase::Committed => ("commit", "three-pc-committed", 4),
        Phase::Aborted => ("abort", "three-pc-aborted", 2),
    };
    let (detail, state) = match phase.is_decided() {
        true => (text!("picture-decided"), if is_split { ItemState::Wrong } else { ItemState::Final }),
        false => (text!("three-pc-picture-so-far"), ItemState::Open),
    };
    Item { words: Text::new(words), detail: Some(detail), color, state, ..Item::new(value) }
}

fn draw(&PictureSource { world, notes, .. }: &PictureSource<'_, ThreePhaseCommit>) -> Picture {
    let tx = world.node(COORDINATOR).disk.count;
    let is_reached = |phase| world.servers().any(|node| node.disk.phase(tx) == Some(phase));
    let is_split = is_reached(Phase::Committed) && is_reached(Phase::Aborted);
    let since = notes.iter().rposition(|(.., note)| note.id == "three-pc-begins").unwrap_or(0);
    let participant = |node: NodeRef<'_, ThreePhaseCommit>| {
        let has_noted = |id: &str| notes[since..].iter().any(|(_, own, note)| *own == node.id && note.id == id);
        // What it knew stays visible, because that explains its decision.
        let known = [("three-pc-pre-commits", Phase::PreCommitted), ("three-pc-votes-yes", Phase::Uncertain)];
        let known = known.into_iter().find(|(note, _)| has_noted(note)).map(|(_, phase)| item(phase, false));
        let decision = node.disk.phase(tx).filter(|phase| phase.is_decided()).map(|phase| item(phase, is_split));
        let before = decision.as_ref().map(|_| text!("three-pc-picture-before"));
        let status = match has_noted("three-pc-takes-over") {
            true => text!("three-pc-picture-took-over"),
            false => text!("three-pc-picture-participant"),
        };
        // With the coordinator's value, it would seem to have heard this from there.
        let bubble =
            known.map(|item| Item { value: format!("own {}", item.value), detail: before.or(item.detail), ..item });
        Voter { status: Some(status), bubble, decision, ..Voter::new(node.id) }
    };
    let others = || world.servers().filter(|node| node.id != COORDINATOR);
    let phase = world.node(COORDINATOR).disk.phase(tx);
    let missing = match world.node(COORDINATOR).state {
        Some(State::Server(server)) => server.running.get(&tx).and_then(|running| running.collects),
        _ => None,
    };
    let has_answered = |id| missing.map_or(phase == Some(Phase::Committed), |(_, missing)| !missing.contains(id));
    let voters = others().map(|node| node.id).filter(|id| has_answered(*id)).collect();
    let count = world.node(COORDINATOR).state.map(|_| Count { voters, needed: others().count() as u32 });
    let coordinator = Voter { bubble: phase.map(|phase| item(phase, is_split)), count, ..Voter::new(COORDINATOR) };
    Picture::Votes { speakers: vec![coordinator], listeners: others().map(participant).collect() }
}
