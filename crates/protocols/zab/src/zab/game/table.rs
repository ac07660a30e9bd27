//! Zab's histories side by side, with one row per zxid, so that a gap in a history is a gap in its column.
//!
//! The store is drawn as a bank account: `put pizza -20` is a pizza that costs $20.

use std::collections::BTreeSet;

use quorum_common::{
    SmallMap,
    machine::Command,
    property::{notes, notes_of},
};
use quorum_game::table::{Cell, CellState, Column, Exhibit, Mood, Person, Row, Table, Token};
use quorum_kernel::{NodeId, Text, TraceEvent, World, text};

use crate::zab::{
    Epoch, History, LeaderPhase, Note, Role, Server, State, Txn, Write, Zab, Zxid, spec::explain, view::picture,
};

/// The table has at least this many rows, so that it doesn't change its shape with the first moves.
const ROWS_MIN: usize = 2;

/// A server's memory. `None` for a client, and while it's down.
pub fn server(world: &World<Zab>, node: NodeId) -> Option<&Server> {
    world.node(node).state.and_then(State::server)
}

/// The ID by which a lesson gives a command its name and its picture.
pub fn thing(command: &Command) -> String {
    match command {
        Command::Put { key, .. } => key.to_string(),
        other => other.to_string(),
    }
}

/// The money that a command brings in, if its value is a number.
pub fn amount(command: &Command) -> Option<i64> {
    let Command::Put { value, .. } = command else { return None };
    value.parse::<i32>().ok().map(i64::from)
}

/// The money that's left after these changes. A repeated request only counts once.
pub fn balance<'a>(txns: impl Iterator<Item = &'a Txn>) -> i64 {
    let calls: BTreeSet<_> = txns.map(|txn| &txn.call).collect();
    calls.into_iter().filter_map(|call| amount(&call.command)).sum()
}

/// An epoch as a color. The draft without epochs always uses 0.
pub fn era(epoch: Epoch) -> Option<u32> {
    u32::try_from(epoch).ok().filter(|epoch| *epoch > 0)
}

fn token(txn: &Txn) -> Token {
    let words = amount(&txn.call.command).map(|amount| match amount {
        ..0 => text!("zab-board-minus", amount = amount.unsigned_abs()),
        _ => text!("zab-board-plus", amount = amount.unsigned_abs()),
    });
    Token { words, era: era(txn.zxid.epoch), ..Token::of(&thing(&txn.call.command)) }
}

/// What the servers have done with the changes so far.
struct Record<'a> {
    /// All changes that were broadcast. In a draft, two of them can have the same ID.
    broadcast: SmallMap<Zxid, Vec<&'a Txn>>,
    /// Each delivery, with its server.
    delivered: Vec<(NodeId, &'a Txn)>,
}

impl<'a> Record<'a> {
    fn of(past: &'a [TraceEvent<Zab>]) -> Self {
        let mut record = Self { broadcast: SmallMap::new(), delivered: Vec::new() };
        for (node, note) in notes(past) {
            match note {
                Note::Broadcast { txn, .. } => record.broadcast.entry(txn.zxid).or_default().push(txn),
                Note::Delivered { txn, .. } => record.delivered.push((node, txn)),
                _ => {}
            }
        }
        record
    }

    fn is_delivered(&self, txn: &Txn) -> bool {
        self.delivered.iter().any(|(_, other)| *other == txn)
    }

    /// Whether a history has a change, by itself or as a part of its snapshot.
    fn is_in(&self, history: &History, txn: &Txn) -> bool {
        history.iter().any(|own| own == txn)
            || history.snapshot().is_some_and(|snapshot| txn.zxid <= snapshot.upto && self.is_delivered(txn))
    }
}

pub fn draw(world: &World<Zab>, past: &[TraceEvent<Zab>]) -> Table {
    let record = Record::of(past);
    let mut rows: Vec<_> = record.broadcast.keys().copied().map(row).collect();
    rows.resize(rows.len().max(ROWS_MIN), Row { title: Token::default(), number: None, verdict: None });
    let column = |node| {
        let mut column = column(world, past, &record, node);
        column.cells.resize(rows.len(), Cell::default());
        column
    };
    let columns = world.members().server_ids().map(column).collect();

    let damage = gap(past, &record).or_else(|| loss(world, past, &record)).or_else(|| overdraft(&record));
    let person = |client| {
        let person = person(world, past, client);
        match &damage {
            Some((_, victim)) if victim.call.client == client => Person { mood: Mood::Hurt, ..person },
            _ => person,
        }
    };
    let people = world.members().client_ids().map(person).collect();
    Table { people, rows, columns, ring: None, alarm: damage.map(|(alarm, _)| alarm) }
}

/// A row has no verdict, which would hide its label on a phone. Gold cells show which servers have delivered it.
fn row(zxid: Zxid) -> Row {
    let label = if zxid.epoch == 0 { zxid.counter.to_string() } else { zxid.to_string() };
    let title = Token { era: era(zxid.epoch), ..Token::saying(text!("picture-value", value = label)) };
    Row { title, number: None, verdict: None }
}

fn column(world: &World<Zab>, past: &[TraceEvent<Zab>], record: &Record<'_>, node: NodeId) -> Column {
    let (own, role) = (world.node(node), server(world, node).map(|server| &server.role));
    let writes: Vec<&[Txn]> = past
        .iter()
        .filter_map(|event| match event {
            TraceEvent::Wrote { node: writer, write, .. } if *writer == node => Some(match write {
                Write::History { txns, .. } | Write::Snapshot { txns, .. } => &txns[..],
                _ => &[],
            }),
            _ => None,
        })
        .collect();
    let unsaved = &writes[writes.len().saturating_sub(own.unforced_writes)..];
    let is_among = |writes: &[&[Txn]], txn: &Txn| writes.iter().any(|txns| txns.contains(txn));
    let has = |txn: &Txn| record.is_in(&own.disk.history, txn);
    let cell = |txns: &Vec<&Txn>| {
        let was = txns.iter().copied().find(|old| !has(old) && is_among(&writes, old)).map(token);
        let Some(txn) = txns.iter().copied().find(|txn| has(txn)) else { return Cell { was, ..Cell::default() } };
        let cell = Cell { token: Some(token(txn)), was, ..Cell::of(Some(&picture::held(txn, notes_of(past, node)))) };
        if is_among(unsaved, txn) { Cell { state: CellState::Unsaved, ..cell } } else { cell }
    };

    let mut exhibits = vec![phases(role)];
    let bugs = world.config().bugs;
    let epoch = |caption, epoch| Exhibit::Era { caption, number: era(epoch).unwrap_or(0) };
    // The account makes room for the epochs, once there are rules about them.
    if bugs.draft.is_some() {
        let balance = balance(record.delivered.iter().filter(|(server, _)| *server == node).map(|(_, txn)| *txn));
        exhibits.push(Exhibit::Coins { balance, promised: Vec::new(), is_locked: false });
    } else {
        exhibits.push(epoch(text!("zab-board-promised-epoch"), own.disk.accepted_epoch));
    }
    if !bugs.ignores_epoch {
        exhibits.push(epoch(text!("zab-board-current-epoch"), own.disk.current_epoch));
    }
    let status = role.map(|role| match role {
        Role::Looking(_) => text!("zab-board-is-looking"),
        Role::Following(following) => text!("zab-board-is-following", leader = following.leader),
        Role::Leading(leading) if leading.phase == LeaderPhase::Broadcast => text!("zab-board-is-primary"),
        Role::Leading(_) => text!("zab-board-is-elected"),
    });
    Column {
        is_leader: matches!(role, Some(Role::Leading(_))),
        status,
        exhibits,
        cells: record.broadcast.values().map(cell).collect(),
        ..Column::of(node)
    }
}

fn phases(role: Option<&Role>) -> Exhibit {
    let names = vec![
        text!("zab-board-phase-election"),
        text!("zab-board-phase-discovery"),
        text!("zab-board-phase-sync"),
        text!("zab-board-phase-broadcast"),
    ];
    Exhibit::Phases { names, at: role.map(|role| role.phase() as usize) }
}

fn person(world: &World<Zab>, past: &[TraceEvent<Zab>], client: NodeId) -> Person {
    let last_request = past.iter().rev().find_map(|event| match event {
        TraceEvent::Invoked { client: own, request } if *own == client => Some(thing(request)),
        _ => None,
    });
    let is_waiting = world.timers(client).next().is_some();
    let (status, mood, prize) = match last_request {
        None => (text!("zab-board-is-idle"), Mood::Calm, None),
        Some(thing) if is_waiting => (text!("zab-board-is-waiting", thing), Mood::Waiting, None),
        Some(thing) => (text!("zab-board-is-told"), Mood::Happy, Some(Token::of(&thing))),
    };
    Person { prize, ..Person::new(client, status, mood) }
}

/// An alarm, and the change whose owner is hurt.
type Damage<'a> = (Text, &'a Txn);

/// A change that a server has delivered without the one that its primary had broadcast before it.
fn gap<'a>(past: &'a [TraceEvent<Zab>], record: &Record<'a>) -> Option<Damage<'a>> {
    notes(past).find_map(|(node, note)| {
        let Note::Delivered { txn, after, .. } = note else { return None };
        let before = Zxid { counter: txn.zxid.counter.checked_sub(1)?, ..txn.zxid };
        let missing = *record.broadcast.get(&before)?.first()?;
        // `after` covers a change that came in a snapshot, which the server has never delivered by itself.
        let is_skipped = before != *after && !record.delivered.contains(&(node, missing));
        let [thing, skipped] = [txn, missing].map(|txn| thing(&txn.call.command));
        is_skipped.then(|| (text!("zab-board-alarm-gap", thing, skipped), missing))
    })
}

/// A change that was delivered before the primary took over, and that the primary lacks.
fn loss<'a>(world: &World<Zab>, past: &'a [TraceEvent<Zab>], record: &Record<'a>) -> Option<Damage<'a>> {
    let (epoch, primary) = explain::primary(world)?;
    let took_over = past.iter().rposition(
        |event| matches!(event, TraceEvent::Noted { node, note: Note::Established { .. } } if *node == primary),
    )?;
    let earlier = Record::of(&past[..took_over]).delivered.into_iter().map(|(_, txn)| txn);
    let history = &world.node(primary).disk.history;
    let lost = earlier.rev().find(|txn| txn.zxid.epoch <= epoch && !record.is_in(history, txn))?;
    Some((text!("zab-board-alarm-lost", thing = thing(&lost.call.command)), lost))
}

/// Delivered payments that add up to more than has come in.
fn overdraft<'a>(record: &Record<'a>) -> Option<Damage<'a>> {
    let delivered = || record.delivered.iter().map(|(_, txn)| *txn);
    let left = Some(balance(delivered())).filter(|left| *left < 0)?;
    let payment = delivered().rfind(|txn| amount(&txn.call.command).is_some_and(|amount| amount < 0))?;
    Some((text!("zab-board-alarm-overdrawn", amount = left.unsigned_abs()), payment))
}
