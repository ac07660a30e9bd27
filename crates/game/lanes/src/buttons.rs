//! The buttons of moves. Those that have no room fold into a card.

use quorum_game::{
    Press,
    frame::{Offer, Verb},
    peaks::SeatPeak,
};
use quorum_kernel::NodeId;
use quorum_text::{name, say};

use crate::{
    geometry::{Flow, Size, TARGET, most},
    measure::{Font, SMALL},
    piece::{Action, Content, Piece},
    subject::Subject,
};

/// The width of a card's content. It fits the narrowest phone.
pub const CARD: i32 = 280;
pub const GAP: i32 = 4;

const FONT: Font = Font::hand(14);
const SYMBOL: i32 = 20;

/// The width at which these words and a symbol have room on one or two lines.
pub fn width_for(words: &str) -> i32 {
    Piece::words(words, FONT, 116).area.width + SYMBOL + 22
}

/// The least width at which they have room without a symbol.
pub fn least_width_for(words: &str) -> i32 {
    let fits = |width: &i32| Piece::words_within(words, &[SMALL], Size::new(width - 6, TARGET - 4)).is_some();
    (SMALL.narrowest(words) + 6..CARD).step_by(4).find(fits).unwrap_or(CARD).max(TARGET)
}

/// A box of this size with as much of a symbol and words as fits.
pub fn labeled_box(verb: Option<Verb>, words: &str, size: Size) -> Piece {
    let symbol = || verb.map(|verb| Piece::art(Content::Verb(verb), SYMBOL)).unwrap_or_default();
    let within = |fonts: &[Font], less: Size| {
        Piece::words_within(words, fonts, Size::new(size.width - less.width, size.height - less.height))
    };
    let beside = within(&[FONT], Size::new(SYMBOL + 16, 4)).map(|words| Piece::row(4, [symbol(), words]));
    let above = || within(&[SMALL], Size::new(6, SYMBOL + 4)).map(|words| Piece::column(0, [symbol(), words]));
    let alone = || within(&[Font::plain(14), SMALL], Size::new(6, 4));
    beside.or_else(above).or_else(alone).unwrap_or_else(symbol).centered_in("move", size)
}

/// A button that opens a card.
pub fn unfolding(button: Piece, parts: Vec<Piece>) -> Piece {
    let is_hinted = parts.iter().flat_map(Piece::all).any(|(_, part)| part.has("hinted"));
    let card = Piece::column(10, parts);
    let size = Size::new(CARD, card.area.height);
    button.class_if(is_hinted, "hinted").does(Action::Unfold(Box::new(card.centered_in("", size))))
}

pub fn heading(words: &str) -> Piece {
    Piece::words(words, Font::hand(17), CARD)
}

impl Subject<'_> {
    /// Makes a box the button of a move on a `thing`, which is named for screen readers.
    pub(crate) fn as_move(&self, button: Piece, offer: &Offer, words: &str, thing: &str) -> Piece {
        let mut description = t!("board-move-on", verb = words, thing = thing);
        let left = offer.left.filter(|_| ![Verb::Request, Verb::LetGo].contains(&offer.verb));
        description.extend(left.map(|count| format!(" ({})", t!("board-left", count = count))));
        let press = Action::Press(Press::Move(offer.label.clone()), offer.is_possible.into());
        let button = button.class_if(self.hinted == Some(&offer.label), "hinted").keyed(offer.label.clone());
        button.fact("data-move", &offer.label).fact("data-verb", offer.verb.word()).labeled(description).does(press)
    }

    /// A move's button. It shows what's left of its budget, unless all nodes share that.
    pub(crate) fn button(&self, offer: &Offer, thing: &str, size: Size) -> Piece {
        let words = if offer.after.is_some() { t!("board-crash-here") } else { say(&offer.words) };
        let is_shared = self.frame.budgets.iter().any(|(verb, _)| *verb == offer.verb);
        let left = offer.left.filter(|left| *left > 1 && !is_shared && offer.verb != Verb::LetGo);
        let counted = left.map(|left| format!("{words} ×{left}")).filter(|it| least_width_for(it) <= size.width);
        self.as_move(labeled_box(Some(offer.verb), counted.as_ref().unwrap_or(&words), size), offer, &words, thing)
    }

    /// A node's buttons of this size, with an empty box for each one that it can get later.
    pub(crate) fn buttons_on(&self, node: NodeId, size: Size) -> Vec<Piece> {
        if self.suspects().contains(&node) {
            let words = t!("board-point-here", node = node);
            let button = labeled_box(
                None,
                &if least_width_for(&words) <= size.width { words.clone() } else { name(&node) },
                size,
            );
            return vec![
                button
                    .class("suspect")
                    .fact("data-point", &node)
                    .labeled(words)
                    .does(Action::Press(Press::Point(node), 1)),
            ];
        }
        let place = |label: &Option<String>| match self.frame.moves.iter().find(|it| Some(&it.label) == label.as_ref())
        {
            Some(offer) => self.button(offer, &name(&node), size),
            None => Piece::group(size, Vec::new()),
        };
        self.frame.buttons.iter().filter(|(own, _)| *own == node).map(|(_, label)| place(label)).collect()
    }

    /// One button that opens a card with all of a node's buttons.
    pub(crate) fn folded_buttons_on(&self, node: NodeId, words: &str, size: Size) -> Piece {
        let mut buttons = self.buttons_on(node, Size::new(CARD, 44));
        buttons.retain(|button| button.action.is_some());
        if buttons.is_empty() {
            return Piece::group(size, Vec::new());
        }
        buttons.insert(0, heading(&name(&node)));
        let words = if least_width_for(words) <= size.width { words } else { "…" };
        unfolding(labeled_box(None, words, size), buttons).labeled(t!("board-moves-of", node = node))
    }
}

/// How a node's buttons are arranged in its lane. That's the same for a whole level.
#[derive(Clone, Copy, Default)]
pub struct Keypad {
    button: Size,
    /// How many are next to each other across the lane.
    abreast: i32,
    /// How far they reach along it.
    pub length: i32,
    is_folded: bool,
}

impl Keypad {
    /// The words that a node's buttons can have, and how many places it needs for them.
    pub fn needs(subject: &Subject<'_>, peak: &SeatPeak) -> (Vec<String>, i32) {
        match subject.suspects().contains(&peak.node) {
            true => (vec![name(&peak.node)], 1),
            false if subject.has_moves() && subject.frame.twin.is_none() => {
                (peak.button_words.iter().map(say).collect(), peak.buttons as i32)
            }
            false => (Vec::new(), 0),
        }
    }

    /// Buttons that take at most `length_max`, or else one button that opens them.
    pub fn new(subject: &Subject<'_>, peak: &SeatPeak, flow: Flow, across: i32, length_max: i32) -> Self {
        let (words, count) = Self::needs(subject, peak);
        if count == 0 {
            return Self::default();
        }
        let least = most(words.iter().map(|words| least_width_for(words))).max(TARGET);
        let abreast = ((across + GAP) / (flow.pick(TARGET, least) + GAP)).clamp(1, count);
        let lines = (count + abreast - 1) / abreast;
        let abreast = (count + lines - 1) / lines;
        let share = (across + GAP) / abreast - GAP;
        let comfortable = most(words.iter().map(|words| width_for(words))).max(112);
        let sizes = flow.pick(
            [comfortable, least.max(64)].map(|width| Size::new(width, share.clamp(TARGET, 46))),
            [44, TARGET].map(|height| Size::new(share.min(160), height)),
        );
        let length = |button: &Size| lines * (flow.along(*button) + GAP);
        // A symbol is enough for a verb, but doesn't tell requests apart.
        let is_readable = |button: &Size| least <= button.width || !peak.node.is_client();
        match sizes.into_iter().find(|button| length(button) <= length_max && is_readable(button)) {
            Some(button) => Self { button, abreast, length: length(&button), is_folded: false },
            None => {
                let button = flow.pick(Size::new(84, TARGET), Size::new(across.min(160), TARGET));
                Self { button, abreast: 1, length: flow.along(button) + GAP, is_folded: true }
            }
        }
    }

    pub fn draw(&self, subject: &Subject<'_>, node: NodeId, flow: Flow) -> Piece {
        let mut buttons = match self.abreast {
            0 => Vec::new(),
            _ if self.is_folded => vec![subject.folded_buttons_on(node, &t!("board-moves"), self.button)],
            _ => subject.buttons_on(node, self.button),
        };
        let (along, across) = (flow.along(self.button) + GAP, flow.across(self.button) + GAP);
        for (index, button) in (0..).zip(&mut buttons) {
            (button.area.x, button.area.y) =
                flow.point(GAP + index / self.abreast * along, index % self.abreast * across);
        }
        buttons.retain(|button| button.action.is_some());
        Piece::group(flow.size(self.length, (self.abreast * across - GAP).max(0)), buttons)
    }
}
