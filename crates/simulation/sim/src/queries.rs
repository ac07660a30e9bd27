//! What lessons need from a run and its history, without the protocol's types.

use quorum_kernel::{Members, NodeId, Status, Verdict, operation::Meaning};

use crate::{
    ActionError, AnyWorld, ClientCall, Event, Flight, History, Label, LabeledAction, Micros, NotALabel, Run, Runnable,
    seam::Machine,
};

/// The moment at which a message is in the middle of its way.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Midway {
    /// The time. Messages that travel together differ by some microseconds, so that they have an order.
    pub at: Micros,
    /// The action that delivers the message.
    pub delivery: Label,
}

impl<P: Runnable> Run<P> {
    /// The cluster's servers and clients.
    pub fn members(&self) -> Members {
        self.world().members()
    }

    /// When the next event happens by itself. `None` if nothing is due.
    pub fn due_at(&self) -> Option<Micros> {
        Some(self.next_due()?.0)
    }

    /// Whether a property holds, and why. `None` if the protocol has no property with this ID.
    pub fn verdict(&self, property: &str) -> Option<Verdict> {
        Some(self.machine.verdict(self.property_index(property)?))
    }

    /// When each message in flight is in the middle of its way. Leaves out those that can't arrive.
    pub fn midways(&self) -> Vec<Midway> {
        let (world, members) = (self.world(), self.world().members());
        let midway = |&Flight { name, sent, due, .. }: &Flight<P::Message>| {
            let link = members.index(name.from)? * members.count() + members.index(name.to)?;
            let rank = 4 * link as Micros + Micros::from((name.kind.0 ^ name.ordinal ^ u32::from(name.copy)) % 4);
            let at = sent.midpoint(due) + rank.min(due.saturating_sub(sent) / 4);
            let can_arrive = world.status(name.to) != Status::Down && !world.is_cut(name.from, name.to);
            can_arrive.then(|| Midway { at, delivery: self.protocol.label_of(&LabeledAction::Deliver(name)) })
        };
        self.flights().filter_map(midway).collect()
    }

    /// See [`AnyWorld::fact`]. It has no items if the run doesn't have this node.
    pub fn fact(&self, id: NodeId, name: &str, key: &str) -> Vec<String> {
        self.world().members().index(id).map(|_| self.world().fact(id, name, key)).unwrap_or_default()
    }

    /// What the answered calls meant, in order, each with its client. See [`LabProtocol::meaning`](quorum_kernel::LabProtocol::meaning).
    pub fn answers(&self) -> Vec<(NodeId, Meaning)> {
        let answer = |ClientCall { client, request, reply, .. }| {
            Some((client, (self.protocol.meaning)(client, &request, Some(&reply?.1))?))
        };
        self.activity_log.calls().into_iter().filter_map(answer).collect()
    }
}

impl<P: Runnable> History<P> {
    /// Checks that a text is one of the protocol's actions.
    pub fn parse(&self, text: &str) -> Result<Label, NotALabel> {
        Ok(self.protocol().label_of(&self.protocol().parse(text)?))
    }

    /// The action that an event performed.
    pub fn label(&self, event: &Event<P>) -> Label {
        self.protocol().label_of(&event.action)
    }

    /// Like [`History::act`], but at a given time, even if something else is due earlier.
    pub fn act_labeled(&mut self, at: Micros, action: &Label) -> Result<(), ActionError> {
        // This only fails for a label of another protocol.
        let parsed = self.protocol().parse(action.as_str()).map_err(|_| ActionError::Nothing(action.to_string()))?;
        self.act_at(at, parsed)
    }
}
