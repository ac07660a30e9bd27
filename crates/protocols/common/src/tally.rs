//! Counts votes and other answers on their way to a majority.

use quorum_kernel::{
    CompactSort, NodeId, Protocol, Status, Text, World,
    inspect::{Tally, TallyVote, VoteState},
};

/// Who has answered `node`, and who might still do so.
///
/// `counted` says whether a member agreed, if `node` has its answer. `answer` says the same about a message to `node`;
/// it's `None` for messages that aren't answers to this question.
pub fn tally<P: Protocol>(
    world: &World<P>,
    node: NodeId,
    title: Text,
    needed: usize,
    members: impl IntoIterator<Item = NodeId>,
    counted: impl Fn(NodeId) -> Option<bool>,
    answer: impl Fn(&P::Message) -> Option<bool>,
) -> Tally {
    let state = |member: NodeId| {
        let flights = world.in_flight().filter(|flight| (flight.from, flight.to) == (member, node));
        let on_their_way: Vec<bool> = flights.filter_map(|flight| answer(flight.message)).collect();
        match counted(member) {
            Some(true) => VoteState::Given,
            _ if on_their_way.contains(&true) => VoteState::InFlight,
            Some(false) => VoteState::Refused,
            None if on_their_way.contains(&false) => VoteState::Refused,
            None if world.node(member).status == Status::Down => VoteState::Down,
            None => VoteState::Open,
        }
    };
    let mut votes: Vec<_> = members.into_iter().map(|node| TallyVote { node, state: state(node) }).collect();
    votes.compact_sort_by_key(|vote| vote.state);
    Tally { node, title, votes, needed: u32::try_from(needed).unwrap_or(u32::MAX) }
}
