//! Ballots (the paper's proposal numbers), values, and proposals, which combine the two.

use std::{str::FromStr, sync::Arc};

use quorum_kernel::{Argument, Display, NodeId};
use serde::Serialize;

/// A ballot's round, from 1. A proposer uses a higher round for each of its ballots.
pub type Round = u32;

/// A proposal number. "Different proposers choose their numbers from disjoint sets of numbers, so two different
/// proposers never issue a proposal with the same number" (§2.5). That's why it contains the proposer's ID. A shared
/// ballot could have two values, and a later proposer couldn't tell which one to adopt. People write it as `2.n1`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Display)]
#[display("{round}.{proposer}")]
pub struct Ballot {
    /// The round, which is compared first.
    pub round: Round,
    /// The proposer, which is compared if the rounds are equal.
    pub proposer: NodeId,
}

impl Ballot {
    /// Returns the proposer's lowest ballot that is higher than `above` and has a later round than `tried`.
    pub fn next(proposer: NodeId, tried: Round, above: Option<Ballot>) -> Self {
        let lowest_round = |ballot: Ballot| ballot.round + Round::from(ballot.proposer >= proposer);
        Self { round: (tried + 1).max(above.map_or(0, lowest_round)), proposer }
    }
}

impl FromStr for Ballot {
    type Err = &'static str;

    fn from_str(text: &str) -> Result<Self, &'static str> {
        let wrong = "expected a ballot: a round and a server, such as `2.n1`";
        let (round, proposer) = text.split_once('.').ok_or(wrong)?;
        // `+1` and `01` would also parse as numbers, but every ballot has only one spelling.
        let is_canonical = round.starts_with(|c: char| ('1'..='9').contains(&c));
        let round = round.parse().ok().filter(|_| is_canonical).ok_or(wrong)?;
        let proposer = proposer.parse::<NodeId>().ok().filter(|id| !id.is_client()).ok_or(wrong)?;
        Ok(Self { round, proposer })
    }
}

quorum_kernel::serialize_as_text!(Ballot, "ballot");

quorum_kernel::deserialize_from_text!(
    Ballot,
    "A ballot: its round and its proposer, `2.n1`.",
    "^[1-9][0-9]*\\.n[1-9][0-9]*$"
);

/// A value that can be chosen: a single word. It's shared, because a cluster stores it many times.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Display)]
#[display("{_0}")]
pub struct Value(pub Arc<str>);

quorum_kernel::serialize_as_text!(Value, "value");

impl Argument for Value {
    fn read(text: &str) -> Option<Self> {
        Some(Self(text.into()))
    }
}

/// A ballot and the value that is proposed in it. This is what acceptors accept.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Display)]
#[display("{value} in {ballot}")]
pub struct Proposal {
    pub ballot: Ballot,
    pub value: Value,
}
