//! Shared queries about the state of a world, and the texts that explain why a property is true or false.

use quorum_common::view::member;
use quorum_kernel::{Arg, NodeId, NodeRef, Status, Text, World, text};

use crate::two_phase_commit::{
    COORDINATOR, Client, Coordinator, Decision, Ghost, OPENING, Participant, Record, State, TransactionState,
    TwoPhaseCommit, TxId, Vote,
};

/// A decision, as a word for use in a sentence.
pub fn decision(decision: Decision) -> Text {
    text!(match decision {
        Decision::Commit => "tpc-commit",
        Decision::Abort => "tpc-abort",
    })
}

/// A vote, with its reason.
pub fn vote(vote: Vote) -> Text {
    match vote {
        Vote::Yes => text!("tpc-vote-yes"),
        Vote::InsufficientFunds => text!("tpc-vote-too-little"),
        Vote::Locked { by } => text!("tpc-vote-locked", by),
        Vote::Late => text!("tpc-vote-late"),
    }
}

/// A record, with its transaction.
pub fn record(record: &Record) -> Text {
    match record {
        Record::Boot => text!("tpc-record-boot"),
        Record::Prepared { tx, prepared } => {
            text!("tpc-record-prepared", tx, delta = format!("{:+}", prepared.delta))
        }
        Record::Committed(tx) => text!("tpc-record-committed", tx),
        Record::Aborted(tx) | Record::Abort { tx, .. } => text!("tpc-record-aborted", tx),
        Record::Commit { tx, .. } => text!("tpc-record-commit", tx),
        Record::End(tx) => text!("tpc-record-end", tx),
        Record::Collecting { tx, .. } => text!("tpc-record-collecting", tx),
        Record::PreCommit { tx, .. } | Record::Leans(tx, Decision::Commit) => text!("tpc-record-pre-commit", tx),
        Record::Leans(tx, Decision::Abort) => text!("tpc-record-pre-abort", tx),
    }
}

pub fn participants(world: &World<TwoPhaseCommit>) -> impl Iterator<Item = NodeRef<'_, TwoPhaseCommit>> {
    world.servers().filter(|server| server.id != COORDINATOR)
}

/// Every participant that's in doubt according to its disk, with the transaction and the amount that a commit would add
/// to its account.
pub fn in_doubt(world: &World<TwoPhaseCommit>) -> impl Iterator<Item = (NodeId, TxId, i64)> {
    participants(world)
        .flat_map(|node| node.disk.in_doubt.iter().map(move |(tx, prepared)| (node.id, *tx, prepared.delta)))
}

/// The coordinator's memory, if it's running.
pub fn coordinator(world: &World<TwoPhaseCommit>) -> Option<&Coordinator> {
    if let Some(State::Coordinator(memory)) = world.node(COORDINATOR).state { Some(memory) } else { None }
}

/// A participant's memory, if it's running.
pub fn participant<'a>(node: &NodeRef<'a, TwoPhaseCommit>) -> Option<&'a Participant> {
    if let Some(State::Participant(memory)) = node.state { Some(memory) } else { None }
}

/// A client's memory, if it's running.
pub fn client(world: &World<TwoPhaseCommit>, id: NodeId) -> Option<&Client> {
    if let Some(State::Client(memory)) = member(world, id)?.state { Some(memory) } else { None }
}

/// How many transactions the coordinator is collecting votes for.
pub fn collecting(world: &World<TwoPhaseCommit>) -> usize {
    coordinator(world).map_or(0, |memory| memory.collecting.len())
}

/// Whether the coordinator's or a participant's log says that a transaction is committed.
fn is_committed(world: &World<TwoPhaseCommit>, tx: TxId) -> bool {
    world.node(COORDINATOR).disk.committing.contains_key(&tx)
        || participants(world).any(|node| node.disk.state_of(tx) == Some(TransactionState::Ended(Decision::Commit)))
}

/// The sum of all balances, including committed changes that haven't been applied yet.
pub fn money(world: &World<TwoPhaseCommit>) -> i64 {
    let balances: i64 = participants(world).map(|node| node.disk.balance()).sum();
    let due: i64 = in_doubt(world).filter(|(_, tx, _)| is_committed(world, *tx)).map(|(_, _, delta)| delta).sum();
    balances + due
}

/// The sum of all balances at the start.
pub fn opening(world: &World<TwoPhaseCommit>) -> i64 {
    OPENING * i64::from(world.members().servers - 1)
}

/// Every running participant that's in doubt and has asked for the outcome without learning it.
pub fn blocked(world: &World<TwoPhaseCommit>) -> impl Iterator<Item = (NodeId, TxId, &Participant)> {
    participants(world).filter(|node| node.status == Status::Up).flat_map(|node| {
        let asked = participant(&node).into_iter().flat_map(|memory| memory.asked.keys().map(move |tx| (memory, *tx)));
        asked.filter(|(_, tx)| node.disk.in_doubt.contains_key(tx)).map(move |(memory, tx)| (node.id, tx, memory))
    })
}

pub fn one_decision(ghost: &Ghost, _: &World<TwoPhaseCommit>) -> Text {
    match ghost.first.last() {
        None => text!("tpc-nothing-decided"),
        Some((tx, (_, what))) => text!("tpc-decided-same", count = ghost.first.len(), tx, decision = decision(*what)),
    }
}

pub fn no_reversal(ghost: &Ghost, _: &World<TwoPhaseCommit>) -> Text {
    match ghost.each.len() {
        0 => text!("tpc-nothing-decided"),
        count => text!("tpc-none-reversed", count),
    }
}

pub fn needs_every_yes(ghost: &Ghost, _: &World<TwoPhaseCommit>) -> Text {
    match ghost.open.last() {
        None => text!("tpc-nothing-begun"),
        Some((tx, _)) => {
            let yes = ghost.yes.get(tx).into_iter().flatten();
            text!("tpc-voted-yes", tx, count = yes.clone().count(), nodes = yes.copied().collect::<Arg>())
        }
    }
}

pub fn no_needless_abort(ghost: &Ghost, _: &World<TwoPhaseCommit>) -> Text {
    match ghost.open.len() {
        0 => text!("tpc-none-without-failure"),
        count => text!("tpc-no-needless-abort", count),
    }
}

pub fn all_decide(_: &Ghost, world: &World<TwoPhaseCommit>) -> Text {
    let doubts = in_doubt(world).map(|(node, tx, _)| text!("tpc-doubts", node, tx));
    match (in_doubt(world).count(), collecting(world)) {
        (0, 0) => text!("tpc-none-in-doubt"),
        (0, count) => text!("tpc-votes-open", count),
        _ => text!("tpc-in-doubt", nodes = doubts.collect::<Arg>()),
    }
}

pub fn money_conserved(_: &Ghost, world: &World<TwoPhaseCommit>) -> Text {
    let (money, opening) = (money(world), opening(world));
    let id = if money == opening { "tpc-money-kept" } else { "tpc-money-changed" };
    text!(id, money, opening)
}

pub fn no_overdraft(_: &Ghost, world: &World<TwoPhaseCommit>) -> Text {
    let lowest = participants(world).min_by_key(|node| node.disk.balance());
    let Some(lowest) = lowest else { return text!("tpc-nothing-begun") };
    let id = if lowest.disk.balance() < 0 { "tpc-overdrawn" } else { "tpc-lowest" };
    text!(id, node = lowest.id, balance = lowest.disk.balance())
}

pub fn transfer_commits(ghost: &Ghost, _: &World<TwoPhaseCommit>) -> Text {
    text!(if ghost.commits == 0 { "tpc-none-committed" } else { "tpc-some-committed" })
}
