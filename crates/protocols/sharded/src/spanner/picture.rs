//! Spanner's picture: each node's TrueTime interval around the true time, and the timestamps of the latest transactions.

use quorum_kernel::{
    Arg, NodeId, NodeRef, Text,
    inspect::{Cargo, ClockRow, Clocks, Item, ItemState, Picture, PictureInfo, PictureSource, Stamp},
    text,
};

use super::{Body, Message, Note, Request, START, Spanner, State, spec::tablet, tablet::Tablet};

pub const PICTURE: PictureInfo<Spanner> = PictureInfo { draw, cargo };

/// How many timestamps it shows.
const STAMPS: usize = 2;
/// How far the axis reaches beyond the intervals, in milliseconds.
const MARGIN: u32 = 40;

type Source<'a> = PictureSource<'a, Spanner>;

fn cargo(message: &Message) -> Cargo {
    match message {
        Message::Own(Body::Commit { tx, .. }) => Cargo::Item(Item::of(tx.client, "commit")),
        Message::Own(Body::Read { tx, .. } | Body::ReadAt { tx, .. }) => {
            Cargo::Item(Item::of(tx.client, Request::Read))
        }
        Message::Own(_) => Cargo::Plain,
        Message::Raft(_) => Cargo::Hidden,
    }
}

fn draw(source: &Source<'_>) -> Picture {
    let config = source.world.config();
    let row = |node: NodeRef<'_, Spanner>| {
        let latest = config.true_time(node.id, (source.clock)(node.id)).latest;
        let error = i64::from(latest) - i64::from(config.uncertainty) - i64::from(START) - i64::from(source.now);
        let status = match node.state {
            Some(State::Server(server)) if server.waits_for.is_some() => Some(text!("spanner-commit-wait")),
            _ => tablet(&node).map(|it| text!("spanner-balance", key = it.key, value = it.newest().value)),
        };
        let spans = tablet(&node).into_iter().flat_map(holdings).map(|item| (source.now, source.now, item)).collect();
        ClockRow { node: node.id, status, clock: Some((error as i32, config.uncertainty)), spans }
    };
    let rows: Vec<_> = source.world.nodes().map(row).collect();
    let reach = |sign: i32| {
        let error = rows.iter().filter_map(|row| row.clock).map(|(error, _)| sign * error).fold(0, i32::max);
        error.unsigned_abs() + config.uncertainty + MARGIN
    };
    let mut stamps: Vec<_> = (0..source.notes.len()).rev().filter_map(|at| stamp(source, at)).take(STAMPS).collect();
    stamps.reverse();
    // During a commit wait, a timestamp moves from the end of an interval to its start.
    Picture::Clocks(Clocks { before: reach(-1).max(2 * config.uncertainty + MARGIN), after: reach(1), rows, stamps })
}

/// The lines on a server's card: its balance's timestamp, and the lock that holds up the others.
fn holdings(tablet: &Tablet) -> impl Iterator<Item = Item> {
    let line = |words| Item { words, ..Item::new(Item::GAP) };
    let timestamp = tablet.newest().timestamp;
    let saved = (timestamp > 0).then(|| line(text!("spanner-saved-at", timestamp)));
    let holder = tablet.locks.first_in_line().and_then(|tx| Some((tx.client, tablet.locks.get(tx)?)));
    let lock = holder.filter(|(_, open)| open.has_read_lock || open.has_write_lock()).map(|(client, open)| {
        let detail = tablet.locks.prepared_write().filter(|_| open.has_write_lock());
        let detail = detail.map(|timestamp| text!("spanner-prepared-at", timestamp));
        Item { words: text!("spanner-locked"), detail, ..Item::of(client, Item::GAP) }
    });
    saved.into_iter().chain(lock)
}

fn number(note: &Text, name: &str) -> Option<u32> {
    let (_, Arg::Number(number)) = note.args.iter().find(|(own, _)| own == name)? else { return None };
    u32::try_from(*number).ok()
}

/// The timestamp that the note with this index reports, if it reports one.
fn stamp(source: &Source<'_>, index: usize) -> Option<Stamp> {
    let (earlier, later) = source.notes.split_at(index);
    let (at, node, Note::Other(note)) = later[0] else { return None };
    let timestamp = match note.id.as_str() {
        "spanner-picks" => number(note, "timestamp")?,
        "spanner-reads-at" => number(note, "latest")?,
        _ => return None,
    };
    let is_read = node.is_client();
    let end = later.iter().find_map(|(_, client, note)| match note {
        Note::Ends { request, timestamp: Some(own) } if *own == timestamp && is_read == (*client == node) => {
            Some((*client, *request))
        }
        _ => None,
    });
    let (client, request) = if is_read { (node, Request::Read) } else { end.or_else(|| open_write(source, node))? };
    let seen = match source.world.node(client).state {
        Some(State::Client(state)) if is_read && end.is_some() => state.seen,
        _ => None,
    };
    let detail = match (seen, end) {
        (Some([x, y]), _) => text!("spanner-stamp-saw", x, y),
        (None, Some(_)) => text!("spanner-stamp-done"),
        (None, None) => text!("spanner-stamp-open"),
    };
    // External consistency (§4.1.2): a write that has ended has to have a lower timestamp.
    let is_later_write = |(.., note): &(u32, NodeId, &Note)| matches!(note, Note::Ends { request, timestamp: Some(other) } if *other > timestamp && *request != Request::Read);
    let state = match end {
        Some(_) if earlier.iter().any(is_later_write) => ItemState::Wrong,
        Some(_) => ItemState::Final,
        None => ItemState::Open,
    };
    let item = Item { detail: Some(detail), state, ..Item::of(client, request) };
    Some(Stamp { at, claimed: i64::from(timestamp) - i64::from(START), number: timestamp, item })
}

/// A client whose commit this server's group coordinates, and its request.
fn open_write(source: &Source<'_>, server: NodeId) -> Option<(NodeId, Request)> {
    source.world.nodes().find_map(|node| {
        let State::Client(client) = node.state? else { return None };
        let key = source.world.config().key(server);
        let Body::Commit { part, .. } = client.unanswered.get(&key)? else { return None };
        (part.coordinator == key).then_some((node.id, *client.requests.current()?))
    })
}
