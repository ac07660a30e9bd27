//! The chat as a picture: each person's screen, the posts that their phone holds back, and what has confused them.

use std::collections::BTreeSet;

use quorum_game::table::{Exhibit, Mood, Person, Shelf, ShelfForm, Table, Token};
use quorum_kernel::{
    NodeId, Status, Text, TraceEvent, World,
    inspect::{Item, ItemState},
    text,
};

use crate::causal_broadcast::{
    CausalBroadcast, Config, Note, Post,
    config::{Clock, Order},
    note::Timestamp,
};

type Chat = World<CausalBroadcast>;

/// The places on a phone's screen and in its hold-back queue together.
const PLACES: usize = 6;

/// The posts that claim the last slice of pizza. Phones can show other concurrent posts in any order without harm.
const CLAIMS: [&str; 3] = ["Mine!", "Dibs!", "Me!"];

/// What has gone wrong on one phone.
enum Damage<'a> {
    /// It has shown a post before one of that post's causes.
    Early { post: &'a Post, cause: &'a Post },
    /// It has written a post whose stamp isn't higher than a cause's.
    LowStamp { post: &'a Post, cause: &'a Post },
    /// It holds a post back, and keeps asking a phone that's off.
    Stuck { post: &'a Post, on: NodeId },
    /// Its first claim isn't the first one on another phone.
    Disputed { claim: &'a Post },
}

/// Whether phones show Lamport stamps without waiting for them. The stamps are the subject then, so a post that arrives
/// early isn't damage.
pub fn is_about_stamps(config: &Config) -> bool {
    config.order == Order::Fifo && config.fifo_clock == Clock::Lamport
}

/// The number that a post carries, if a rule gives it one.
pub fn tag(config: &Config, post: &Post) -> Option<Text> {
    match Timestamp::visible(config, post.lamport, &post.vector) {
        Some(Timestamp::Lamport(stamp)) => Some(text!("causal-broadcast-board-stamp", stamp)),
        Some(vector) => Some(text!("picture-value", value = vector.to_string())),
        None => (!config.bugs.ignores_gaps).then(|| text!("causal-broadcast-board-number", number = post.number)),
    }
}

/// Every post that has been written.
pub fn posts(world: &Chat) -> impl Iterator<Item = &Post> {
    world.nodes().flat_map(|node| node.disk.own.iter()).map(|post| &**post)
}

/// Whether `cause` happened before `post`. No variant gets the vectors wrong.
pub fn is_cause(cause: &Post, post: &Post) -> bool {
    cause.id() != post.id() && cause.number <= post.vector.get(cause.author)
}

/// The latest cause that a node hadn't shown when it showed a friend's post.
pub fn missed_cause<'a>(world: &'a Chat, node: NodeId, post: &Post) -> Option<&'a Post> {
    let above = || world.node(node).disk.chat.iter().take_while(|shown| shown.id() != post.id());
    let is_missed = |cause: &&Post| is_cause(cause, post) && above().all(|shown| shown.id() != cause.id());
    posts(world).filter(is_missed).max_by_key(|cause| cause.lamport).filter(|_| post.author != node)
}

/// A cause whose stamp isn't lower than the post's.
pub fn cause_with_high_stamp<'a>(world: &'a Chat, post: &Post) -> Option<&'a Post> {
    posts(world).find(|cause| is_cause(cause, post) && cause.lamport >= post.lamport)
}

pub fn is_claim(post: &Post) -> bool {
    CLAIMS.contains(&&*post.text)
}

/// The claim that has won on a node's screen.
pub fn first_claim(world: &Chat, node: NodeId) -> Option<&Post> {
    world.node(node).disk.chat.iter().map(|post| &**post).find(|post| is_claim(post))
}

/// How many different claims have won on some screen.
fn winners(world: &Chat) -> usize {
    world.nodes().filter_map(|node| first_claim(world, node.id)).map(Post::id).collect::<BTreeSet<_>>().len()
}

pub fn draw(world: &Chat, past: &[TraceEvent<CausalBroadcast>]) -> Table {
    let damages: Vec<_> = world.nodes().map(|node| (node.id, damage(world, past, node.id))).collect();
    let alarm = damages.iter().find_map(|(_, damage)| damage.as_ref()).map(|damage| match damage {
        Damage::Early { post, cause } => {
            text!("causal-broadcast-board-alarm-early", post = *post.text, cause = *cause.text)
        }
        Damage::LowStamp { .. } => text!("causal-broadcast-board-alarm-stamp"),
        Damage::Stuck { .. } => text!("causal-broadcast-board-alarm-stuck"),
        Damage::Disputed { .. } => text!("causal-broadcast-board-alarm-winners", count = winners(world)),
    });
    let people = damages.iter().map(|(node, damage)| person(world, *node, damage.as_ref(), alarm.is_some())).collect();
    Table { people, rows: Vec::new(), columns: Vec::new(), ring: None, alarm }
}

fn damage<'a>(world: &'a Chat, past: &[TraceEvent<CausalBroadcast>], node: NodeId) -> Option<Damage<'a>> {
    let disk = world.node(node).disk;
    if is_about_stamps(world.config()) {
        return disk
            .own
            .iter()
            .find_map(|post| Some(Damage::LowStamp { post, cause: cause_with_high_stamp(world, post)? }));
    }
    let early = disk.chat.iter().find_map(|post| Some(Damage::Early { post, cause: missed_cause(world, node, post)? }));
    let disputed = || first_claim(world, node).filter(|_| winners(world) > 1).map(|claim| Damage::Disputed { claim });
    early.or_else(disputed).or_else(|| {
        let post = disk.held_back.first()?;
        past.iter().find_map(|event| match event {
            TraceEvent::Noted { node: asker, note: Note::Retransmits { to, first, .. } }
                if *asker == node && first == post && world.node(*to).status == Status::Down =>
            {
                Some(Damage::Stuck { post, on: *to })
            }
            _ => None,
        })
    })
}

fn person(world: &Chat, node: NodeId, damage: Option<&Damage<'_>>, is_broken: bool) -> Person {
    let disk = world.node(node).disk;
    let (status, mood) = match damage {
        Some(Damage::Early { cause, .. }) => (text!("causal-broadcast-board-missed", post = *cause.text), Mood::Hurt),
        Some(Damage::LowStamp { .. }) => (text!("causal-broadcast-board-behind"), Mood::Hurt),
        Some(Damage::Stuck { on, .. }) => (text!("causal-broadcast-board-waits-for", other = on), Mood::Hurt),
        Some(Damage::Disputed { claim }) => (text!("causal-broadcast-board-winner", author = claim.author), Mood::Hurt),
        None if world.node(node).status == Status::Down => (text!("causal-broadcast-board-reads"), Mood::Calm),
        None if !disk.held_back.is_empty() => (text!("causal-broadcast-board-waits"), Mood::Waiting),
        // This explains why the person's buttons are gray.
        None if world.timers(node).next().is_some() => (text!("causal-broadcast-board-sends"), Mood::Calm),
        None if !is_broken && !disk.chat.is_empty() && disk.chat.len() == posts(world).count() => {
            (text!("causal-broadcast-board-up-to-date"), Mood::Happy)
        }
        None => (text!("causal-broadcast-board-reads"), Mood::Calm),
    };
    let prize = match damage {
        Some(Damage::Early { post, .. }) => Some(Token::of(&post.text)),
        _ => first_claim(world, node).filter(|claim| claim.author == node).map(|_| Token::of(&"pizza")),
    };
    Person { prize, exhibits: shelves(world, node, damage), ..Person::new(node, status, mood) }
}

/// A phone's screen, and its hold-back queue if its rule can make a post wait.
fn shelves(world: &Chat, node: NodeId, damage: Option<&Damage<'_>>) -> Vec<Exhibit> {
    let (config, disk) = (world.config(), world.node(node).disk);
    let is_wrong = |own: &Post| match damage {
        Some(Damage::Early { post, .. } | Damage::Stuck { post, .. } | Damage::Disputed { claim: post }) => {
            own == *post
        }
        Some(Damage::LowStamp { post, cause }) => own == *post || own == *cause,
        None => false,
    };
    let bubble = |post: &Post| Item {
        detail: tag(config, post),
        state: if is_wrong(post) { ItemState::Wrong } else { ItemState::Open },
        ..Item::of(post.author, &post.text)
    };
    let title = match Timestamp::visible(config, disk.lamport, &disk.vector) {
        Some(time) => text!("causal-broadcast-board-clock", time = time.to_string()),
        None => text!("causal-broadcast-board-chat"),
    };
    let lost = match damage {
        Some(Damage::Early { cause, .. }) if disk.chat.iter().all(|post| post.id() != cause.id()) => {
            vec![bubble(cause)]
        }
        _ => Vec::new(),
    };
    let items = disk.chat.iter().map(|post| bubble(post)).collect();
    // With total order, a phone's own post has to wait too.
    let queue_places = if config.order == Order::Total { 3 } else { 2 };
    let screen = Shelf { title: Some(title), form: ShelfForm::Chat, items, lost, places: PLACES - queue_places };
    let queue = (config.order > Order::Fifo || !disk.held_back.is_empty()).then(|| Shelf {
        title: Some(text!("causal-broadcast-board-held-back")),
        form: ShelfForm::Plain,
        items: disk.held_back.iter().map(|post| bubble(post)).collect(),
        lost: Vec::new(),
        places: queue_places,
    });
    [screen].into_iter().chain(queue).map(Exhibit::Shelf).collect()
}
