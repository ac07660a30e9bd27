//! What Paxos guarantees: the safety requirements of §2.1 and the invariants of §2.2. Each property only reads what an
//! action changed, so it can be checked after every action.

pub mod explain;
pub mod ghost;
pub mod mutants;
pub mod searches;

use quorum_common::property::{always, notes, property};
use quorum_kernel::{Mode, NodeId, Property, Shared, Spec, TraceEvent, World, text};

use super::{Ghost, Message, Note, Paxos, Proposal, Propose, Write};

impl Spec for Paxos {
    type Ghost = Ghost;

    fn properties() -> &'static [Property<Self>] {
        PROPERTIES
    }
}

type GhostMut<'a> = &'a mut Shared<Ghost>;

static PROPERTIES: &[Property<Paxos>] = &[
    always("agreement", fold_agreement, explain::agreement),
    always("validity", fold_validity, explain::validity),
    always("learnt-is-chosen", fold_learnt_is_chosen, explain::learnt_is_chosen),
    always("chosen-stays", fold_chosen_stays, explain::chosen_stays),
    always("promise-kept", fold_promise_kept, explain::promise_kept),
    always("one-value-a-ballot", fold_one_value, explain::one_value),
    always("ballot-once", fold_ballot_once, explain::ballot_once),
    property(
        Mode::Eventually,
        "decided",
        fold_agreement,
        |_, world| explain::waiting(world).next().is_none(),
        explain::decided,
    ),
    property(
        Mode::Sometimes,
        "value-learnt",
        fold_agreement,
        |ghost, _| ghost.learned.is_some(),
        explain::value_learned,
    ),
    property(
        Mode::Sometimes,
        "value-adopted",
        fold_adopted,
        |ghost, _| ghost.adopted.is_some(),
        explain::value_adopted,
    ),
];

/// "Only a single value is chosen" (§2.1), so no two servers learn different values.
fn fold_agreement(ghost: GhostMut<'_>, _: &World<Paxos>, happened: &[TraceEvent<Paxos>]) {
    for (node, note) in notes(happened) {
        let Note::Learned { value } = note else { continue };
        match &ghost.learned {
            None => ghost.learned = Some((node, value.clone())),
            Some((_, first)) if first == value => {}
            Some((first, other)) => {
                let text = text!("paxos-learned-differently", a = first, first = other, b = node, second = value);
                ghost.break_with(text);
            }
        }
    }
}

/// "Only a value that has been proposed may be chosen" (§2.1). Acceptors don't even accept a value that no client asked
/// for.
fn fold_validity(ghost: GhostMut<'_>, _: &World<Paxos>, happened: &[TraceEvent<Paxos>]) {
    for event in happened {
        match event {
            TraceEvent::Invoked { request: Propose { value }, .. } if !ghost.asked.contains(value) => {
                ghost.asked.insert(value.clone());
            }
            TraceEvent::Wrote {
                node,
                write: Write::Accepted { proposal: Proposal { value, .. }, .. } | Write::Voted(value),
                ..
            } if !ghost.asked.contains(value) => {
                ghost.break_with(text!("paxos-accepted-unproposed", node, value));
            }
            _ => {}
        }
    }
}

/// Records that an acceptor accepted a proposal. Returns whether a majority has now accepted its value in this ballot.
/// If the acceptor only repeats itself, this returns `false`.
fn vote(ghost: GhostMut<'_>, world: &World<Paxos>, node: NodeId, proposal: &Proposal) -> bool {
    let Proposal { ballot, value } = proposal;
    if ghost.votes.get(ballot).and_then(|votes| votes.get(&node)) == Some(value) {
        return false;
    }
    let votes = ghost.votes.entry(*ballot).or_default();
    votes.insert(node, value.clone());
    let chosen = votes.values().filter(|other| *other == value).count() >= world.config().votes_to_choose();
    if chosen && ghost.chosen.is_none() {
        ghost.chosen = Some(proposal.clone());
    }
    chosen
}

/// "A process never learns that a value has been chosen unless it actually has been" (§2.1).
fn fold_learnt_is_chosen(ghost: GhostMut<'_>, world: &World<Paxos>, happened: &[TraceEvent<Paxos>]) {
    // A value is chosen in a ballot, so only `agreement` can judge a draft that has none.
    if world.config().bugs.no_ballots {
        return;
    }
    for event in happened {
        match event {
            TraceEvent::Wrote { node, write: Write::Accepted { proposal, .. }, .. } => {
                vote(ghost, world, *node, proposal);
            }
            TraceEvent::Noted { node, note: Note::Learned { value } }
                if ghost.chosen.as_ref().is_none_or(|chosen| chosen.value != *value) =>
            {
                ghost.break_with(text!("paxos-learned-unchosen", node, value));
            }
            _ => {}
        }
    }
}

/// P2a: "If a proposal with value v is chosen, then every higher-numbered proposal accepted by any acceptor has value
/// v" (§2.2). Also, no ballot chooses another value, even a lower one.
fn fold_chosen_stays(ghost: GhostMut<'_>, world: &World<Paxos>, happened: &[TraceEvent<Paxos>]) {
    for event in happened {
        let TraceEvent::Wrote { node, write: Write::Accepted { proposal, .. }, .. } = event else { continue };
        let chosen = vote(ghost, world, *node, proposal);
        let Some(first) = ghost.chosen.clone() else { continue };
        if first.value != proposal.value && (chosen || proposal.ballot > first.ballot) {
            let id = if chosen { "paxos-chosen-twice" } else { "paxos-accepted-against-chosen" };
            let text = text!(id, node, value = proposal.value, ballot = proposal.ballot, chosen = first.value)
                .with("chosen-in", first.ballot.to_string());
            ghost.break_with(text);
        }
    }
}

/// P1a: "An acceptor can accept a proposal numbered n iff it has not responded to a prepare request having a number
/// greater than n" (§2.2). A promise counts as soon as it's on disk, because the acceptor can send it from then on.
fn fold_promise_kept(ghost: GhostMut<'_>, world: &World<Paxos>, happened: &[TraceEvent<Paxos>]) {
    // In this variant, an answer to a Prepare doesn't claim to be a promise.
    if world.config().cases.lack_promises() {
        return;
    }
    for event in happened {
        let (node, promised) = match event {
            TraceEvent::Sent { from, message: Message::Promise(promise), .. } => (*from, promise.ballot),
            TraceEvent::Wrote { node, write: Write::Promised(Some(ballot)), .. } => (*node, *ballot),
            TraceEvent::Wrote { node, write: Write::Accepted { proposal, .. }, .. } => {
                let broken = ghost.promised.get(node).copied().filter(|promised| *promised > proposal.ballot);
                if let Some(promised) = broken {
                    let text = text!("paxos-promise-broken", node, ballot = proposal.ballot, promised);
                    ghost.break_with(text);
                }
                continue;
            }
            _ => continue,
        };
        if ghost.promised.get(&node) < Some(&promised) {
            ghost.promised.insert(node, promised);
        }
    }
}

/// "Different proposers choose their numbers from disjoint sets of numbers", and each begins "with a higher proposal
/// number than any it has already used" (§2.5). So no ballot is started twice.
fn fold_ballot_once(ghost: GhostMut<'_>, _: &World<Paxos>, happened: &[TraceEvent<Paxos>]) {
    for (node, note) in notes(happened) {
        let Note::Began { ballot } = note else { continue };
        if !ghost.begun.insert(*ballot) {
            ghost.break_with(text!("paxos-begun-twice", node, ballot));
        }
    }
}

/// A ballot has only one value: its proposer proposes only one, and acceptors accept no other.
fn fold_one_value(ghost: GhostMut<'_>, _: &World<Paxos>, happened: &[TraceEvent<Paxos>]) {
    for event in happened {
        let proposal = match event {
            TraceEvent::Sent { message: Message::Accept(proposal), .. } => proposal,
            TraceEvent::Wrote { write: Write::Accepted { proposal, .. }, .. } => proposal,
            _ => continue,
        };
        match ghost.proposed.get(&proposal.ballot) {
            None => drop(ghost.proposed.insert(proposal.ballot, proposal.value.clone())),
            Some(first) if *first == proposal.value => {}
            Some(first) => {
                let text = text!("paxos-two-values", ballot = proposal.ballot, first, second = proposal.value);
                ghost.break_with(text);
            }
        }
    }
}

fn fold_adopted(ghost: GhostMut<'_>, _: &World<Paxos>, happened: &[TraceEvent<Paxos>]) {
    for (_, note) in notes(happened) {
        if let Note::Proposed { proposal, adopted: Some(from) } = note
            && ghost.adopted.is_none()
        {
            ghost.adopted = Some((proposal.clone(), *from));
        }
    }
}
