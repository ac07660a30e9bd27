//! A client's part of a sloppy quorum (Dynamo §4.6): the next nodes on the preference list stand in for silent owners.
//! Each client decides alone which owners are silent (§4.8.3), so two quorums don't have to share a node.

use quorum_kernel::NodeId;

use super::{Call, Client, HashRing, Nodes, Note, Phase, Request, cases::Silence};
use crate::Handler;

impl Client {
    /// The owner for which a node's answer counts.
    pub(super) fn owner_behind(&self, node: NodeId) -> NodeId {
        self.substitutes.0.iter().find(|(substitute, _)| *substitute == node).map_or(node, |(_, owner)| *owner)
    }
}

impl Handler<'_, '_, HashRing, Client> {
    /// What the client does about silent owners in its current round.
    fn silence(&self) -> Silence {
        let [read, look, save] = self.config.silences();
        match &self.state.call {
            Some(Call { request: Request::Get { .. }, phase: Phase::Querying { .. } }) => read,
            Some(Call { phase: Phase::Querying { .. }, .. }) => look,
            Some(Call { phase: Phase::Storing { .. }, .. }) => save,
            Some(Call { phase: Phase::Changing, .. }) | None => Silence::Wait,
        }
    }

    /// The current round has no quorum in time. The owners are asked again in any case, because they may be back.
    pub(super) fn retry(&mut self) {
        let silence = self.silence();
        if silence == Silence::Substitute {
            self.choose_substitutes();
        }
        self.send();
        if silence == Silence::Skip {
            self.count_silent_owner();
        }
    }

    fn choose_substitutes(&mut self) {
        let Some(key) = self.state.call.as_ref().and_then(|call| call.request.key()) else { return };
        self.fx.rule("query");
        let (view, places) = (self.state.view, &self.config.places);
        let used: Nodes = self.state.substitutes.0.iter().map(|(substitute, _)| *substitute).collect();
        let taken = view.owners(places, key).or(used).or(view.dead);
        let free = places.preference_list(view.members, key).into_iter().filter(|node| !taken.has(*node));
        for (substitute, owner) in free.zip(self.silent_owners().minus(view.dead).iter().rev()) {
            self.state.substitutes.0.push((substitute, owner));
            self.fx.note(Note::Substitutes { substitute, owner });
        }
    }

    /// The substitutes that the current round still waits for, each with its owner.
    pub(super) fn awaited_substitutes(&self) -> Vec<(NodeId, NodeId)> {
        let is_awaited = |owner| self.silence() == Silence::Substitute && self.silent_owners().has(owner);
        self.state.substitutes.0.iter().copied().filter(|(_, owner)| is_awaited(*owner)).collect()
    }

    /// A buggy variant goes on as if a silent owner had answered.
    fn count_silent_owner(&mut self) {
        let Some(owner) = self.silent_owners().iter().next() else { return };
        self.fx.note(Note::Skips { servers: self.silent_owners() });
        match self.state.call {
            Some(Call { phase: Phase::Storing { .. }, .. }) => self.stored(owner),
            _ => self.value(owner, None),
        }
    }
}
