//! What Redlock's board adds to the lock's: seats for sale, the yeses that a person counts on, and what they cost.

use quorum_game::{
    Event,
    table::{Column, Person, Remark, Table, Token},
};
use quorum_kernel::{NodeId, Text, TraceEvent, World, text};

use super::table::{self, Damage, KEY, Past};
use crate::redis::{Deployment, Lock, Message, Note, Outcome, Phase, Reply, Role, Timer, Write, view::picture};

pub const SEAT: &str = "seat";

pub fn draw<K: Deployment>(world: &World<Lock<K>>, past: &Past<K>) -> Table {
    let mut table = table::draw(world, past, SEAT, damage(world, past));
    for Column { node, status, .. } in &mut table.columns {
        if let Some(seconds) = world.ticks_left(*node, &Timer::Rejoin) {
            *status = Some(text!("redlock-board-is-silent", seconds));
        } else if let Some(reader) = world.node(*node).disk.resource.claimed {
            *status = table::id(world, reader).map(|id| text!("redlock-board-last-reader", id));
        }
    }
    Table { people: table.people.into_iter().map(|person| buyer(world, past, person)).collect(), ..table }
}

fn damage<K: Deployment>(world: &World<Lock<K>>, past: &Past<K>) -> Option<Damage> {
    let config = world.config();
    if let Some((victim, seat)) = table::lost_write(past) {
        let buyers = table::writes(past).filter(|(_, value)| *value == seat).map(|(client, _)| client);
        let victims = buyers.chain([victim]).collect();
        return Some(Damage { alarm: text!("redlock-board-alarm-twice", seat), victims });
    }
    let mut newest = None;
    for (_, note) in quorum_common::property::notes(past) {
        match note {
            Note::Acquired(pass) => newest = Some(pass),
            Note::Rejected(pass) if newest == Some(pass) => {
                let person = pass.token.client;
                return Some(Damage { alarm: text!("redlock-board-alarm-rejected", person), victims: vec![person] });
            }
            _ => {}
        }
    }
    // After a short job, two holders are only a step on the way to a seat that's sold twice.
    table::two_holders(world).filter(|_| config.work > 1 && !config.fencing)
}

/// Adds the yeses to their current attempt, or their ticket.
fn buyer<K: Deployment>(world: &World<Lock<K>>, past: &Past<K>, person: Person) -> Person {
    let Some(client) = picture::client(world, person.node) else { return person };
    let yes = |event: &TraceEvent<Lock<K>>| match event {
        TraceEvent::Delivered {
            from, message: Message::Answer { token, outcome: Outcome::Granted { fence } }, ..
        } if Some(*token) == client.token() => Some((*from, Token { era: table::era(*fence), ..Token::of(&KEY) })),
        _ => None,
    };
    match (&client.phase, client.last) {
        (Phase::Idle, None) => Person { status: text!("redlock-board-is-idle"), ..person },
        (Phase::Idle, Some(Reply::Written(seat))) => {
            let ticket = Token { words: Some(text!("redlock-board-seat", seat)), ..Token::of(&SEAT) };
            Person { status: cost(past, person.node), prize: Some(ticket), ..person }
        }
        _ => Person { heard: past.iter().filter_map(yes).collect(), ..person },
    }
}

/// The attempts that a client's last request took, and the forced writes that they caused on the lock's servers.
fn cost<K: Deployment>(past: &Past<K>, client: NodeId) -> Text {
    let (mut rounds, mut writes, mut sender) = (0_u32, 0_u32, None);
    for event in past {
        match event {
            TraceEvent::Invoked { client: own, .. } if *own == client => (rounds, writes) = (0, 0),
            TraceEvent::Noted { node, note: Note::Acquired(_) | Note::Failed { .. } } if *node == client => rounds += 1,
            TraceEvent::Delivered { from, .. } => sender = Some(*from),
            TraceEvent::Wrote { write: Write::Redis(_), .. } if sender == Some(client) => writes += 1,
            _ => {}
        }
    }
    text!("redlock-board-cost", rounds, writes)
}

/// What a node says about an event, if that's not what it would say with one Redis server.
pub fn remark<K: Deployment>(event: &Event<'_, Lock<K>>, happened: &TraceEvent<Lock<K>>) -> Option<Remark> {
    let Event { before, after, .. } = event;
    let config = after.config();
    Some(match happened {
        TraceEvent::Delivered { to, message: Message::Set(_), .. }
            if picture::redis(before, *to)?.role == Role::Resting =>
        {
            Remark::refuses(*to, "save", text!("redlock-board-says-silent"))
        }
        TraceEvent::Delivered { to, message: Message::Renewed { .. }, .. } => {
            let (old, new) = (table::own_lease(before, *to)?, table::own_lease(after, *to)?);
            let words = (new.left > old.left).then(|| text!("redlock-board-says-extended", seconds = new.left))?;
            Remark::says(*to, "watchdog", words)
        }
        TraceEvent::Sent { from, to, message: Message::Renewed { accepted: false, .. } } => {
            Remark::refuses(*from, "watchdog", text!("redlock-board-says-no-key", person = *to))
        }
        TraceEvent::Sent { from, message: Message::Answer { outcome: Outcome::Outdated { last }, .. }, .. } => {
            Remark::refuses(*from, "fence", text!("redlock-board-says-voted", last))
        }
        TraceEvent::Noted { node, note } => match note {
            Note::Locked(pass) if pass.fence == 0 || config.bugs.highest_count => {
                Remark::says(*node, "take", text!("redlock-board-says-set", person = pass.token.client))
            }
            Note::Acquired(_) => {
                let words = text!("redlock-board-says-mine", count = config.needed(), all = config.lock_server_count());
                Remark::says(*node, "majority", words)
            }
            Note::Ended { reply: Reply::TooLate, .. } if table::own_lease(before, *node)?.left > 0 => {
                Remark::refuses(*node, "watchdog", text!("redlock-board-says-stop"))
            }
            Note::Extended { .. } => Remark::says(*node, "watchdog", text!("locks-board-renewed")),
            Note::Rejected(_) => {
                let person = before.node(*node).disk.resource.claimed?.client;
                Remark::refuses(*node, "fence", text!("redlock-board-says-other-reader", person))
            }
            _ => return None,
        },
        _ => return None,
    })
}
