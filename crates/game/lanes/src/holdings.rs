//! What a node holds besides its rows: a prize, the answers that it has heard, a key, coins, shelves.

use quorum_game::{
    peaks::SeatPeak,
    table::{Exhibit, Lease, Shelf, ShelfForm, Table, Token},
};
use quorum_kernel::{
    NodeId, Text,
    inspect::{Item, ItemState},
};
use quorum_text::{label, name, say, with_node_names};

use crate::{
    geometry::{Flow, Size},
    measure::{Font, SMALL},
    piece::{Color, Content, Piece},
    subject::own_picture,
    tokens::{era, face, picture_of, token},
};

/// The widest that a thing gets where time runs to the right.
const WIDTH_MAX: i32 = 150;

/// One node's things.
#[derive(Clone, Copy, Default)]
pub struct Holdings<'a> {
    prize: Option<&'a Token>,
    heard: &'a [(NodeId, Token)],
    exhibits: &'a [Exhibit],
    /// The paper's variables, of all servers.
    details: &'a [(NodeId, Text)],
    node: Option<NodeId>,
}

/// The room in a lane.
#[derive(Clone, Copy)]
pub struct Room {
    pub flow: Flow,
    pub across: i32,
    /// Whether things are drawn small.
    pub is_tight: bool,
}

impl<'a> Holdings<'a> {
    pub fn of(table: &'a Table, node: NodeId, details: &'a [(NodeId, Text)]) -> Self {
        let own = Self { details, node: Some(node), ..Self::default() };
        if let Some(person) = table.people.iter().find(|it| it.node == node) {
            return Self { prize: person.prize.as_ref(), heard: &person.heard, exhibits: &person.exhibits, ..own };
        }
        Self { exhibits: table.columns.iter().find(|it| it.node == node).map_or(&[], |it| &it.exhibits), ..own }
    }

    pub fn at_peak(peak: &'a SeatPeak, details: &'a [(NodeId, Text)]) -> Self {
        let prize = peak.prizes.iter().max_by_key(|it| token(it, 40, SMALL, i32::MAX).area.width);
        Self { prize, heard: &peak.heard, exhibits: &peak.exhibits, details, node: Some(peak.node) }
    }

    pub fn has_shelves(&self) -> bool {
        self.exhibits.iter().any(|it| matches!(it, Exhibit::Shelf(_)))
    }

    pub fn whole(&self, room: Room) -> Piece {
        self.newest(usize::MAX, room)
    }

    /// As much as fits into this length of the lane, and whether that's everything. The oldest things fold first.
    pub fn within(&self, along: i32, room: Room) -> (Piece, bool) {
        let (size, tight) = (room.flow.size(along, room.across), Room { is_tight: true, ..room });
        let ways =
            [(usize::MAX, room), (usize::MAX, tight)].into_iter().chain([6, 4, 3, 2, 1, 0].map(|it| (it, tight)));
        let mut ways = ways.map(|(count, room)| (self.newest(count, room), count == usize::MAX));
        ways.find(|(piece, _)| piece.area.width == 0 || piece.size().fits(size)).unwrap_or_default()
    }

    /// Each list only has its last `count` things.
    fn newest(&self, count: usize, room: Room) -> Piece {
        let answer = |(from, it): &(NodeId, Token)| {
            let parts = vec![
                Piece::words(&name(from), SMALL, room.width() - 6).class("aside"),
                token(it, 18, SMALL, room.width() - 6),
            ];
            Piece::packed(Flow::Down, room.width() - 6, 2, parts).padded("heard", (3, 1))
        };
        let (side, font) = if room.is_tight { (30, Font::hand(13)) } else { (46, Font::hand(16)) };
        let mut parts =
            Vec::from_iter(self.prize.map(|it| token(it, side.min(room.across), font, room.width()).class("prize")));
        parts.extend(last(count, self.heard.iter().map(answer).collect()));
        parts.extend(self.exhibits.iter().map(|it| exhibit(it, count, room)));
        let details = self.details.iter().filter(|(node, _)| Some(*node) == self.node);
        parts.extend(last(
            count,
            details.map(|(_, it)| Piece::words(&say(it), SMALL, room.width()).class("aside")).collect(),
        ));
        Piece::packed(room.flow, room.across, room.flow.pick(6, 3), parts)
    }
}

impl Room {
    fn width(self) -> i32 {
        self.flow.pick(WIDTH_MAX, self.across)
    }

    /// A picture with its caption.
    fn captioned(self, picture: Piece, caption: &str) -> Piece {
        let fonts = [Font::hand(if self.is_tight { 12 } else { 14 }), SMALL];
        let width = self.flow.pick(90, self.across);
        let words = Piece::words_within(caption, &fonts, Size::new(width, i32::MAX));
        Piece::lined_up(self.flow, 4, vec![picture, words.unwrap_or_else(|| Piece::words(caption, SMALL, width))])
    }
}

/// The last pieces of a list, behind the number of the others.
fn last(count: usize, mut pieces: Vec<Piece>) -> Vec<Piece> {
    let folded = pieces.len().saturating_sub(count);
    pieces.splice(..folded, (folded > 0).then(|| Piece::line(&format!("+{folded}"), SMALL).class("aside")));
    pieces
}

fn exhibit(exhibit: &Exhibit, count: usize, room: Room) -> Piece {
    let large = |words: &str| Piece::line(words, Font::hand(if room.is_tight { 16 } else { 26 }));
    let side = if room.is_tight { 22 } else { 36 };
    let figures = |parts: Vec<Piece>| Piece::packed(Flow::Down, room.width(), 3, parts);
    match exhibit {
        Exhibit::Key { holder, lease } => key(*holder, *lease, room),
        Exhibit::Coins { balance, promised, is_locked } => {
            let lock = is_locked.then(|| Piece::picture("lock", side).labeled(t!("board-locked")));
            let picture = lock.unwrap_or_else(|| Piece::picture("coin", side));
            let changes = Vec::from_iter(promised.iter().map(|change| money(*change, "+"))).join(", ");
            room.captioned(figures(vec![picture, large(&money(*balance, ""))]), &changes)
                .class("coins")
                .class_if(*balance < 0, "wrong")
        }
        Exhibit::Score { thing, count, due } => {
            let picture = picture_of(thing, side).unwrap_or_else(|| Piece::words(&name(thing), SMALL, room.width()));
            let caption = if due > count { t!("board-score-due", count = *due) } else { String::new() };
            room.captioned(figures(vec![picture, large(&count.to_string())]), &caption)
                .class("score")
                .class_if(due > count, "wrong")
        }
        Exhibit::Era { caption, number } => {
            figures(vec![Piece::words(&say(caption), SMALL, room.width()).class("aside"), era(*number, None)])
        }
        Exhibit::Phases { names, at } => {
            let step = |index| Piece::new("phase", Size::new(8, 5)).class_if(Some(index) <= *at, "reached");
            let caption = at.and_then(|at| names.get(at)).map(say).unwrap_or_default();
            Piece::column(2, [Piece::row(2, (0..names.len()).map(step)), Piece::words(&caption, SMALL, room.width())])
        }
        Exhibit::Shelf(own) => shelf(own, count, room),
    }
}

fn key(holder: Option<NodeId>, lease: Option<Lease>, room: Room) -> Piece {
    let caption = match (holder, lease) {
        (None, _) => t!("board-key-free"),
        (Some(node), None) => t!("board-key-forever", node = node),
        (Some(node), Some(lease)) => t!("board-key-until", node = node, count = lease.left),
    };
    let side = room.across.min(if room.is_tight { 44 } else { room.flow.pick(92, 68) });
    let mut dial = Piece::picture("key", side * 11 / 20).centered_in("dial", Size::square(side));
    dial.content = Content::Dial(lease);
    dial.parts.extend(holder.map(|node| face(node, side / 2).at((side / 2, side / 2)).class("sticker")));
    room.captioned(dial, &caption).class("lock-key").class_if(holder.is_none(), "free")
}

fn money(amount: i64, plus: &str) -> String {
    format!("{}${}", if amount < 0 { "−" } else { plus }, amount.unsigned_abs())
}

fn shelf(shelf: &Shelf, count: usize, room: Room) -> Piece {
    let (kind, storage, first) = match shelf.form {
        ShelfForm::Plain => ("list", None, None),
        ShelfForm::Disk => ("on-disk", Some(t!("screen-disk")), None),
        ShelfForm::Memory => ("in-memory", Some(t!("screen-memory")), None),
        ShelfForm::Log { first } => ("list", None, Some(first)),
        ShelfForm::Chat => ("chat", None, None),
    };
    let padding = if storage.is_some() { 3 } else { 0 };
    let inner = Room { across: room.across - 2 * padding, ..room };
    let heading = shelf.title.as_ref().map(say).or(storage).unwrap_or_default();
    let is_beside = room.flow == Flow::Right && room.across < 60;
    let heading = Piece::words(&heading, SMALL, if is_beside { 80 } else { inner.width() }).class("aside");
    let across = inner.across - if room.flow == Flow::Right && !is_beside { heading.area.height + 2 } else { 0 };

    let kept = (0..)
        .zip(&shelf.items)
        .map(|(place, it)| item(it, first.map(|first| first + place), false, Room { across, ..inner }));
    let mut items =
        last(count, kept.chain(shelf.lost.iter().map(|it| item(it, None, true, Room { across, ..inner }))).collect());
    if items.is_empty() {
        items.push(Piece::new("nothing", Size::new(inner.width().min(56), 20)).labeled(t!("screen-nothing-yet")));
    }
    // A log runs along its lane, so that its order is plain.
    let items =
        if first.is_some() { Piece::lined_up(room.flow, 3, items) } else { Piece::packed(room.flow, across, 3, items) };
    let flow = if is_beside { Flow::Right } else { Flow::Down };
    Piece::lined_up(flow, if is_beside { 4 } else { 2 }, vec![heading, items])
        .padded("rack", (padding, padding))
        .class(kind)
}

fn item(item: &Item, number: Option<u64>, is_lost: bool, room: Room) -> Piece {
    let is_outdated = item.detail.as_ref().is_some_and(|detail| detail.id.ends_with("-outdated"));
    let (state, spoken) = match item.state {
        _ if is_lost => ("lost", Some(t!("picture-lost", more = 0_u32))),
        ItemState::Open if is_outdated => ("outdated", None),
        ItemState::Open => ("open", None),
        ItemState::Final => ("final", Some(t!("picture-final"))),
        ItemState::Wrong => ("wrong", Some(t!("picture-wrong"))),
    };
    let (words, width) = (label(item), room.width() - 8);
    let font = if room.is_tight || Font::plain(14).narrowest(&words) > width { SMALL } else { Font::plain(14) };
    let side = if room.is_tight { 16 } else { 22 };
    let owner = item.owner.filter(|owner| owner.is_client());
    let picture = own_picture(&item.value).map(|it| Piece::picture(&it, side)).or(owner.map(|it| face(it, side)));
    let number = number.map(|number| Piece::line(&number.to_string(), SMALL).class("aside"));
    let front = Piece::row(3, number.into_iter().chain(picture));
    let beside = width - front.area.width - 3;
    let words = Piece::words(&words, font, if font.narrowest(&words) <= beside { beside } else { width });
    let detail = item.detail.as_ref().filter(|_| !is_lost).map(|detail| with_node_names(&say(detail)));
    let detail = detail.map(|detail| Piece::words(&detail, SMALL, width).class("aside"));
    let main = Piece::packed(Flow::Down, width, 3, vec![front, words]);
    let is_low = room.flow == Flow::Right && main.area.height + 18 > room.across;
    let parts = Vec::from_iter([main].into_iter().chain(detail));
    let content = if is_low { Piece::row(4, parts) } else { Piece::column(0, parts) };
    let label = spoken.map(|state| format!("{}, {state}", content.text()));
    let color = owner.map(|it| Color::Person(it.number().into())).filter(|_| item.detail.is_none());
    let color = color.or(item.detail.is_some().then_some(Color::Era(item.color)).filter(|_| item.color > 0));
    let piece = content.padded("item", (4, 2)).colored(color.unwrap_or(Color::Plain));
    Piece { label, ..piece }.fact("data-item", &item.value).fact("data-state", state)
}
