//! Primary-backup replication on the board: what its letters say, when its timers expire, and what the servers say
//! about them. Heartbeats need no moves, so a server can only be suspected while its heartbeats can't arrive.

mod chain;
mod table;

use quorum_common::machine::Command;
use quorum_game::{
    Event, NeededRules, Playable,
    table::{Remark, Table, Wording},
};
use quorum_kernel::{NodeId, Status, Text, TraceEvent, World, text};

use super::{Entry, Message, PrimaryBackup, Timer};
use table::{found, primaries, value};

/// The timers that notice each server's silence. A board has room for four servers.
static SILENCES: [Timer; 4] = [
    Timer::Silence(NodeId::server(1)),
    Timer::Silence(NodeId::server(2)),
    Timer::Silence(NodeId::server(3)),
    Timer::Silence(NodeId::server(4)),
];

impl Playable for PrimaryBackup {
    const LETTERS: &'static [&'static str] =
        &["request", "reply", "copy", "check", "log", "ack", "refusal", "heartbeat", "view"];
    const NEEDED_RULES: NeededRules = &[
        ("answer", &["waits-for-one-backup", "gives-up-waiting"]),
        ("promote", &["promotes-any-server"]),
        ("reject", &["accepts-old-views", "reads-locally"]),
        ("resend", &["skips-resending"]),
        ("retry", &["answers-retries-early"]),
    ];

    fn letter(message: &Message) -> &'static str {
        match message {
            Message::Request(_) => "request",
            Message::Reply { .. } => "reply",
            Message::Update { entries, .. } if last_write(entries).is_some() => "copy",
            Message::Update { .. } => "check",
            Message::Transfer { .. } => "log",
            Message::Ack { .. } => "ack",
            Message::Reject { .. } => "refusal",
            Message::Heartbeat { .. } => "heartbeat",
            Message::View { .. } => "view",
        }
    }

    fn travels_alone(message: &Message, _: Option<&Message>) -> bool {
        !matches!(message, Message::Update { entries, .. } if !entries.is_empty())
    }

    /// In a chain, the request decides between the head and the tail.
    fn takers(world: &World<Self>, client: NodeId, _: &Self::Request) -> Vec<NodeId> {
        if world.config().is_chain() { vec![client] } else { primaries(world) }
    }

    /// A server that was suspected reports back as soon as it can be heard.
    fn due_timer(world: &World<Self>, node: NodeId) -> Option<Timer> {
        let config = world.config();
        let is_listener = |other: &NodeId| config.service().map_or(*other != node, |service| service == *other);
        let has_news_for = |other: NodeId| {
            world.node(other).status == Status::Up
                && !world.is_cut(node, other)
                && (!is_set(world, other, Timer::Silence(node)) || can_rejoin(world, node))
                && !world.in_flight().any(|mail| {
                    (mail.from, mail.to) == (node, other) && matches!(mail.message, Message::Heartbeat { .. })
                })
        };
        (is_set(world, node, Timer::Heartbeat) && config.members.server_ids().filter(is_listener).any(has_news_for))
            .then_some(Timer::Heartbeat)
    }

    fn timeout(world: &World<Self>, node: NodeId) -> &'static [Timer] {
        if node.is_client() {
            return &[Timer::Retry];
        }
        silence(world, node).map_or(&[Timer::Resend], std::slice::from_ref)
    }

    fn is_impatient(world: &World<Self>, node: NodeId) -> bool {
        // Repeating a copy that's still on its way would only pile up letters.
        let has_sent =
            world.in_flight().any(|mail| mail.from == node && matches!(mail.message, Message::Update { .. }));
        is_set(world, node, Timer::Retry)
            || silence(world, node).is_some()
            || is_set(world, node, Timer::Resend) && !has_sent
    }

    fn timeout_words(world: &World<Self>, node: NodeId) -> Text {
        let config = world.config();
        if let Some((_, asked)) = table::client(world, node).and_then(|client| client.waits_for.as_ref()) {
            let server = NodeId::server(asked.number() % config.replica_count() + 1);
            return text!("primary-backup-board-try", server);
        }
        match silence(world, node) {
            Some(Timer::Silence(server)) => text!("primary-backup-board-suspect", server),
            _ if config.bugs.gives_up_waiting => text!("primary-backup-board-stop-waiting"),
            _ => text!("primary-backup-board-resend"),
        }
    }

    fn request_words(command: &Command, server: Option<NodeId>) -> Text {
        // A client that knows its server is its own taker.
        match (command.is_read(), server.filter(|server| !server.is_client())) {
            (true, Some(server)) => text!("primary-backup-board-ask", server),
            (true, None) => text!("primary-backup-board-look"),
            (false, Some(server)) => text!("primary-backup-board-send-to", value = value(command), server),
            (false, None) => text!("primary-backup-board-send", value = value(command)),
        }
    }

    fn wording(world: &World<Self>, _: NodeId, message: &Message) -> Wording {
        let words = match message {
            Message::Request(call) if call.command.is_read() => text!("primary-backup-board-look"),
            Message::Request(call) => value(&call.command),
            Message::Reply { answer, .. } => found(answer).unwrap_or_else(|| text!("primary-backup-board-done")),
            Message::Update { entries, .. } => last_write(entries).map_or_else(
                || text!("primary-backup-board-check"),
                |write| text!("primary-backup-board-copy", value = value(&write.command)),
            ),
            Message::Transfer { .. } => text!("primary-backup-board-log"),
            Message::Ack { .. } => text!("primary-backup-board-ack"),
            Message::Reject { .. } => text!("primary-backup-board-no"),
            Message::Heartbeat { .. } => text!("primary-backup-board-alive"),
            Message::View { .. } if world.config().is_chain() => text!("primary-backup-board-new-chain"),
            Message::View { view, .. } => text!("primary-backup-board-view", server = view.servers[0]),
        };
        Wording { formal: words.clone(), words, era: None, things: Vec::new() }
    }

    fn table(world: &World<Self>, past: &[TraceEvent<Self>]) -> Table {
        table::draw(world, past)
    }

    fn remarks(event: &Event<'_, Self>) -> Vec<Remark> {
        let remark = |happened: &TraceEvent<Self>| match happened {
            TraceEvent::Noted { node, note } if event.after.config().is_chain() => {
                chain::comment(event, *node, note).or_else(|| comment(event, *node, note))
            }
            TraceEvent::Noted { node, note } => comment(event, *node, note),
            TraceEvent::Delivered { from, to, message } => arrival(event, *from, *to, message),
            _ => None,
        };
        event.happened.iter().filter_map(remark).collect()
    }
}

fn is_set(world: &World<PrimaryBackup>, node: NodeId, timer: Timer) -> bool {
    world.timers(node).any(|set| *set == timer)
}

/// Whether the view service would add this server to its view. That takes a primary that it doesn't suspect.
fn can_rejoin(world: &World<PrimaryBackup>, node: NodeId) -> bool {
    world.config().service().is_some_and(|service| {
        let servers = &world.node(service).disk.view.servers;
        !servers.contains(&node) && servers.first().is_some_and(|it| is_set(world, service, Timer::Silence(*it)))
    })
}

/// A node's timer for the first server whose heartbeats can't reach it, and that it doesn't suspect yet.
fn silence(world: &World<PrimaryBackup>, node: NodeId) -> Option<&'static Timer> {
    let is_silent = |server| world.node(server).status != Status::Up || world.is_cut(server, node);
    let mut timers = world.config().replicas().zip(&SILENCES);
    timers.find(|(server, timer)| is_silent(*server) && is_set(world, node, **timer)).map(|(_, timer)| timer)
}

fn last_write(entries: &[Entry]) -> Option<&Entry> {
    entries.iter().rfind(|entry| !entry.command.is_read())
}

/// What a server says about a letter for which the protocol has no note.
fn arrival(event: &Event<'_, PrimaryBackup>, from: NodeId, to: NodeId, message: &Message) -> Option<Remark> {
    let (config, own) = (event.after.config(), &event.after.node(to).disk.view);
    match message {
        Message::Update { view, .. } if view < own && config.bugs.accepts_old_views => {
            Some(Remark::says(to, "reject", text!("primary-backup-board-says-anyway", server = from)))
        }
        Message::Heartbeat { .. } if config.has_service && !own.servers.contains(&from) => {
            Some(Remark::refuses(to, "promote", text!("primary-backup-board-says-behind", server = from)))
        }
        _ => None,
    }
}

/// A server's note in the first person, with the same arguments.
fn comment(event: &Event<'_, PrimaryBackup>, node: NodeId, note: &Text) -> Option<Remark> {
    let (config, before, after) = (event.after.config(), event.before.node(node).disk, event.after.node(node).disk);
    let words = |id: &str| Text { id: id.to_owned(), args: note.args.clone() };
    let says = |rule: &str, id: &str| Remark::says(node, rule, words(id));
    let refuses = |rule: &str, id: &str| Remark::refuses(node, rule, words(id));
    let (was_primary, is_read) =
        (before.view.is_primary(node), after.log.last().is_some_and(|entry| entry.command.is_read()));
    let has_replied = event.happened.iter().any(|it| matches!(it, TraceEvent::Sent { to, .. } if to.is_client()));
    Some(match note.id.as_str() {
        "primary-backup-stores-and-answers" => says("answer", "primary-backup-board-says-at-once"),
        "primary-backup-stores-and-waits" | "primary-backup-still-waits" => {
            says("answer", "primary-backup-board-says-waiting")
        }
        "primary-backup-stores-alone" if is_read => says("answer", "primary-backup-board-says-own-copy"),
        "primary-backup-stores-alone" => says("answer", "primary-backup-board-says-alone"),
        "primary-backup-confirmed" => says("answer", "primary-backup-board-says-confirmed"),
        "primary-backup-repeats-answer" => says("retry", "primary-backup-board-says-again"),
        "primary-backup-resends" if has_replied => says("answer", "primary-backup-board-says-time-is-up"),
        "primary-backup-resends" => says("answer", "primary-backup-board-says-resending"),
        "primary-backup-copies" => says("copy", "primary-backup-board-says-copied"),
        "primary-backup-gets-copy" => says("copy", "primary-backup-board-says-replaced-log"),
        "primary-backup-discards" => {
            let write = before.log.iter().find(|it| !it.command.is_read() && after.position_of(it).is_none())?;
            Remark::refuses(node, "copy", text!("primary-backup-board-says-erased", value = value(&write.command)))
        }
        "primary-backup-checks-read" => says("read", "primary-backup-board-says-checking"),
        "primary-backup-confirms-read" if after.view.servers.len() > 1 => {
            says("read", "primary-backup-board-says-still-primary")
        }
        "primary-backup-reads-locally" => says("read", "primary-backup-board-says-own-copy"),
        "primary-backup-rejects-old-view" => refuses("reject", "primary-backup-board-says-too-late"),
        "primary-backup-suspects" => says("silence", "primary-backup-board-says-silent"),
        "primary-backup-promotes" => says("promote", "primary-backup-board-says-promoted"),
        "primary-backup-cannot-replace" => refuses("promote", "primary-backup-board-says-closed"),
        "primary-backup-drops" if config.has_service => says("remove", "primary-backup-board-says-removed"),
        "primary-backup-drops" => says("silence", "primary-backup-board-says-continuing"),
        "primary-backup-adds" => says("copy", "primary-backup-board-says-back"),
        "primary-backup-takes-over" => says("silence", "primary-backup-board-says-crowned"),
        "primary-backup-is-primary" if !was_primary => says("promote", "primary-backup-board-says-crowned"),
        "primary-backup-is-out" | "primary-backup-is-joining" if was_primary => {
            says("reject", "primary-backup-board-says-stepping-down")
        }
        _ => return None,
    })
}
