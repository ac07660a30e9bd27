//! The lock on the board: what its letters say, when its timers expire, and what the nodes say about them. One tick is
//! one second here.

mod seats;
mod table;

use quorum_game::{
    Event, NeededRules, Playable,
    table::{Lease, Remark, Table, Wording},
};
use quorum_kernel::{Bounds, NodeId, Text, Timing, TraceEvent, World, text};

use super::{
    Deployment, Lock, Message, Note, Outcome, Pass, Phase, Reply, Request, Scheme, Set, Snapshot, Stage, Timer, Token,
    view::picture,
};
use table::{KEY, LIKE};

impl<K: Deployment> Playable for Lock<K> {
    const SHARED_ENGLISH: &'static str = K::SHARED_ENGLISH;
    const LETTERS: &'static [&'static str] =
        &["look", "set", "answer", "expire", "renew", "renewed", "delete", "copy", "read", "value", "write", "written"];
    const NEEDED_RULES: NeededRules = match K::SCHEME {
        Scheme::Single => &[
            ("take", &["check-then-set", "reads-back"]),
            ("expire", &["no-expiry", "expires-separately"]),
            ("clock", &["ignores-elapsed"]),
            ("release", &["deletes-anyones", "checks-then-deletes", "deletes-by-name"]),
            ("fence", &["fence-stands-still", "clients-count", "fences-only-writes"]),
            ("save", &["answers-before-saving"]),
            ("attempt", &["trusts-old-answers"]),
            ("retry", &["waits-forever"]),
            ("storage", &["forgets-fence"]),
            ("renew", &["renews-after-release", "renews-unconfirmed"]),
        ],
        Scheme::Majority => &[
            ("majority", &["counts-half"]),
            ("save", &["restarts-at-once"]),
            ("watchdog", &["first-yes-extends"]),
            ("fence", &["highest-count", "forgets-votes"]),
            ("extend", &["confirms-any-renewal"]),
            ("take", &["check-then-set"]),
            ("expire", &["no-expiry"]),
            ("clock", &["ignores-elapsed"]),
            ("release", &["deletes-anyones", "deletes-by-name"]),
            ("attempt", &["trusts-old-answers", "counts-duplicates"]),
            ("retry", &["waits-forever"]),
            ("storage", &["fences-only-writes", "forgets-fence"]),
        ],
    };
    const IGNORES_WAITING_LETTERS: bool = true;
    const REMEMBERED: &'static [&'static str] = &["exclusion"];
    const PERSON_TIMES_OUT: &'static str = "locks-board-did-write";

    fn timing(_: &Self::Config) -> Timing {
        // Only Redlock's clocks can jump.
        Timing::Bounded(Bounds { drift: (K::SCHEME == Scheme::Majority).then_some(0), ..Bounds::default() })
    }

    fn letter(message: &Message) -> &'static str {
        match message {
            Message::Get { .. } => "look",
            Message::Set(_) => "set",
            Message::Answer { .. } => "answer",
            Message::Extend { .. } => "expire",
            Message::Renew { .. } => "renew",
            Message::Renewed { .. } => "renewed",
            Message::Delete { .. } => "delete",
            Message::Replicate(_) => "copy",
            Message::Read(_) => "read",
            Message::Value { .. } => "value",
            Message::Write { .. } => "write",
            Message::Written { .. } => "written",
        }
    }

    fn travels_alone(message: &Message, cause: Option<&Message>) -> bool {
        // Levels can't hold back the copy of a grant with `waits`, because that would pile up the master's pings too.
        // After a failover, copies only go to the old master, which is usually down.
        !matches!((message, cause), (Message::Replicate(Snapshot { epoch: 1, .. }), Some(Message::Set(_))))
    }

    fn due_timer(world: &World<Self>, node: NodeId) -> Option<Timer> {
        let is_due = |timer: &Timer| world.ticks_left(node, timer) == Some(0);
        // A client that has checked its clock doesn't look again, however long it was frozen since.
        if is_about_to_write(world, node) && is_due(&Timer::Valid) {
            return None;
        }
        world.timers(node).copied().find(|timer| *timer != Timer::Use && is_due(timer))
    }

    fn timeout(_: &World<Self>, _: NodeId) -> &'static [Timer] {
        &[Timer::Use]
    }

    fn is_impatient(world: &World<Self>, node: NodeId) -> bool {
        is_about_to_write(world, node)
    }

    fn timeout_words(_: &World<Self>, _: NodeId) -> Text {
        text!("locks-board-write-now")
    }

    fn request_words(_: &Request, _: Option<NodeId>) -> Text {
        text!(if K::SCHEME == Scheme::Majority { "redlock-board-buy" } else { "locks-board-like" })
    }

    fn wording(world: &World<Self>, _: NodeId, message: &Message) -> Wording {
        let counted = if K::SCHEME == Scheme::Majority { seats::SEAT } else { LIKE };
        let (words, fence, thing) = match message {
            Message::Get { .. } => (text!("locks-board-look"), 0, None),
            Message::Set(Set { nx: true, token, .. }) if let Some(id) = table::id(world, *token) => {
                let config = world.config();
                let is_voted = K::SCHEME == Scheme::Majority && config.votes && !config.bugs.highest_count;
                (text!("locks-board-set-id", id), if is_voted { token.number } else { 0 }, Some(KEY))
            }
            Message::Set(Set { nx: true, .. }) => (text!("locks-board-set-if-free"), 0, Some(KEY)),
            Message::Set(_) => (text!("locks-board-set"), 0, Some(KEY)),
            Message::Answer { outcome: Outcome::Granted { fence }, .. } => {
                (text!("locks-board-granted"), *fence, Some(KEY))
            }
            Message::Answer { outcome: Outcome::Free, .. } => (text!("locks-board-free"), 0, None),
            Message::Answer { .. } | Message::Renewed { accepted: false, .. } => (text!("locks-board-no"), 0, None),
            Message::Extend { px, .. } | Message::Renew { px, .. } => {
                (text!("locks-board-extend", seconds = px), 0, Some(KEY))
            }
            Message::Renewed { .. } => (text!("locks-board-renewed"), 0, Some(KEY)),
            Message::Delete { token, .. } if let Some(id) = table::id(world, *token) => {
                (text!("locks-board-delete-id", id), 0, None)
            }
            Message::Delete { .. } => (text!("locks-board-delete"), 0, None),
            Message::Replicate(snapshot) => {
                (text!("locks-board-copy"), snapshot.store.last_token(), snapshot.store.owner().map(|_| KEY))
            }
            Message::Read(pass) => (text!("locks-board-read"), pass.fence, None),
            Message::Value { value: Some(value), .. } => (text!("locks-board-value", value), 0, None),
            Message::Write { pass, value } => (text!("locks-board-write", value), pass.fence, Some(counted)),
            Message::Written { accepted: true, .. } => (text!("locks-board-written"), 0, Some(counted)),
            Message::Value { .. } | Message::Written { .. } => (text!("locks-board-rejected"), 0, None),
        };
        Wording {
            words,
            formal: text!("picture-value", value = command(message)),
            era: table::era(fence),
            things: thing.map(str::to_owned).into_iter().collect(),
        }
    }

    fn table(world: &World<Self>, past: &[TraceEvent<Self>]) -> Table {
        match K::SCHEME {
            Scheme::Single => table::draw(world, past, LIKE, table::damage(world, past)),
            Scheme::Majority => seats::draw(world, past),
        }
    }

    fn remarks(event: &Event<'_, Self>) -> Vec<Remark> {
        let remark = |happened: &TraceEvent<Self>| match happened {
            TraceEvent::Delivered { to, message: Message::Delete { token, compare: true }, .. } => {
                kept_key(event, *to, *token)
            }
            TraceEvent::Sent { from, message: Message::Answer { outcome, .. }, .. } => answer(event, *from, *outcome),
            TraceEvent::Noted { node, note } if node.is_client() => client_comment(event, *node, note),
            TraceEvent::Noted { node, note } => server_comment(event, *node, note),
            TraceEvent::Booted(node) => restart(event, *node),
            _ => None,
        };
        let own = |happened| if K::SCHEME == Scheme::Majority { seats::remark(event, happened) } else { None };
        let checks = event.after.members().client_ids().filter_map(|client| clock_check(event, client));
        event.happened.iter().filter_map(|happened| own(happened).or_else(|| remark(happened))).chain(checks).collect()
    }
}

fn is_about_to_write<K: Deployment>(world: &World<Lock<K>>, node: NodeId) -> bool {
    world.timers(node).any(|timer| *timer == Timer::Use)
}

/// A message as a programmer would write it.
fn command(message: &Message) -> String {
    let words = match message {
        Message::Set(Set { nx: true, px: Some(_), .. }) => "SET NX PX",
        Message::Set(Set { nx: true, .. }) => "SET NX",
        Message::Set(_) => "SET",
        Message::Get { .. } => "GET",
        Message::Delete { compare: true, .. } => "DELEX IFEQ",
        Message::Delete { .. } => "DEL",
        Message::Extend { .. } | Message::Renew { .. } => "PEXPIRE",
        Message::Replicate(_) => "Replicate",
        Message::Read(_) => "Read",
        Message::Value { value: Some(value), .. } => return format!("Value({value})"),
        Message::Write { value, .. } => return format!("Write({value})"),
        Message::Answer { outcome: Outcome::Granted { .. }, .. }
        | Message::Renewed { accepted: true, .. }
        | Message::Written { accepted: true, .. } => "OK",
        Message::Answer { .. } | Message::Renewed { .. } | Message::Value { .. } | Message::Written { .. } => "nil",
    };
    words.to_owned()
}

/// What Redis says if it answers without setting the key.
fn answer<K: Deployment>(event: &Event<'_, Lock<K>>, node: NodeId, outcome: Outcome) -> Option<Remark> {
    let owner = picture::redis(event.before, node)?.store.owner();
    Some(match outcome {
        Outcome::Free => Remark::says(node, "take", text!("locks-board-says-free")),
        Outcome::Taken => Remark::refuses(node, "take", text!("locks-board-says-taken", person = owner?.client)),
        Outcome::ReadOnly => Remark::refuses(node, "take", text!("locks-board-says-replica")),
        Outcome::Granted { .. } if owner == picture::redis(event.after, node)?.store.owner() => {
            let rule = if event.after.config().bugs.reads_back { "take" } else { "release" };
            Remark::says(node, rule, text!("locks-board-says-still-yours", person = owner?.client))
        }
        Outcome::Granted { .. } | Outcome::Outdated { .. } => return None,
    })
}

/// Why Redis ignores a delete. A waiting client cleans up after each refusal, which isn't worth a remark.
fn kept_key<K: Deployment>(event: &Event<'_, Lock<K>>, node: NodeId, by: Token) -> Option<Remark> {
    let owner = picture::redis(event.before, node)?.store.owner()?;
    let is_waiting = picture::client(event.before, by.client).is_some_and(|client| client.phase == Phase::Waiting);
    if owner == by || picture::redis(event.after, node)?.store.owner().is_none() {
        return None;
    }
    (!is_waiting).then(|| Remark::refuses(node, "release", text!("locks-board-says-other-id", person = by.client)))
}

fn server_comment<K: Deployment>(event: &Event<'_, Lock<K>>, node: NodeId, note: &Note) -> Option<Remark> {
    let Event { before, after, .. } = event;
    let config = after.config();
    let resource = before.node(node).disk.resource;
    let (rule, words) = match note {
        Note::Locked(Pass { token, fence }) if *fence == 0 || config.bugs.clients_count => {
            ("take", text!("locks-board-says-yours", person = token.client))
        }
        Note::Locked(Pass { token, fence }) => ("fence", text!("locks-board-says-token", person = token.client, fence)),
        Note::Unlocked { held, by } if held == by => {
            ("release", text!("locks-board-says-released", person = by.client))
        }
        Note::Unlocked { held, by } => {
            let id =
                if held.client == by.client { "locks-board-says-deleted-later" } else { "locks-board-says-deleted" };
            ("release", text!(id, person = by.client, owner = held.client))
        }
        Note::Expired { held } => ("expire", text!("locks-board-says-expired", person = held.client)),
        Note::Extended { held } => {
            let rule = if config.renews { "fence" } else { "expire" };
            (rule, text!("locks-board-says-extended", person = held.client, seconds = config.ttl))
        }
        Note::Rejoined => ("save", text!("locks-board-says-rested")),
        Note::Promoted { .. } => ("save", text!("locks-board-says-promoted")),
        Note::Read(Pass { fence, .. }) if *fence == 0 || *fence != after.node(node).disk.resource.highest => {
            ("work", text!("locks-board-says-count", value = resource.value))
        }
        Note::Read(Pass { fence, .. }) => ("fence", text!("locks-board-says-seen", value = resource.value, fence)),
        Note::Accepted { pass, value } if *value <= resource.value => {
            ("work", text!("locks-board-says-replaced", person = pass.token.client, old = resource.value, value))
        }
        Note::Accepted { pass, value } => ("work", text!("locks-board-says-saved", person = pass.token.client, value)),
        Note::Rejected(Pass { fence, .. }) => {
            let id = if *fence < resource.highest { "locks-board-says-too-old" } else { "locks-board-says-no-token" };
            let words = text!(id, fence, highest = resource.highest);
            return Some(Remark::refuses(node, "fence", words));
        }
        _ => return None,
    };
    Some(Remark::says(node, rule, words))
}

fn client_comment<K: Deployment>(event: &Event<'_, Lock<K>>, node: NodeId, note: &Note) -> Option<Remark> {
    let is_grant = |event: &TraceEvent<Lock<K>>| {
        matches!(event, TraceEvent::Delivered { message: Message::Answer { outcome: Outcome::Granted { .. }, .. }, .. })
    };
    Some(match note {
        Note::Acquired(_) => {
            // The time is only news if the answer was late, or if the client doesn't count that.
            let is_news = |lease: &Lease| lease.left < lease.of || event.after.config().bugs.ignores_elapsed;
            let seconds = table::own_lease(event.after, node).filter(is_news)?.left;
            Remark::says(node, "clock", text!("locks-board-says-mine", seconds))
        }
        Note::Failed { .. } if event.happened.iter().any(is_grant) => {
            Remark::refuses(node, "clock", text!("locks-board-says-late-grant"))
        }
        Note::Ended { reply: Reply::TooLate, .. } => Remark::refuses(node, "clock", text!("locks-board-says-too-late")),
        Note::Ended { reply: Reply::Unknown, .. } => Remark::says(node, "clock", text!("locks-board-says-unknown")),
        _ => return None,
    })
}

/// What a client says when it has just checked its clock.
fn clock_check<K: Deployment>(Event { before, after, .. }: &Event<'_, Lock<K>>, node: NodeId) -> Option<Remark> {
    let stage = |world| Some(picture::client(world, node)?.holding()?.stage);
    let (Stage::Working(_), Stage::Checked(_)) = (stage(before)?, stage(after)?) else { return None };
    Some(Remark::says(node, "clock", text!("locks-board-says-in-time", seconds = table::own_lease(after, node)?.left)))
}

fn restart<K: Deployment>(Event { after, .. }: &Event<'_, Lock<K>>, node: NodeId) -> Option<Remark> {
    let fence = picture::redis(after, node)?.store.last_token();
    let words = if fence > 0 { text!("locks-board-says-remembers", fence) } else { text!("locks-board-says-forgets") };
    Some(Remark::says(node, "save", words))
}
