//! What the board shows and says about a chain, where it differs from a primary with backups.

use quorum_game::{Event, table::Remark};
use quorum_kernel::{NodeId, Text, TraceEvent, text};

use crate::primary_backup::{Config, Message, PrimaryBackup, View};

/// The place of a server that's in the chain.
pub fn role(config: &Config, view: &View, node: NodeId) -> Text {
    text!(match (view.is_primary(node), view.is_tail(config, node)) {
        (true, true) => "primary-backup-role-whole-chain",
        (true, false) => "primary-backup-role-head",
        (false, true) => "primary-backup-role-tail",
        (false, false) => "primary-backup-role-middle",
    })
}

/// A server's note in the first person, unless a primary or a backup would say the same.
pub fn comment(event: &Event<'_, PrimaryBackup>, node: NodeId, note: &Text) -> Option<Remark> {
    let (config, before, after) = (event.after.config(), event.before.node(node).disk, event.after.node(node).disk);
    let has_new_successor = before.view.receivers(config, node) != after.view.receivers(config, node);
    let has_resent = event.happened.iter().any(
        |it| matches!(it, TraceEvent::Sent { message: Message::Update { entries, .. }, .. } if !entries.is_empty()),
    );
    let (rule, id) = match note.id.as_str() {
        "primary-backup-passes-on" => ("copy", "primary-backup-board-says-passing-on"),
        "primary-backup-reaches-tail" => ("answer", "primary-backup-board-says-at-tail"),
        "primary-backup-reads-locally" => ("read", "primary-backup-board-says-tail-reads"),
        "primary-backup-still-waits" => ("retry", "primary-backup-board-says-tail-first"),
        "primary-backup-confirmed" => ("retry", "primary-backup-board-says-tail-confirmed"),
        "primary-backup-redirects" => ("copy", "primary-backup-board-says-redirect"),
        "primary-backup-new-chain" => ("remove", "primary-backup-board-says-new-chain"),
        "primary-backup-is-whole-chain" => ("answer", "primary-backup-board-says-whole-chain"),
        "primary-backup-is-tail" if has_new_successor => ("answer", "primary-backup-board-says-new-tail"),
        "primary-backup-is-head" | "primary-backup-is-middle" if has_resent => {
            ("resend", "primary-backup-board-says-resending")
        }
        "primary-backup-is-head" if !before.view.is_primary(node) => ("remove", "primary-backup-board-says-new-head"),
        "primary-backup-is-head" if config.bugs.skips_resending && has_new_successor && after.log.last().is_some() => {
            ("resend", "primary-backup-board-says-assuming")
        }
        _ => return None,
    };
    Some(Remark::says(node, rule, Text { id: id.to_owned(), args: note.args.clone() }))
}
