//! The letters that wait in front of their receivers.

use quorum_game::{
    frame::{Letter, Offer, Verb},
    peaks::SeatPeak,
    table::Wording,
};
use quorum_kernel::NodeId;
use quorum_text::{name, say};

use crate::{
    buttons::{CARD, GAP, heading, labeled_box, unfolding},
    geometry::{Flow, Size, TARGET, most},
    measure::{Font, SMALL},
    piece::Piece,
    subject::{Subject, first_sentence},
    tokens::{era, face, picture_of},
};

/// The width of a button beside a letter.
const SIDE: i32 = 44;
/// The height of the colored edge of a letter.
const STRIPE: i32 = 5;
/// A letter only gets buttons beside it if this much is left for itself.
const PAPER_MIN: i32 = 84;

/// Where the buttons of a letter's other moves are.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Sides {
    Beside,
    Below,
    /// In a card, which a tap on the letter opens.
    Folded,
}

/// How the letters for one node look. That's the same for a whole level.
#[derive(Clone, Copy)]
pub struct Stationery {
    paper: Size,
    sides: Sides,
    /// How many buttons a letter has besides itself.
    side_count: i32,
}

impl Stationery {
    /// `can_stack` says whether there's room for buttons below a letter.
    pub fn new(subject: &Subject<'_>, peak: &SeatPeak, flow: Flow, across: i32, can_stack: bool) -> Self {
        let side_count = if subject.has_moves() { peak.letter_verbs.len() as i32 } else { 0 };
        let beside = across - side_count * (SIDE + 2);
        let sides =
            match flow {
                Flow::Down if side_count > 0 && beside < PAPER_MIN => {
                    if can_stack && across >= side_count * (TARGET + 2) { Sides::Below } else { Sides::Folded }
                }
                _ => Sides::Beside,
            };
        let sizes = match flow {
            Flow::Right if across > 180 => [200, 200, 230, 230, 260].map(|width| Size::new(width, 80)),
            Flow::Right => [124, 140, 160, 190, 230].map(|width| Size::new(width, across.clamp(TARGET, 62))),
            Flow::Down => {
                let width = if sides == Sides::Beside { beside } else { across };
                [if width >= 120 { 48 } else { TARGET }, 48, 52, 52, 66].map(|height| Size::new(width.min(180), height))
            }
        };
        let from = NodeId::server(1);
        let fits = |size: &Size| peak.wordings.iter().all(|it| writing(subject, from, it, *size, None).1);
        Self { paper: sizes.into_iter().find(fits).unwrap_or(sizes[2]), sides, side_count }
    }

    /// The narrowest lane in which a node's letters can be read.
    pub fn least_width(subject: &Subject<'_>, peak: &SeatPeak) -> i32 {
        most(peak.wordings.iter().map(|it| SMALL.narrowest(&subject.words_on(it)) + 8))
    }

    /// The size of a letter with its buttons.
    pub fn size(&self) -> Size {
        let Size { width, height } = self.paper;
        match self.sides {
            Sides::Beside => Size::new(width + self.side_count * (SIDE + 2), height),
            Sides::Below => Size::new(width, height + TARGET + 2),
            Sides::Folded => self.paper,
        }
    }

    /// `unit` is the word for a term.
    pub fn draw(&self, subject: &Subject<'_>, letter: &Letter, unit: Option<&str>) -> Piece {
        let (offers, thing) = (subject.offers_on(letter), description(subject, letter));
        let paper = writing(subject, letter.from, &letter.wording, self.paper, unit).0;
        let side = match self.sides {
            Sides::Below => Size::new((self.paper.width + 2) / self.side_count - 2, TARGET),
            _ => Size::new(SIDE, self.paper.height.min(48)),
        };
        let sides = other_moves(subject, letter, &offers, side);
        let is_folded = self.sides == Sides::Folded || sides.len() as i32 > self.side_count;
        let parts = if is_folded && !sides.is_empty() {
            let paper = unfolding(paper.class("move"), vec![in_card(subject, letter, unit)]);
            Piece::group(self.paper, vec![paper.labeled(thing)])
        } else {
            let paper = match offers.iter().find(|offer| offer.verb == Verb::Deliver) {
                Some(offer) => subject.as_move(paper.class("move"), offer, &say(&offer.words), &thing),
                None => paper.class("sealed").labeled(thing),
            };
            Piece::lined_up(
                if self.sides == Sides::Below { Flow::Down } else { Flow::Right },
                2,
                vec![paper, Piece::row(2, sides)],
            )
        };
        let color = subject.ink(&subject.frame.table, letter.from, &letter.wording);
        let whole = Piece::group(self.size(), parts.parts).class("mail").keyed(letter.name.clone()).colored(color);
        whole.fact("data-letter", &letter.name).fact("data-from", &letter.from).fact("data-to", &letter.to)
    }

    /// Several letters in the place of one. A tap opens them.
    pub fn pile(&self, subject: &Subject<'_>, letters: &[&Letter], unit: Option<&str>) -> Piece {
        let words = t!("board-pile", count = letters.len());
        let short = format!("×{}", letters.len());
        let room = Size::new(self.paper.width - 6, self.paper.height - 4);
        let label = [&words, &short].into_iter().find_map(|it| Piece::words_within(it, &[Font::hand(14), SMALL], room));
        let button = label.unwrap_or_default().centered_in("move", self.paper).class("pile").labeled(words);
        let pile = unfolding(button, letters.iter().map(|letter| in_card(subject, letter, unit)).collect());
        Piece::group(self.size(), vec![pile]).keyed(format!("pile {}", letters[0].to))
    }
}

fn description(subject: &Subject<'_>, Letter { from, to, wording, .. }: &Letter) -> String {
    let words = subject.words_on(wording);
    let words = wording.era.map_or_else(|| words.clone(), |era| format!("{words} ({era})"));
    t!("board-letter", words = words, from = *from, to = *to)
}

/// A letter with all of its moves. A card can't open another one, so the points for a crash are below it.
fn in_card(subject: &Subject<'_>, letter: &Letter, unit: Option<&str>) -> Piece {
    let (offers, thing) = (subject.offers_on(letter), description(subject, letter));
    let paper = writing(subject, letter.from, &letter.wording, Size::new(CARD, 52), unit).0.class("sealed");
    let plain = Vec::from_iter(offers.iter().filter(|offer| offer.after.is_none()));
    let size = Size::new((CARD + GAP) / plain.len().max(1) as i32 - GAP, 44);
    let buttons = Piece::row(GAP, plain.into_iter().map(|offer| subject.button(offer, &thing, size)));
    let parts = [paper.labeled(thing), buttons].into_iter().chain(crash_points(subject, letter, &offers));
    let color = subject.ink(&subject.frame.table, letter.from, &letter.wording);
    Piece::column(6, parts).class("mail").colored(color).fact("data-from", &letter.from).fact("data-to", &letter.to)
}

/// The buttons of a letter's moves besides its delivery.
fn other_moves(subject: &Subject<'_>, letter: &Letter, offers: &[&Offer], size: Size) -> Vec<Piece> {
    let thing = description(subject, letter);
    let plain = offers.iter().filter(|offer| offer.verb != Verb::Deliver && offer.after.is_none());
    let mut buttons = Vec::from_iter(plain.map(|offer| subject.button(offer, &thing, size)));
    let points = crash_points(subject, letter, offers);
    if !points.is_empty() {
        let button = labeled_box(Some(Verb::Interrupt), &t!("board-verb-crash"), size).fact("data-verb", "interrupt");
        buttons.push(unfolding(button, points).labeled(t!(
            "board-move-on",
            verb = t!("board-crash-during"),
            thing = thing
        )));
    }
    buttons
}

/// The steps with which the receiver handles a letter. It can crash after each of them.
fn crash_points(subject: &Subject<'_>, letter: &Letter, offers: &[&Offer]) -> Vec<Piece> {
    let step = |(number, offer): (u32, &&Offer)| {
        let words = offer.after.as_ref().map(say).unwrap_or_default();
        let text = Piece::words(&format!("{number}. {words}"), Font::plain(15), CARD);
        Piece::column(4, [text, subject.button(offer, &words, Size::new(160, 44))])
    };
    let mut steps = Vec::from_iter((1..).zip(offers.iter().filter(|offer| offer.after.is_some())).map(step));
    if !steps.is_empty() {
        steps.insert(0, heading(&t!("board-steps", node = letter.to)));
    }
    steps
}

/// A letter's paper with its sender, its term, its cargo and its words, and whether all of its words have room.
fn writing(subject: &Subject<'_>, from: NodeId, wording: &Wording, size: Size, unit: Option<&str>) -> (Piece, bool) {
    let text = subject.words_on(wording);
    let room = Size::new(size.width - if size.width > 100 { 12 } else { 6 }, size.height - 2 - STRIPE);
    let cargo = |side: i32| Vec::from_iter(wording.things.iter().filter_map(|id| picture_of(id, side)).take(2));
    let head = |has_name: bool, unit: Option<&str>, cargo: Vec<Piece>| {
        let sender = has_name.then(|| Piece::line(&name(&from), SMALL).class("aside"));
        let parts = [face(from, 16)].into_iter().chain(sender).chain(wording.era.map(|it| era(it, unit)));
        Piece::row(2, parts.chain(cargo))
    };
    // Where there's room, the cargo is large, and beside the words.
    let large = if size.width >= 112 { Piece::row(0, cargo(size.height.clamp(56, 80) / 2)) } else { Piece::default() };
    let small = || if large.area.width > 0 { Vec::new() } else { cargo(16) };
    let width = room.width - large.area.width - 2;
    let heads = [
        head(true, unit, small()),
        head(true, None, small()),
        head(false, None, small()),
        head(false, None, Vec::new()),
    ];
    let head = heads.into_iter().find(|head| head.area.width <= width).unwrap_or_default();
    let fonts = [Font::hand(if size.height >= 80 { 18 } else { 14 }), Font::hand(13), SMALL];
    let within = |text: &str| Piece::words_within(text, &fonts, Size::new(width, room.height - head.area.height));
    let whole = within(&text);
    let is_whole = whole.is_some();
    let words = whole.or_else(|| within(first_sentence(&text))).unwrap_or_else(|| Piece::line("…", SMALL));
    let content = Piece::row(2, [Piece::column(0, [head, words]), large]).around((size.width / 2, 2 + room.height / 2));
    (Piece::group(size, vec![content]).class("paper"), is_whole)
}
