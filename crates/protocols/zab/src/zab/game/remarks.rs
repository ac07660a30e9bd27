//! What the servers say on the board. One move can run a whole recovery, so each server only mentions its turning points.

use quorum_game::{Event, table::Remark};
use quorum_kernel::{NodeId, TraceEvent, text};

use super::table::{server, thing};
use crate::zab::{AbandonReason, Message, Note, Role, Txn, Zab, Zxid, config::Merge};

pub fn about(event: &Event<'_, Zab>) -> Vec<Remark> {
    let remark = |happened: &TraceEvent<Zab>| match happened {
        TraceEvent::Delivered { to, message, .. } => reaction(event, *to, message),
        TraceEvent::Noted { node, note } => comment(event, *node, note),
        TraceEvent::Crashed { node, lost_writes: 1.., .. } => Some(loss(event, *node)),
        _ => None,
    };
    event.happened.iter().filter_map(remark).collect()
}

fn name(txn: &Txn) -> String {
    thing(&txn.call.command)
}

/// What a server says about a message that has changed its disk.
fn reaction(Event { before, after, .. }: &Event<'_, Zab>, node: NodeId, message: &Message) -> Option<Remark> {
    let (old, new, bugs) = (before.node(node).disk, after.node(node).disk, after.config().bugs);
    let (rule, words) = match message {
        Message::LeaderInfo { epoch } if new.accepted_epoch > old.accepted_epoch => {
            ("epoch", text!("zab-board-promises", epoch))
        }
        Message::Proposal(txn) if new.history != old.history => ("commit", text!("zab-board-saves", thing = name(txn))),
        Message::Sync(_) if new.history != old.history && bugs.draft?.merge != Merge::Whole => {
            ("history", text!("zab-board-mixes"))
        }
        Message::NewLeader { epoch } => {
            let erased = old.history.iter().rfind(|txn| new.history.iter().all(|kept| kept != *txn));
            let is_running = server(after, node).is_some();
            match erased.filter(|_| new.history.snapshot().is_none()) {
                Some(txn) => ("history", text!("zab-board-erases", thing = name(txn))),
                None if is_running && bugs.acks_before_saving => ("serve", text!("zab-board-saves-later")),
                None if is_running => ("serve", text!("zab-board-copies")),
                None if new.current_epoch != *epoch => ("recent", text!("zab-board-only-history")),
                None if bugs.epoch_before_history && new.history == old.history => {
                    ("recent", text!("zab-board-only-epoch", epoch))
                }
                None => ("serve", text!("zab-board-copies")),
            }
        }
        _ => return None,
    };
    Some(Remark::says(node, rule, words))
}

fn comment(event: &Event<'_, Zab>, node: NodeId, note: &Note) -> Option<Remark> {
    let bugs = event.after.config().bugs;
    Some(match note {
        Note::Elected => victory(event, node),
        Note::Established { epoch: 0 } => Remark::says(node, "serve", text!("zab-board-serves")),
        Note::Established { epoch } if bugs.draft.is_some() => {
            Remark::says(node, "epoch", text!("zab-board-picks", epoch))
        }
        Note::Established { .. } if bugs.active_too_early => Remark::says(node, "serve", text!("zab-board-serves")),
        Note::Established { .. } => Remark::says(node, "serve", text!("zab-board-is-established")),
        Note::Broadcast { txn, .. } => Remark::says(node, "primary", text!("zab-board-approves", thing = name(txn))),
        // A new primary delivers its whole history, which takes only one remark.
        Note::Delivered { txn, .. } if server(event.before, node)?.leader(node) == Some(node) => {
            Remark::says(node, "commit", text!("zab-board-delivers", thing = name(txn)))
        }
        Note::Abandons { why } => match why {
            AbandonReason::Behind => Remark::refuses(node, "compare", text!("zab-board-is-behind")),
            AbandonReason::OldEpoch => {
                let epoch = event.after.node(node).disk.accepted_epoch;
                Remark::refuses(node, "epoch", text!("zab-board-has-promised", epoch))
            }
            _ if matches!(server(event.before, node)?.role, Role::Leading(_)) => {
                Remark::says(node, "primary", text!("zab-board-has-no-majority"))
            }
            _ => Remark::says(node, "primary", text!("zab-board-has-no-leader")),
        },
        _ => return None,
    })
}

/// Why a server has won an election.
fn victory(Event { before, .. }: &Event<'_, Zab>, node: NodeId) -> Remark {
    let (config, disk) = (before.config(), before.node(node).disk);
    let (epoch, last) = config.recency(config.history_epoch(disk), disk.history.last());
    let (rule, words) = match (epoch, last) {
        (0, Zxid::ZERO) => ("primary", text!("zab-board-wins")),
        (0, Zxid { epoch: 0, counter }) => ("history", text!("zab-board-wins-by-length", count = counter)),
        (0, _) if config.bugs.draft.is_some() => ("history", text!("zab-board-wins-by-label", last)),
        (0, _) => ("recent", text!("zab-board-wins-by-label", last)),
        _ if config.bugs.compares_promises => ("recent", text!("zab-board-wins-by-promise", epoch)),
        (_, Zxid::ZERO) => ("recent", text!("zab-board-wins-by-epoch", epoch)),
        _ => ("recent", text!("zab-board-wins-by-both", epoch, last)),
    };
    Remark::says(node, rule, words)
}

/// What a crash has erased, because it wasn't on disk yet.
fn loss(Event { before, after, .. }: &Event<'_, Zab>, node: NodeId) -> Remark {
    let epoch = before.node(node).disk.accepted_epoch;
    if epoch > after.node(node).disk.accepted_epoch {
        Remark::says(node, "epoch", text!("zab-board-forgets-promise", epoch))
    } else {
        Remark::says(node, "serve", text!("zab-board-forgets-history"))
    }
}
