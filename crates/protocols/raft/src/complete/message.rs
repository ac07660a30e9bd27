//! Messages between servers, timers and notes.

use std::sync::Arc;

use quorum_common::{log::Index, service::Service, terms::Term};
use quorum_kernel::{Kinds, LabelText, NodeId};
use serde::Serialize;

use super::{
    configuration::{Change, Configuration, Configured},
    disk::Snapshot,
};
use crate::raft::{
    AppendResponse, RequestVote, Vote,
    generic::{self, AppendEntries},
};

/// A message between servers.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Kinds)]
#[repr(isize)]
pub enum Message<S: Service> {
    #[look(DiamondRing, Ask)]
    RequestVote {
        #[serde(flatten)]
        request: RequestVote,
        /// "I have permission to disrupt the leader—it told me to!" (§4.2.3)
        transfer: bool,
    } = 0,
    #[look(DiscCheck, Grant, "vote-granted")]
    #[look(DiscBar, Refuse, "vote-refused", Message::Vote(vote) if !vote.granted)]
    Vote(Vote) = 1,
    #[look(SquareLines, Lead)]
    #[look(SquareEmpty, Lead, "heartbeat", Message::AppendEntries(append) if append.entries.is_empty())]
    AppendEntries(AppendEntries<Configured<S>>) = 2,
    #[look(SquareCheck, Report)]
    #[look(SquareBar, Refuse, "append-refused", Message::AppendResponse(response) if !response.outcome.is_success())]
    AppendResponse(AppendResponse) = 3,
    /// Asks whether the receiver would vote for the sender in the next term.
    #[look(DiamondRing, Calm)]
    PreVote(RequestVote) = 4,
    /// A yes has the proposed term, and a no has the sender's own.
    #[look(DiscCheck, Calm, "pre-vote-granted")]
    #[look(DiscBar, Calm, "pre-vote-refused", Message::PreVoteReply(vote) if !vote.granted)]
    PreVoteReply(Vote) = 5,
    /// The answer is an AppendResponse.
    #[look(SquareLines, Calm)]
    InstallSnapshot {
        term: Term,
        #[serde(flatten)]
        snapshot: Arc<Snapshot<S>>,
    } = 6,
    /// Tells the receiver to start an election at once.
    #[look(DiamondRing, Lead)]
    TimeoutNow { term: Term } = 7,
}

/// A server's timers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, LabelText)]
#[repr(isize)]
pub enum Timer {
    Election = 0,
    Heartbeat = 1,
    /// A follower hasn't heard from its leader for the shortest election timeout, so it can vote for another server.
    LeaderLease = 2,
    /// A leader checks whether it has heard from a quorum.
    Quorum = 3,
    /// A leader gives up on a transfer.
    Transfer = 4,
    /// A leader's lease for reads expires.
    ReadLease = 5,
    /// The lease that it has asked for would expire now.
    Renewal = 6,
}

/// What a server tells people who watch the run.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize)]
pub enum Note<S: Service> {
    Raft(generic::Note<Configured<S>>),
    AsksForPreVotes {
        term: Term,
    },
    /// It doesn't support a candidate, because it has a leader.
    StaysLoyal {
        candidate: NodeId,
    },
    LostQuorum,
    /// A change can't start yet.
    ChangeWaits {
        change: Change,
    },
    Reconfigures {
        configuration: Configuration,
    },
    /// The leader is no longer a voter.
    Retires,
    HandsOver {
        target: NodeId,
    },
    TransferFailed,
    Compacted {
        before: Index,
    },
    Installed {
        index: Index,
    },
}
