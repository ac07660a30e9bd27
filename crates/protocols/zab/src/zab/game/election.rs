//! An election takes no moves on a board, so its timers expire as soon as they're needed.

use quorum_common::service::Service;
use quorum_kernel::{NodeId, Protocol, Status, World};

use crate::zab::{
    Leading, Looking, SettledVote, Timer,
    generic::{Role, Server},
};

/// Zab's servers in the world of a protocol `P` that runs them.
pub struct Election<'a, P: Protocol, S: Service> {
    pub world: &'a World<P>,
    pub server: fn(&World<P>, NodeId) -> Option<&Server<S>>,
    /// That protocol's [`Timer::Decide`].
    pub decide: P::Timer,
    pub quorum: usize,
}

impl<P: Protocol, S: Service> Election<'_, P, S> {
    pub fn due_timer(&self, node: NodeId) -> Option<Timer> {
        let is_deciding = |node| self.world.timers(node).any(|timer| *timer == self.decide);
        if is_deciding(node) {
            return Some(Timer::Decide);
        }
        let own = (self.server)(self.world, node)?;
        let is_stuck = match &own.role {
            Role::Looking(looking) => self.is_out_of_touch(node, own, looking),
            Role::Leading(leading) => self.is_deserted(node, leading),
            Role::Following(_) => false,
        };
        // A winner's voters only follow it once they have decided too.
        (is_stuck && !self.running().any(|(id, _)| is_deciding(id))).then_some(Timer::Patience)
    }

    fn running(&self) -> impl Iterator<Item = (NodeId, &Server<S>)> {
        let up = self.world.servers().filter(|node| node.status == Status::Up);
        up.filter_map(|node| Some((node.id, (self.server)(self.world, node.id)?)))
    }

    /// Whether an elected server has too few followers left, even with those that it hasn't heard from yet.
    fn is_deserted(&self, node: NodeId, leading: &Leading) -> bool {
        let has_chosen_it = |peer: &Server<S>| matches!(&peer.role, Role::Following(it) if it.leader == node);
        let follows = |id: &NodeId| {
            leading.learners.contains_key(id) || (self.server)(self.world, *id).is_some_and(has_chosen_it)
        };
        self.world.members().server_ids().filter(follows).count() + 1 < self.quorum
    }

    /// Whether a server that looks for a leader would get anywhere by sending its vote again: a peer has missed the vote,
    /// or has found a leader since it last answered.
    fn is_out_of_touch(&self, node: NodeId, own: &Server<S>, looking: &Looking) -> bool {
        let world = self.world;
        let is_clear = |from, to| !world.is_cut(from, to) && world.in_flight().all(|it| (it.from, it.to) != (from, to));
        self.running().filter(|(id, _)| *id != node).any(|(id, peer)| {
            let is_informed = match &peer.role {
                Role::Looking(theirs) => peer.round == own.round && theirs.votes.get(&node) == Some(&own.vote),
                role => {
                    let leads = matches!(role, Role::Leading(_));
                    looking.settled.get(&id) == Some(&SettledVote { round: peer.round, vote: peer.vote, leads })
                }
            };
            !is_informed && is_clear(node, id) && is_clear(id, node)
        })
    }
}
