//! Two views next to the cluster: transactions over time, and the servers' logs side by side.

use quorum_kernel::{
    Inspect, NodeId, NodeRef, Text, TraceEvent, World,
    inspect::{Cell, StateRow, StateTable, Stroke, StrokeKind, Tone},
    text,
};

use super::picture;
use crate::two_phase_commit::{COORDINATOR, Decision, Note, Record, TwoPhaseCommit, TxId, spec::explain};

/// How many records of each log are shown. These are the newest ones.
const RECORDS_SHOWN: usize = 6;

/// What an event draws. A bar shows what a node must not forget. For the coordinator, that's a commit, until all
/// participants have acknowledged it. For a participant, it's a transaction that it's in doubt about. Bars survive
/// crashes. Log records are marks.
pub fn strokes(world: &World<TwoPhaseCommit>, event: &TraceEvent<TwoPhaseCommit>) -> Vec<Stroke> {
    let (lane, drawn) = match event {
        TraceEvent::Wrote { node, write, forced } => (*node, record(write, *forced)),
        TraceEvent::Noted { node, note } => (*node, self::note(*node, note)),
        // The crash may have lost an unforced abort record. Then the participant is in doubt again.
        TraceEvent::Crashed { node, lost_writes: 1.., .. } => {
            (*node, world.node(*node).disk.in_doubt.keys().map(in_doubt).collect())
        }
        _ => return Vec::new(),
    };
    drawn.into_iter().map(|kind| Stroke { lane, kind }).collect()
}

fn in_doubt(tx: &TxId) -> StrokeKind {
    StrokeKind::Begin { bar: tx.to_string(), label: text!("tpc-lane-in-doubt", tx), tone: Tone::Ask }
}

/// A mark for the record, and the bar that it starts or ends.
fn record(record: &Record, forced: bool) -> Vec<StrokeKind> {
    let Some(tx) = &record.transaction() else { return Vec::new() };
    let how = text!(if forced { "tpc-lane-forced" } else { "tpc-lane-unforced" });
    let mark = |tone| StrokeKind::mark(text!("tpc-lane-record", record = explain::record(record), how), tone);
    let end = StrokeKind::End { bar: tx.to_string(), label: None, tone: None };
    match record {
        Record::Prepared { .. } => vec![in_doubt(tx), mark(Tone::Grant)],
        Record::Commit { .. } => vec![mark(Tone::Lead)],
        Record::Committed(_) => vec![mark(Tone::Lead), end],
        Record::Aborted(_) | Record::Abort { .. } => vec![mark(Tone::Refuse), end],
        Record::End(_) => vec![mark(Tone::Calm), end],
        _ => vec![mark(Tone::Ask)],
    }
}

fn note(node: NodeId, note: &Note) -> Vec<StrokeKind> {
    vec![match note {
        Note::Began { tx, .. } => StrokeKind::mark(text!("tpc-lane-prepares", tx), Tone::Ask),
        Note::Audits { tx, .. } => StrokeKind::mark(text!("tpc-lane-audits", tx), Tone::Ask),
        Note::Asks { tx } => StrokeKind::mark(text!("tpc-lane-inquires", tx), Tone::Ask),
        // This bar starts with the note and not with the commit record, because a crash can lose the end record. The
        // commit is then announced again, without a second commit record.
        Note::Decided { tx, decision: Decision::Commit } if node == COORDINATOR => {
            StrokeKind::Begin { bar: tx.to_string(), label: text!("tpc-lane-tells", tx), tone: Tone::Lead }
        }
        _ => return Vec::new(),
    }]
}

/// The servers' logs, one row per server, with its balance and what it has to remember.
pub fn logs(world: &World<TwoPhaseCommit>) -> StateTable {
    StateTable::new(TwoPhaseCommit::TEXTS, "logs", &["holds", "open", "log"], world.servers().map(|node| row(&node)))
}

fn row(node: &NodeRef<'_, TwoPhaseCommit>) -> StateRow {
    let disk = node.disk;
    let is_coordinator = node.id == COORDINATOR;
    let balance = (!is_coordinator).then(|| text!("tpc-board-number", n = disk.balance()));
    let (open, tone): (Vec<Text>, Tone) = if is_coordinator {
        (disk.committing.keys().map(|tx| text!("tpc-board-telling", tx)).collect(), Tone::Lead)
    } else {
        (disk.in_doubt.keys().map(|tx| text!("tpc-board-in-doubt", tx)).collect(), Tone::Ask)
    };
    let records = picture::log(node).skip(disk.log.len().saturating_sub(RECORDS_SHOWN));
    let line = |(record, is_saved): (&Record, bool)| {
        text!(if is_saved { "tpc-board-record" } else { "tpc-board-unforced" }, record = explain::record(record))
    };
    StateRow {
        node: node.id,
        cells: vec![Cell::plain(balance), Cell::toned(open, tone), Cell::plain(records.map(line))],
    }
}
