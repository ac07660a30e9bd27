//! How the lab shows a server of the complete Raft, whatever it replicates.

use quorum_common::{coordination, service::Service};
use quorum_kernel::{
    NodeId, Text,
    inspect::{Face, Icon, Look, Slot, Tone},
    text,
};
use quorum_raft::{
    complete::{Configured, Disk, Message, Note, Payload, Server},
    raft::{
        ReadCheck,
        generic::{self, Entry, Role},
    },
};

/// The legend of the messages between servers.
pub fn legend<S: Service>() -> impl Iterator<Item = (Look, Text)> {
    coordination::legend::<Message<S>>("raft-complete")
}

/// A server's role and term.
pub fn face<S: Service>(id: NodeId, server: &Server<S>, disk: &Disk<S>) -> Face {
    let configuration = server.raft.configuration(&disk.raft.log);
    let (icon, tone, caption) = match &server.raft.role {
        Role::Leader(_) => (Icon::Leader, Tone::Lead, text!("raft-complete-leader")),
        Role::Candidate(_) => (Icon::Candidate, Tone::Ask, text!("raft-complete-candidate")),
        Role::Follower(_) if server.pre_votes.is_some() => {
            (Icon::Candidate, Tone::Calm, text!("raft-complete-pre-candidate"))
        }
        Role::Follower(follower) => {
            let caption = match follower.leader {
                _ if configuration.learners.contains(id) => text!("raft-complete-learner"),
                _ if !configuration.members().contains(id) => text!("raft-complete-spare"),
                Some(leader) => text!("raft-complete-follower-of", leader),
                None => text!("raft-complete-follower"),
            };
            (Icon::Follower, Tone::Calm, caption)
        }
    };
    Face { icon, tone, caption, badge: badge(disk) }
}

/// A server's term, once it has one.
pub fn badge<S: Service>(disk: &Disk<S>) -> Option<Text> {
    (disk.raft.term > 0).then(|| text!("raft-complete-term", term = disk.raft.term))
}

/// How far a server knows its log to be committed. While it's down, only its snapshot says so.
pub fn committed<S: Service>(server: Option<&Server<S>>, disk: &Disk<S>) -> u64 {
    server.map_or(disk.snapshot_index(), |server| server.raft.commit_index)
}

/// The end of the log. Each box has its entry's term, and a star if it's a configuration.
pub fn slots<S: Service>(server: Option<&Server<S>>, disk: &Disk<S>) -> Vec<Slot> {
    Slot::last_of(disk.raft.log.last_index(), committed(server, disk), |index| {
        let Entry { term, call } = disk.raft.log.get(index)?;
        let is_configuration = call.as_ref().is_some_and(|call| matches!(call.command, Payload::Configuration(_)));
        Some(format!("{term}{}", if is_configuration { "*" } else { "" }))
    })
}

/// What's in an entry.
pub fn entry<S: Service>(Entry { term, call }: &Entry<Configured<S>>) -> Text {
    match call {
        Some(call) => text!("raft-complete-entry", command = call.command.to_string(), term),
        None => text!("raft-complete-no-op", term),
    }
}

/// Describes a note for the transcript.
pub fn note<S: Service>(note: &Note<S>) -> Text {
    match note {
        Note::Raft(note) => base_note(note),
        Note::AsksForPreVotes { term } => text!("raft-complete-asks-for-pre-votes", term),
        Note::StaysLoyal { candidate } => text!("raft-complete-stays-loyal", candidate),
        Note::LostQuorum => text!("raft-complete-lost-quorum"),
        Note::ChangeWaits { change } => text!("raft-complete-change-waits", change),
        Note::Reconfigures { configuration } if configuration.learners.is_empty() => {
            text!("raft-complete-reconfigures", voters = configuration.voters)
        }
        Note::Reconfigures { configuration } => {
            text!(
                "raft-complete-reconfigures-learners",
                voters = configuration.voters,
                learners = configuration.learners
            )
        }
        Note::Retires => text!("raft-complete-retires"),
        Note::HandsOver { target } => text!("raft-complete-hands-over", target),
        Note::TransferFailed => text!("raft-complete-transfer-failed"),
        Note::Compacted { before } => text!("raft-complete-compacted", before),
        Note::Installed { index } => text!("raft-complete-installed", index),
    }
}

fn base_note<S: Service>(note: &generic::Note<Configured<S>>) -> Text {
    use generic::Note;
    match note {
        Note::StartedElection { term } => text!("raft-complete-starts-election", term),
        Note::Voted { term, candidate } => text!("raft-complete-votes", term, candidate),
        Note::BecameLeader { term, .. } => text!("raft-complete-leads", term),
        Note::SteppedDown { term } => text!("raft-complete-steps-down", term),
        Note::Removed { from } => text!("raft-complete-removes", from),
        Note::Committed { index, .. } => text!("raft-complete-commits", index),
        Note::Applied { index, entry: applied } => text!("raft-complete-applies", index, entry = entry(applied)),
        Note::Confirming { .. } => text!("raft-complete-confirms"),
        Note::Read { check: ReadCheck::Round, .. } => text!("raft-complete-confirmed"),
        Note::Read { .. } => text!("raft-complete-reads-alone"),
        Note::ReadWaits { .. } => text!("raft-complete-read-waits"),
        Note::LeaseStarted => text!("raft-complete-lease-starts"),
        Note::LeaseExpired => text!("raft-complete-lease-expires"),
        Note::Ignored { candidate } => text!("raft-complete-stays-loyal", candidate),
        Note::RefusedVote { .. } => unreachable!("only the textbook protocol notes this"),
    }
}

/// Whether a note is too unimportant for Play to rest on it.
pub fn is_routine<S: Service>(note: &Note<S>) -> bool {
    match note {
        Note::Raft(generic::Note::Applied { entry, .. }) => entry.call.is_none(),
        Note::Raft(generic::Note::Committed { .. }) | Note::Compacted { .. } => true,
        _ => false,
    }
}

/// The period that a note starts on the timeline.
pub fn era<S: Service>(node: NodeId, note: &Note<S>) -> Option<Text> {
    let Note::Raft(generic::Note::BecameLeader { term, .. }) = note else { return None };
    Some(text!("raft-complete-era", term, node))
}
