//! Primary-backup replication as a picture: who wears a crown, the changes in each log, the view service's list of
//! servers, and what people were told.

use quorum_common::machine::{Answer, Command};
use quorum_game::table::{Column, Exhibit, Mood, Person, Shelf, ShelfForm, Table, Token};
use quorum_kernel::{
    NodeId, Status, Text, TraceEvent, World,
    inspect::{Item, ItemState},
    text,
};

use super::chain;
use crate::primary_backup::{
    Answered, Entry, Message, PrimaryBackup, State,
    client::Client,
    disk::replicas,
    spec::{first_wrong_answer, newest_primary},
    view::picture,
};

/// How many changes a log has room for, including lost ones.
const PLACES: usize = 3;

/// What has gone wrong, and for whom.
struct Damage {
    alarm: Text,
    victims: Vec<NodeId>,
}

pub fn client(world: &World<PrimaryBackup>, node: NodeId) -> Option<&Client> {
    if let Some(State::Client(client)) = world.node(node).state { Some(client) } else { None }
}

/// The running servers that think that they're the primary.
pub fn primaries(world: &World<PrimaryBackup>) -> Vec<NodeId> {
    let crowned = replicas(world).filter(|(id, disk)| disk.view.is_primary(*id));
    crowned.map(|(id, _)| id).filter(|id| !is_down(world, *id)).collect()
}

fn is_down(world: &World<PrimaryBackup>, node: NodeId) -> bool {
    world.node(node).status == Status::Down
}

/// What a command writes, as people see it.
pub fn value(command: &Command) -> Text {
    match command {
        Command::Put { value, .. } => text!("picture-value", value = **value),
        _ => text!("picture-value", value = command.to_string()),
    }
}

/// What a read has found, or `None` if this is the answer to a write.
pub fn found(answer: &Answer) -> Option<Text> {
    match answer {
        Answer::Value(Some(value)) => Some(text!("picture-value", value = **value)),
        Answer::Value(None) => Some(text!("primary-backup-board-nothing")),
        _ => None,
    }
}

pub fn draw(world: &World<PrimaryBackup>, past: &[TraceEvent<PrimaryBackup>]) -> Table {
    let confirmed = confirmed_writes(past);
    let lost = lost_write(world, &confirmed);
    let stale = first_wrong_answer(world, past).filter(|answered| answered.call.command.is_read());
    let damage = lost
        .map(|(primary, write)| loss(world, primary, write))
        .or_else(|| stale.map(|read| stale_read(read, &confirmed)))
        .or_else(|| stuck_client(world))
        .or_else(|| split_brain(world));

    let mut people: Vec<_> = world.members().client_ids().map(|node| person(world, node)).collect();
    for person in &mut people {
        if damage.as_ref().is_some_and(|damage| damage.victims.contains(&person.node)) {
            person.mood = Mood::Hurt;
        }
    }
    let stale_server = stale.and_then(|read| answerer(past, &read.call));
    // A server that has shown nothing has no old value to mark, so the write that it lacks is crossed out.
    let unseen = stale.filter(|read| read.answer == Answer::Value(None)).and(confirmed.last().copied());
    let column = |node| {
        let is_stale = stale_server == Some(node);
        replica(world, node, lost.map(|(_, write)| write).or(unseen.filter(|_| is_stale)), is_stale)
    };
    let service = world.config().service().map(|node| service(world, node));
    let columns = world.config().replicas().map(column).chain(service).collect();
    Table::new(people, columns, damage.map(|damage| damage.alarm))
}

fn confirmed_writes(past: &[TraceEvent<PrimaryBackup>]) -> Vec<&Entry> {
    let calls = past.iter().filter_map(|event| match event {
        TraceEvent::Replied { reply, .. } => Some(&reply.call),
        _ => None,
    });
    calls.filter(|call| !call.command.is_read()).collect()
}

/// The server that has answered a request.
fn answerer(past: &[TraceEvent<PrimaryBackup>], call: &Entry) -> Option<NodeId> {
    past.iter().find_map(|event| match event {
        TraceEvent::Delivered { from, to, message: Message::Reply { serial, .. } } => {
            (*to == call.client && *serial == call.serial).then_some(*from)
        }
        _ => None,
    })
}

fn has(world: &World<PrimaryBackup>, server: NodeId, write: &Entry) -> bool {
    world.node(server).disk.position_of(write).is_some()
}

/// The newest primary, and a confirmed write that it lacks. Without a view service, neither of two primaries is the
/// real one, so a write isn't lost while one of them has it.
fn lost_write<'a>(world: &World<PrimaryBackup>, confirmed: &[&'a Entry]) -> Option<(NodeId, &'a Entry)> {
    let (primary, _) = newest_primary(world)?;
    let rivals = if world.config().has_service { Vec::new() } else { primaries(world) };
    let is_kept = |write: &Entry| rivals.iter().chain([&primary]).any(|server| has(world, *server, write));
    confirmed.iter().find(|write| !is_kept(write)).map(|write| (primary, *write))
}

fn loss(world: &World<PrimaryBackup>, server: NodeId, write: &Entry) -> Damage {
    let is_on_a_disk = world.config().replicas().any(|replica| has(world, replica, write));
    let id = if is_on_a_disk { "primary-backup-board-alarm-missing" } else { "primary-backup-board-alarm-gone" };
    let alarm = text!(id, server, person = write.client, value = value(&write.command));
    Damage { alarm, victims: vec![write.client] }
}

/// The writer is a victim too, because they were told that everyone would see the change.
fn stale_read(read: &Answered, confirmed: &[&Entry]) -> Damage {
    let person = read.call.client;
    let victims = confirmed.last().map(|write| write.client).into_iter().chain([person]).collect();
    let alarm = match confirmed.last().filter(|_| read.answer == Answer::Value(None)) {
        Some(write) => {
            text!("primary-backup-board-alarm-unseen", person, writer = write.client, value = value(&write.command))
        }
        None => text!("primary-backup-board-alarm-stale", person),
    };
    Damage { alarm, victims }
}

/// A primary waits for a crashed backup, and the view service that could remove it has crashed too.
fn stuck_client(world: &World<PrimaryBackup>) -> Option<Damage> {
    let config = world.config();
    config.service().filter(|service| is_down(world, *service))?;
    primaries(world).into_iter().find_map(|primary| {
        let node = world.node(primary);
        let Some(State::Server(server)) = node.state else { return None };
        let person = *server.waiting.keys().next()?;
        let is_stuck = node.disk.view.receivers(config, primary).iter().any(|backup| is_down(world, *backup));
        is_stuck.then(|| Damage { alarm: text!("primary-backup-board-alarm-stuck", person), victims: vec![person] })
    })
}

/// With a view service, a second crown is harmless.
fn split_brain(world: &World<PrimaryBackup>) -> Option<Damage> {
    (!world.config().has_service && primaries(world).len() > 1)
        .then(|| Damage { alarm: text!("primary-backup-board-alarm-split"), victims: Vec::new() })
}

fn item(write: &Entry) -> Item {
    Item { words: value(&write.command), ..picture::item(write) }
}

/// A server with the writes in its log. If it `is_stale`, it has shown its last one to a reader.
fn replica(world: &World<PrimaryBackup>, node: NodeId, lost: Option<&Entry>, is_stale: bool) -> Column {
    let disk = world.node(node).disk;
    let config = world.config();
    // In a chain, a server checks a write off once it knows that the tail has it.
    let writes = picture::writes(world, node);
    let mut items: Vec<_> =
        writes.map(|(write, is_stable)| item(write).final_if(is_stable && config.is_chain())).collect();
    if is_stale && let Some(last) = items.last_mut() {
        last.state = ItemState::Wrong;
    }
    let lost = lost.filter(|write| !has(world, node, write)).map(item).into_iter().collect();
    let is_leader = disk.view.is_primary(node);
    let status = text!(match disk.view.servers.len() {
        1 if is_leader => "primary-backup-board-is-alone",
        _ if is_leader => "primary-backup-role-primary",
        _ if !disk.view.servers.contains(&node) => "primary-backup-role-out",
        _ if !disk.has_data(node) => "primary-backup-role-joining",
        _ => "primary-backup-role-backup",
    });
    let is_link = config.is_chain() && disk.view.servers.contains(&node) && disk.has_data(node);
    let status = if is_link { chain::role(config, &disk.view, node) } else { status };
    Column {
        is_leader: is_leader && !is_down(world, node),
        status: Some(status),
        exhibits: vec![Exhibit::Shelf(Shelf { lost, ..Shelf::new(ShelfForm::Disk, items, PLACES) })],
        ..Column::of(node)
    }
}

/// The view service with the servers of its view. Those that it has removed are crossed out.
fn service(world: &World<PrimaryBackup>, node: NodeId) -> Column {
    let (config, view) = (world.config(), &world.node(node).disk.view);
    let member = |server: &NodeId| {
        let role = match *server {
            // It can't take over before it has a copy of the log.
            server if view.joining.contains(&server) => text!("primary-backup-role-joining"),
            server if config.is_chain() => chain::role(config, view, server),
            server if view.is_primary(server) => text!("primary-backup-role-primary"),
            _ => text!("primary-backup-role-backup"),
        };
        Item { detail: Some(role), ..Item::new(server) }
    };
    let shelf = Shelf {
        title: Some(text!("primary-backup-board-on-duty")),
        form: ShelfForm::Plain,
        items: view.servers.iter().map(member).collect(),
        lost: config.replicas().filter(|server| !view.servers.contains(server)).map(Item::new).collect(),
        places: config.replica_count().into(),
    };
    Column { exhibits: vec![Exhibit::Shelf(shelf)], ..Column::of(node) }
}

fn person(world: &World<PrimaryBackup>, node: NodeId) -> Person {
    let client = client(world, node);
    if let Some((_, server)) = client.and_then(|client| client.waits_for.as_ref()) {
        return Person::new(node, text!("primary-backup-board-is-waiting", server), Mood::Waiting);
    }
    let Some(Answered { call, answer }) = client.and_then(|client| client.last.as_ref()) else {
        return Person::new(node, text!("primary-backup-board-is-idle"), Mood::Calm);
    };
    let (status, words) = match found(answer) {
        Some(value) => (text!("primary-backup-board-sees", value), value),
        None => (text!("primary-backup-board-is-done"), value(&call.command)),
    };
    let prize = Token { thing: Some(call.command.key().to_owned()), ..Token::saying(words) };
    Person { prize: Some(prize), ..Person::new(node, status, Mood::Happy) }
}
