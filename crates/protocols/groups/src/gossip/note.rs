//! What nodes report to people who watch a run.

use quorum_kernel::{Arg, NodeId, Text, text};
use serde::Serialize;

use super::{Health, News};

#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Note {
    Pings { target: NodeId },
    Answers { to: NodeId },
    GetsAck { target: NodeId },
    AsksOthers { target: NodeId, helpers: Vec<NodeId> },
    PingsFor { target: NodeId, origin: NodeId },
    Relays { target: NodeId, origin: NodeId },
    GetsIndirectAck { target: NodeId, helper: NodeId },
    // A probe has failed.
    Accuses(News),
    // A suspicion has timed out.
    Confirms(News),
    Hears { from: NodeId, news: News },
    Refutes { health: Health, incarnation: u32 },
    Restarts { incarnation: u32 },
    Queries { server: NodeId },
    SendsList { client: NodeId },
    GetsList { from: NodeId, members: Vec<NodeId> },
}

impl Note {
    /// Pings and acks never stop, so Play only rests when something goes wrong or a list changes.
    pub(super) fn is_routine(&self) -> bool {
        matches!(self, Note::Pings { .. } | Note::Answers { .. } | Note::GetsAck { .. } | Note::Relays { .. })
    }

    pub(super) fn text(&self) -> Text {
        let list = |nodes: &[NodeId]| nodes.iter().copied().collect::<Arg>();
        match self {
            Note::Pings { target } => text!("gossip-pings", target),
            Note::Answers { to } => text!("gossip-answers", to),
            Note::GetsAck { target } => text!("gossip-gets-ack", target),
            Note::AsksOthers { target, helpers } => text!("gossip-asks-others", target, helpers = list(helpers)),
            Note::PingsFor { target, origin } => text!("gossip-pings-for", target, origin),
            Note::Relays { target, origin } => text!("gossip-relays", target, origin),
            Note::GetsIndirectAck { target, helper } => text!("gossip-gets-indirect-ack", target, helper),
            Note::Accuses(News { member, belief }) => match belief.health {
                Health::Dead => text!("gossip-declares-dead", member),
                _ => text!("gossip-suspects", member),
            },
            Note::Confirms(News { member, .. }) => text!("gossip-confirms", member),
            Note::Hears { from, news: News { member, belief } } => match belief.health {
                Health::Alive => text!("gossip-hears-alive", from, member, incarnation = belief.incarnation),
                Health::Suspected => text!("gossip-hears-suspected", from, member),
                Health::Dead => text!("gossip-hears-dead", from, member),
            },
            Note::Refutes { health, incarnation } => match health {
                Health::Alive => text!("gossip-catches-up", incarnation),
                Health::Suspected => text!("gossip-refutes-suspicion", incarnation),
                Health::Dead => text!("gossip-refutes-death", incarnation),
            },
            Note::Restarts { incarnation } => text!("gossip-restarts", incarnation),
            Note::Queries { server } => text!("gossip-queries", server),
            Note::SendsList { client } => text!("gossip-sends-list", client),
            Note::GetsList { from, members } => text!("gossip-gets-list", from, members = list(members)),
        }
    }
}
