//! PBFT on the board. The learner plays a lying primary by choosing which twin's proposal each replica hears. n1's twin is
//! drawn as the person c3, because a board has no room for a fifth server.

mod table;

use quorum_common::machine::{Answer, Command};
use quorum_game::{
    Event, NeededRules, Playable,
    table::{Remark, Table, Wording},
};
use quorum_kernel::{NodeId, Text, TraceEvent, World, text};

use super::{
    Config, Message, Pbft, Timer, Write,
    message::{Proposal, Reports},
    view_change::repeated,
};
use table::{TICKET, booker};

impl Playable for Pbft {
    const LETTERS: &'static [&'static str] =
        &["request", "propose", "vote", "commit", "later-vote", "reply", "complaint", "new-view", "status", "result"];
    const NEEDED_RULES: NeededRules = &[
        ("size", &["quorum-2f-plus-1", "counts-repeats"]),
        ("commit", &["no-commit-phase"]),
        ("client", &["believes-one-reply"]),
        ("report", &["ignores-certificates", "keeps-oldest-certificate", "votes-after-complaint"]),
    ];
    const IGNORES_WAITING_LETTERS: bool = true;
    const REMEMBERED: &'static [&'static str] = &["agreement"];

    fn letter(message: &Message) -> &'static str {
        match message {
            Message::Request(_) => "request",
            Message::PrePrepare(_) => "propose",
            Message::Prepare(Proposal { view: 0, .. }) => "vote",
            Message::Commit(Proposal { view: 0, .. }) => "commit",
            Message::Prepare(_) | Message::Commit(_) => "later-vote",
            Message::Reply { .. } => "reply",
            Message::ViewChange { .. } => "complaint",
            Message::NewView { .. } => "new-view",
            Message::Status { .. } => "status",
            Message::CatchUp { .. } => "result",
        }
    }

    /// Only the first primary's proposals wait, and the replies that it sends before anything is decided.
    fn travels_alone(message: &Message, cause: Option<&Message>) -> bool {
        !matches!(
            (message, cause),
            (Message::PrePrepare(Proposal { view: 0, .. }), _) | (Message::Reply { .. }, Some(Message::Request(_)))
        )
    }

    fn agent(config: &Config, client: NodeId) -> NodeId {
        if client.number() == 3 && config.traitors > 0 { NodeId::server(config.replicas() + 1) } else { client }
    }

    fn timeout(world: &World<Self>, node: NodeId) -> &'static [Timer] {
        match () {
            () if node.is_client() => &[Timer::Retry],
            () if world.config().is_traitor(node) => &[],
            () if is_losing_patience(world, node) => &[Timer::Patience],
            () => &[Timer::Resend],
        }
    }

    fn is_impatient(world: &World<Self>, node: NodeId) -> bool {
        world.timers(node).any(|timer| Self::timeout(world, node).contains(timer))
    }

    fn timeout_words(world: &World<Self>, node: NodeId) -> Text {
        match () {
            () if node.is_client() => text!("pbft-board-ask-all"),
            () if is_losing_patience(world, node) => text!("pbft-board-complain"),
            () if world.config().bugs.counts_repeats => text!("pbft-board-resend"),
            () => text!("pbft-board-ask-around"),
        }
    }

    fn request_words(_: &Command, _: Option<NodeId>) -> Text {
        text!("pbft-board-book")
    }

    fn wording(_: &World<Self>, _: NodeId, message: &Message) -> Wording {
        let for_proposal = |proposal: &Proposal| match booker(&proposal.operation) {
            Some(person) => (text!("pbft-board-first", person), Some(person.to_string())),
            None => (text!("picture-value", value = proposal.operation.to_string()), None),
        };
        let formal = match message {
            Message::Request(_) => text!("pbft-look-request"),
            Message::PrePrepare(_) => text!("pbft-look-pre-prepare"),
            Message::Prepare(_) => text!("pbft-look-prepare"),
            Message::Commit(_) => text!("pbft-look-commit"),
            Message::Reply { .. } => text!("pbft-look-reply"),
            Message::ViewChange { .. } => text!("pbft-look-view-change"),
            Message::NewView { .. } => text!("pbft-look-new-view"),
            Message::Status { .. } => text!("pbft-look-status"),
            Message::CatchUp { .. } => text!("pbft-look-catch-up"),
        };
        let (words, thing) = match message {
            Message::PrePrepare(proposal) => for_proposal(proposal),
            Message::Prepare(proposal) => (text!("pbft-board-vote"), for_proposal(proposal).1),
            Message::Commit(proposal) => (text!("pbft-board-commit"), for_proposal(proposal).1),
            Message::Reply { answer: Answer::Swapped(true), .. } => {
                (text!("pbft-board-yours"), Some(TICKET.to_owned()))
            }
            Message::Reply { answer: Answer::Swapped(false), .. } => (text!("pbft-board-sold-out"), None),
            _ => (formal.clone(), None),
        };
        Wording { words, formal, era: None, things: Vec::from_iter(thing) }
    }

    fn table(world: &World<Self>, past: &[TraceEvent<Self>]) -> Table {
        table::draw(world, past)
    }

    fn remarks(event: &Event<'_, Self>) -> Vec<Remark> {
        let remarks = event.happened.iter().filter_map(|happened| remark(event, happened));
        remarks.filter(|remark| !event.after.config().is_traitor(remark.node)).collect()
    }
}

fn is_losing_patience(world: &World<Pbft>, node: NodeId) -> bool {
    world.timers(node).any(|timer| *timer == Timer::Patience)
}

/// What a new primary that has `executed` this many operations learns about the seat.
fn about_reports(config: &Config, reports: &Reports, executed: u32) -> Text {
    match repeated(reports).values().find_map(booker) {
        Some(person) if config.bugs.ignores_certificates => text!("pbft-board-says-ignored", person),
        Some(person) => text!("pbft-board-says-repeated", person),
        None if reports.values().any(|report| report.executed > executed) => text!("pbft-board-says-sold"),
        None => text!("pbft-board-says-unreported"),
    }
}

fn remark(event: &Event<'_, Pbft>, happened: &TraceEvent<Pbft>) -> Option<Remark> {
    let Event { before, after, .. } = event;
    let config = after.config();
    Some(match happened {
        TraceEvent::Wrote { node, write: Write::Accept(_, operation), .. } if after.node(*node).disk.view == 0 => {
            Remark::says(*node, "vote", text!("pbft-board-says-vote", person = booker(operation)?))
        }
        TraceEvent::Delivered { to, message: Message::PrePrepare(proposal), .. } => {
            let disk = before.node(*to).disk;
            let executed = disk.log.get(proposal.sequence as usize - 1);
            let first = executed.or(disk.accepted.get(&proposal.sequence)).filter(|it| **it != proposal.operation)?;
            Remark::refuses(*to, "vote", text!("pbft-board-says-once", person = booker(first)?))
        }
        TraceEvent::Wrote { node, write: Write::Execute(_, operation), .. } => {
            let person = booker(operation)?;
            let is_result =
                |it: &TraceEvent<Pbft>| matches!(it, TraceEvent::Delivered { message: Message::CatchUp { .. }, .. });
            // A later booking only gets a no, which isn't news about the seat.
            after.node(*node).disk.store.answer(operation.0.as_ref()?).filter(|it| **it == Answer::Swapped(true))?;
            if event.happened.iter().any(is_result) {
                Remark::says(*node, "catch-up", text!("pbft-board-says-copied", person))
            } else if table::shows_commits(config) {
                Remark::says(*node, "commit", text!("pbft-board-says-committed", person, votes = config.quorum()))
            } else {
                Remark::says(*node, "quorum", text!("pbft-board-says-decided", person, votes = config.quorum()))
            }
        }
        TraceEvent::Wrote { node, write: Write::Prepared(_, operation), .. }
            if table::shows_commits(config) && after.node(*node).disk.view == 0 =>
        {
            let person = booker(operation)?;
            Remark::says(*node, "prepare", text!("pbft-board-says-prepared", person, votes = config.quorum()))
        }
        TraceEvent::Wrote { node, write: Write::LeaveFor(_), .. } => {
            Remark::says(*node, "replace", text!("pbft-board-says-replace"))
        }
        TraceEvent::Wrote { node, write: Write::Enter(view, reports, _), .. } if config.primary(*view) == *node => {
            if config.traitors > 0 {
                Remark::says(*node, "replace", text!("pbft-board-says-primary"))
            } else {
                Remark::says(*node, "repeat", about_reports(config, reports, before.node(*node).disk.executed()))
            }
        }
        TraceEvent::Delivered { from, to, message: Message::Reply { answer: Answer::Swapped(true), .. } } => {
            let is_waiting = |world| table::client(world, *to).is_some_and(|it| it.requests.current().is_some());
            let is_early = after.node(*from).disk.log.iter().all(|operation| booker(operation) != Some(*to));
            let server = config.signer(*from);
            match (is_early && is_waiting(*before), is_waiting(*after)) {
                (false, _) => return None,
                (true, true) => Remark::refuses(*to, "client", text!("pbft-board-says-unsure", server)),
                (true, false) => Remark::says(*to, "client", text!("pbft-board-says-believed", server)),
            }
        }
        _ => return None,
    })
}
