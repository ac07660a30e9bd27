//! Conditions that lessons can check in a Paxos cluster, such as `{"knows": {"value": "A"}}`.

use quorum_common::{client::running, condition::fits};
use quorum_kernel::{Constraints, Monitor, NodeId, ProtocolCondition, Text, World, text};
use serde::Deserialize;

use crate::paxos::{Ballot, Paxos, Phase, Proposal, Round, Server, Value, spec::explain};

/// A condition that a lesson can check.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, quorum_kernel::Describe)]
#[schemars(crate = "quorum_kernel::schemars")]
#[serde(rename_all = "kebab-case", rename_all_fields = "kebab-case", deny_unknown_fields)]
pub enum Predicate {
    /// A majority of the acceptors has accepted a value in one ballot, even if no server knows it yet. Empty braces
    /// match any value.
    Chosen {
        value: Option<String>,
        /// The ballot in which it was first chosen, or any ballot if left out.
        ballot: Option<Ballot>,
    },
    /// A running server has learned the chosen value.
    Knows { node: Option<NodeId>, value: Option<String> },
    /// At least this many running servers have learned the chosen value.
    KnownBy(usize),
    /// A running proposer is in phase 1, collecting promises.
    Preparing {
        node: Option<NodeId>,
        /// The ballot, such as `2.n1`, or any ballot if left out.
        ballot: Option<Ballot>,
        /// The minimum number of promises.
        promises: Option<usize>,
    },
    /// A running proposer is in phase 2, waiting for acceptors to accept its value.
    Accepting {
        node: Option<NodeId>,
        /// The ballot, such as `2.n1`, or any ballot if left out.
        ballot: Option<Ballot>,
        value: Option<String>,
    },
    /// A running proposer is backing off before its next ballot.
    BackingOff { node: Option<NodeId> },
    /// An acceptor has promised this ballot, according to its disk (running or not).
    Bound {
        node: NodeId,
        /// The exact ballot, or `null` if it hasn't promised any.
        ballot: Option<Ballot>,
    },
    /// An acceptor accepted this most recently, according to its disk (running or not).
    Accepted {
        node: NodeId,
        /// The ballot in which it accepted the value, or any ballot if left out.
        ballot: Option<Ballot>,
        value: Option<String>,
    },
    /// An acceptor has promised a ballot from this round or a later one.
    RoundAtLeast(Round),
}

impl ProtocolCondition<Paxos> for Predicate {
    fn holds(&self, world: &World<Paxos>, monitor: &Monitor<Paxos>) -> bool {
        match self {
            Predicate::Chosen { value, ballot } => {
                let first_chosen = monitor.ghost("chosen-stays").and_then(|ghost| ghost.chosen.as_ref());
                first_chosen.is_some_and(|chosen| chosen.fits(ballot, value))
            }
            Predicate::Knows { node, value } => running(world).any(|(id, _, server)| {
                fits(node, id) && server.chosen.as_ref().is_some_and(|chosen| fits(value, chosen.to_string()))
            }),
            Predicate::KnownBy(needed) => informed_servers(world) >= *needed,
            Predicate::Preparing { node, ballot, promises } => running(world).any(|(id, _, server)| {
                let (is_ballot, answers) = match &server.phase {
                    Phase::Preparing(preparing) => (fits(ballot, preparing.ballot), preparing.promises.len()),
                    Phase::Asking { reports } => (ballot.is_none(), reports.len()),
                    _ => return false,
                };
                fits(node, id) && is_ballot && promises.is_none_or(|needed| answers >= needed)
            }),
            Predicate::Accepting { node, ballot, value } => running(world).any(|(id, _, server)| {
                let is_match = match &server.phase {
                    Phase::Accepting(accepting) => accepting.proposal.fits(ballot, value),
                    Phase::Offering { value: offered, .. } => offered.fits(ballot, value),
                    _ => false,
                };
                fits(node, id) && is_match
            }),
            Predicate::BackingOff { node } => {
                running(world).any(|(id, _, server)| fits(node, id) && server.phase == Phase::BackingOff)
            }
            Predicate::Bound { node, ballot } => {
                world.servers().any(|server| server.id == *node && server.disk.promised == *ballot)
            }
            Predicate::Accepted { node, ballot, value } => world.servers().any(|server| {
                let accepted = server.disk.accepted.as_ref();
                let in_draft = server.disk.vote.as_ref().is_some_and(|own| own.fits(ballot, value));
                server.id == *node && (in_draft || accepted.is_some_and(|proposal| proposal.fits(ballot, value)))
            }),
            Predicate::RoundAtLeast(round) => highest_round(world) >= *round,
        }
    }

    fn progress(&self, world: &World<Paxos>, monitor: &Monitor<Paxos>) -> Option<Text> {
        match self {
            Predicate::Chosen { .. } | Predicate::Knows { .. } if !self.holds(world, monitor) => {
                let highest = explain::ballots(world).max_by_key(|(ballot, ..)| *ballot);
                Some(highest.map_or_else(|| text!("paxos-no-ballot"), |highest| so_far(world, highest)))
            }
            Predicate::KnownBy(needed) => Some(text!("paxos-known-so-far", count = informed_servers(world), needed)),
            Predicate::RoundAtLeast(round) => Some(text!("paxos-round-so-far", reached = highest_round(world), round)),
            _ => None,
        }
    }

    fn constraints(&self) -> Constraints {
        let (exact, implied) = (Constraints::exact(), Constraints::implied());
        let phase = |node: &Option<NodeId>, phase: &str, ballot: &Option<Ballot>| {
            node.iter().fold(Constraints::implied(), |all, node| {
                let all = all.running(*node).is(format_args!("{node}'s phase"), phase);
                all.is_if_given(format_args!("{node}'s ballot"), *ballot)
            })
        };
        match self {
            Predicate::Chosen { value, ballot } => exact
                .at_least("chosen", 1)
                .is_if_given("chosen value", value.as_ref())
                .is_if_given("chosen ballot", *ballot)
                .advising("paxos-one-first-choice"),
            Predicate::Knows { node: Some(node), value } => exact
                .running(*node)
                .at_least("informed", 1)
                .at_least(format_args!("{node} is informed"), 1)
                .is_if_given(format_args!("{node} knows"), value.as_ref()),
            Predicate::Knows { node: None, value } => {
                if value.is_none() { exact } else { implied }.at_least("informed", 1)
            }
            Predicate::KnownBy(count) => exact.at_least("informed", *count as u64),
            Predicate::Preparing { node, ballot, .. } => phase(node, "preparing", ballot),
            Predicate::Accepting { node, ballot, value } => {
                node.iter().fold(phase(node, "accepting", ballot), |all, node| {
                    all.is_if_given(format_args!("{node} proposes"), value.as_ref())
                })
            }
            Predicate::BackingOff { node } => phase(node, "backing off", &None),
            Predicate::Bound { node, ballot } => exact
                .is(format_args!("{node}'s promise"), ballot)
                .at_least("round", ballot.map_or(0, |ballot| ballot.round.into())),
            Predicate::Accepted { node, ballot, value } => exact
                .at_least(format_args!("{node} has accepted"), 1)
                .is_if_given(format_args!("{node}'s accepted ballot"), *ballot)
                .is_if_given(format_args!("{node}'s accepted value"), value.as_ref()),
            Predicate::RoundAtLeast(round) => exact.at_least("round", (*round).into()),
        }
    }
}

impl Proposal {
    /// Whether the proposal has this ballot and value. `None` matches any.
    fn fits(&self, ballot: &Option<Ballot>, value: &Option<String>) -> bool {
        fits(ballot, self.ballot) && fits(value, self.value.to_string())
    }
}

impl Value {
    /// The same for a value in a draft, which matches no particular ballot.
    fn fits(&self, ballot: &Option<Ballot>, value: &Option<String>) -> bool {
        ballot.is_none() && fits(value, self.to_string())
    }
}

/// Says how many acceptors have answered a proposer in the current phase of its ballot.
fn so_far(world: &World<Paxos>, (ballot, node, server): (Ballot, NodeId, &Server)) -> Text {
    let (id, count) = match &server.phase {
        Phase::Accepting(accepting) => ("paxos-accepted-so-far", accepting.accepted.len()),
        Phase::Preparing(preparing) => ("paxos-promised-so-far", preparing.promises.len()),
        _ => unreachable!("the other phases have no ballot"),
    };
    text!(id, node, ballot, count, needed = server.phase.needed(world.config()))
}

/// How many running servers know the chosen value.
fn informed_servers(world: &World<Paxos>) -> usize {
    running(world).filter(|(.., server)| server.chosen.is_some()).count()
}

/// The highest round that an acceptor has promised, or 0 if there's none.
fn highest_round(world: &World<Paxos>) -> Round {
    world.servers().filter_map(|server| server.disk.promised).map(|ballot| ballot.round).max().unwrap_or(0)
}
