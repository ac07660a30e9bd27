//! What the servers say about each step, and which of the sheet's rules has decided.

use quorum_common::{client::CommandResult, machine::Command, property::notes};
use quorum_game::{Event, table::Remark};
use quorum_kernel::{NodeId, TraceEvent, text};
use quorum_raft::{
    complete::{self, Message as Internal, Payload},
    raft::{Appended, ReadCheck, generic},
};

use super::{
    leads,
    table::{seen, value},
    term,
};
use crate::raft_complete::{Answer, Message, Note, RaftComplete, Timer};

type Step<'a> = Event<'a, RaftComplete>;

pub fn about(step: &Step<'_>, happened: &TraceEvent<RaftComplete>) -> Option<Remark> {
    match happened {
        TraceEvent::Noted { node, note } => comment(step, *node, note),
        TraceEvent::Sent { from, message, .. } => answer(step, *from, message),
        TraceEvent::Fired { node, timer: Timer::Raft(complete::Timer::LeaderLease) }
            if step.after.config().has_few_ticks() =>
        {
            Some(Remark::says(*node, "lease", text!("raft-complete-board-promise-ends")))
        }
        _ => None,
    }
}

/// The answers that no note explains.
fn answer(Event { before, after, happened }: &Step<'_>, node: NodeId, sent: &Message) -> Option<Remark> {
    let has_note = happened.iter().any(|event| matches!(event, TraceEvent::Noted { .. }));
    let (old, new) = (&before.node(node).disk.log.raft.log, &after.node(node).disk.log.raft.log);
    let received = happened.iter().find_map(|event| match event {
        TraceEvent::Delivered { message, .. } => Some(message),
        _ => None,
    });
    Some(match (received?, sent) {
        (Message::Request(_), Message::Reply(reply)) if !leads(before, node) => {
            let CommandResult::Done { answer: Answer::Store(answer) } = &reply.result else { return None };
            Remark::says(node, "reader", text!("raft-complete-board-reads-alone", value = seen(answer)?))
        }
        (
            Message::Raft(Internal::RequestVote { request, .. } | Internal::PreVote(request)),
            Message::Raft(Internal::Vote(vote) | Internal::PreVoteReply(vote)),
        ) if !vote.granted && !has_note => match request.last < new.end() {
            true => Remark::refuses(node, "log", text!("raft-complete-board-refuses-log")),
            false => Remark::refuses(node, "elect", text!("raft-complete-board-refuses-term", term = request.term)),
        },
        (_, Message::Raft(Internal::AppendResponse(response))) if response.outcome == Appended::OldTerm => {
            Remark::refuses(node, "stale", text!("raft-complete-board-outdated", term = term(after, node)))
        }
        (Message::Raft(Internal::InstallSnapshot { .. }), _) if !has_note => {
            Remark::refuses(node, "install", text!("raft-complete-board-ignores-snapshot"))
        }
        (Message::Raft(Internal::AppendEntries(_)), _) if old.end() != new.end() => {
            Remark::says(node, "previous", text!("raft-complete-board-copies", index = new.last_index()))
        }
        _ => return None,
    })
}

fn comment(Event { before, after, happened }: &Step<'_>, node: NodeId, note: &Note) -> Option<Remark> {
    use generic::Note as Base;
    let (says, refuses) =
        (|rule, words| Remark::says(node, rule, words), |rule, words| Remark::refuses(node, rule, words));
    Some(match note {
        Note::Raft(Base::Voted { candidate, .. }) => says("elect", text!("raft-complete-board-votes", candidate)),
        Note::Raft(Base::BecameLeader { term, .. }) => says("elect", text!("raft-complete-board-wins", term)),
        Note::Raft(Base::SteppedDown { term: new }) if leads(before, node) && *new > term(before, node) => {
            says("terms", text!("raft-complete-board-steps-down"))
        }
        Note::Raft(Base::Applied { index, entry }) if leads(after, node) => match &entry.call.as_ref()?.command {
            Payload::Command(Command::Append { key, .. }) => {
                // One step can apply an order and its repetition. Only the first ones have added to the value.
                let [old, new] = [before, after].map(|it| value(it, node, key).map_or(0, str::len));
                let is_earlier = |(_, note): &(NodeId, &Note)| matches!(note, Note::Raft(Base::Applied { index: other, entry: it }) if other < index && it.call == entry.call);
                let is_sale = old + notes(happened).filter(is_earlier).count() < new;
                let id = if is_sale { "raft-complete-board-sells" } else { "raft-complete-board-skips" };
                says("repeat", text!(id, index, person = entry.call.as_ref()?.client))
            }
            _ => says("commit", text!("raft-complete-board-commits", index)),
        },
        Note::Raft(Base::Confirming { .. }) => says("read", text!("raft-complete-board-confirms")),
        Note::Raft(Base::Read { answer, check, .. }) => {
            let (rule, id) = match check {
                ReadCheck::Unchecked => ("read", "raft-complete-board-reads-alone"),
                ReadCheck::Round => ("read", "raft-complete-board-reads-confirmed"),
                ReadCheck::Lease => ("lease", "raft-complete-board-reads-by-lease"),
            };
            says(rule, text!(id, value = seen(answer)?))
        }
        Note::Raft(Base::LeaseExpired) => says("lease", text!("raft-complete-board-lease-ends")),
        Note::Raft(Base::Ignored { .. }) => refuses("lease", text!("raft-complete-board-has-promised")),
        Note::AsksForPreVotes { .. } => says("ask", text!("raft-complete-letter-pre-vote")),
        Note::StaysLoyal { .. } if leads(after, node) => refuses("ask", text!("raft-complete-board-still-leads")),
        Note::StaysLoyal { .. } => refuses("ask", text!("raft-complete-board-stays-loyal")),
        Note::LostQuorum => says("quit", text!("raft-complete-board-quits")),
        Note::ChangeWaits { .. } => refuses("change", text!("raft-complete-board-change-waits")),
        Note::Reconfigures { configuration } if configuration.voters.is_joint() => {
            says("joint", text!("raft-complete-board-joins"))
        }
        Note::Reconfigures { configuration } => {
            let (count, needed) = (configuration.voters.all().len(), configuration.voters.needed());
            says("change", text!("raft-complete-board-reconfigures", count, needed))
        }
        Note::Installed { index } => says("install", text!("raft-complete-board-installs", index)),
        _ => return None,
    })
}
