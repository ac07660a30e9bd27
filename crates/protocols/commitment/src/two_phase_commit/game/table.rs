//! Two-phase commit as a table: each participant's coins and padlock, and below them every server's log, line by line.

use quorum_common::{property::notes, session::Call};
use quorum_game::table::{Cell, CellState, Column, Exhibit, Mood, Person, Row, Table, Token};
use quorum_kernel::{NodeId, NodeRef, Status, Text, TraceEvent, World, text};

use crate::two_phase_commit::{
    COORDINATOR, Coordinator, Decision, Message, Note, Outcome, Record, Request, Timer, TransactionState, Transfer,
    TwoPhaseCommit, TxId,
    spec::explain::{self, coordinator},
    view::picture::{self, has_locks, yes_votes},
};

/// One transfer writes two lines on each server, so the table doesn't change its shape during the first one.
const ROWS_MIN: usize = 2;

/// Of longer logs, only the newest lines are shown.
const ROWS_MAX: usize = 4;

/// The number that tells a transaction's letters and records from those of another person's.
pub fn color(world: &World<TwoPhaseCommit>, tx: TxId) -> Option<u32> {
    (world.members().clients > 1).then_some(tx.number)
}

/// A record as a line of the log. The boot count isn't part of the log.
pub fn record_words(record: &Record) -> Option<Text> {
    Some(match record {
        Record::Boot => return None,
        Record::Prepared { prepared, .. } if prepared.delta < 0 => {
            text!("tpc-board-log-pays", amount = -prepared.delta)
        }
        Record::Prepared { prepared, .. } => text!("tpc-board-log-takes", amount = prepared.delta),
        Record::Committed(_) => text!("tpc-board-log-committed"),
        Record::Aborted(_) | Record::Abort { .. } => text!("tpc-board-log-aborted"),
        Record::Commit { .. } => text!("tpc-board-log-commit"),
        Record::End(_) => text!("tpc-board-log-end"),
        Record::Collecting { .. } => text!("tpc-board-log-collecting"),
        Record::PreCommit { .. } | Record::Leans(_, Decision::Commit) => text!("tpc-board-log-pre-commit"),
        Record::Leans(_, Decision::Abort) => text!("tpc-board-log-pre-abort"),
    })
}

pub fn draw(world: &World<TwoPhaseCommit>, past: &[TraceEvent<TwoPhaseCommit>]) -> Table {
    let mut columns: Vec<_> = world.servers().map(|server| column(world, past, &server)).collect();
    let end = columns.iter().map(|column| column.cells.len()).max().unwrap_or(0).max(ROWS_MIN);
    let first = end.saturating_sub(ROWS_MAX);
    for column in &mut columns {
        column.cells.resize(end, Cell::default());
        column.cells.drain(..first);
    }
    let row = |index: usize| Row {
        title: Token::saying(text!("tpc-board-log-row")),
        number: u32::try_from(index + 1).ok(),
        verdict: None,
    };
    let alarm = overdraft(world)
        .or_else(|| notes(past).find_map(|(_, note)| damage(world, past, note)))
        .or_else(|| deadlock(world));
    let people = world.members().client_ids().map(|client| person(world, past, client, alarm.is_some())).collect();
    Table { people, rows: (first..end).map(row).collect(), columns, ring: None, alarm }
}

/// The person whose transfer or audit this is.
fn owner(past: &[TraceEvent<TwoPhaseCommit>], wanted: TxId) -> Option<NodeId> {
    notes(past).find_map(|(_, note)| match note {
        Note::Began { tx, call: Call { client, .. } } | Note::Audits { tx, client } if *tx == wanted => Some(*client),
        _ => None,
    })
}

/// The transaction that holds a running participant's lock, and the first one that waits for it.
fn line(server: &NodeRef<'_, TwoPhaseCommit>) -> Option<(TxId, TxId)> {
    let memory = explain::participant(server)?;
    Some((*server.disk.in_doubt.keys().chain(&memory.readers).next()?, *memory.waiting.keys().next()?))
}

fn column(
    world: &World<TwoPhaseCommit>,
    past: &[TraceEvent<TwoPhaseCommit>],
    server: &NodeRef<'_, TwoPhaseCommit>,
) -> Column {
    let column = Column { cells: log(world, past, server), ..Column::of(server.id) };
    if server.id == COORDINATOR {
        let (at, status) = coordinator(world).map(|memory| progress(world, memory)).unzip();
        let mut names = vec![text!("tpc-board-phase-vote"), text!("tpc-board-phase-commit")];
        if world.config().three_phases {
            names.insert(1, text!("tpc-board-log-pre-commit"));
        }
        return Column { status, exhibits: vec![Exhibit::Phases { names, at: at.flatten() }], ..column };
    }
    let promised: Vec<_> = server.disk.in_doubt.values().map(|prepared| prepared.delta).collect();
    let is_in_doubt = !promised.is_empty();
    let is_read = explain::participant(server).is_some_and(|memory| !memory.readers.is_empty());
    let is_locked = is_read || is_in_doubt && has_locks(world);
    let waits = line(server).and_then(|(holder, next)| {
        Some(text!("tpc-board-waits-for", node = owner(past, next)?, holder = owner(past, holder)?))
    });
    Column {
        status: waits.or(is_in_doubt.then(|| text!("tpc-board-is-in-doubt"))),
        exhibits: vec![Exhibit::Coins { balance: server.disk.balance(), promised, is_locked }],
        ..column
    }
}

/// The phase of the coordinator's oldest open transaction, and how far it is.
fn progress(world: &World<TwoPhaseCommit>, memory: &Coordinator) -> (Option<usize>, Text) {
    let confirmed = |count: usize| text!("tpc-board-counts-acks", count);
    if let Some((tx, collecting)) = memory.collecting.iter().next() {
        if world.node(COORDINATOR).disk.leaning(*tx).is_some() {
            return (Some(1), confirmed(collecting.yes.len()));
        }
        let needed = collecting.call.command.participants(world.members()).len();
        (Some(0), text!("tpc-board-counts-votes", count = yes_votes(world, *tx).len(), needed))
    } else if let Some(missing) = memory.committing.values().chain(memory.aborting.values()).next() {
        let phase = memory.aborting.is_empty().then_some(1 + usize::from(world.config().three_phases));
        (phase, confirmed(2_usize.saturating_sub(missing.len())))
    } else {
        (None, text!("tpc-board-has-no-work"))
    }
}

/// A server's log. A line that a crash has lost stays faded until a new record takes its place.
fn log(
    world: &World<TwoPhaseCommit>,
    past: &[TraceEvent<TwoPhaseCommit>],
    server: &NodeRef<'_, TwoPhaseCommit>,
) -> Vec<Cell> {
    // Each line has its record, and the lost one that this has replaced. The first `kept` lines are in the log now.
    let mut lines: Vec<(&Record, Option<&Record>)> = Vec::new();
    let mut kept: usize = 0;
    for event in past {
        match event {
            TraceEvent::Wrote { node, write, .. } if *node == server.id && *write != Record::Boot => {
                match lines.get_mut(kept) {
                    Some(line) => *line = (write, Some(line.0).filter(|lost| *lost != write)),
                    None => lines.push((write, None)),
                }
                kept += 1;
            }
            TraceEvent::Crashed { node, lost_writes, wiped } if *node == server.id => {
                kept = if *wiped { 0 } else { kept.saturating_sub(*lost_writes) };
            }
            _ => {}
        }
    }
    let token = |record: &Record| {
        let era = record.transaction().and_then(|tx| color(world, tx));
        Token { words: record_words(record), era, ..Token::default() }
    };
    let cell = |(record, is_saved): (&Record, bool)| {
        // No server relies on an abort or an end record, so it doesn't matter whether they're on disk.
        let is_safe = is_saved || matches!(record, Record::Aborted(_) | Record::End(_));
        let is_commit = matches!(record, Record::Committed(_) | Record::Commit { .. });
        let state = if is_safe { CellState::Filled } else { CellState::Unsaved };
        Cell { state, token: Some(token(record)), was: None, is_final: is_commit && is_safe }
    };
    let mut cells = picture::log(server).map(cell);
    let line = |(record, was): (&Record, Option<&Record>)| {
        let lost = || Cell { state: CellState::Faded, ..Cell::holding(Some(token(record))) };
        Cell { was: was.map(token), ..cells.next().unwrap_or_else(lost) }
    };
    lines.into_iter().map(line).collect()
}

/// What has gone wrong with the transfer or the answer that a note is about.
fn damage(world: &World<TwoPhaseCommit>, past: &[TraceEvent<TwoPhaseCommit>], note: &Note) -> Option<Text> {
    match note {
        Note::Began { tx, call } => split(world, past, *tx, call.command),
        Note::Answered { outcome: Outcome::Total(total), .. } if *total != explain::opening(world) => {
            Some(text!("tpc-board-alarm-total", total, real = explain::opening(world)))
        }
        _ => None,
    }
}

/// Requests are in a deadlock if each one that holds a line's lock waits in another line.
fn deadlock(world: &World<TwoPhaseCommit>) -> Option<Text> {
    let lines = Vec::from_iter(world.servers().filter_map(|server| line(&server)));
    let is_circle = lines.iter().all(|(holder, _)| lines.iter().any(|(_, next)| next == holder));
    (is_circle && !lines.is_empty()).then(|| text!("tpc-board-alarm-deadlock"))
}

/// The messages between servers and the forced writes so far.
fn costs(past: &[TraceEvent<TwoPhaseCommit>]) -> Vec<Exhibit> {
    let (mut letters, mut writes) = (0, 0);
    for event in past {
        match event {
            TraceEvent::Sent { from, to, .. } if !from.is_client() && !to.is_client() => letters += 1,
            TraceEvent::Wrote { write, forced: true, .. } if *write != Record::Boot => writes += 1,
            _ => {}
        }
    }
    let counts = [("tpc-board-cost-letters", letters), ("tpc-board-cost-writes", writes)];
    counts.map(|(id, number)| Exhibit::Era { caption: text!(id), number }).into()
}

fn overdraft(world: &World<TwoPhaseCommit>) -> Option<Text> {
    let lowest = explain::participants(world).map(|server| server.disk.balance()).min()?;
    (lowest < 0).then(|| text!("tpc-board-alarm-overdrawn", amount = -lowest))
}

/// The damage if a transfer was both committed and aborted. It says where the money goes once both
/// participants' outcomes are certain.
fn split(
    world: &World<TwoPhaseCommit>,
    past: &[TraceEvent<TwoPhaseCommit>],
    tx: TxId,
    transfer: Transfer,
) -> Option<Text> {
    let is_pending = |node: NodeId| {
        let is_about_it = |message: &Message| match message {
            Message::Prepare { tx: own, .. } | Message::Commit(own) | Message::Abort(own) => *own == tx,
            _ => false,
        };
        world.in_flight().any(|letter| letter.to == node && is_about_it(letter.message))
    };
    let outcome = |node: NodeId| match world.node(node).disk.state_of(tx) {
        Some(TransactionState::Ended(decision)) => Some(decision),
        // A participant that knows nothing about the transfer, and won't be asked, will never do its half.
        None if world.node(node).status == Status::Up && !is_pending(node) => Some(Decision::Abort),
        _ => None,
    };
    let was_decided = |decision| notes(past).any(|(_, note)| *note == Note::Decided { tx, decision });
    let amount = transfer.amount;
    match transfer.participants().map(outcome) {
        [Some(Decision::Commit), Some(Decision::Abort)] => Some(text!("tpc-board-alarm-gone", amount)),
        [Some(Decision::Abort), Some(Decision::Commit)] => Some(text!("tpc-board-alarm-created", amount)),
        _ => (was_decided(Decision::Commit) && was_decided(Decision::Abort)).then(|| text!("tpc-board-alarm-split")),
    }
}

fn person(world: &World<TwoPhaseCommit>, past: &[TraceEvent<TwoPhaseCommit>], node: NodeId, is_hurt: bool) -> Person {
    let (call, answer) = explain::client(world, node).map_or((None, None), |client| (client.call, client.last_answer));
    let is_open = explain::in_doubt(world).any(|(_, tx, _)| owner(past, tx) == Some(node));
    let is_cut_off = world.timers(node).any(|timer| *timer == Timer::Retry);
    let unless_open = |mood| if is_open { Mood::Waiting } else { mood };
    let (status, mood) = match (call, answer) {
        (Some(_), _) if is_cut_off => (text!("tpc-board-is-cut-off"), unless_open(Mood::Calm)),
        (Some(Request::Transfer(Transfer { amount, .. })), _) => (text!("tpc-board-is-waiting", amount), Mood::Waiting),
        (Some(_), _) => (text!("tpc-board-is-auditing"), Mood::Waiting),
        (None, Some(Outcome::Committed)) if is_open && has_locks(world) => {
            (text!("tpc-board-is-done-but-locked"), Mood::Waiting)
        }
        (None, Some(Outcome::Committed)) => (text!("tpc-board-is-done"), Mood::Happy),
        (None, Some(Outcome::Aborted)) => (text!("tpc-board-is-aborted"), unless_open(Mood::Calm)),
        (None, Some(Outcome::NoAccount)) => (text!("tpc-board-has-no-account"), Mood::Calm),
        (None, Some(Outcome::Total(total))) => (text!("tpc-board-has-total", total), Mood::Happy),
        (None, None) => (text!("tpc-board-is-idle"), Mood::Calm),
    };
    let balance = |event: &TraceEvent<TwoPhaseCommit>| match event {
        TraceEvent::Sent { from, message: Message::Balance { tx, balance }, .. } if owner(past, *tx) == Some(node) => {
            Some((*from, Token::saying(text!("tpc-board-money", amount = balance))))
        }
        _ => None,
    };
    // Among several people, the costs would be mixed up.
    let shows_costs = world.config().shows_costs && world.members().clients == 1;
    Person {
        heard: past.iter().filter_map(balance).collect(),
        exhibits: if shows_costs { costs(past) } else { Vec::new() },
        ..Person::new(node, status, if is_hurt { Mood::Hurt } else { mood })
    }
}
