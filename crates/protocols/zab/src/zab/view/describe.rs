//! Describes Zab's servers and notes, whichever service they replicate.

use quorum_common::service::Service;
use quorum_kernel::{
    Text,
    inspect::{Face, Icon, Tone},
    text,
};

use crate::zab::{
    AbandonReason, Config, LeaderPhase,
    generic::{Disk, FollowerPhase, Note, Role, Server},
    spec::explain,
};

/// What a server shows on the stage.
pub fn face<S: Service>(config: &Config, server: &Server<S>, disk: &Disk<S>) -> Face {
    let (needed, is_draft) = (config.quorum(), config.bugs.draft.is_some());
    let (icon, tone, caption) = match &server.role {
        Role::Looking(looking) => {
            let votes = looking.votes.values().filter(|vote| **vote == server.vote).count();
            (Icon::Candidate, Tone::Ask, text!("zab-looking", leader = server.vote.leader, votes, needed))
        }
        Role::Following(following) => {
            let id = match following.phase {
                FollowerPhase::Discovery | FollowerPhase::Synchronization { .. } if is_draft => "zab-follower-waits",
                FollowerPhase::Discovery => "zab-follower-discovers",
                FollowerPhase::Synchronization { .. } => "zab-follower-promised",
                FollowerPhase::Synchronized => "zab-follower-took-over",
                FollowerPhase::Broadcast => "zab-follower-serves",
            };
            (Icon::Follower, Tone::Calm, text!(id, leader = following.leader))
        }
        Role::Leading(leading) if leading.phase == LeaderPhase::Broadcast => {
            (Icon::Leader, Tone::Lead, text!("zab-primary", epoch = disk.current_epoch))
        }
        Role::Leading(leading) => {
            let (id, count) = explain::so_far(leading);
            let id = if is_draft && leading.phase == LeaderPhase::NewEpoch { "zab-leader-collects" } else { id };
            let needed = if leading.phase == LeaderPhase::Synchronization {
                config.copies_needed(leading.phase)
            } else {
                needed
            };
            (Icon::Candidate, Tone::Lead, text!(id, count, needed))
        }
    };
    Face { icon, tone, caption, badge: Some(text!("zab-epoch", epoch = disk.current_epoch)) }
}

/// Describes a note for the transcript.
pub fn note<S: Service>(note: &Note<S>) -> Text {
    match note {
        Note::Looks { round } => text!("zab-note-looks", round),
        Note::Votes { leader } => text!("zab-note-votes", leader),
        Note::Elected => text!("zab-note-elected"),
        Note::Follows { leader } => text!("zab-note-follows", leader),
        Note::NewEpoch { epoch } => text!("zab-note-new-epoch", epoch),
        Note::Synchronizes { epoch } => text!("zab-note-synchronizes", epoch),
        Note::TookOver { epoch } => text!("zab-note-took-over", epoch),
        Note::Established { epoch } => text!("zab-note-established", epoch),
        Note::Serves { epoch } => text!("zab-note-serves", epoch),
        Note::Truncated { keep } => text!("zab-note-truncated", keep),
        Note::Broadcast { txn, .. } => text!("zab-note-broadcast", txn = explain::txn(txn)),
        Note::Delivered { txn, .. } => text!("zab-note-delivered", txn = explain::txn(txn)),
        Note::Abandons { why } => text!(match why {
            AbandonReason::Silence => "zab-note-abandons-silence",
            AbandonReason::NoQuorum => "zab-note-abandons-no-quorum",
            AbandonReason::Behind => "zab-note-abandons-behind",
            AbandonReason::Disconnected => "zab-note-abandons-disconnected",
            AbandonReason::LeaderFollows => "zab-note-abandons-leader-follows",
            AbandonReason::OldEpoch => "zab-note-abandons-old-epoch",
        }),
    }
}
