//! The board of a chat website. Its keys are people's IDs, and the last client is the web server that all of them share.

use quorum_game::{
    Event,
    table::{Column, Exhibit, Mood, Person, Remark, Shelf, ShelfForm, Table, Wording},
};
use quorum_kernel::{
    NodeId, Text, TraceEvent, World,
    inspect::{Item, ItemState},
    text,
};

use crate::{
    cache::{CACHE, Cache, DATABASE, Message, Request, Row, State, Timer, Visit, WebServer, spec, web::Phase},
    users::{self, Note, Open},
};

type Events = [TraceEvent<Cache>];

/// The person whose chat has this key.
pub fn owner(key: &str) -> Option<NodeId> {
    key.parse::<NodeId>().ok().filter(|node| node.is_client())
}

/// The website, if the database has chats.
pub fn website(world: &World<Cache>) -> Option<NodeId> {
    let has_chats = world.node(DATABASE).disk.rows.keys().any(|key| owner(key).is_some());
    world.members().client_ids().last().filter(|_| has_chats)
}

fn server(world: &World<Cache>, website: NodeId) -> Option<&WebServer> {
    if let State::Web(server) = world.node(website).state? { Some(server) } else { None }
}

/// The visit that the website is waiting for. A board only allows one at a time.
fn open(world: &World<Cache>, website: NodeId) -> Option<&Open<Visit>> {
    users::at(world, website)?.open.values().next()
}

/// The timeout of the website's visit. A board's levels have fewer visits than this list.
pub fn timeout(world: &World<Cache>, website: NodeId) -> &'static [Timer] {
    const fn of(visit: u32) -> Timer {
        Timer::Users(users::Timer::Timeout(visit))
    }
    static TIMEOUTS: [Timer; 8] = [of(1), of(2), of(3), of(4), of(5), of(6), of(7), of(8)];
    let index = open(world, website).map(|open| open.call.number as usize - 1);
    index.and_then(|index| TIMEOUTS.get(index..=index)).unwrap_or_default()
}

fn is_numbered(world: &World<Cache>) -> bool {
    !world.config().bugs.trusts_reply_order
}

pub fn wording(world: &World<Cache>, message: &Message) -> Option<Wording> {
    let Message::Hit { call, row } = message else { return None };
    let person = owner(&row.key)?;
    Some(Wording {
        words: text!("cache-board-chat-of", person),
        formal: text!("cache-look-hit"),
        era: is_numbered(world).then_some(call.number),
        things: vec![person.to_string()],
    })
}

fn bubble(row: &Row) -> Option<Item> {
    Some(Item::of(owner(&row.key)?, &row.value))
}

fn shelf(title: Text, items: Vec<Item>, places: usize) -> Exhibit {
    Exhibit::Shelf(Shelf { title: Some(title), form: ShelfForm::Chat, items, lost: Vec::new(), places })
}

/// The chat that the website has shown to a person since their last request.
fn screen<'a>(world: &'a World<Cache>, past: &Events, website: NodeId, person: NodeId) -> Option<&'a Row> {
    let (mut is_asking, mut shown) = (false, None);
    for event in past {
        match event {
            TraceEvent::Invoked { client, request: Request::Get { key }, .. } if *client == website => {
                is_asking = owner(key) == Some(person);
                shown = shown.filter(|_| !is_asking);
            }
            TraceEvent::Noted { node, note: Note::Text(note) } if *node == website && is_asking => {
                let is_shown = |row: &&Row| *note == text!("cache-shows", key = &*row.key, value = &*row.value);
                shown = world.node(DATABASE).disk.rows.values().find(is_shown).or(shown);
            }
            _ => {}
        }
    }
    shown
}

pub fn draw(world: &World<Cache>, past: &Events, website: NodeId) -> Table {
    let people = || world.members().client_ids().filter(|node| *node != website);
    let on_screen = |person| screen(world, past, website, person);
    // Each pair is a reader, and the other person whose chat they see.
    let leak = |reader| Some((reader, owner(&on_screen(reader)?.key).filter(|writer| *writer != reader)?));
    let leaks: Vec<_> = people().filter_map(leak).collect();
    let waiting = open(world, website).and_then(|open| owner(&open.visit.key));
    let person = |node| {
        let is_misled = leaks.iter().any(|(reader, _)| *reader == node);
        let (status, mood) = match on_screen(node) {
            _ if is_misled => (text!("cache-board-has-wrong-chat"), Mood::Hurt),
            _ if leaks.iter().any(|(_, writer)| *writer == node) => (text!("cache-board-is-exposed"), Mood::Hurt),
            _ if waiting == Some(node) => (text!("cache-board-is-loading"), Mood::Waiting),
            Some(_) => (text!("cache-board-has-own-chat"), Mood::Happy),
            None => (text!("cache-board-is-away"), Mood::Calm),
        };
        let state = if is_misled { ItemState::Wrong } else { ItemState::Open };
        let items = Vec::from_iter(on_screen(node).and_then(bubble).map(|item| Item { state, ..item }));
        Person { exhibits: vec![shelf(text!("cache-board-screen"), items, 1)], ..Person::new(node, status, mood) }
    };
    let alarm = match leaks[..] {
        [] => None,
        [(reader, writer)] => Some(text!("cache-board-alarm-leak", reader, writer)),
        _ => Some(text!("cache-board-alarm-swapped")),
    };
    let copies = spec::entries(world).into_iter().flat_map(|entries| entries.rows.values()).filter_map(bubble);
    let exhibits = vec![shelf(text!("cache-board-chats"), copies.collect(), people().count())];
    Table {
        people: people().map(person).collect(),
        rows: Vec::new(),
        columns: vec![column(world, website, waiting), Column { exhibits, ..Column::of(CACHE) }],
        ring: None,
        alarm,
    }
}

fn column(world: &World<Cache>, website: NodeId, waiting: Option<NodeId>) -> Column {
    let exhibit = if is_numbered(world) {
        let number = open(world, website).map_or(0, |open| open.call.number);
        Exhibit::Era { caption: text!("cache-board-request-number"), number }
    } else {
        let unread = server(world, website).into_iter().flat_map(|server| &server.unread);
        let chats = unread.filter_map(|answer| if let Message::Hit { row, .. } = answer { bubble(row) } else { None });
        shelf(text!("cache-board-unread"), chats.collect(), 2)
    };
    let status = waiting.map_or_else(|| text!("cache-board-is-idle"), |person| text!("cache-board-is-serving", person));
    Column { status: Some(status), exhibits: vec![exhibit], ..Column::of(website) }
}

pub fn remark(event: &Event<'_, Cache>, happened: &TraceEvent<Cache>, website: NodeId) -> Option<Remark> {
    let Event { before, after, .. } = event;
    let waiting = open(before, website);
    let says = |rule, words| Some(Remark::says(website, rule, words));
    match happened {
        TraceEvent::Noted { node, note: Note::Served { number, .. } } if *node == website => {
            let visit = users::at(after, website)?.last.as_ref()?;
            let person = owner(&visit.key).filter(|_| matches!(visit.phase, Phase::Got(_)))?;
            match waiting {
                _ if is_numbered(after) => says("match", text!("cache-board-says-matches", number = *number, person)),
                Some(_) => says("match", text!("cache-board-says-next", person)),
                None => says("match", text!("cache-board-says-ready", person)),
            }
        }
        TraceEvent::Fired { timer: Timer::Users(_), .. } => {
            let person = owner(&waiting?.visit.key)?;
            match open(after, website) {
                Some(_) => says("give-up", text!("cache-board-says-retry", person)),
                None => says("give-up", text!("cache-board-says-gave-up", person)),
            }
        }
        TraceEvent::Delivered { to, message: Message::Hit { call, .. }, .. } if *to == website => {
            if is_numbered(after) && waiting.is_none_or(|open| open.call != *call) {
                Some(Remark::refuses(website, "match", text!("cache-board-says-late", number = call.number)))
            } else if waiting.is_some() {
                None
            } else if after.config().bugs.drops_unread {
                Some(Remark::refuses(website, "match", text!("cache-board-says-unwanted")))
            } else {
                says("match", text!("cache-board-says-unread"))
            }
        }
        _ if server(after, website)?.suspects_cache && !server(before, website)?.suspects_cache => {
            says("close", text!("cache-board-says-closed"))
        }
        _ => None,
    }
}
