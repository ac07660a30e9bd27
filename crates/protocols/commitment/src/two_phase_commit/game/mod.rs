//! Two-phase commit on the board: what its letters say, where a server can crash, and what the servers say about their
//! steps. Every letter travels alone, unless a level names it.

mod table;

use quorum_common::property::notes;
use quorum_game::{
    Event, NeededRules, Playable,
    table::{Remark, Table, Wording},
};
use quorum_kernel::{Effect, Kinds, NodeId, Protocol, Text, TraceEvent, World, text};

use super::{
    COORDINATOR, Config, Decision, Message, Note, Record, Request, Resolution, Timer, TransactionState, TwoPhaseCommit,
    TxId, Vote, spec::explain, view::picture,
};

impl Playable for TwoPhaseCommit {
    const LETTERS: &'static [&'static str] = &[
        "request",
        "reply",
        "prepare",
        "yes",
        "no",
        "commit",
        "abort",
        "ack",
        "inquiry",
        "uncertain",
        "audit",
        "pre-commit",
    ];
    const NEEDED_RULES: NeededRules = &[
        ("ids", &["reuses-ids"]),
        ("vote", &["commits-own-half", "one-yes-commits", "silence-is-yes"]),
        ("abort", &["never-times-out"]),
        ("lock", &["no-locks", "rechecks-at-commit", "counts-promises", "takes-locks"]),
        (
            "ask",
            &[
                "never-asks",
                "aborts-in-doubt",
                "commits-in-doubt",
                "commits-if-both-voted",
                "answers-before-deciding",
                "commits-without-record",
            ],
        ),
        ("repeat", &["forgets-early"]),
        ("save", &["forgets-yes", "acks-before-saving"]),
        ("record", &["commit-before-record"]),
        ("help", &["helps-without-saving"]),
        ("early-abort", &["forgets-early-abort"]),
        ("final", &["obeys-late-abort"]),
        ("restart", &["forgets-commits", "forgets-locks"]),
        ("once", &["forgets-answer"]),
        ("read", &["reads-past-locks", "reads-promises"]),
        ("hold", &["releases-read-locks", "reads-at-once", "trusts-read-locks"]),
        ("age", &["retries-with-new-age"]),
        ("started", &["skips-collecting-record"]),
        ("pre-commit", &["aborts-after-pre-commit"]),
        ("terminate", &["trusts-timeouts", "decides-by-own-phase"]),
        ("pre-abort", &["ignores-pre-abort", "forgets-own-abort"]),
    ];
    const IGNORES_WAITING_LETTERS: bool = true;

    fn letter(message: &Message) -> &'static str {
        match message {
            Message::Request { .. } => "request",
            Message::Reply { .. } => "reply",
            Message::Prepare { .. } => "prepare",
            Message::Yes(_) => "yes",
            Message::No(_) => "no",
            Message::Commit(_) => "commit",
            Message::Abort(_) => "abort",
            Message::Ack(_) | Message::PreCommitted(_) => "ack",
            Message::PreCommit(_) => "pre-commit",
            Message::Inquiry(_) => "inquiry",
            Message::Uncertain(_) => "uncertain",
            Message::Read(_) | Message::Balance { .. } | Message::Release(_) => "audit",
        }
    }

    fn travels_alone(_: &Message, _: Option<&Message>) -> bool {
        true
    }

    fn makes_sense(world: &World<Self>, request: &Request) -> bool {
        let Request::Resolve(Resolution { account, tx, .. }) = request else { return true };
        explain::in_doubt(world).any(|(node, open, _)| node == account.participant() && open == *tx)
    }

    fn request_on(request: &Request) -> Option<(NodeId, Text)> {
        let Request::Resolve(Resolution { decision, account, .. }) = request else { return None };
        let node = account.participant();
        let sentence = match decision {
            Decision::Commit => text!("tpc-board-forced-commit", node),
            Decision::Abort => text!("tpc-board-forced-abort", node),
        };
        Some((node, sentence))
    }

    fn step_words(effect: &Effect<Self>) -> Option<(String, Text)> {
        match effect {
            // The word doesn't say whether the write is forced, so that an attack can be repeated under other rules.
            Effect::Write { write, forced } => {
                let word = match write {
                    Record::Boot => return None,
                    Record::Prepared { .. } => "log-yes",
                    Record::Committed(_) => "log-committed",
                    Record::Aborted(_) | Record::Abort { .. } => "log-aborted",
                    Record::Collecting { .. } => "log-start",
                    Record::PreCommit { .. } | Record::Leans(..) => "log-phase",
                    Record::Commit { .. } => "log-commit",
                    Record::End(_) => "log-end",
                };
                let id = if *forced { "tpc-board-step-save" } else { "tpc-board-step-write" };
                Some((word.to_owned(), text!(id, record = table::record_words(write)?)))
            }
            // No server acts on the client's answer, so it would only make the list of steps longer.
            Effect::Send { message: Message::Reply { .. }, .. } => None,
            Effect::Send { to, message } => {
                let step = match message {
                    Message::Prepare { .. } => text!("tpc-board-step-prepare", to),
                    _ => text!("tpc-board-step-send", to, words = words(message)),
                };
                Some((format!("{}-{to}", Self::letter(message)), step))
            }
            _ => None,
        }
    }

    fn timeout(world: &World<Self>, node: NodeId) -> &'static [Timer] {
        match node {
            COORDINATOR if explain::collecting(world) > 0 => &[Timer::Votes],
            COORDINATOR => &[Timer::Resend],
            _ => &[Timer::Inquire, Timer::Retry],
        }
    }

    fn is_impatient(world: &World<Self>, node: NodeId) -> bool {
        // A client's retry would start a second transaction, and bury the first one in the logs.
        !node.is_client() && world.timers(node).next().is_some()
    }

    fn timeout_words(world: &World<Self>, node: NodeId) -> Text {
        let Config { bugs, cases, .. } = world.config();
        let is_alone = explain::blocked(world).any(|(id, ..)| id == node);
        text!(match node {
            COORDINATOR if explain::collecting(world) > 0 => "tpc-board-stop-waiting",
            COORDINATOR => "tpc-board-repeat",
            _ if node.is_client() => "tpc-board-try-again",
            _ if cases.silence.is_some() || bugs.never_asks || bugs.decides_by_own_phase => "tpc-board-stop-waiting",
            _ if is_alone && cases.termination.alone_uncertain.is_some() => "tpc-board-stop-waiting",
            _ => "tpc-board-ask",
        })
    }

    fn request_words(request: &Request, _: Option<NodeId>) -> Text {
        match request {
            Request::Transfer(transfer) => text!("tpc-board-move", amount = transfer.amount),
            Request::Audit => text!("tpc-board-audit"),
            Request::Resolve(Resolution { decision: Decision::Commit, .. }) => text!("tpc-board-force-commit"),
            Request::Resolve(Resolution { decision: Decision::Abort, .. }) => text!("tpc-board-force-abort"),
        }
    }

    fn wording(world: &World<Self>, _: NodeId, message: &Message) -> Wording {
        let formal = text!("picture-value", value = <Self as Protocol>::KINDS[message.kind()]);
        let era = transaction(message).and_then(|tx| table::color(world, tx));
        Wording { words: words(message), formal, era, things: Vec::new() }
    }

    fn table(world: &World<Self>, past: &[TraceEvent<Self>]) -> Table {
        table::draw(world, past)
    }

    fn remarks(event: &Event<'_, Self>) -> Vec<Remark> {
        let remark = |happened: &TraceEvent<Self>| match happened {
            TraceEvent::Delivered { to, message, .. } => on_arrival(event, *to, message),
            TraceEvent::Sent { from, message: Message::Yes(_) | Message::No(_), .. } => on_vote(event, *from),
            TraceEvent::Sent { from, message: Message::Balance { balance, .. }, .. } => {
                Some(Remark::says(*from, "read", text!("tpc-board-says-balance", balance)))
            }
            TraceEvent::Noted { node: COORDINATOR, note } => coordinator_note(event, note),
            TraceEvent::Noted { node, note } => participant_note(event, *node, note),
            TraceEvent::Booted(node) => on_restart(event.after, *node),
            _ => None,
        };
        event.happened.iter().filter_map(remark).collect()
    }
}

fn words(message: &Message) -> Text {
    match message {
        Message::Request { request, .. } => TwoPhaseCommit::request_words(request, None),
        Message::Reply { outcome, .. } => text!("tpc-letter-reply", outcome),
        Message::Prepare { delta, .. } if *delta < 0 => text!("tpc-board-prepare-pay", amount = -delta),
        Message::Prepare { delta, .. } => text!("tpc-board-prepare-take", amount = delta),
        Message::Yes(_) => text!("tpc-board-yes"),
        Message::No(_) => text!("tpc-board-no"),
        Message::Commit(_) => text!("tpc-letter-commit"),
        Message::Abort(_) => text!("tpc-letter-abort"),
        Message::Ack(_) | Message::PreCommitted(_) => text!("tpc-board-ack"),
        Message::PreCommit(_) => text!("tpc-letter-pre-commit"),
        Message::Inquiry(_) => text!("tpc-letter-inquiry"),
        Message::Uncertain(_) => text!("tpc-letter-uncertain"),
        Message::Read(_) => text!("tpc-letter-read"),
        Message::Balance { balance, .. } => text!("tpc-letter-balance", balance),
        Message::Release(_) => text!("tpc-letter-release"),
    }
}

fn transaction(message: &Message) -> Option<TxId> {
    match message {
        Message::Request { .. } | Message::Reply { .. } => None,
        Message::Prepare { tx, .. }
        | Message::Balance { tx, .. }
        | Message::Yes(tx)
        | Message::No(tx)
        | Message::Commit(tx)
        | Message::Abort(tx)
        | Message::Ack(tx)
        | Message::Inquiry(tx)
        | Message::Uncertain(tx)
        | Message::Read(tx)
        | Message::PreCommit(tx)
        | Message::PreCommitted(tx)
        | Message::Release(tx) => Some(*tx),
    }
}

/// The message that an action has delivered, if any.
fn cause<'a>(event: &Event<'a, TwoPhaseCommit>) -> Option<&'a Message> {
    event.happened.iter().find_map(|happened| match happened {
        TraceEvent::Delivered { message, .. } => Some(message),
        _ => None,
    })
}

/// What a server finds in its log when it's asked about a transaction, or told to commit it.
fn on_arrival(
    Event { before, after, .. }: &Event<'_, TwoPhaseCommit>,
    node: NodeId,
    message: &Message,
) -> Option<Remark> {
    let (tx, server) = (transaction(message)?, after.node(node));
    let is_pre_committed = server.disk.leaning(tx).map(|leaning| leaning == Decision::Commit);
    let (rule, id) = match (message, before.node(node).disk.state_of(tx)) {
        _ if explain::participant(&server).is_some_and(|memory| memory.waiting.contains_key(&tx)) => {
            ("line", "tpc-board-says-in-line")
        }
        (Message::PreCommit(_), _) if is_pre_committed == Some(false) => {
            return Some(Remark::refuses(node, "pre-abort", text!("tpc-board-says-pre-aborted")));
        }
        (Message::PreCommit(_) | Message::Inquiry(_) | Message::Uncertain(_), _) if is_pre_committed == Some(true) => {
            ("pre-commit", "tpc-board-says-pre-committed")
        }
        (Message::Inquiry(_), _) if is_pre_committed == Some(false) => ("pre-abort", "tpc-board-says-pre-aborts"),
        (Message::Inquiry(tx), _) if node == COORDINATOR => ("presume", coordinator_answer(before, *tx)?),
        (Message::Inquiry(_), state) if let Some(verdict) = before.config().cases.help(state) => {
            ("help", advice(verdict))
        }
        (Message::Inquiry(_), None) => ("help", "tpc-board-says-never-voted"),
        (Message::Inquiry(_), Some(TransactionState::InDoubt(_))) => ("help", "tpc-board-says-uncertain"),
        (Message::Inquiry(_), Some(TransactionState::Ended(Decision::Commit))) => {
            ("help", "tpc-board-says-knows-commit")
        }
        (Message::Inquiry(_), Some(TransactionState::Ended(Decision::Abort))) => ("help", "tpc-board-says-knows-abort"),
        (Message::Commit(_), None) => return Some(Remark::refuses(node, "save", text!("tpc-board-says-unknown"))),
        (Message::Commit(_), Some(TransactionState::Ended(Decision::Commit))) => {
            ("presume", "tpc-board-says-duplicate")
        }
        _ => return None,
    };
    Some(Remark::says(node, rule, text!(id)))
}

fn coordinator_answer(world: &World<TwoPhaseCommit>, tx: TxId) -> Option<&'static str> {
    let memory = explain::coordinator(world)?;
    let cases = world.config().cases;
    Some(if memory.collecting.contains_key(&tx) && !world.config().bugs.answers_before_deciding {
        cases.collecting.map_or("tpc-board-says-undecided", advice)
    } else if memory.committing.contains_key(&tx) {
        cases.recorded.map_or("tpc-board-says-has-record", advice)
    } else if memory.aborting.contains_key(&tx) {
        "tpc-board-says-knows-abort"
    } else if cases.unknown.unwrap_or(Some(world.config().presumption().presumed)) == Some(Decision::Commit) {
        "tpc-board-says-presumes-commit"
    } else {
        cases.unknown.map_or("tpc-board-says-presumes-abort", advice)
    })
}

/// An answer from a learner's table, which gives no reason.
fn advice(verdict: Option<Decision>) -> &'static str {
    match verdict {
        Some(Decision::Commit) => "tpc-board-says-commit",
        Some(Decision::Abort) => "tpc-board-says-abort",
        None => "tpc-board-says-wait",
    }
}

/// A participant only speaks once its vote is sent, because it can crash before that.
fn on_vote(event: &Event<'_, TwoPhaseCommit>, node: NodeId) -> Option<Remark> {
    let vote = notes(event.happened)
        .find_map(|(_, note)| if let Note::Voted { vote, .. } = note { Some(*vote) } else { None })?;
    let balance = event.before.node(node).disk.balance();
    Some(match vote {
        Vote::Yes if picture::has_locks(event.before) => Remark::says(node, "lock", text!("tpc-board-says-yes-locked")),
        Vote::Yes => Remark::says(node, "vote", text!("tpc-board-says-yes")),
        Vote::InsufficientFunds => Remark::refuses(node, "vote", text!("tpc-board-says-too-little", balance)),
        Vote::Locked { .. } => Remark::refuses(node, "lock", text!("tpc-board-says-locked")),
        Vote::Late => Remark::refuses(node, "vote", text!("tpc-board-says-late")),
    })
}

fn coordinator_note(event: &Event<'_, TwoPhaseCommit>, note: &Note) -> Option<Remark> {
    let bugs = event.before.config().bugs;
    let (rule, id) = match (note, cause(event)) {
        // After a restart, it only repeats an old decision.
        (Note::Decided { .. }, _) if explain::coordinator(event.before).is_none() => return None,
        (Note::Decided { .. }, Some(Message::Inquiry(_))) => return None,
        (Note::Decided { decision: Decision::Commit, .. }, _) if event.before.config().three_phases => {
            ("pre-commit", "tpc-board-says-majority")
        }
        (Note::Decided { decision: Decision::Commit, .. }, Some(_)) if !bugs.one_yes_commits => {
            ("vote", "tpc-board-says-all-yes")
        }
        (Note::Decided { decision: Decision::Commit, .. }, _) => ("vote", "tpc-board-says-enough"),
        (Note::Decided { decision: Decision::Abort, .. }, Some(_)) => ("vote", "tpc-board-says-refused"),
        (Note::Decided { decision: Decision::Abort, .. }, None) => ("vote", "tpc-board-says-overdue"),
        (Note::Forgot { .. }, cause) if !matches!(cause, Some(Message::Ack(_))) => {
            ("presume", "tpc-board-says-forgets-early")
        }
        (Note::Forgot { .. }, _) => ("presume", "tpc-board-says-forgets"),
        _ => return None,
    };
    Some(Remark::says(COORDINATOR, rule, text!(id)))
}

fn participant_note(event: &Event<'_, TwoPhaseCommit>, node: NodeId, note: &Note) -> Option<Remark> {
    let decision = match note {
        Note::Asks { .. } => return Some(Remark::says(node, "ask", text!("tpc-board-says-asks"))),
        Note::Decided { decision, .. } => decision,
        _ => return None,
    };
    let (rule, id) = match (decision, cause(event)) {
        (Decision::Commit, Some(Message::Commit(_))) => ("vote", "tpc-board-says-committed"),
        (_, None | Some(Message::PreCommit(_) | Message::Uncertain(_))) if event.before.config().three_phases => {
            let id = if cause(event).is_some() { "tpc-board-says-agreed" } else { "tpc-board-says-alone" };
            return Some(Remark::says(node, "terminate", text!(id, decision = explain::decision(*decision))));
        }
        (Decision::Commit, Some(Message::Prepare { .. })) => ("vote", "tpc-board-says-own-half"),
        (Decision::Commit, Some(Message::Uncertain(_))) => ("ask", "tpc-board-says-both-voted"),
        (Decision::Commit, None) => ("ask", "tpc-board-says-guesses-commit"),
        (Decision::Abort, Some(Message::Abort(_))) => ("vote", "tpc-board-says-aborted"),
        (Decision::Abort, Some(Message::Commit(_))) => ("lock", "tpc-board-says-backs-out"),
        (Decision::Abort, None) => ("ask", "tpc-board-says-guesses-abort"),
        _ => return None,
    };
    Some(Remark::says(node, rule, text!(id)))
}

fn on_restart(world: &World<TwoPhaseCommit>, node: NodeId) -> Option<Remark> {
    let disk = world.node(node).disk;
    let id = if !disk.committing.is_empty() {
        "tpc-board-says-back-committing"
    } else if node == COORDINATOR && explain::coordinator(world).is_some_and(|memory| !memory.aborting.is_empty()) {
        "tpc-board-says-back-aborting"
    } else if !disk.in_doubt.is_empty() {
        "tpc-board-says-back-in-doubt"
    } else {
        "tpc-board-says-back-idle"
    };
    let rule = if node == COORDINATOR { "record" } else { "save" };
    (!node.is_client()).then(|| Remark::says(node, rule, text!(id)))
}
