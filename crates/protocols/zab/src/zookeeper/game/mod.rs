//! ZooKeeper on the board. Every letter travels alone unless a level holds it back, and elections take no moves.

mod table;

use quorum_common::coordination::counter;
use quorum_game::{
    Event, NeededRules, Playable,
    table::{Remark, Table, Wording},
};
use quorum_kernel::{Bounds, Inspect, Kinds, NodeId, Protocol, Text, Timing, TraceEvent, World, text};

use super::{Config, Message, Note, Op, Outcome, Queue, Request, Timer, ZooKeeper, client::Step};
use crate::zab::{self, game::election::Election, generic};
use table::{client, server};

impl Playable for ZooKeeper {
    const LETTERS: &'static [&'static str] =
        &["read", "watch", "create", "created", "call", "answer", "event", "proposal", "commit", "other"];
    const NEEDED_RULES: NeededRules = &[
        ("read", &["accepts-newer-client"]),
        ("lock", &["sorts-whole-name"]),
        ("lost", &["retries-create", "checks-only-last", "looks-without-sync"]),
        ("session", &["creates-after-close"]),
        ("wake", &["trusts-event"]),
        ("fence", &["fences-only-writes"]),
        ("moved", &["accepts-old-connection"]),
        ("events", &["delays-events"]),
        ("ping", &["keeps-server", "ignores-silence"]),
        ("token", &["restarts-numbers"]),
    ];
    const PERSON_TIMES_OUT: &'static str = "zookeeper-board-did-go-on";

    fn timing(config: &Config) -> Timing {
        if config.has_few_ticks() { Timing::Bounded(Bounds::default()) } else { Timing::Asynchronous }
    }

    fn letter(message: &Message) -> &'static str {
        match message {
            Message::Call { op: Op::Get { .. }, .. } => "read",
            Message::Call { op: Op::GetWatch { .. } | Op::ExistsWatch { .. }, .. } => "watch",
            Message::Call { op: Op::CreateEphemeralSequential { .. }, .. } => "create",
            Message::Call { .. } => "call",
            Message::Answer { outcome: Outcome::Created { .. }, .. } => "created",
            Message::Answer { .. } => "answer",
            Message::Event(_) => "event",
            Message::Log(generic::Message::Proposal(_)) => "proposal",
            Message::Log(generic::Message::Commit { .. }) => "commit",
            _ => "other",
        }
    }

    fn travels_alone(_: &Message, _: Option<&Message>) -> bool {
        true
    }

    fn takers(world: &World<Self>, id: NodeId, _: &Request) -> Vec<NodeId> {
        Vec::from_iter(client(world, id).filter(|client| client.step.is_none()).map(|_| id))
    }

    fn due_timer(world: &World<Self>, node: NodeId) -> Option<Timer> {
        let is_due = |timer: &&Timer| {
            !matches!(timer, Timer::Work | Timer::Reconnect) && world.ticks_left(node, timer) == Some(0)
        };
        let election = Election {
            world,
            server: |world, node| Some(&server(world, node)?.replica.log),
            decide: Timer::Log(zab::Timer::Decide),
            quorum: world.config().zab.quorum(),
        };
        // On a clock, a timer can't expire early.
        let needed = election.due_timer(node).filter(|_| !world.config().has_few_ticks());
        needed.map(Timer::Log).or_else(|| world.timers(node).find(is_due).copied())
    }

    fn timeout(world: &World<Self>, node: NodeId) -> &'static [Timer] {
        match server(world, node).and_then(|server| server.replica.leader()) {
            _ if node.is_client() => &[Timer::Work, Timer::Reconnect],
            Some(leader) if leader != node && world.is_cut(leader, node) => &[Timer::Log(zab::Timer::Patience)],
            _ => &[],
        }
    }

    fn is_impatient(_: &World<Self>, _: NodeId) -> bool {
        true
    }

    fn timeout_words(world: &World<Self>, node: NodeId) -> Text {
        match client(world, node) {
            Some(client) if matches!(client.step, Some(Step::Work(_))) => text!("zookeeper-board-finish"),
            Some(client) => text!("zookeeper-board-reconnect", server = client.server),
            None => text!("zookeeper-board-time-out"),
        }
    }

    fn request_words(request: &Request, _: Option<NodeId>) -> Text {
        match request {
            Request::Op(op) => call_words(op),
            Request::Increment => text!("zookeeper-board-order"),
            other => text!("picture-value", value = other.to_string()),
        }
    }

    fn wording(_: &World<Self>, _: NodeId, message: &Message) -> Wording {
        let formal = text!("picture-value", value = Self::KINDS[message.kind()]);
        let words = match message {
            Message::Call { op, .. } | Message::Forward { op, .. } => call_words(op),
            Message::Answer { outcome: Outcome::Data { data, .. }, .. } => text!("picture-value", value = **data),
            Message::Answer { outcome: Outcome::Created { path }, .. } if let Some(number) = path.number() => {
                text!("zookeeper-picture-ticket", number)
            }
            Message::Answer { .. } | Message::Log(generic::Message::Ack { .. }) => text!("zookeeper-board-done"),
            Message::Event(_) => text!("zookeeper-board-event"),
            Message::Log(generic::Message::Proposal(_)) => text!("zookeeper-board-proposal"),
            Message::Log(generic::Message::Commit { .. }) => text!("zookeeper-board-commit"),
            Message::Sync { .. } => text!("zookeeper-letter-sync"),
            Message::Synced { .. } => text!("zookeeper-letter-synced"),
            Message::Log(generic::Message::Notification(_)) => text!("zookeeper-board-vote"),
            _ => formal.clone(),
        };
        Wording { words, formal, era: None, things: Vec::new() }
    }

    fn table(world: &World<Self>, past: &[TraceEvent<Self>]) -> Table {
        table::draw(world, past)
    }

    fn remarks(event: &Event<'_, Self>) -> Vec<Remark> {
        let remark = |happened: &TraceEvent<Self>| match happened {
            TraceEvent::Sent { from, to, message } => announcement(event.after, *from, *to, message),
            TraceEvent::Noted { node, note } => comment(*node, note),
            _ => None,
        };
        event.happened.iter().filter_map(remark).collect()
    }
}

fn call_words(op: &Op) -> Text {
    match op {
        Op::Set { data, .. } | Op::Create { data, .. } if !data.is_empty() => {
            text!("zookeeper-board-set", value = **data)
        }
        Op::Get { .. } => text!("zookeeper-board-get"),
        Op::GetWatch { .. } => text!("zookeeper-board-get-watch"),
        Op::ExistsWatch { .. } => text!("zookeeper-board-watch"),
        Op::CreateEphemeralSequential { .. } => text!("zookeeper-board-create"),
        other => text!("picture-value", value = other.to_string()),
    }
}

/// What a server says as it sends a message.
fn announcement(world: &World<ZooKeeper>, node: NodeId, person: NodeId, message: &Message) -> Option<Remark> {
    let (rule, words) = match message {
        Message::Answer { outcome: Outcome::Data { data, .. }, .. } if !world.config().counter.is_present => {
            ("read", text!("zookeeper-board-reads", value = **data))
        }
        Message::Synced { number: Some(_), .. } => ("fresh", text!("zookeeper-letter-synced")),
        Message::Event(event) if Queue::Lock.contains(&event.path) => ("await", text!("zookeeper-board-wakes", person)),
        Message::Event(_) => ("refresh", text!("zookeeper-board-fires", person)),
        Message::Connected { missed, .. } if !missed.is_empty() => ("missed", text!("zookeeper-board-missed", person)),
        Message::Connected { connection, .. } if connection.attempt > 0 => {
            ("missed", text!("zookeeper-board-resumes", person))
        }
        Message::Counter(counter::Message::Value { value, .. }) => {
            ("fence", text!("zookeeper-board-count", person, value))
        }
        _ => return None,
    };
    Some(Remark::says(node, rule, words))
}

/// A note in the first person.
fn comment(node: NodeId, note: &Note) -> Option<Remark> {
    let (rule, id, is_refusal) = match note {
        Note::Log(generic::Note::Established { .. }) => {
            return Some(Remark::says(node, "primary", text!("zookeeper-board-leads")));
        }
        Note::Text(note) => match &*note.id {
            "zookeeper-refuses" => ("read", "zookeeper-board-refuses", true),
            "zookeeper-expires" => ("session", "zookeeper-board-expires", false),
            "zookeeper-finds" => ("lost", "zookeeper-board-finds", false),
            "zookeeper-is-first" => ("wake", "zookeeper-board-is-first", false),
            "counter-stores" => ("fence", "zookeeper-board-stores", false),
            "counter-fences" => ("fence", "zookeeper-board-fences", true),
            _ => return None,
        },
        _ => return None,
    };
    let words = Text { id: id.into(), ..ZooKeeper::describe_note(note) };
    Some(Remark { is_refusal, ..Remark::says(node, rule, words) })
}
