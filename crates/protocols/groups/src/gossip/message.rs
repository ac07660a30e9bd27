//! The messages, and the news that they carry.

use quorum_kernel::{Kinds, NodeId};
use serde::{Serialize, Serializer};

use super::Belief;

/// A membership update. These are the paper's Alive, Suspect and Confirm messages (§4.2).
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct News {
    pub member: NodeId,
    pub belief: Belief,
}

impl Serialize for News {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_str(&format_args!("{}:{}", self.member, self.belief))
    }
}

/// `period` is the period of the member that started the probe. `origin` names that member in messages between a helper
/// and the target, so that helpers don't have to remember anything.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
pub enum Message {
    /// Asks whether the receiver is alive.
    #[look(SquareEmpty, Calm)]
    Ping {
        period: u32,
        #[serde(skip_serializing_if = "Option::is_none")]
        origin: Option<NodeId>,
        news: Vec<News>,
    } = 0,
    /// Says that `target` has answered a ping.
    #[look(DiscCheck, Grant)]
    Ack {
        period: u32,
        target: NodeId,
        #[serde(skip_serializing_if = "Option::is_none")]
        origin: Option<NodeId>,
        news: Vec<News>,
    } = 1,
    /// Asks the receiver to ping `target`, and to pass on the ack.
    #[look(DiamondRing, Ask)]
    PingReq { period: u32, target: NodeId, news: Vec<News> } = 2,
    /// A client asks for the membership list.
    #[look(PillRequest, Client)]
    Query = 3,
    /// The members that the sender doesn't list as dead.
    #[look(PillReply, Client)]
    List { members: Vec<NodeId> } = 4,
}

impl Message {
    /// The news that's piggybacked on this message.
    pub fn news(&self) -> &[News] {
        match self {
            Message::Ping { news, .. } | Message::Ack { news, .. } | Message::PingReq { news, .. } => news,
            Message::Query | Message::List { .. } => &[],
        }
    }
}
