//! Paxos on the board: which letters wait, what they say, and what the nodes say about them. A person is a client together
//! with its proposer.

mod table;

use quorum_game::{
    Event, NeededRules, Playable,
    table::{Remark, Table, Wording},
};
use quorum_kernel::{NodeId, Text, TraceEvent, World, text};

use super::{Config, Message, Nack, Note, Paxos, Phase, Promise, Proposal, Propose, Timer, Value};
use table::number;

impl Playable for Paxos {
    const LETTERS: &'static [&'static str] =
        &["ask", "answer", "propose", "vote", "refusal", "news", "request", "reply"];
    const NEEDED_RULES: NeededRules = &[
        ("rounds", &["shares-ballots", "no-ballots"]),
        ("save-round", &["reuses-ballots"]),
        ("adopt", &["ignores-accepted", "adopts-lowest", "adopts-only-from-majority"]),
        ("propose-once", &["proposes-twice"]),
        ("accept", &["keeps-first-value", "gives-in", "prefers-larger-value"]),
        ("promise", &["no-promises", "promises-once", "accept-does-not-promise"]),
        ("save", &["sends-before-write"]),
        ("report", &["forgets-promise", "restores-promise", "one-ballot-variable"]),
        ("quorum", &["counts-half", "needs-every-answer"]),
        ("one-round", &["counts-old-votes"]),
        ("count", &["counts-old-promises", "counts-duplicates"]),
        ("retry", &["never-times-out"]),
    ];
    const IGNORES_WAITING_LETTERS: bool = true;
    const REMEMBERED: &'static [&'static str] = &["chosen-stays"];

    fn letter(message: &Message) -> &'static str {
        match message {
            Message::Prepare(_) | Message::Ask => "ask",
            Message::Promise(_) | Message::Report { .. } => "answer",
            Message::Accept(_) | Message::Offer { .. } => "propose",
            Message::Accepted(_) | Message::Vote { .. } => "vote",
            Message::Nack(_) => "refusal",
            Message::Chosen(_) => "news",
            Message::Request(_) => "request",
            Message::Reply(_) => "reply",
        }
    }

    fn travels_alone(message: &Message, _: Option<&Message>) -> bool {
        !matches!(Self::letter(message), "ask" | "propose" | "news")
    }

    fn agent(config: &Config, client: NodeId) -> NodeId {
        NodeId::server((client.number() - 1) % config.proposers + 1)
    }

    fn takers(world: &World<Self>, client: NodeId, _: &Self::Request) -> Vec<NodeId> {
        vec![Self::agent(world.config(), client)]
    }

    fn timeout(_: &World<Self>, node: NodeId) -> &'static [Timer] {
        // A client's own timer would take its request to another person's proposer.
        if node.is_client() { &[] } else { &[Timer::Patience, Timer::Backoff] }
    }

    fn is_impatient(world: &World<Self>, node: NodeId) -> bool {
        !node.is_client() && world.timers(node).next().is_some()
    }

    fn timeout_words(_: &World<Self>, _: NodeId) -> Text {
        text!("paxos-board-try-again")
    }

    fn request_words(Propose { value }: &Propose, _: Option<NodeId>) -> Text {
        text!("paxos-board-order", value)
    }

    fn wording(world: &World<Self>, _: NodeId, message: &Message) -> Wording {
        let round = |ballot| Some(number(world.config(), ballot));
        let (words, era, value) = match message {
            Message::Ask => (text!("paxos-board-ask"), None, None),
            Message::Prepare(ballot) => (text!("paxos-board-ask"), round(*ballot), None),
            Message::Report { accepted } => (report(accepted.as_ref()), None, accepted.as_ref()),
            Message::Promise(Promise { ballot, accepted }) => {
                let value = accepted.as_ref().map(|proposal| &proposal.value);
                (report(value), round(*ballot), value)
            }
            Message::Offer { value } => (text!("paxos-board-propose", value), None, Some(value)),
            Message::Accept(Proposal { ballot, value }) => {
                (text!("paxos-board-propose", value), round(*ballot), Some(value))
            }
            Message::Vote { value } => (text!("paxos-board-vote"), None, Some(value)),
            Message::Accepted(ballot) => (text!("paxos-board-vote"), round(*ballot), None),
            Message::Nack(nack) => (text!("paxos-board-refusal"), round(nack.ballot), None),
            Message::Chosen(value) => (text!("paxos-board-news", value), None, Some(value)),
            Message::Request(call) => (Self::request_words(&call.command, None), None, None),
            Message::Reply(reply) => (text!("paxos-board-news", value = reply.value), None, None),
        };
        let formal = text!(
            "picture-value",
            value = <Self as quorum_kernel::Protocol>::KINDS[quorum_kernel::Kinds::kind(message)]
        );
        Wording { words, formal, era, things: value.iter().map(ToString::to_string).collect() }
    }

    fn table(world: &World<Self>, past: &[TraceEvent<Self>]) -> Table {
        table::draw(world, past)
    }

    fn remarks(event: &Event<'_, Self>) -> Vec<Remark> {
        let remark = |happened: &TraceEvent<Self>| match happened {
            TraceEvent::Delivered { to, message, .. } => silence(event, *to, message),
            TraceEvent::Sent { from, message, .. } => answer(event, *from, message),
            TraceEvent::Noted { node, note } => comment(event, *node, note),
            TraceEvent::Booted(node) => restart(event, *node),
            _ => None,
        };
        event.happened.iter().filter_map(remark).collect()
    }
}

fn report(value: Option<&Value>) -> Text {
    value.map_or(text!("paxos-board-has-nothing"), |value| text!("paxos-board-has", value))
}

/// What an acceptor says with its answer.
fn answer(Event { before, after, happened }: &Event<'_, Paxos>, node: NodeId, message: &Message) -> Option<Remark> {
    let config = after.config();
    let offered = happened.iter().find_map(|event| match event {
        TraceEvent::Delivered { message: Message::Offer { value }, .. } => Some(value),
        _ => None,
    });
    Some(match message {
        Message::Report { accepted } => Remark::says(node, "adopt", report(accepted.as_ref())),
        Message::Promise(Promise { ballot, accepted }) => {
            let has = match accepted {
                Some(Proposal { ballot, value }) => {
                    text!("paxos-board-has-from", value, round = number(config, *ballot))
                }
                None => report(None),
            };
            if config.cases.lack_promises() {
                Remark::says(node, "adopt", has)
            } else {
                Remark::says(node, "promise", text!("paxos-board-promises", has, round = number(config, *ballot)))
            }
        }
        Message::Vote { value } if offered != Some(value) => {
            Remark::refuses(node, "accept", text!("paxos-board-keeps", value))
        }
        Message::Vote { value } => Remark::says(node, "accept", text!("paxos-board-votes", value)),
        Message::Nack(Nack { promised, .. }) => {
            let is_vote = before.node(node).disk.accepted.as_ref().is_some_and(|vote| vote.ballot == *promised);
            let id = if is_vote { "paxos-board-refuses-voted" } else { "paxos-board-refuses-promised" };
            Remark::refuses(node, "promise", text!(id, round = number(config, *promised)))
        }
        _ => return None,
    })
}

/// Why a buggy acceptor ignores a request.
fn silence(Event { after, happened, .. }: &Event<'_, Paxos>, node: NodeId, message: &Message) -> Option<Remark> {
    let (disk, bugs) = (after.node(node).disk, after.config().bugs);
    match message {
        _ if happened.len() > 1 => None,
        Message::Prepare(_) | Message::Accept(_) if !bugs.promises_once && !bugs.keeps_first_value => {
            Some(Remark::refuses(node, "promise", text!("paxos-board-ignores")))
        }
        Message::Prepare(_) => {
            let person = NodeId::client(disk.promised?.proposer.number());
            Some(Remark::refuses(node, "promise", text!("paxos-board-reserved", person)))
        }
        Message::Accept(_) => {
            Some(Remark::refuses(node, "accept", text!("paxos-board-keeps", value = disk.accepted.as_ref()?.value)))
        }
        _ => None,
    }
}

fn comment(Event { before, after, .. }: &Event<'_, Paxos>, node: NodeId, note: &Note) -> Option<Remark> {
    let server = table::server(before, node);
    Some(match note {
        Note::Accepted { proposal: Proposal { value, .. } } => {
            Remark::says(node, "accept", text!("paxos-board-votes", value))
        }
        Note::Offered { value } | Note::Proposed { proposal: Proposal { value, .. }, .. } => {
            let has_asked = matches!(server?.phase, Phase::Asking { .. } | Phase::Preparing(_));
            let id = match (server?.own.as_ref().is_some_and(|own| own != value), has_asked) {
                (true, _) => "paxos-board-adopts",
                (false, true) => "paxos-board-keeps-own",
                (false, false) => return None,
            };
            Remark::says(node, "adopt", text!(id, value))
        }
        Note::GaveUp { ballot, promised: Some(_) } => {
            Remark::says(node, "retry", text!("paxos-board-gives-up", round = number(after.config(), *ballot)))
        }
        Note::Learned { value } if after.config().proposes(node) => {
            Remark::says(node, "quorum", text!("paxos-board-learns", value))
        }
        _ => return None,
    })
}

fn restart(Event { before, after, .. }: &Event<'_, Paxos>, node: NodeId) -> Option<Remark> {
    let promised = before.node(node).disk.promised?;
    let is_kept = after.node(node).disk.promised == Some(promised);
    let id = if is_kept { "paxos-board-remembers" } else { "paxos-board-forgets" };
    Some(Remark::says(node, "save", text!(id, round = number(after.config(), promised))))
}
